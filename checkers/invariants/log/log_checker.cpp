#include "checkers/invariants/log/log_checker.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

void LogChecker::on_event(const Events& event) {
    with_partition<BatchAppended, HighWatermarkMoved, RecoveryPointMoved, LogCreated, LogLoaded,
                   DuplicateRecognized, LeaderEpochAssigned, LogTruncated, LogTruncationFlushed,
                   LogRestarted, SegmentRolled, SegmentDeleted, LogCleaned, LogStartMoved,
                   LogClosed, LogSetAside, TruncationDecided>(
        shadows_, event, [&](const auto& payload, PartitionShadow& partition) {
            const BrokerId broker(payload.broker);
            on(payload, {partition, partition.replicas[broker], broker});
        });
}

void LogChecker::violate(Invariant invariant, const ReplicaRef& replica_ref, std::string expected,
                         std::string observed, std::vector<sim::EventId> witnesses) {
    if (witnesses.empty()) witnesses.push_back(replica_ref.replica.appended_at);
    violations_.add(invariant, about_replica(replica_ref.partition.label, replica_ref.broker),
                    std::move(expected), std::move(observed), std::move(witnesses));
}

// --- Appending -----------------------------------------------------------------------------

void LogChecker::on(const BatchAppended& event, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    const Offset base(event.base), end(event.end);
    if (!replica.exists) {  // The log is older than the trace.
        replica.exists = true;
        replica.log_start = replica.end = base;
    }
    // A follower may skip offsets if the leader's log is compacted or starts at a later offset.
    const bool may_skip = event.origin == AppendedBy::kReplication;
    if (end <= base || base < replica.end || (base > replica.end && !may_skip)) {
        violate(Invariant::kContiguousBatches, replica_ref,
                fmt::format("a batch that begins at {}", replica.end.value()),
                fmt::format("one of [{}, {})", event.base, event.end));
    }
    if (const auto last = replica.last_epoch(replica_ref.partition.removed);
        last && LeaderEpoch(event.leader_epoch) < *last) {
        violate(Invariant::kLogEpochsIncrease, replica_ref,
                fmt::format("an epoch of at least {}", last->value()),
                fmt::format("a batch at {} of epoch {}", event.base, event.leader_epoch));
    }
    if (event.origin == AppendedBy::kReplication) {
        skip(event, replica_ref);
        copy(event, replica_ref);
    } else {
        write(event, replica_ref);
    }
    replica.before_cut.reset();
    replica.runs.append(event.base, event.end, event.leader_epoch);
    replica.end = std::max(replica.end, end);
    replica.appended_at = violations_.event();
}

/// Stores a batch that a leader wrote, so that the followers' copies can be compared with it.
void LogChecker::write(const BatchAppended& event, const ReplicaRef& replica_ref) {
    WrittenInEpoch& written = replica_ref.partition.epochs[LeaderEpoch(event.leader_epoch)];
    const ReplicaShadow& replica = replica_ref.replica;
    auto& batches = written.batches;
    if (batches.empty() && !replica.runs.empty() && replica.runs.end() == event.base &&
        replica.runs.last_epoch() != event.leader_epoch) {
        written.epoch_before = LeaderEpoch(replica.runs.last_epoch());
    }
    const BatchMark mark{.base = Offset(event.base),
                         .count = static_cast<std::uint32_t>(event.end - event.base),
                         .crc = event.crc,
                         .written_at = violations_.event()};
    if (!batches.empty() && batches.back().end() > mark.base) {
        const auto first = std::ranges::lower_bound(batches, mark.base, {}, &BatchMark::base);
        if (!written.forked_from || mark.base < *written.forked_from) {
            violate(Invariant::kRecordsNeverChange, replica_ref,
                    fmt::format("offset {} of epoch {} to be written once", event.base,
                                event.leader_epoch),
                    fmt::format("another batch [{}, {}) there", event.base, event.end),
                    {first == batches.end() ? batches.back().written_at : first->written_at});
        }
        batches.erase(first, batches.end());
    }
    batches.push_back(mark);
    // After records were lost, the latest leader may reuse the offsets of deleted records. Offsets
    // from this batch onward therefore no longer count as removed.
    if (LeaderEpoch(event.leader_epoch) == replica_ref.partition.epochs.rbegin()->first) {
        replica_ref.partition.removed.cut_end(event.base);
    }
}

