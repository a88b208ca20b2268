#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/replication/loss_oracle.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks the roles of leaders and followers, the ISR, and the committed records.
///
/// The loss oracle determines which records are committed, and which losses are allowed.
class ReplicationChecker {
public:
    using Events =
        EventOf<model::BatchAppended, model::HighWatermarkMoved, model::FollowerStateUpdated,
                model::ProduceCommitted, model::BecameLeader, model::BecameFollower,
                model::ReplicaStopped, model::IsrChangeProposed, model::IsrCommitted,
                model::IsrChangeReverted, model::FetcherStarted, model::FetcherStopped,
                model::ProduceFailed, model::LogTruncated, model::LogRestarted,
                model::MinIsrChanged, model::FollowerReadServed, model::BrokerRegistered>;

    ReplicationChecker(PartitionHistory& shadows, const ProcessHistory& processes,
                       const LogDamage& damage, LossOracle& losses, Violations& violations)
        : shadows_(shadows),
          processes_(processes),
          damage_(damage),
          losses_(losses),
          violations_(violations) {}

    /// Requires: The LogChecker has not handled this event yet.
    void on_event(const Events& event);

    /// Called when the committed metadata of a partition has changed.
    void on_in_force(PartitionShadow& partition, LossOracle::PartitionState state);

private:
    using Brokers = std::set<std::int32_t>;
    enum class Role : std::uint8_t { kNone, kLeader, kFollower };
    /// The last fetch from a follower that the leader took into account.
    struct CountedFetch {
        sim::EventId event{0};
        bool is_from_earlier_incarnation = false;
    };
    struct Replica {
        Role role = Role::kNone;
        std::uint64_t since = 0;  // The id of the event at which the replica took its role.
        std::int32_t epoch = -1;
        // These fields are used while the replica is the leader.
        Brokers isr = {};
        Brokers maximal = {};
        /// The members of the leader's initial ISR that are no longer assigned to the partition.
        Brokers unassigned = {};
        std::int32_t min_isr = 0;
        std::int64_t high_watermark = 0;
        std::uint64_t proposed_at = 0;
        std::map<std::int32_t, CountedFetch> fetches = {};  // By follower.
        // These fields are used while the replica is a follower.
        std::optional<std::int32_t> fetches_from;
        std::uint64_t fetches_since = 0;
    };
    struct Known {
        std::optional<std::int32_t> leader;
        sim::EventId said_at;
    };
    struct Ghost {
        std::map<std::int32_t, Replica> replicas;
        std::map<std::int32_t, Known> leaders;  // By epoch.
        std::int32_t latest_epoch = -1;         // The highest epoch of any leader.
        std::int32_t latest_leader = -1;
        /// The highest high watermark of any leader, or -1 if there has been no leader.
        std::int64_t high_watermark_max = -1;
        /// All replicas that a reassignment has ever removed or started to remove.
        Brokers ever_leaving;
    };
    struct ReplicaRef {
        PartitionShadow& partition;
        Ghost& ghost;
        std::int32_t broker;

        /// Returns the log of the replica, and adds an empty one if it is not known yet.
        const ReplicaShadow& log() const { return partition.replicas[model::BrokerId(broker)]; }
    };

    void on(const model::BecameLeader& event, ReplicaRef replica_ref);
    void on(const model::BecameFollower& event, ReplicaRef replica_ref);
    void on(const model::ReplicaStopped& event, ReplicaRef replica_ref);
    void on(const model::IsrChangeProposed& event, ReplicaRef replica_ref);
    void on(const model::IsrCommitted& event, ReplicaRef replica_ref);
    void on(const model::IsrChangeReverted& event, ReplicaRef replica_ref);
    void on(const model::FollowerStateUpdated& event, ReplicaRef replica_ref);
    void on(const model::FetcherStarted& event, ReplicaRef replica_ref);
    void on(const model::FetcherStopped& event, ReplicaRef replica_ref);
    void on(const model::MinIsrChanged& event, ReplicaRef replica_ref);
    void on(const model::FollowerReadServed& event, ReplicaRef replica_ref);
    void on(const model::ProduceCommitted& event, ReplicaRef replica_ref);
    void on(const model::ProduceFailed& event, ReplicaRef replica_ref);
    void on(const model::BatchAppended& event, ReplicaRef replica_ref);
    void on(const model::HighWatermarkMoved& event, ReplicaRef replica_ref);
    void on(const model::LogTruncated& event, ReplicaRef replica_ref);
    void on(const model::LogRestarted& event, ReplicaRef replica_ref);

    Ghost& ghost_of(const PartitionShadow& partition);
    /// Returns the state of the broker's replica. The state is reset when the broker's process
    /// dies.
    Replica& replica_of(const ReplicaRef& replica_ref);
    void set_isr(const ReplicaRef& replica_ref, Replica& replica, Brokers isr);

    void check_leader_of_epoch(const ReplicaRef& replica_ref, std::int32_t epoch,
                               std::optional<std::int32_t> leader);
    void check_epoch_goes_up(const ReplicaRef& replica_ref, const Replica& replica,
                             std::int32_t epoch);
    void check_new_leader(const ReplicaRef& replica_ref, std::int32_t epoch);
    void check_covered(const ReplicaRef& replica_ref, const Replica& leader, std::int64_t from,
                       std::int64_t to, const Brokers& except = {});
    Brokers fired_since(const ReplicaRef& replica_ref, std::uint64_t event) const;
    bool was_affected_since_fetch(const ReplicaRef& replica_ref, const Replica& leader,
                                  std::int32_t follower) const;
    bool has_new_replica(const ReplicaRef& replica_ref, const Replica& leader,
                         std::int32_t follower) const;
    bool is_sent_after(const model::FollowerStateUpdated& payload, std::uint64_t event) const;
    static std::vector<WitnessStep> append_by_leader(const ReplicaRef& replica_ref,
                                                     std::int64_t offset);
    void check_elr(const PartitionShadow& partition, const LossOracle::PartitionState& before);
    void check_maximal(const ReplicaRef& replica_ref, const Replica& leader);
    void check_dropped(const ReplicaRef& replica_ref, std::int64_t from, std::int64_t to);
    void check_joined(const ReplicaRef& replica_ref, const Replica& leader, const Brokers& isr);
    void violate(Invariant invariant, const ReplicaRef& replica_ref, std::string expected,
                 std::string observed, std::vector<sim::EventId> witnesses = {},
                 std::vector<WitnessStep> causes = {});

    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    const LogDamage& damage_;
    LossOracle& losses_;
    Violations& violations_;
    std::vector<Ghost> ghosts_;  // By the partition's number.
    /// The event of each broker's latest registration.
    std::map<std::int32_t, std::uint64_t> registered_at_;
    std::map<std::int32_t, std::int64_t> registered_as_;  // The latest broker epoch of each broker.
};

}  // namespace assize::checkers
