#include "scenarios/audit/cluster/topic_traits.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <tuple>

#include "model/metadata/topic_name.h"
#include "reports/words/sentences.h"
#include "scenarios/audit/cluster/assumptions.h"
#include "sim/containers.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit {

namespace {

constexpr std::pair<const char*, const char*> kTopicKeysThatMatter[] = {
    {"min.insync.replicas", "min.insync.replicas"},
    {"unclean.leader.election.enable", "unclean.leader.election.enable"},
    {"cleanup.policy", "log.cleanup.policy"},
    {"flush.messages", "log.flush.interval.messages"},
    {"flush.ms", "log.flush.interval.ms"},
};

/// The racks and brokers of a deployment, used for placing replicas.
struct RackMap {
    std::vector<std::vector<const Node*>> racks;
    std::map<std::int32_t, std::size_t> rack_of = {};  // Maps a broker id to its index in `racks`.

    /// Returns the number of replicas in each rack if they are assigned round-robin, as Kafka does.
    std::vector<std::int64_t> even_spread(std::int64_t replicas) const {
        std::vector<std::int64_t> spread(racks.size());
        replicas = std::min(replicas, std::ssize(rack_of));
        for (std::size_t turn = 0; replicas > 0; turn = (turn + 1) % racks.size()) {
            if (spread[turn] == std::ssize(racks[turn])) continue;
            spread[turn] += 1;
            replicas -= 1;
        }
        std::erase(spread, 0);
        return spread;
    }

    std::vector<std::int64_t> spread_of(const std::vector<std::int32_t>& replicas) const {
        std::vector<std::int64_t> spread(racks.size());
        for (const std::int32_t id : std::set(replicas.begin(), replicas.end())) {
            if (!rack_of.contains(id)) return even_spread(std::ssize(replicas));
            spread[rack_of.at(id)] += 1;
        }
        std::erase(spread, 0);
        std::ranges::sort(spread, std::greater());
        return spread;
    }
};

TopicTraits traits_of_topic(std::string_view name, const Topic* listed,
                            const model::config::Settings& broker, const RackMap& map) {
    const auto by_default = [&](std::string_view key) {
        return value_in(broker, model::config::Scope::kBroker, broker_key_for(name, key));
    };
    TopicTraits traits{.name = std::string(name), .listed = listed};
    traits.wanted_replicas =
        std::max<std::int64_t>(1, listed ? listed->replication_factor
                                         : whole_number_in(by_default(Change::kReplicationFactor)));
    for (const auto& keys : kTopicKeysThatMatter) {
        const bool is_own = listed && listed->config.contains(keys.first);
        traits.config[keys.first] = is_own ? listed->config.at(keys.first) : by_default(keys.first);
    }
    if (traits.is_internal()) traits.config["cleanup.policy"] = "compact";
    traits.spread = map.even_spread(traits.wanted_replicas);
    if (!listed) return traits;
    const auto strength = [](const std::vector<std::int64_t>& spread) {
        const std::int64_t replicas = std::reduce(spread.begin(), spread.end());
        return std::pair(replicas, replicas - spread.front());
    };
    for (const auto& replicas : listed->assignment) {
        const auto spread = map.spread_of(replicas);
        if (!spread.empty() && strength(spread) < strength(traits.spread)) traits.spread = spread;
    }
    traits.is_badly_spread = traits.spread != map.even_spread(traits.replicas());
    return traits;
}

/// Returns a sort key that is equal for similar topics, and smaller for less safe topics.
auto weakness_of(const TopicTraits& topic, bool with_cleanup) {
    const std::int64_t replicas = topic.replicas();
    const bool is_clean =
        replicas == 1 || topic.config.at("unclean.leader.election.enable") != "true";
    // The number of brokers that can fail without causing data loss or an outage.
    const std::int64_t tolerated = std::min(topic.min_isr() - 1, replicas - topic.min_isr());
    return std::tuple(is_clean && !topic.is_badly_spread ? tolerated : 0, replicas, topic.min_isr(),
                      is_clean, replicas - topic.spread.front(), topic.spread,
                      -whole_number_in(topic.config.at("flush.messages")),
                      topic.config.at("flush.ms"),
                      with_cleanup ? topic.config.at("cleanup.policy") : "");
}

}  // namespace

std::int64_t TopicTraits::replicas() const {
    return std::reduce(spread.begin(), spread.end());
}

std::int64_t TopicTraits::min_isr() const {
    return std::min(replicas(), whole_number_in(config.at("min.insync.replicas")));
}