/// Handles a follower that skips offsets because compaction has removed them from the leader's log.
/// The follower will never receive these records, so the checker treats them as copied.
void LogChecker::skip(const BatchAppended& event, const ReplicaRef& replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    const Offset base(event.base);
    if (base <= replica.end || base > replica_ref.partition.cleaned_end) return;
    replica.gaps.push_back({.begin = replica.end, .end = base});
    replica_ref.partition.removed.add(replica.end.value(), event.base);
    const EpochRuns* all = replica_ref.partition.runs_before_cleaning(replica.end, base);
    if (all && all != &replica.runs)
        replica.runs.append_from(*all, replica.end.value(), event.base);
}

/// Checks that a follower's copy of a batch equals the original batch that the leader wrote.
void LogChecker::copy(const BatchAppended& event, const ReplicaRef& replica_ref) {
    const LeaderEpoch epoch(event.leader_epoch);
    const Offset base(event.base), end(event.end);
    const WrittenInEpoch& written = replica_ref.partition.epochs[epoch];
    if (written.forked_from && base >= *written.forked_from) return;
    const BatchMark* original = written.find(base);
    const bool may_differ = end <= replica_ref.partition.cleaned_end;
    if (!original || original->end() != end || (original->crc != event.crc && !may_differ)) {
        violate(Invariant::kLogsMatch, replica_ref,
                original
                    ? fmt::format("the leader's batch [{}, {}) of epoch {} with checksum {}",
                                  event.base, original->end().value(), event.leader_epoch,
                                  original->crc)
                    : fmt::format("a batch that a leader of epoch {} wrote", event.leader_epoch),
                fmt::format("[{}, {}) with checksum {}", event.base, event.end, event.crc),
                {original ? original->written_at : sim::EventId(0)});
        return;
    }
    const ReplicaShadow& replica = replica_ref.replica;
    // The previous batch must have the same epoch, unless this batch is the first in its epoch.
    const bool is_first = original == &written.batches.front();
    const auto epoch_before = is_first ? written.epoch_before : std::optional(epoch);
    if (!epoch_before || replica.cut_by_length || (!is_first && may_differ)) return;
    if (replica.runs.empty() || replica.runs.end() != event.base) return;
    if (replica_ref.partition.removed.contains(event.base - 1)) return;
    if (replica.runs.last_epoch() != epoch_before->value()) {
        violate(Invariant::kLogsMatch, replica_ref,
                fmt::format("epoch {} before offset {}, as the leader of epoch {} had it",
                            epoch_before->value(), event.base, event.leader_epoch),
                fmt::format("epoch {}", replica.runs.last_epoch()),
                {replica.appended_at, original->written_at});
    }
}

void LogChecker::on(const DuplicateRecognized& event, ReplicaRef replica_ref) {
    const ReplicaShadow& replica = replica_ref.replica;
    if (Offset(event.end) <= replica.log_start) return;
    // Look up the epoch at the batch's first remaining offset, because DeleteRecords can move the
    // log start offset into the middle of the batch.
    const auto epoch = replica.epoch_at(std::max(Offset(event.base), replica.log_start));
    const WrittenInEpoch* written = epoch ? &replica_ref.partition.epochs[*epoch] : nullptr;
    if (written && written->forked_from) return;
    const BatchMark* batch = written ? written->find(Offset(event.base)) : nullptr;
    if (!batch || batch->end() != Offset(event.end)) {
        violate(Invariant::kProducerStateMatchesLog, replica_ref,
                fmt::format("a batch [{}, {}) in the log", event.base, event.end),
                "none, though another is refused as its duplicate");
    }
}

