#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "checkers/core/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// Tracks the groups whose assignment may be out of date, although no rebalance is in progress.
/// Source: docs/caveats.md.
class StaleAssignments {
public:
    using Events =
        EventOf<model::GroupStateChanged, model::GroupMemberRemoved, model::MemberAssigned,
                model::PartitionChanged, model::TopicDeleted, model::ConsumerRebalanceEnded>;

    struct Group {
        std::int32_t coordinator_epoch = -1;
        bool is_classic = false;
        /// Its coordinator has yet to compute the next assignment (KIP-848).
        bool is_assigning = false;
        sim::Instant assigning_until = sim::Instant::origin();  // The last time before.
        /// Partitions were added since its last rebalance.
        bool has_new_partitions = false;
        /// All partitions that were added. A later assignment may still lack them.
        std::set<std::string, std::less<>> added = {};
        /// A static member returned after that, without a rebalance (KIP-814).
        bool has_skipped_assignment = false;
        /// A static member is returning, and waits for the answers to its requests.
        bool is_returning = false;
        /// The partitions that have an owner in the latest generation with an assignment, and the
        /// most that ever had. The first round of a cooperative rebalance assigns fewer (KIP-429).
        std::int32_t assigned_in = -1;
        std::int32_t assigned_by = -1;  // The coordinator epoch. A loss can repeat a generation.
        std::set<std::string, std::less<>> assigned = {};
        std::size_t most_assigned = 0;
        /// A static member returned after such a round, and has nothing to revoke.
        bool has_skipped_round = false;
    };

    void on_event(const Events& event);
    Group of(std::string_view group) const;

private:
    void on(const model::MemberAssigned& fact);
    static bool lacks_added_partition(const Group& group);

    std::map<std::string, Group, std::less<>> groups_;
};

}  // namespace assize::checkers
