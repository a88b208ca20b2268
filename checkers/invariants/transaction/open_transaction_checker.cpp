#include "checkers/invariants/transaction/open_transaction_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

bool writes_in_transaction(const BatchAppended& event) {
    return event.transactional && !event.control && event.producer_id;
}

/// Returns true if the batch comes from a leader that has been replaced. Such a leader may have
/// verified a transaction earlier, and may still append its records after the transaction has
/// ended. These records cannot be committed, and the broker will truncate them.
bool is_from_replaced_leader(const BatchAppended& event, const PartitionShadow& partition) {
    const auto has_later = [&](const auto& by_epoch) {
        return by_epoch.upper_bound(LeaderEpoch(event.leader_epoch)) != by_epoch.end();
    };
    return has_later(partition.epochs) || has_later(partition.leaders);
}

}  // namespace

void OpenTransactionChecker::on_event(const Events& event) {
    const auto* appended = event.as<BatchAppended>();
    if (appended ? !writes_in_transaction(*appended) && before_cut_.empty() : !has_any()) return;
    with_partition<BatchAppended, TxnMarkerAppended, LastStableOffsetChanged, LogCleaned,
                   LogTruncated, LogTruncationFlushed, LogLoaded, LogCreated, LogRestarted>(
        shadows_, event, [&](const auto& payload, PartitionShadow& partition) {
            on(payload, ReplicaLocation(partition, BrokerId(payload.broker)));
        });
}

std::span<const OpenTransactionChecker::InLog> OpenTransactionChecker::in(
    const ReplicaKey& replica) const {
    const auto log = logs_.find(replica);
    return log == logs_.end() ? std::span<const InLog>() : log->second;
}

OpenTransactionChecker::InLog* OpenTransactionChecker::find_open(Transactions& transactions,
                                                                 std::int64_t producer_id) {
    return sim::find_where(transactions, [&](const InLog& each) {
        return each.producer_id == producer_id && each.is_open();
    });
}

/// Removes transactions whose markers are committed.
void OpenTransactionChecker::forget_committed(Transactions& transactions,
                                              const ReplicaLocation& replica_ref) {
    const std::int64_t committed =
        replica_ref.replica ? replica_ref.replica->high_watermark.value() : 0;
    std::erase_if(transactions,
                  [&](const InLog& each) { return !each.is_open() && each.marker < committed; });
}

void OpenTransactionChecker::on(const BatchAppended& event, const ReplicaLocation& replica_ref) {
    before_cut_.erase(replica_ref.key);
    if (!writes_in_transaction(event)) return;
    Transactions& transactions = logs_[replica_ref.key];
    const std::int64_t epoch = event.producer_epoch.value_or(0);
    InLog* const open = find_open(transactions, *event.producer_id);
    if (open && !open->may_be_gone) {
        open->last_epoch = epoch;
        return;
    }
    // If `open` is not null here, it is a transaction that the broker may have forgotten. This
    // batch either continues that transaction or starts a new transaction. In both cases, a
    // transaction is open from this batch onward, so the checker replaces the old entry.
    const bool may_continue = open != nullptr;
    if (open) transactions.erase(transactions.begin() + (open - transactions.data()));
    forget_committed(transactions, replica_ref);
    transactions.push_back({.producer_id = *event.producer_id,
                            .first = event.base,
                            .last_epoch = epoch,
                            .marker = kNoMarker,
                            .began = violations_.event()});
    if (may_continue || event.origin == AppendedBy::kReplication) return;
    if (is_from_replaced_leader(event, replica_ref.partition)) return;
    const auto wrong = coordinators_.why_not_open(*event.producer_id, replica_ref.partition.label);
    if (!wrong) return;
    violations_.add(Invariant::kOpenTransactionIsKnown,
                    {.text = fmt::format("{}@{}", replica_ref.partition.label, event.base),
                     .partition = replica_ref.partition.label,
                     .producer_id = *event.producer_id},
                    fmt::format("a transaction of producer id {} (epoch {}) "
                                "that includes the partition",
                                *event.producer_id, epoch),
                    *wrong, {},
                    {{coordinators_.last_change(*event.producer_id),
                      std::string(kBatchIsLateFromHere), StepKind::kBatchIsLateFromHere}});
}

void OpenTransactionChecker::on(const TxnMarkerAppended& event,
                                const ReplicaLocation& replica_ref) {
    const auto log = logs_.find(replica_ref.key);
    if (log == logs_.end()) return;
    InLog* open = find_open(log->second, event.producer_id);
    if (!open) return;
    open->marker = event.base;
    const bool is_late = event.producer_epoch <= open->last_epoch;
    if (!is_late || !coordinators_.has_own_epoch(event.producer_id, event.producer_epoch)) return;
    violations_.add(Invariant::kMarkerHasLaterEpoch,
                    {.text = fmt::format("{}@{}", replica_ref.partition.label, event.base),
                     .partition = replica_ref.partition.label,
                     .producer_id = event.producer_id},
                    fmt::format("an epoch above {}, which the records have", open->last_epoch),
                    fmt::format("epoch {}", event.producer_epoch), {open->began});
}