void LogChecker::on(const LeaderEpochAssigned& event, ReplicaRef replica_ref) {
    if (const auto last = replica_ref.replica.last_epoch(replica_ref.partition.removed);
        last && LeaderEpoch(event.leader_epoch) < *last) {
        violate(Invariant::kLogEpochsIncrease, replica_ref,
                fmt::format("an epoch of at least {}", last->value()),
                fmt::format("epoch {} noted at {}", event.leader_epoch, event.start));
    }
}

// --- Truncation ----------------------------------------------------------------------------

void LogChecker::on(const TruncationDecided& event, ReplicaRef replica_ref) {
    if (event.cause == "leader_ends_before") replica_ref.replica.cut_by_length = true;
}

/// Returns the end offset of the batches that remain after a truncation at `cut_at`. If `cut_at` is
/// inside a batch, the truncation removes the whole batch. Returns 0 if `cut_at` is in the
/// compacted part of the log, because compaction may have left no batch below `cut_at`. In that
/// case, the log start offset can decrease.
Offset LogChecker::end_of_whole_batches(const ReplicaRef& replica_ref, Offset cut_at) {
    if (cut_at <= replica_ref.replica.cleaned_end) return Offset(0);
    const auto epoch = replica_ref.replica.epoch_at(cut_at - RecordCount(1));
    const auto written =
        epoch ? replica_ref.partition.epochs.find(*epoch) : replica_ref.partition.epochs.end();
    if (written == replica_ref.partition.epochs.end()) return cut_at;
    // If the offsets from `forked_from` onward were written twice, the checker does not know which
    // batches this replica has. Only the batches below that offset are certain to remain.
    if (const auto forked = written->second.forked_from;
        forked && *forked < cut_at && replica_ref.partition.label == kMetadataLabel) {
        return *forked;
    }
    const BatchMark* const batch = written->second.find_around(cut_at - RecordCount(1));
    return batch && batch->end() > cut_at ? batch->base : cut_at;
}

/// Updates the list of gaps in a log after a truncation. The truncation may add a gap.
void LogChecker::cut_gaps(const ReplicaRef& replica_ref, Offset cut_at) {
    auto& gaps = replica_ref.replica.gaps;
    const Offset end = end_of_whole_batches(replica_ref, cut_at);
    std::erase_if(gaps, [&](const Gap& gap) { return gap.begin >= end; });
    if (!gaps.empty()) gaps.back().end = std::min(gaps.back().end, end);
    if (end < cut_at) gaps.push_back({.begin = end, .end = cut_at});
}

void LogChecker::on(const LogTruncated& event, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    const Offset to(event.to);
    if (replica.exists && (Offset(event.from) != replica.end || event.to > event.from)) {
        violate(Invariant::kLogOffsetsInOrder, replica_ref,
                fmt::format("a cut of a log that ends at {}", replica.end.value()),
                fmt::format("one from {} to {}", event.from, event.to));
    }
    replica.exists = true;
    replica.before_cut = {.runs = replica.runs, .end = replica.end, .gaps = replica.gaps};
    cut_gaps(replica_ref, to);
    replica.cleaned_end = std::min(replica.cleaned_end, to);
    replica.runs.cut_end(event.to);
    replica.end = to;
    replica.log_start = Offset(event.log_start);
    replica.high_watermark = Offset(event.high_watermark);
    replica.lowered_from = std::min(replica.lowered_from, to);
    replica.recovery_point = Offset(event.recovery_point);
    auto& segments = replica.segments;
    while (segments.size() > 1 && segments.back() >= to) segments.pop_back();
    check_bounds(replica_ref);
}

void LogChecker::on(const LogTruncationFlushed&, ReplicaRef replica_ref) {
    replica_ref.replica.is_restarting = false;
    replica_ref.replica.before_cut.reset();
}

