#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/deployment.h"

namespace assize::scenarios::audit {

/// The properties of a topic that determine how a fault affects the topic.
struct TopicTraits {
    std::string name;  // An empty name stands for any topic that is created with the defaults.
    /// The topic's entry in Deployment::topics. Null if no input lists the topic, in which case its
    /// traits come from the broker settings alone.
    const Topic* listed = nullptr;
    /// The configured replication factor. It may exceed the number of brokers.
    std::int64_t wanted_replicas = 1;
    /// The number of replicas of one partition in each rack, in descending order. If the partitions
    /// differ, the partition with the most replicas in a single rack is used. All brokers without a
    /// rack count as one rack.
    std::vector<std::int64_t> spread = {};
    /// True if one rack has more replicas than Kafka's own assignment would give it.
    bool is_badly_spread = false;
    /// The effective values of the keys that matter to the audit.
    model::config::Settings config = {};

    std::int64_t replicas() const;
    /// Returns the effective minimum ISR, which is the smaller of min.insync.replicas and
    /// replicas(). Kafka has used this rule since 3.7.
    std::int64_t min_isr() const;
    bool is_internal() const;
};

/// Returns the traits of these topics:
/// - the user's topics;
/// - a future topic that is created with the brokers' defaults, if these defaults are known or the
///   user has no topics;
/// - __consumer_offsets;
/// - __transaction_state, if a producer uses transactions.
/// The result contains pointers into `deployment`.
/// Requires: `deployment` was returned by with_assumptions().
std::vector<TopicTraits> traits_of_topics(const Deployment& deployment);

/// Returns the broker key that provides the default for a topic key. `key` may also be
/// Change::kReplicationFactor. Returns an empty string if the key does not matter to the audit.
std::string_view broker_key_for(std::string_view topic, std::string_view key);

/// Returns the brokers by rack, the largest rack first.
std::vector<std::vector<const Node*>> brokers_by_rack(const Deployment& deployment);

/// Topics that have the same traits. The list is never empty, and its first topic is simulated.
using AlikeTopics = std::vector<const TopicTraits*>;

/// Groups the user's topics by their traits, least safe group first. If this gives more than `most`
/// groups, topics that differ only in cleanup.policy share a group. This is safe because no run is
/// long enough for log cleaning.
std::vector<AlikeTopics> group_topics(const std::vector<TopicTraits>& topics, std::size_t most);

/// Returns a text such as "2 replicas in 1 rack, min.insync.replicas=1, delete".
std::string describe_topics(const AlikeTopics& topics, bool has_racks);

}  // namespace assize::scenarios::audit
