// This file defines the keys of a [[topic]] table.

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "model/metadata/topic_name.h"
#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

using model::config::TopicConfig;

constexpr std::int32_t kMaxReplicas = 100;

std::string validate_assignment(const TopicPlan& topic) {
    if (topic.assignment.size() != static_cast<std::size_t>(topic.partitions)) {
        return fmt::format("'assignment' has {} partitions, but there are {}",
                           topic.assignment.size(), topic.partitions);
    }
    for (const std::vector<std::int32_t>& replicas : topic.assignment) {
        if (replicas.size() != static_cast<std::size_t>(topic.replication_factor)) {
            return fmt::format(
                "'assignment' has {} replicas of a partition, and the replication "
                "factor is {}",
                replicas.size(), topic.replication_factor);
        }
        if (std::set(replicas.begin(), replicas.end()).size() != replicas.size()) {
            return fmt::format("a partition is assigned to a broker twice: [{}]",
                               fmt::join(replicas, ", "));
        }
    }
    return "";
}

std::string validate_factor(const TopicPlan& topic, const Scenario& scenario) {
    const std::size_t brokers = names_of_brokers(scenario).size();
    if (static_cast<std::size_t>(topic.replication_factor) <= brokers) return "";
    return fmt::format("a replication factor of {} needs as many brokers, but there are {}",
                       topic.replication_factor, brokers);
}

// If the topic does not set `key`, copies the cluster setting `of_cluster` to `into`. Returns true
// if the topic inherits the setting in this way.
template <class Number>
bool inherit(const ParseContext& context, const Value& topic, std::string_view key,
             const std::string& of_cluster, Number& into) {
    const auto given = context.cluster_config.find(of_cluster);
    if (given == context.cluster_config.end() || topic.has(key)) return false;
    // An invalid value is skipped here, because the reader of [cluster] reports it.
    const auto valid = model::config::canonical_settings(model::config::Scope::kBroker, {*given},
                                                         model::config::UnknownKeys::kIgnored);
    if (valid) {
        into = static_cast<Number>(std::clamp(std::stoi(valid->at(of_cluster)), 1, kMaxPartitions));
    }
    return true;
}

std::string validate_uniqueness(const std::string& name, const Scenario& scenario) {
    // A count of 0 is valid too. This check also runs for the topic of a create_topic action, and
    // that topic is not in `scenario.topics`.
    const auto count = std::ranges::count(scenario.topics, name, &TopicPlan::name);
    return count <= 1 ? "" : fmt::format("the topic '{}' is defined {} times", name, count);
}

}  // namespace

Fields<TopicPlan> fields_of(TableOf<TopicPlan>) {
    using T = TopicPlan;
    return {
        field<&T::name, TextCodec>("name", "the name, such as orders", Presence::kRequired),
        field<&T::partitions, PartitionCountCodec>(
            "partitions",
            "the number of partitions; default: that of 'assignment', or num.partitions of the "
            "cluster, or 1"),
        field<&T::replication_factor, NumberCodec<std::int16_t, 1, kMaxReplicas>>(
            "replication_factor",
            "the number of replicas; default: that of 'assignment', or default.replication.factor "
            "of the cluster, or 3"),
        field<&T::assignment, ListCodec<ListCodec<BrokerCodec, 1>>>(
            "assignment",
            "the brokers of each partition, the preferred leader first: [[1, 2, 3], [2, 3, 1]]"),
        field<&T::config, SettingsCodec<TopicConfig>>("config", "Kafka's keys of topics"),
    };
}

void validate_table(ParseContext& context, const Value& value, TopicPlan& topic) {
    bool has_own_factor = true;
    if (topic.assignment.empty()) {
        inherit(context, value, "partitions", "num.partitions", topic.partitions);
        has_own_factor = !inherit(context, value, "replication_factor",
                                  "default.replication.factor", topic.replication_factor);
    } else {
        const Table& table = *value.table();
        if (!table.find("partitions")) {
            topic.partitions = static_cast<std::int32_t>(
                std::min<std::size_t>(topic.assignment.size(), kMaxPartitions));
        }
        if (!table.find("replication_factor")) {
            topic.replication_factor = static_cast<std::int16_t>(
                std::min<std::size_t>(topic.assignment.front().size(), kMaxReplicas));
        }
        if (std::string wrong = validate_assignment(topic); !wrong.empty()) {
            context.reject(location_of(value, "assignment"), std::move(wrong));
        }
    }
    if (!topic.name.empty() && (!model::metadata::is_valid_topic_name(topic.name) ||
                                model::metadata::is_internal_topic(topic.name))) {
        context.reject(location_of(value, "name"),
                       fmt::format("'{}' is not a valid topic name: expected 1 to 249 letters, "
                                   "digits, '.', '_' and '-', and no internal topic of Kafka",
                                   topic.name));
    }
    if (has_own_factor) {
        context.validate_later(location_of(value, "replication_factor"), validate_factor, topic);
    }
    context.validate_later(location_of(value, "name"), validate_uniqueness, topic.name);
}

void validate_topic_configs(ParseContext& context, const Value& file, const Scenario& scenario) {
    if (context.has_discounted_errors()) return;
    const auto broker = config_of_first_broker(scenario);
    if (!broker) return;
    const Entry* topics = file.table()->find("topic");
    for (std::size_t i = 0; i < scenario.topics.size(); ++i) {
        const auto config = model::config::parse_onto(model::config::topic_defaults(*broker),
                                                      scenario.topics[i].config);
        if (config) continue;
        context.reject(location_of((*topics->value.array())[i], "config"), config.error().message);
    }
}

}  // namespace assize::scenarios::format