void LogChecker::on(const LogRestarted& event, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    replica.exists = true;
    replica.before_cut = {.runs = replica.runs, .end = replica.end, .gaps = replica.gaps};
    replica.is_restarting = true;
    replica.gaps.clear();
    replica.cleaned_end = Offset(0);
    replica.runs.clear();
    replica.log_start = replica.end = Offset(event.at);
    // Move the high watermark and the recovery point now, because later events about them refer to
    // the new, empty log.
    replica.high_watermark = Offset(event.at);
    replica.recovery_point = std::min(replica.recovery_point, Offset(event.at));
    replica.segments = {Offset(event.at)};
}

void LogChecker::on(const SegmentRolled& event, ReplicaRef replica_ref) {
    auto& segments = replica_ref.replica.segments;
    if (const Offset end = replica_ref.replica.end; Offset(event.base) < end) {
        violate(Invariant::kLogOffsetsInOrder, replica_ref,
                fmt::format("a segment that begins at the log end, {}", end.value()),
                fmt::format("one that begins at {}", event.base));
    }
    // Add the new segment only if the earlier segments are known. After a restart, the checker does
    // not know them, and the list stays empty.
    if (!segments.empty()) segments.emplace_back(event.base);
}

void LogChecker::on(const SegmentDeleted& event, ReplicaRef replica_ref) {
    std::erase(replica_ref.replica.segments, Offset(event.base));
}

void LogChecker::on(const LogCleaned& event, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    auto& segments = replica.segments;
    const Offset base(event.base), end(event.end);
    const auto is_base = [&](Offset offset) {
        return segments.empty() || std::ranges::binary_search(segments, offset);
    };
    const bool is_committed = end <= std::max(replica.high_watermark, replica.lowered_from);
    if (!is_committed || !is_base(base) || !is_base(end) || end <= base) {
        violate(Invariant::kOnlyCommittedCompacted, replica_ref,
                fmt::format("whole segments below {}, but for the last",
                            replica.high_watermark.value()),
                fmt::format("[{}, {}) compacted", event.base, event.end));
    }
    if (may_compact_ && !may_compact_(replica_ref.partition.label)) {
        violate(Invariant::kOnlyCommittedCompacted, replica_ref,
                "no compaction: cleanup.policy does not ask for it",
                fmt::format("[{}, {}) compacted", event.base, event.end));
    }
    std::erase_if(segments, [&](Offset each) { return each > base && each < end; });
    replica.cleaned_end = std::max(replica.cleaned_end, end);
    replica_ref.partition.cleaned_end = std::max(replica_ref.partition.cleaned_end, end);
}

// --- Offsets of a log ----------------------------------------------------------------------

void LogChecker::on(const LogStartMoved& event, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    if (replica.exists && (Offset(event.from) != replica.log_start || event.to <= event.from)) {
        violate(Invariant::kRetentionDeletesOnlyDue, replica_ref,
                fmt::format("a log start beyond {}", replica.log_start.value()),
                fmt::format("from {} to {}", event.from, event.to));
    }
    replica.move_log_start(Offset(event.to));
    // Remember the deleted offsets, because a replica may no longer know their leader epochs. This
    // is not needed for the metadata log, where a node deletes only records that its own snapshot
    // covers.
    if (replica_ref.partition.label != kMetadataLabel)
        replica_ref.partition.removed.add(event.from, event.to);
    check_bounds(replica_ref);
}

void LogChecker::on(const HighWatermarkMoved& event, ReplicaRef replica_ref) {
    if (event.reason == HighWatermarkReason::kFollower && event.to < event.from) {
        replica_ref.replica.lowered_from = Offset(event.from);
    }
    replica_ref.replica.high_watermark = Offset(event.to);
    // During a truncation, the bounds are checked at the LogTruncated event that follows.
    if (event.reason != HighWatermarkReason::kTruncation) check_bounds(replica_ref);
}

