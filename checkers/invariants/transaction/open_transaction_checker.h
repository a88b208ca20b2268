#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/log/log_damage.h"
#include "checkers/invariants/transaction/transaction_checker.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks the transactions in each log, from their first record to their marker.
///
/// The checker keeps each transaction until its marker is committed.
class OpenTransactionChecker {
public:
    using Events =
        EventOf<model::BatchAppended, model::TxnMarkerAppended, model::LastStableOffsetChanged,
                model::LogCleaned, model::LogTruncated, model::LogTruncationFlushed,
                model::LogLoaded, model::LogCreated, model::LogRestarted>;

    /// Requires: The arguments outlive this object.
    OpenTransactionChecker(PartitionHistory& shadows, const LogDamage& damage,
                           const TransactionChecker& coordinators,

                           Violations& violations)
        : shadows_(shadows),
          damage_(damage),
          coordinators_(coordinators),
          violations_(violations) {}

    /// Sets the run's configuration. Consumer positions are not checked until this function is
    /// called.
    /// Requires: The arguments outlive this object.
    void set_config(const RunConfig& setup, const sim::Trace& trace) {
        setup_ = &setup;
        trace_ = &trace;
    }

    void on_event(const Events& event);
    /// Checks that auto.offset.reset does not move a read_committed consumer to a position inside
    /// an open transaction.
    void on_position(const EventOf<model::ConsumerPositionSet>& event);

    /// A transaction in the log of a replica.
    struct InLog {
        std::int64_t producer_id;
        std::int64_t first;
        /// The producer epoch of the last record, or kNoEpoch if it is unknown.
        std::int64_t last_epoch;
        std::int64_t marker;  // The marker's offset, or kNoMarker if the transaction is open.
        sim::EventId began;
        /// True once the marker has been below the high watermark, even if a follower's high
        /// watermark decreases later.
        bool is_stable = false;
        /// True if the broker may have forgotten this transaction. This happens if the
        /// transaction's first record is deleted, and the broker then rebuilds its producer state
        /// from the log.
        bool may_be_gone = false;

        bool is_open() const { return marker == kNoMarker; }
    };
    /// Returns the transactions that the checker still keeps for a log.
    std::span<const InLog> in(const ReplicaKey& replica) const;
    /// Returns true if any log has had transactions since it was created.
    bool has_any() const { return !logs_.empty() || !before_cut_.empty(); }

private:
    using Transactions = std::vector<InLog>;  // Sorted by first offset.
    static constexpr std::int64_t kNoMarker = -1;
    static constexpr std::int64_t kNoEpoch = -1;

    void on(const model::BatchAppended& event, const ReplicaLocation& replica_ref);
    void on(const model::TxnMarkerAppended& event, const ReplicaLocation& replica_ref);
    void on(const model::LastStableOffsetChanged& event, const ReplicaLocation& replica_ref);
    void on(const model::LogCleaned& event, const ReplicaLocation& replica_ref);
    void on(const model::LogTruncated& event, const ReplicaLocation& replica_ref);
    void on(const model::LogTruncationFlushed& event, const ReplicaLocation& replica_ref);
    void on(const model::LogLoaded& event, const ReplicaLocation& replica_ref);
    void on(const model::LogCreated& event, const ReplicaLocation& replica_ref);
    void on(const model::LogRestarted& event, const ReplicaLocation& replica_ref);

    static void forget_committed(Transactions& transactions, const ReplicaLocation& replica_ref);
    void cut(const ReplicaLocation& replica_ref, std::int64_t end);
    static InLog* find_open(Transactions& transactions, std::int64_t producer_id);

    PartitionHistory& shadows_;
    const LogDamage& damage_;
    const TransactionChecker& coordinators_;
    Violations& violations_;
    const RunConfig* setup_ = nullptr;
    const sim::Trace* trace_ = nullptr;
    std::map<ReplicaKey, Transactions> logs_;  // Contains only logs with transactions.
    /// Each log's transactions from before a truncation that is not durable yet. A power failure
    /// may undo the truncation.
    std::map<ReplicaKey, Transactions> before_cut_;
};

}  // namespace assize::checkers
