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
#include "model/facts.h"
#include "sim/facts.h"

namespace assize::checkers {

/// Tracks the partitions that a coordinator (KIP-848) takes from a member without waiting for their
/// revocation. Source: Kafka, CurrentAssignmentBuilder.ownsRevokedPartitions.
class Withdrawals {
public:
    using Events =
        EventOf<sim::ProcessDied, model::PartitionAssigned, model::PartitionRevoked,
                model::ConsumerRebalanceEnded, model::GroupStateChanged, model::MemberAssigned>;

    enum class Reason : std::uint8_t {
        kStaticMemberLeft,  // It stays in the group, but releases what it had to revoke.
        kLateHeartbeat,     // The one with which it had joined reports no partitions.
        kNotTakenYet,       // It has not reported the partition, and may still take it.
        kDowngrade,         // The target assignment was stored for it.
    };
    struct Withdrawal {
        Reason reason;
        std::string group;
        std::string partition;
        std::string consumer;
        sim::EventId from;
        sim::EventId until{0};  // The consumer gave the partition up; 0 if it has not.
    };

    /// Requires: both outlive this object, and see each event first.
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
        sim::EventId stored_at{0};  // Its last assignment at the coordinator.
        bool has_missed_downgrade = false;
    };
    struct Group {
        bool is_classic = true;
        std::int32_t coordinator_epoch = -1;
        std::map<std::string, Consumer> consumers = {};  // By process.
        /// By member id: the partitions that were assigned last, and those that were withdrawn
        /// before the member took them.
        std::map<std::string, Partitions> stored = {}, not_taken = {};
    };

    void on(const model::MemberAssigned& fact, sim::EventId event);
    void on(const model::PartitionAssigned& fact, const std::string& consumer, sim::EventId event);
    /// An empty `partition` stands for all.
    void release(const std::string& consumer, std::string_view partition, sim::EventId event);

    const RunState& run_;
    const LateHeartbeats& heartbeats_;
    std::map<std::string, Group> groups_;
    std::vector<Withdrawal> all_;
};

}  // namespace assize::checkers