void LogChecker::on(const RecoveryPointMoved& event, ReplicaRef replica_ref) {
    replica_ref.replica.recovery_point = Offset(event.to);
    check_bounds(replica_ref);
}

void LogChecker::check_bounds(const ReplicaRef& replica_ref) {
    const ReplicaShadow& r = replica_ref.replica;
    if (!r.exists) return;
    const bool holds =
        r.log_start <= r.high_watermark && r.high_watermark <= r.end && r.recovery_point <= r.end;
    if (holds) return;
    violate(Invariant::kLogOffsetsInOrder, replica_ref,
            "log start <= high watermark <= log end >= recovery point",
            fmt::format("log start {}, high watermark {}, log end {}, recovery point {}",
                        r.log_start.value(), r.high_watermark.value(), r.end.value(),
                        r.recovery_point.value()));
}

// --- Recovery ------------------------------------------------------------------------------

void LogChecker::on(const LogCreated& event, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    const Offset start(event.log_start);
    const bool had_records = replica.exists && replica.end > replica.log_start;
    const auto lost_from = damage_.lost_from(replica_ref.partition, replica_ref.broker.value());
    // A metadata log may lose the records below its new log start offset, because a snapshot covers
    // them.
    const bool is_metadata = replica_ref.partition.label == kMetadataLabel;
    const Offset needed_from = std::max(replica.log_start, is_metadata ? start : Offset(0));
    const bool may_be_gone = (lost_from ? Offset(*lost_from) : replica.end) <= needed_from;
    if (had_records && !may_be_gone) {
        violate(Invariant::kRecoveryKeepsPrefix, replica_ref,
                fmt::format("a log up to {}", replica.end.value()), "an empty one, made anew");
    }
    if (replica.exists) fork(replica_ref, start);
    const sim::EventId lost_at = had_records ? violations_.event() : replica.lost_at;
    replica = ReplicaShadow();
    replica.exists = true;
    replica.loaded_at = violations_.event();
    replica.lost_at = lost_at;
    replica.log_start = replica.end = replica.high_watermark = replica.recovery_point = start;
    replica.segments = {start};
}

void LogChecker::on(const LogLoaded& event, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    const Offset end(event.log_end);
    if (replica.exists) check_recovered(event, replica_ref);
    if (end > replica.end && replica.before_cut) {
        replica.runs.append_from(replica.before_cut->runs, replica.end.value(), event.log_end);
        replica.gaps = replica.before_cut->gaps;
    }
    if (replica.exists && end < replica.end) {
        replica.lost_at = violations_.event();
        fork(replica_ref, end);
    }
    replica.exists = true;
    replica.loaded_at = violations_.event();
    replica.runs.cut_end(event.log_end);
    std::erase_if(replica.gaps, [&](const Gap& gap) { return gap.end > end; });
    replica.before_cut.reset();
    replica.is_restarting = false;
    replica.end = end;
    replica.move_log_start(Offset(event.log_start));
    replica.high_watermark = Offset(event.high_watermark);
    replica.lowered_from = Offset(0);
    replica.recovery_point = std::min(Offset(event.recovery_point), end);
    replica.segments.clear();
    check_bounds(replica_ref);
}

namespace {

/// Returns true if the broker's checkpoint of log start offsets may contain `start` from an earlier
/// log. The checkpoint is written only periodically, and identifies a partition by its name.
bool may_be_earlier_start(const PartitionEvents& events, BrokerId broker, Offset start) {
    return events.was_deleted ||
           std::ranges::any_of(events.drops, [&](const PartitionEvents::Drop& drop) {
               return drop.broker == broker && drop.to < start && start <= drop.from;
           });
}

}  // namespace