void OpenTransactionChecker::on(const LastStableOffsetChanged& event,
                                const ReplicaLocation& replica_ref) {
    const auto log = logs_.find(replica_ref.key);
    if (log == logs_.end()) return;
    for (InLog& each : log->second) {
        if (!each.is_open() && each.marker < event.high_watermark) each.is_stable = true;
    }
    const auto unstable = std::ranges::find_if(
        log->second, [](const InLog& each) { return !each.is_stable && !each.may_be_gone; });
    const bool is_begun = unstable != log->second.end() && unstable->first < event.high_watermark;
    const std::int64_t most = is_begun ? unstable->first : event.high_watermark;
    const std::int64_t log_start = replica_ref.replica ? replica_ref.replica->log_start.value() : 0;
    if (event.last_stable_offset <= std::max(most, log_start)) return;
    violations_.add(
        Invariant::kValidLastStableOffset,
        {.text = fmt::format("{} at {}", replica_ref.partition.label, replica_ref.broker.value()),
         .partition = replica_ref.partition.label,
         .producer_id = is_begun ? unstable->producer_id : -1},
        fmt::format("a last stable offset of {} at most", most),
        fmt::format("{}, with the high watermark at {}", event.last_stable_offset,
                    event.high_watermark),
        {is_begun ? unstable->began : sim::EventId(0)});
}

/// The broker looked up the position some time ago, but the check uses the current state of the
/// log. This is safe. If a transaction started below the position and is still open, it was also
/// open at the time of the lookup.
void OpenTransactionChecker::on_position(const EventOf<ConsumerPositionSet>& event) {
    const auto& payload = *event.as<ConsumerPositionSet>();
    if (!setup_ || !event.emitter || payload.reason != PositionReason::kReset) return;
    const ConsumerSetup* consumer = setup_->consumer(trace_->name(event.emitter->process));
    const auto partitions = shadows_.with_label(payload.partition);
    // Check only read_committed consumers. Also skip the check if several topics have had this
    // name, because the offset may then belong to an earlier topic.
    if (!consumer || !consumer->reads_committed || partitions.size() != 1) return;
    const PartitionShadow& partition = *partitions.front();
    if (partition.leaders.empty()) return;
    const BrokerId leader = partition.leaders.rbegin()->second;
    const auto log = logs_.find({partition.number, leader});
    // Skip the check if the position may be the log start offset of some replica. A log start
    // offset is allowed to be inside a transaction, and any replica may have sent the response.
    const auto has_deleted = [&](const auto& replica) {
        return replica.second.log_start >= payload.position_after;
    };
    if (log == logs_.end() || std::ranges::any_of(partition.replicas, has_deleted)) return;
    for (const InLog& each : log->second) {
        if (!each.is_open() || each.may_be_gone) continue;
        if (each.first >= payload.position_after.value()) continue;
        violations_.add(
            Invariant::kValidLastStableOffset,
            {.text = fmt::format("{} at {}", partition.label, consumer->name),
             .partition = partition.label,
             .producer_id = each.producer_id},
            fmt::format("a last stable offset of {} at most", each.first),
            fmt::format("a position that is reset to {}", payload.position_after.value()),
            {each.began});
    }
}

// --- Truncation.

/// After a compaction, forgets the transactions whose markers are committed. Their records may be
/// gone, so the broker is not required to reopen such a transaction if a truncation later removes
/// its marker.
void OpenTransactionChecker::on(const LogCleaned&, const ReplicaLocation& replica_ref) {
    if (auto* log = sim::lookup(logs_, replica_ref.key)) forget_committed(*log, replica_ref);
}

/// Called when a log was truncated or loaded. The log then rebuilds its state from the remaining
/// files. These files may be missing transactions that started below the log start offset.
void OpenTransactionChecker::cut(const ReplicaLocation& replica_ref, std::int64_t end) {
    const auto log = logs_.find(replica_ref.key);
    if (log == logs_.end()) return;
    const std::int64_t log_start = replica_ref.replica ? replica_ref.replica->log_start.value() : 0;
    // If the log is damaged, the checker forgets the transactions in it. A damaged batch may have a
    // wrong producer id, or may hide the batches that follow it.
    const bool is_damaged =
        damage_.damaged_at(replica_ref.partition, replica_ref.broker.value()).has_value();
    std::erase_if(log->second, [&](const InLog& each) {
        if (each.first < log_start) return !each.is_open() && each.marker < end;
        return each.first >= end || is_damaged;
    });
    for (InLog& each : log->second) {
        each.may_be_gone = each.first < log_start;
        if (each.marker >= end) each.marker = kNoMarker;
        if (each.is_open()) each.is_stable = false;
        // The epoch of the transaction's last record is now unknown, because the last records may
        // be lost.
        each.last_epoch = kNoEpoch;
    }
}

void OpenTransactionChecker::on(const LogTruncated& event, const ReplicaLocation& replica_ref) {
    if (const auto* log = sim::lookup(logs_, replica_ref.key)) before_cut_[replica_ref.key] = *log;
    // A truncation in the middle of a batch removes the whole batch.
    const ReplicaShadow* replica = replica_ref.replica;
    cut(replica_ref, replica ? replica->end_of_records_below(Offset(event.to)).value() : event.to);
}

void OpenTransactionChecker::on(const LogTruncationFlushed&, const ReplicaLocation& replica_ref) {
    before_cut_.erase(replica_ref.key);
}

void OpenTransactionChecker::on(const LogLoaded& event, const ReplicaLocation& replica_ref) {
    if (auto before = before_cut_.extract(replica_ref.key))
        logs_[replica_ref.key] = std::move(before.mapped());
    cut(replica_ref, event.log_end);
}

void OpenTransactionChecker::on(const LogCreated&, const ReplicaLocation& replica_ref) {
    logs_.erase(replica_ref.key);
    before_cut_.erase(replica_ref.key);
}

void OpenTransactionChecker::on(const LogRestarted&, const ReplicaLocation& replica_ref) {
    if (auto log = logs_.extract(replica_ref.key))
        before_cut_[replica_ref.key] = std::move(log.mapped());
}

}  // namespace assize::checkers
