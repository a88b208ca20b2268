#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/tools/audit/deployment.h"

namespace assize::scenarios::audit {

/// The properties of a topic that decide what a fault does to it.
struct TopicTraits {
    std::string name;  // Empty: any topic that is created with the defaults.
    /// In the deployment. Null if the settings of the brokers determine the topic.
    const Topic* listed = nullptr;
    std::int64_t wanted_replicas = 1;  // May exceed the number of brokers.
    /// Replicas by rack, the most first, of the partition that has the most in one rack. Brokers
    /// without a rack count as one rack.
    std::vector<std::int64_t> spread = {};
    bool is_badly_spread = false;         // Kafka would put fewer replicas into one rack.
    model::config::Settings config = {};  // The effective values of the keys that matter.

    std::int64_t replicas() const;
    /// Returns min.insync.replicas, but at most replicas(), as Kafka does since 3.7.
    std::int64_t min_isr() const;
    bool is_internal() const;
};

/// Returns the user's topics; a new topic with the defaults, if these are known or there is no
/// other topic; __consumer_offsets; and __transaction_state if a producer has transactions.
/// The result points into `deployment`.
/// Requires: with_assumptions() returned `deployment`.
std::vector<TopicTraits> traits_of_topics(const Deployment& deployment);

/// Returns the key of brokers that gives a topic its default for a key, which may be
/// Change::kReplicationFactor. Empty if the key does not matter.
std::string_view broker_key_for(std::string_view topic, std::string_view key);

/// Returns the brokers by rack, the largest rack first.
std::vector<std::vector<const Node*>> brokers_by_rack(const Deployment& deployment);

/// Topics with the same traits. Invariant: not empty; the first is the one to simulate.
using AlikeTopics = std::vector<const TopicTraits*>;

/// Groups the topics that are not internal, the weakest first. If that gives more than `most`
/// groups, cleanup.policy no longer separates them, since no run is long enough for a cleaning.
std::vector<AlikeTopics> group_topics(const std::vector<TopicTraits>& topics, std::size_t most);

/// Returns "2 replicas in 1 rack, min.insync.replicas=1, delete".
std::string describe_topics(const AlikeTopics& topics, bool has_racks);

}  // namespace assize::scenarios::audit