void LogChecker::check_recovered(const LogLoaded& event, const ReplicaRef& replica_ref) {
    const ReplicaShadow& replica = replica_ref.replica;
    const Offset end_max =
        replica.before_cut ? std::max(replica.end, replica.before_cut->end) : replica.end;
    // Accept any log end offset if the log is damaged. A batch's checksum does not cover its
    // offset, so a damaged offset can have any value.
    const bool is_damaged =
        damage_.damaged_at(replica_ref.partition, replica_ref.broker.value()).has_value();
    if (!is_damaged && Offset(event.log_end) > std::max(end_max, Offset(event.log_start))) {
        violate(Invariant::kRecoveryKeepsPrefix, replica_ref,
                fmt::format("a log end of at most {}", end_max.value()),
                fmt::format("records up to {} that it never had", event.log_end));
    }
    const auto lost_from = damage_.lost_from(replica_ref.partition, replica_ref.broker.value());
    Offset left = lost_from ? std::min(Offset(*lost_from), replica.end) : replica.end;
    // A metadata log need not keep the records after a gap, because they cannot be applied. Such a
    // gap arises only if the controller lost its log.
    if (replica_ref.partition.label == kMetadataLabel && !replica.gaps.empty()) {
        left = std::min(left, replica.gaps.front().begin);
    }
    // Damage to records that were already deleted can leave the whole log empty. If the log start
    // offset was not durable, a restart brings these records back, and recovery then finds the
    // damage.
    const bool may_be_empty = replica.is_restarting || (is_damaged && left <= replica.log_start);
    const Offset end_min = may_be_empty ? Offset(0) : replica.end_of_records_below(left);
    if (Offset(event.log_end) < end_min) {
        violate(Invariant::kRecoveryKeepsPrefix, replica_ref,
                fmt::format("the records up to {}, which no fault has hit", end_min.value()),
                fmt::format("a log end of {}", event.log_end));
    }
    // Recovery must also keep the first records. In the metadata log, a snapshot may replace them.
    const Offset start(event.log_start);
    const PartitionShadow& partition = replica_ref.partition;
    if (may_be_empty || is_damaged || partition.label == kMetadataLabel ||
        replica.end_of_records_below(std::min(left, start)) <= replica.log_start ||
        damage_.undone_from(partition, event.broker) ||
        may_be_earlier_start(shadows_.events_of(partition.label), replica_ref.broker, start))
        return;
    violate(Invariant::kRecoveryKeepsPrefix, replica_ref,
            fmt::format("the records from {}, which no fault has hit", replica.log_start.value()),
            fmt::format("a log start of {}", event.log_start));
}

/// Notes that a replica has lost its records from offset `from` onward. If the replica leads again
/// in the same epoch, it may write different records at the same offsets. If a controller lost its
/// whole metadata log, this applies to all epochs, because the controller starts again at epoch 1.
void LogChecker::fork(const ReplicaRef& replica_ref, Offset from) {
    const auto note = [from](WrittenInEpoch& written) {
        written.forked_from = std::min(written.forked_from.value_or(from), from);
    };
    const EpochRuns& runs = replica_ref.replica.runs;
    if (from == Offset(0) && replica_ref.partition.label == kMetadataLabel) {
        for (auto& [epoch, written] : replica_ref.partition.epochs) note(written);
    } else if (!runs.empty()) {
        note(replica_ref.partition.epochs[LeaderEpoch(runs.last_epoch())]);
    }
}

void LogChecker::on(const LogClosed& event, ReplicaRef replica_ref) {
    if (Offset(event.log_end) != replica_ref.replica.end) {
        violate(Invariant::kLogOffsetsInOrder, replica_ref,
                fmt::format("log end {}", replica_ref.replica.end.value()),
                fmt::format("closed with log end {}", event.log_end));
    }
    replica_ref.replica.recovery_point = replica_ref.replica.end;
}

void LogChecker::on(const LogSetAside&, ReplicaRef replica_ref) {
    replica_ref.replica = ReplicaShadow();
}

}  // namespace assize::checkers
