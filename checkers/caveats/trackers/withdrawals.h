#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/caveats/trackers/late_heartbeats.h"
#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {

/// Tracks withdrawals. In a withdrawal, a coordinator (KIP-848) takes a partition from a member
/// without waiting for the member to revoke the partition.
/// Source: Kafka, CurrentAssignmentBuilder.ownsRevokedPartitions.
class Withdrawals {
public:
    using Events =
        EventOf<sim::ProcessDied, model::PartitionAssigned, model::PartitionRevoked,
                model::ConsumerRebalanceEnded, model::GroupStateChanged, model::MemberAssigned,
                model::PartitionUnreported, model::MessageReceived>;

    enum class Reason : std::uint8_t {
        /// A static member left. It stays in the group, but the partitions that it had to revoke
        /// are released.
        kStaticMemberLeft,
        /// The member's first heartbeat, which it sent to join the group, arrived late. That
        /// heartbeat says that the member owns no partitions.
        kLateHeartbeat,
        /// The member's heartbeats do not list the partition yet, but the member may still act on
        /// the assignment and start to read the partition, or its assignment callback is running.
        kNotTakenYet,
        /// A downgrade of the group stored the target assignment as the member's assignment.
        kDowngrade,
        /// An upgrade of the group converted an assignment that a rebalance had cleared.
        kUpgrade,
    };
    struct Withdrawal {
        Reason reason;
        std::string group;
        std::string partition;
        std::string consumer;
        sim::EventId from;
        /// The event in which the consumer gave up the partition, or 0 if it still has the
        /// partition.
        sim::EventId until{0};
    };

    /// Requires: The arguments outlive this object and receive each event first.
    Withdrawals(const RunState& run, const LateHeartbeats& heartbeats)
        : run_(run), heartbeats_(heartbeats) {}

    void on_event(const Events& event);

    const std::vector<Withdrawal>& all() const { return all_; }
    /// Returns true if a consumer has exactly the partitions that its coordinator has stored for
    /// it.
    bool has_stored_assignment(const std::string& group, const std::string& consumer) const;

private:
    using Partitions = std::set<std::string, std::less<>>;
    struct Consumer {
        std::string member = {};
        std::int32_t generation = -1;
        Partitions owned = {};
        /// The partitions that it was taking, and that an unanswered heartbeat therefore omits.
        Partitions unreported = {};
        /// The event in which the coordinator last stored an assignment for this consumer.
        sim::EventId stored_at{0};
        bool has_missed_downgrade = false;
    };
    struct Group {
        bool is_classic = true;
        /// True from an interrupted CompletingRebalance until the group has assignments again.
        bool has_cleared_assignments = false;
        /// True if the last state is Dead. An upgrade reports the converted members in that state.
        bool is_dead = false;
        std::int32_t coordinator_epoch = -1;
        std::map<std::string, Consumer> consumers = {};  // By process.
        /// Both maps use the member id as the key. `stored` has the last assigned partitions.
        /// `not_taken` has the partitions that were withdrawn before the member took them.
        std::map<std::string, Partitions> stored = {}, not_taken = {};
    };

    void on(const model::MemberAssigned& payload, sim::EventId event);
    void on(const model::PartitionAssigned& payload, const std::string& consumer,
            sim::EventId event);
    /// Notes that the consumer has given up `partition`, or all its partitions if that name is
    /// empty.
    void release(const std::string& consumer, std::string_view partition, sim::EventId event);

    const RunState& run_;
    const LateHeartbeats& heartbeats_;
    std::map<std::string, Group> groups_;
    std::vector<Withdrawal> all_;
};

}  // namespace assize::checkers
