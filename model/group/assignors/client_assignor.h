#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/types.h"

namespace assize::model::group {

/// Number of partitions of each existing topic.
using PartitionCounts = std::map<std::string, std::int32_t>;

/// The part of a member's metadata that the assignors of clients read.
struct MemberSubscription {
    std::vector<std::string> topics;
    std::optional<std::string> instance_id;
    std::vector<TopicPartition> owned_partitions;  // As claimed; only for sticky assignors.
    std::optional<std::int32_t> generation;        // Generation in which it had these partitions.
};

/// By member id.
using Subscriptions = std::map<std::string, MemberSubscription>;
/// The partitions of each member, in order, by member id.
using ClientAssignment = std::map<std::string, std::vector<TopicPartition>>;

/// Whether members revoke all partitions before they rejoin, or only those that move.
/// Source: KIP-429.
enum class RebalanceProtocol { kEager, kCooperative };

/// A strategy of `partition.assignment.strategy`, run by the leader of a classic group.
/// Invariant of `assign`: a partition has at most one member, which subscribes to its topic; it has
/// none only if no member subscribes, or if it must be revoked first (kCooperative).
/// Source: Kafka, ConsumerPartitionAssignor. Departs: racks are ignored.
struct ClientAssignor {
    std::string_view name;
    RebalanceProtocol protocol;
    ClientAssignment (*assign)(const PartitionCounts& partitions,
                               const Subscriptions& subscriptions);
};

/// Assigns the same range of each topic to a member, so that topics with the same number of
/// partitions are divided alike. Source: RangeAssignor.
ClientAssignment assign_ranges(const PartitionCounts& partitions,
                               const Subscriptions& subscriptions);

/// Assigns all partitions, topic by topic, to the members in turn; skips members that do not
/// subscribe to the topic. Source: RoundRobinAssignor.
ClientAssignment assign_round_robin(const PartitionCounts& partitions,
                                    const Subscriptions& subscriptions);

/// Balances the number of partitions first, then keeps as many as possible with their owners. If
/// two members claim a partition, the later generation wins; if the generations are equal, neither
/// does.
/// Source: AbstractStickyAssignor, KIP-54, KIP-341. Departs: with different subscriptions, a claim
/// that lost to a later generation is not considered again.
ClientAssignment assign_sticky(const PartitionCounts& partitions,
                               const Subscriptions& subscriptions);

/// Like assign_sticky(), but without partitions that another member still owns: they are assigned
/// in the next rebalance, after they were revoked. Source: CooperativeStickyAssignor, KIP-429.
ClientAssignment assign_cooperative_sticky(const PartitionCounts& partitions,
                                           const Subscriptions& subscriptions);

/// Returns null if Kafka has no assignor of that name.
const ClientAssignor* find_client_assignor(std::string_view name);

}  // namespace assize::model::group