bool TopicTraits::is_internal() const {
    return name == model::metadata::kOffsetsTopic || name == model::metadata::kTransactionsTopic;
}

std::vector<TopicTraits> traits_of_topics(const Deployment& deployment) {
    RackMap map{brokers_by_rack(deployment)};
    for (std::size_t rack = 0; rack < map.racks.size(); ++rack) {
        for (const Node* node : map.racks[rack]) map.rack_of[node->id] = rack;
    }
    model::config::Settings broker = brokers_in(deployment).front()->config;
    for (const auto& [of_topic, key] : kTopicKeysThatMatter) {
        // Look up each default only once, instead of once for each topic.
        broker.emplace(key, value_in(broker, model::config::Scope::kBroker, key));
    }
    std::vector<TopicTraits> topics;
    for (const Topic& topic : deployment.topics) {
        if (model::metadata::is_internal_topic(topic.name)) continue;
        topics.push_back(traits_of_topic(topic.name, &topic, broker, map));
    }
    // Add a topic that stands for future topics with the brokers' defaults. This matters even
    // without auto.create.topics.enable, because a user can create a topic without explicit values.
    if (topics.empty() || deployment.has_known_defaults) {
        topics.push_back(traits_of_topic("", nullptr, broker, map));
    }
    const auto add_internal = [&](std::string_view name) {
        topics.push_back(traits_of_topic(name, sim::find_by(deployment.topics, name, &Topic::name),
                                         broker, map));
    };
    add_internal(model::metadata::kOffsetsTopic);
    if (std::ranges::any_of(deployment.clients, [](const Client& client) {
            return client.config.contains("transactional.id");
        })) {
        add_internal(model::metadata::kTransactionsTopic);
    }
    return topics;
}

std::string_view broker_key_for(std::string_view topic, std::string_view key) {
    const bool concerns_transactions = topic == model::metadata::kTransactionsTopic;
    if (key == Change::kReplicationFactor) {
        if (topic == model::metadata::kOffsetsTopic) return "offsets.topic.replication.factor";
        return concerns_transactions ? "transaction.state.log.replication.factor"
                                     : "default.replication.factor";
    }
    if (concerns_transactions && key == "min.insync.replicas")
        return "transaction.state.log.min.isr";
    for (const auto& [of_topic, of_broker] : kTopicKeysThatMatter) {
        if (key == of_topic) return of_broker;
    }
    return {};
}

std::vector<std::vector<const Node*>> brokers_by_rack(const Deployment& deployment) {
    std::map<std::optional<std::string>, std::vector<const Node*>> by_name;
    for (const Node* node : brokers_in(deployment)) by_name[node->rack].push_back(node);
    std::vector<std::vector<const Node*>> racks;
    for (auto& [name, nodes] : by_name) racks.push_back(std::move(nodes));
    sim::stable_sort(racks, std::greater(), [](const auto& rack) { return rack.size(); });
    return racks;
}

std::vector<AlikeTopics> group_topics(const std::vector<TopicTraits>& topics, std::size_t most) {
    std::vector<AlikeTopics> groups;
    for (const bool with_cleanup : {true, false}) {
        std::map<decltype(weakness_of(topics.front(), true)), AlikeTopics> sorted;
        for (const TopicTraits& topic : topics) {
            if (!topic.is_internal()) sorted[weakness_of(topic, with_cleanup)].push_back(&topic);
        }
        groups.clear();
        for (auto& [weakness, alike] : sorted) groups.push_back(std::move(alike));
        if (groups.size() <= most) break;
    }
    return groups;
}

std::string describe_topics(const AlikeTopics& topics, bool has_racks) {
    const TopicTraits& first = *topics.front();
    std::string text = reports::count_of(first.replicas(), "replica");
    if (has_racks) text += " in " + reports::count_of(std::ssize(first.spread), "rack");
    for (const auto& keys : kTopicKeysThatMatter) {
        std::set<std::string> values;
        for (const TopicTraits* topic : topics) values.insert(topic->config.at(keys.first));
        const std::string_view key = keys.first;
        if (key == "cleanup.policy") {
            text += fmt::format(", {}", fmt::join(values, " or "));
        } else if (key == "min.insync.replicas" ||
                   *values.begin() != value_in({}, model::config::Scope::kBroker, keys.second)) {
            text += fmt::format(", {}={}", key, fmt::join(values, " or "));
        }
    }
    return text;
}

}  // namespace assize::scenarios::audit
