#include "scenarios/tools/audit/cluster/simulated_keys.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "model/config/key_facts.h"
#include "model/config/parse.h"
#include "model/config/release.h"
#include "model/config/unsupported.h"
#include "model/config/words.h"
#include "scenarios/plan/cluster_mode.h"
#include "scenarios/tools/audit/cluster/topic_traits.h"

namespace assize::scenarios::audit {

namespace {

using WhyDropped = std::pair<Note::Weight, std::string>;

struct DroppedKeys {
    Note::Weight weight;
    std::string_view patterns;  // Separated by blanks: see model::config::matches().
    const char* reason;
};
constexpr DroppedKeys kDroppedKeys[] = {
    {Note::Weight::kOutage, "remote.* log.remote.* *local.retention.*",
     "Tiered storage is not simulated"},
    {Note::Weight::kNone, "log.dir log.dirs metadata.log.dir",
     "A simulated node has one disk, which fails as a whole"},
    {Note::Weight::kNone, "*num.partitions", "Each simulated topic has one partition"},
    {Note::Weight::kNone,
     "*listener* *ssl.* sasl.* security.* *authorizer* super.users allow.everyone.* "
     "connections.max.reauth.ms client.id",
     "Addresses, names and security do not change the answer"},
};

std::optional<WhyDropped> why_dropped(model::config::Release release, model::config::Scope scope,
                                      const std::string& key, const std::string& value) {
    using enum Note::Weight;
    namespace config = model::config;
    if (key == Client::kAutoOffsetStore) return std::nullopt;
    for (const DroppedKeys& each : kDroppedKeys) {
        for (const std::string_view pattern : config::Words(each.patterns)) {
            if (config::matches(pattern, key)) return WhyDropped(each.weight, each.reason);
        }
    }
    if (!config::find_key(scope, key) && !config::reason_retired(key)) {
        const auto meant = config::nearest_key(scope, key);
        if (!meant) return WhyDropped(kNone, "Kafka 4.4 does not have these keys");
        return WhyDropped(kLoss, fmt::format("These keys are probably misspellings of {}", *meant));
    }
    if (config::why_unavailable(release, scope, key, value)) {
        return WhyDropped(kOutage, release == config::Release::k4_4
                                       ? "These keys apply only to ZooKeeper"
                                       : "These keys apply only to KRaft");
    }
    if (scope == config::Scope::kTopic && broker_key_for("", key).empty()) {
        return WhyDropped(kNone, "Sizes, retention and other keys of topics do not affect a run");
    }
    if (config::reason_retired(key) || config::reason_without_effect(scope, key)) {
        return WhyDropped(kNone, "These keys have no effect in the simulation");
    }
    return std::nullopt;
}

}  // namespace

std::vector<FileError> keep_simulated_keys(Deployment& deployment) {
    using enum model::config::Scope;
    std::map<WhyDropped, std::set<std::string>> dropped;
    std::vector<FileError> errors;
    const auto keep = [&](model::config::Settings& settings, model::config::Scope scope,
                          std::size_t source, const std::string& owner) {
        std::erase_if(settings, [&](const auto& setting) {
            const auto why = why_dropped(release_of(deployment.zookeepers), scope, setting.first,
                                         setting.second);
            if (why) dropped[*why].insert(setting.first);
            return why.has_value();
        });
        auto own = settings.extract(Client::kAutoOffsetStore);
        const auto canonical = model::config::canonical_settings(scope, settings);
        if (canonical) settings = *canonical;
        settings.insert(std::move(own));
        if (canonical) return;
        const bool has_source = source < deployment.sources.size();
        const FileError error{.path = has_source ? deployment.sources[source].path : "",
                              .message = owner + canonical.error().message};
        if (std::ranges::count(errors, error) == 0) errors.push_back(error);
    };
    for (Node& node : deployment.nodes) keep(node.config, kBroker, 0, "");
    // Thousands of topics have few different settings, and the search does this for each change.
    std::map<model::config::Settings, model::config::Settings> kept;
    for (Topic& topic : deployment.topics) {
        const auto [known, is_new] = kept.try_emplace(topic.config, topic.config);
        if (is_new) keep(known->second, kTopic, 0, fmt::format("topic {}: ", topic.name));
        topic.config = known->second;
    }
    for (Client& client : deployment.clients) keep(client.config, client.scope, client.source, "");
    deployment.ignored.clear();
    for (const auto& [why, keys] : dropped) {
        deployment.ignored.push_back(
            {why.first, fmt::format("{}: {}.", why.second, fmt::join(keys, ", "))});
    }
    return errors;
}

}  // namespace assize::scenarios::audit
