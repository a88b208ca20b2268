#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/log/log_damage.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks the batches, offsets, epochs, recovery and compaction of each log. Also checks that each
/// log matches the leader's log, as in Raft. Other checkers cover producer states and retention.
///
/// This checker maintains each ReplicaShadow, which is the checkers' copy of a replica's log.
class LogChecker {
public:
    using Events =
        EventOf<model::BatchAppended, model::HighWatermarkMoved, model::RecoveryPointMoved,
                model::LogCreated, model::LogLoaded, model::DuplicateRecognized,
                model::LeaderEpochAssigned, model::LogTruncated, model::LogTruncationFlushed,
                model::LogRestarted, model::SegmentRolled, model::SegmentDeleted, model::LogCleaned,
                model::LogStartMoved, model::LogClosed, model::LogSetAside,
                model::TruncationDecided>;

    LogChecker(PartitionHistory& shadows, const LogDamage& damage, Violations& violations)
        : shadows_(shadows), damage_(damage), violations_(violations) {}

    void on_event(const Events& event);

    /// A function that returns true if a partition, such as "orders-0", may be compacted. Until
    /// set_compaction_rule() is called, the checker allows compaction of every partition.
    using CompactionRule = std::function<bool(std::string_view partition)>;
    void set_compaction_rule(CompactionRule rule) { may_compact_ = std::move(rule); }

private:
    /// The replica that an event is about.
    struct ReplicaRef {
        PartitionShadow& partition;
        ReplicaShadow& replica;
        model::BrokerId broker;
    };

    static model::Offset end_of_whole_batches(const ReplicaRef& replica_ref, model::Offset cut_at);
    static void cut_gaps(const ReplicaRef& replica_ref, model::Offset cut_at);

    void on(const model::LogCreated& event, ReplicaRef replica_ref);
    void on(const model::LogLoaded& event, ReplicaRef replica_ref);
    void on(const model::BatchAppended& event, ReplicaRef replica_ref);
    void on(const model::DuplicateRecognized& event, ReplicaRef replica_ref);
    void on(const model::LeaderEpochAssigned& event, ReplicaRef replica_ref);
    void on(const model::LogTruncated& event, ReplicaRef replica_ref);
    void on(const model::LogTruncationFlushed& event, ReplicaRef replica_ref);
    void on(const model::LogRestarted& event, ReplicaRef replica_ref);
    void on(const model::SegmentRolled& event, ReplicaRef replica_ref);
    void on(const model::SegmentDeleted& event, ReplicaRef replica_ref);
    void on(const model::LogCleaned& event, ReplicaRef replica_ref);
    void on(const model::LogStartMoved& event, ReplicaRef replica_ref);
    void on(const model::HighWatermarkMoved& event, ReplicaRef replica_ref);
    void on(const model::RecoveryPointMoved& event, ReplicaRef replica_ref);
    void on(const model::LogClosed& event, ReplicaRef replica_ref);
    void on(const model::LogSetAside& event, ReplicaRef replica_ref);
    void on(const model::TruncationDecided& event, ReplicaRef replica_ref);

    void check_recovered(const model::LogLoaded& event, const ReplicaRef& replica_ref);
    void check_bounds(const ReplicaRef& replica_ref);
    void write(const model::BatchAppended& event, const ReplicaRef& replica_ref);
    void copy(const model::BatchAppended& event, const ReplicaRef& replica_ref);
    static void skip(const model::BatchAppended& event, const ReplicaRef& replica_ref);
    void fork(const ReplicaRef& replica_ref, model::Offset from);
    void violate(Invariant invariant, const ReplicaRef& replica_ref, std::string expected,
                 std::string observed, std::vector<sim::EventId> witnesses = {});

    PartitionHistory& shadows_;
    const LogDamage& damage_;
    Violations& violations_;
    CompactionRule may_compact_;
};

}  // namespace assize::checkers
