#include "model/broker/zookeeper/config_reader.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "model/events/zk.h"
#include "model/znodes/paths.h"
#include "sim/process.h"
#include "sim/sync/condition.h"

namespace assize::model::broker {

namespace {

constexpr sim::Duration kNotificationLifetime = sim::Duration::seconds(15 * 60);

std::string settings_path(const metadata::ConfigResource& resource) {
    if (resource.type == metadata::ConfigResourceType::kTopic) {
        return znodes::config_path("topics", resource.name);
    }
    return znodes::config_path("brokers",
                               resource.name.empty() ? znodes::kDefaultEntity : resource.name);
}

/// Returns none for the settings of clients and of other brokers.
std::optional<metadata::ConfigResource> resource_to_read(const znodes::ConfigChange& change,
                                                         BrokerId self) {
    using enum metadata::ConfigResourceType;
    if (change.type == "topics") return {{kTopic, change.entity}};
    if (change.type != "brokers") return std::nullopt;
    if (change.entity == znodes::kDefaultEntity) return {{kBroker, ""}};
    if (change.entity == std::to_string(self.value())) return {{kBroker, change.entity}};
    return std::nullopt;
}

bool has_expired(const std::vector<znodes::Reply>& replies) {
    return std::ranges::count(replies, znodes::Error::kSessionExpired, &znodes::Reply::error) > 0;
}

std::string notification_path(const std::string& name) {
    return znodes::child_path(znodes::kConfigChangesPath, name);
}

}  // namespace

ConfigReader::ConfigReader(BrokerId broker, znodes::KafkaZkClient& zookeeper,
                           ZkMetadataCache& cache, metadata::MetadataPublisher& publisher,
                           std::function<void()> on_unclean_enabled)
    : broker_(broker),
      zookeeper_(zookeeper),
      cache_(cache),
      publisher_(publisher),
      on_unclean_enabled_(std::move(on_unclean_enabled)) {}

bool ConfigReader::read_all(sim::Fiber& fiber) {
    using enum metadata::ConfigResourceType;
    const znodes::Reply topics =
        zookeeper_.call(fiber, znodes::Request::get_children(znodes::kTopicsPath));
    if (topics.error == znodes::Error::kSessionExpired) return false;
    std::vector<metadata::ConfigResource> resources{{kBroker, ""},
                                                    {kBroker, std::to_string(broker_.value())}};
    for (const std::string& topic : topics.children) resources.push_back({kTopic, topic});
    return read(fiber, resources);
}

bool ConfigReader::read(sim::Fiber& fiber, const std::vector<metadata::ConfigResource>& resources) {
    if (resources.empty()) return true;
    const auto turn = reading_.lock(fiber);
    std::vector<znodes::Request> requests;
    for (const auto& each : resources)
        requests.push_back(znodes::Request::get_data(settings_path(each)));
    const std::vector<znodes::Reply> replies = zookeeper_.call(fiber, std::move(requests));
    if (has_expired(replies)) return false;
    for (std::size_t i = 0; i < replies.size(); ++i) {
        const metadata::MetadataDelta delta = cache_.set_config(
            resources[i], znodes::decode_config(replies[i].data).value_or(config::Settings()));
        fiber.incarnation().emit(
            ConfigZnodeApplied{broker_.value(), to_string(resources[i].type), resources[i].name,
                               replies[i].stat.mzxid},
            {.changed = delta.is_empty() ? sim::Changed::kNo : sim::Changed::kYes});
        publisher_.on_metadata(fiber, delta, delta.image());
    }
    return true;
}

void ConfigReader::follow_notifications(sim::Fiber& fiber) {
    bool is_due = true;
    sim::Condition due;
    const auto wake = [&] {
        is_due = true;
        due.notify_all();
    };
    const znodes::HandlerRegistration changes =
        zookeeper_.on_event(znodes::kConfigChangesPath, [&](zookeeper::EventType) { wake(); });
    const znodes::HandlerRegistration sessions = zookeeper_.on_expiry({.after_new_session = wake});
    while (due.wait_until(fiber, sim::Deadline::never(), [&] { return is_due; })) {
        is_due = false;
        take_notifications(fiber);
    }
}

// If the session expires meanwhile, the next one starts again after the same notification.
void ConfigReader::take_notifications(sim::Fiber& fiber) {
    std::vector<std::string> names =
        zookeeper_
            .call(fiber,
                  znodes::Request::get_children(znodes::kConfigChangesPath, znodes::Watch::kYes))
            .children;
    std::ranges::sort(names);
    std::vector<znodes::Request> requests;
    for (const std::string& name : names) {
        if (name > last_taken_)
            requests.push_back(znodes::Request::get_data(notification_path(name)));
    }
    if (requests.empty()) return;
    const std::vector<znodes::Reply> replies = zookeeper_.call(fiber, std::move(requests));
    std::vector<metadata::ConfigResource> resources;
    for (const znodes::Reply& reply : replies) {
        const auto change = znodes::decode_config_change(reply.data);
        const auto resource = change ? resource_to_read(*change, broker_) : std::nullopt;
        if (resource) resources.push_back(*resource);
    }
    if (has_expired(replies) || !read(fiber, resources)) return;
    last_taken_ = names.back();
    const bool enables_unclean = std::ranges::any_of(resources, [&](const auto& resource) {
        const config::Settings& settings = cache_.image().configs_of(resource);
        const auto found = settings.find("unclean.leader.election.enable");
        return found != settings.end() && found->second == "true";
    });
    if (enables_unclean) on_unclean_enabled_();
    purge(fiber, names);
}

void ConfigReader::purge(sim::Fiber& fiber, const std::vector<std::string>& names) {
    const std::int64_t oldest_ms =
        (fiber.wall_time().since_origin() - kNotificationLifetime) / sim::Duration::milliseconds(1);
    for (const std::string& name : names) {
        const std::string path = notification_path(name);
        const znodes::Reply reply = zookeeper_.call(fiber, znodes::Request::exists(path));
        if (!reply.ok()) continue;
        if (reply.stat.ctime >= oldest_ms) return;
        zookeeper_.call(fiber, znodes::Request::remove(path));
    }
}

}  // namespace assize::model::broker
