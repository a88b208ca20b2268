#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "checkers/core/event_of.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the groups whose assignment may be out of date, although no rebalance is in progress.
/// Source: docs/reference/caveats.md.
class StaleAssignments {
public:
    using Events =
        EventOf<model::GroupStateChanged, model::GroupMemberRemoved, model::MemberAssigned,
                model::PartitionChanged, model::TopicDeleted, model::ConsumerRebalanceEnded>;

    struct Group {
        std::int32_t coordinator_epoch = -1;
        bool is_classic = false;
        /// True if the coordinator has not yet computed the next assignment (KIP-848).
        bool is_assigning = false;
        /// The last time at which `is_assigning` was still true.
        sim::Instant assigning_until = sim::Instant::origin();
        bool is_stable = false;
        /// The partitions that were added to the cluster and that no member has been assigned yet.
        std::set<std::string, std::less<>> never_assigned = {};
        /// The partitions that existed when a static member last returned without a rebalance
        /// (KIP-814). Empty if no member has done so in the current generation.
        std::set<std::string, std::less<>> present_at_return = {};
        /// True if a static member is rejoining and is waiting for the responses to its requests.
        bool is_returning = false;
        /// `assigned_in` is the latest generation that has an assignment, and `assigned` holds the
        /// partitions that have an owner in that generation. `most_assigned` is the largest size
        /// that `assigned` has had. The first round of a cooperative rebalance assigns fewer
        /// partitions (KIP-429).
        std::int32_t assigned_in = -1;
        /// The epoch of the coordinator that stored the generation `assigned_in`. The generation
        /// number alone is ambiguous, because it can repeat after a data loss.
        std::int32_t assigned_by = -1;
        std::set<std::string, std::less<>> assigned = {};
        std::size_t most_assigned = 0;
        /// True if a static member rejoined between the two rounds of a cooperative rebalance. The
        /// restarted member has no partitions to revoke, so it does not start the second round.
        bool has_skipped_round = false;
        /// True if the last state of the group was one of the KIP-848 protocol.
        bool is_upgraded = false;
        /// The generation in which the last downgrade began a rebalance.
        std::int32_t downgraded_in = -1;
        /// True if the group is Stable again in that generation, so that the rebalance was lost.
        bool has_lost_rebalance = false;
    };

    void on_event(const Events& event);
    Group of(std::string_view group) const;

private:
    void on(const model::MemberAssigned& event);

    std::map<std::string, Group, std::less<>> groups_;
    std::set<std::string, std::less<>> partitions_;  // Internal topics are left out.
};

}  // namespace assize::checkers
