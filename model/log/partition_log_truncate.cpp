#include <algorithm>
#include <utility>

#include "model/events/log.h"
#include "model/log/append_rules.h"
#include "model/log/log_segment.h"
#include "model/log/partition_log.h"

namespace assize::model::log {

/// A change that leaves the log inconsistent if it is interrupted, by a disk error or because its
/// fiber was killed while it waited for a slow disk. The log is closed then.
class PartitionLog::Change : sim::NonCopyable {
public:
    explicit Change(PartitionLog& log) : log_(log) {}
    ~Change() {
        if (!done_) log_.closed_ = true;
    }
    void done() { done_ = true; }

private:
    PartitionLog& log_;
    bool done_ = false;
};

PartitionLog::Result<RecordCount> PartitionLog::truncate_to(sim::Fiber& fiber, Offset end) {
    const auto turn = TRY(enter(fiber));
    if (end >= log_end_offset_) {
        if (!epochs_.truncate_from_end(end)) return RecordCount(0);
        TRY(directory_.checked(write_epochs(fiber), "write leader epochs"));
        return RecordCount(0);
    }
    const RecordCount dropped = log_end_offset_ - end;
    const bool all = end < segments_.front()->base();
    TRY(directory_.checked(all ? restart_at(fiber, end) : cut_at(fiber, end), "truncate"));
    return dropped;
}

PartitionLog::Result<void> PartitionLog::truncate_fully_and_start_at(sim::Fiber& fiber,
                                                                     Offset start) {
    const auto turn = TRY(enter(fiber));
    return directory_.checked(restart_at(fiber, start), "truncate");
}

/// Truncates the log within a segment, or at the end of one. The state in memory changes at once.
/// When the call returns, no power loss can bring the records back. Departs: Kafka does not sync
/// after a truncation.
DiskResult<void> PartitionLog::cut_at(sim::Fiber& fiber, Offset end) {
    Change change(*this);
    ++cuts_;
    ++truncations_;
    const Offset log_end_before = std::exchange(log_end_offset_, end);
    set_high_watermark(std::min(high_watermark_, end), HighWatermarkReason::kTruncation);
    recovery_point_ = std::min(recovery_point_, end);
    log_start_offset_ = std::min(log_start_offset_, end);
    epochs_.truncate_from_end(end);
    epochs_durable_ = false;
    emit_change(LogTruncated{.broker = directory_.broker().value(),
                             .topic_id = topic_id_text_,
                             .from = log_end_before.value(),
                             .to = end.value(),
                             .log_start = log_start_offset_.value(),
                             .high_watermark = high_watermark_.value(),
                             .recovery_point = recovery_point_.value()},
                end, log_end_before);

    // The last segment goes first, so that a power loss in between leaves a log without a gap.
    const std::size_t segments_before = segments_.size();
    while (segments_.size() > 1 && active().base() >= end) {
        TRY(folder_.delete_segment(fiber, active(), config_));
        segments_.pop_back();
    }
    // If a power loss brought one of them back behind the truncated segment, together with a
    // recovery point above it, recovery would not notice the missing records.
    if (segments_.size() < segments_before) TRY(folder_.sync(fiber));
    const auto position = TRY(active().find(fiber, end));
    TRY(active().truncate(fiber, position, end));
    emit_indexed(active());
    TRY(snapshots_.remove_from(fiber, next(end)));
    TRY(rebuild_producers(fiber));
    emit_producers();
    emit_last_stable_offset();
    change.done();
    return sync_cut(fiber);
}

DiskResult<void> PartitionLog::sync_cut(sim::Fiber& fiber) {
    const Offset end = log_end_offset_;
    TRY(active().sync(fiber));
    TRY(folder_.sync(fiber));
    // Not earlier: if a power loss brings the records back, it has to bring back their epochs, too.
    TRY(write_epochs(fiber));
    directory_.incarnation().emit(
        LogTruncationFlushed{
            .broker = directory_.broker().value(), .topic_id = topic_id_text_, .to = end.value()},
        {.changed = sim::Changed::kNo, .subjects = {records(end, next(end))}});
    return {};
}

/// Drops all records. The log is empty then, and begins at `start`.
DiskResult<void> PartitionLog::restart_at(sim::Fiber& fiber, Offset start) {
    Change change(*this);
    ++cuts_;
    ++truncations_;
    const Offset log_end_before = log_end_offset_;
    const auto [low, high] = std::minmax(log_start_offset_, start);
    emit_change(LogRestarted{.broker = directory_.broker().value(),
                             .topic_id = topic_id_text_,
                             .from = log_end_before.value(),
                             .at = start.value()},
                low, std::max(high, log_end_before));
    log_start_offset_ = start;
    log_end_offset_ = start;
    set_high_watermark(start, HighWatermarkReason::kTruncation);
    recovery_point_ = std::min(recovery_point_, start);
    epochs_.clear();
    epochs_durable_ = false;
    producers_.clear();
    emit_producers();
    emit_last_stable_offset();

    while (!segments_.empty()) {
        TRY(folder_.delete_segment(fiber, active(), config_));
        segments_.pop_back();
    }
    TRY(snapshots_.remove_from(fiber, Offset(0)));
    auto segment = TRY(folder_.open_segment(fiber, start, config_));
    segments_.push_back(std::move(segment));
    change.done();
    return sync_cut(fiber);
}

/// Rebuilds the state of the producers for the present log.
DiskResult<void> PartitionLog::rebuild_producers(sim::Fiber& fiber) {
    auto rebuilt = TRY(snapshots_.rebuild(
        fiber, segments_, {.end = log_end_offset_, .high_watermark = high_watermark_}));
    producers_ = std::move(rebuilt);
    return {};
}

}  // namespace assize::model::log
