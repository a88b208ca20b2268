#include <fmt/format.h>

#include <algorithm>

#include "checkers/invariants/log/log_checker.h"

// Checks the log that a broker finds after a restart.

namespace assize::checkers {

using namespace model;

void LogChecker::on(const LogCreated& fact, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    const bool had_records = replica.exists && replica.end > replica.log_start;
    const auto lost_from = damage_.lost_from(replica_ref.partition, replica_ref.broker);
    // A metadata log needs no records below its snapshot.
    const bool is_metadata = replica_ref.partition.label == kMetadataLabel;
    const std::int64_t needed_from = std::max(replica.log_start, is_metadata ? fact.log_start : 0);
    const bool may_be_gone = lost_from.value_or(replica.end) <= needed_from;
    if (had_records && !may_be_gone) {
        violate(Invariant::kRecoveryKeepsPrefix, replica_ref,
                fmt::format("a log up to {}", replica.end), "an empty one, made anew");
    }
    if (replica.exists) fork(replica_ref, fact.log_start);
    const sim::EventId lost_at = had_records ? violations_.event() : replica.lost_at;
    replica = ReplicaShadow();
    replica.exists = true;
    replica.loaded_at = violations_.event();
    replica.lost_at = lost_at;
    replica.log_start = replica.end = replica.high_watermark = replica.recovery_point =
        fact.log_start;
    replica.segments = {fact.log_start};
}

void LogChecker::on(const LogLoaded& fact, ReplicaRef replica_ref) {
    ReplicaShadow& replica = replica_ref.replica;
    const bool known = replica.exists;
    if (known) check_recovered(fact, replica_ref);
    if (fact.log_end > replica.end && replica.before_cut) {
        replica.runs.append_from(replica.before_cut->runs, replica.end, fact.log_end);
        replica.gaps = replica.before_cut->gaps;
    }
    const std::int64_t end_known = replica.end;
    if (known && fact.log_end < end_known) {
        replica.lost_at = violations_.event();
        fork(replica_ref, fact.log_end);
    }
    replica.exists = true;
    replica.loaded_at = violations_.event();
    replica.runs.cut_end(fact.log_end);
    std::erase_if(replica.gaps, [&](const Gap& gap) { return gap.end > fact.log_end; });
    replica.before_cut.reset();
    replica.is_restarting = false;
    replica.end = fact.log_end;
    replica.move_log_start(fact.log_start);
    replica.high_watermark = fact.high_watermark;
    replica.lowered_from = 0;
    replica.recovery_point = std::min(fact.recovery_point, fact.log_end);
    replica.segments.clear();
    replica.epoch_starts.clear();
    check_bounds(replica_ref);
}

void LogChecker::check_recovered(const LogLoaded& fact, const ReplicaRef& replica_ref) {
    const ReplicaShadow& replica = replica_ref.replica;
    const std::int64_t end_max =
        replica.before_cut ? std::max(replica.end, replica.before_cut->end) : replica.end;
    // Checksums do not cover offsets, so damaged offsets can have any value.
    const bool is_damaged =
        damage_.damaged_at(replica_ref.partition, replica_ref.broker).has_value();
    if (!is_damaged && fact.log_end > std::max(end_max, fact.log_start)) {
        violate(Invariant::kRecoveryKeepsPrefix, replica_ref,
                fmt::format("a log end of at most {}", end_max),
                fmt::format("records up to {} that it never had", fact.log_end));
    }
    const auto lost_from = damage_.lost_from(replica_ref.partition, replica_ref.broker);
    std::int64_t left = std::min(lost_from.value_or(replica.end), replica.end);
    // Only a controller that lost its log leaves a gap here. No metadata can be applied after it.
    if (replica_ref.partition.label == kMetadataLabel && !replica.gaps.empty()) {
        left = std::min(left, replica.gaps.front().begin);
    }
    // Damage can be in deleted records, which are back if the log start was not durable.
    const bool may_be_empty = replica.is_restarting || (is_damaged && left <= replica.log_start);
    const std::int64_t end_min = may_be_empty ? 0 : replica.end_of_records_below(left);
    if (fact.log_end < end_min) {
        violate(Invariant::kRecoveryKeepsPrefix, replica_ref,
                fmt::format("the records up to {}, which no fault has hit", end_min),
                fmt::format("a log end of {}", fact.log_end));
    }
}

/// Notes that a replica lost its records from that offset on. If it leads again in the same epoch,
/// it may write other records at the same offsets. A controller that lost its whole log has lost
/// its epoch, too, and counts from 1 again.
void LogChecker::fork(const ReplicaRef& replica_ref, std::int64_t from) {
    const auto note = [from](WrittenInEpoch& written) {
        written.forked_from = std::min(written.forked_from.value_or(from), from);
    };
    const EpochRuns& runs = replica_ref.replica.runs;
    if (from == 0 && replica_ref.partition.label == kMetadataLabel) {
        for (auto& [epoch, written] : replica_ref.partition.epochs) note(written);
    } else if (!runs.empty()) {
        note(replica_ref.partition.epochs[runs.last_epoch()]);
    }
}

void LogChecker::on(const LogClosed& fact, ReplicaRef replica_ref) {
    if (fact.log_end != replica_ref.replica.end) {
        violate(Invariant::kLogOffsetsInOrder, replica_ref,
                fmt::format("log end {}", replica_ref.replica.end),
                fmt::format("closed with log end {}", fact.log_end));
    }
    replica_ref.replica.recovery_point = replica_ref.replica.end;
}

void LogChecker::on(const LogSetAside&, ReplicaRef replica_ref) {
    replica_ref.replica = ReplicaShadow();
}

}  // namespace assize::checkers
