#include <algorithm>
#include <string>

#include "model/events/log.h"
#include "model/log/partition_log.h"

namespace assize::model::log {

LogSegments PartitionLog::segments_below(Offset end) const {
    const auto first_above = std::ranges::find_if(
        segments_, [&](const auto& segment) { return segment->base() >= end; });
    return {segments_.begin(), first_above};
}

/// Returns true if the log still has these segments, unchanged since they were read.
bool PartitionLog::is_current(const Replacement& replacement) const {
    return replacement.truncations == truncations_ &&
           replacement.replaced.back() != segments_.back() &&
           std::search(segments_.begin(), segments_.end(), replacement.replaced.begin(),
                       replacement.replaced.end()) != segments_.end();
}

PartitionLog::Result<bool> PartitionLog::replace_segments(sim::Fiber& fiber,
                                                          const Replacement& replacement) {
    const auto turn = enter(fiber);
    if (!turn) {
        if (closed_) return false;
        return sim::Failure(turn.error());
    }
    if (!is_current(replacement)) return false;

    // Once all its files have that state, a restart completes the replacement.
    LogSegment& cleaned = *replacement.cleaned;
    TRY(directory_.checked(cleaned.change_state(fiber, std::string(LogSegment::kSwapSuffix)),
                           "clean"));
    // The state in memory changes at once: from now on readers get the cleaned segment.
    emit_cleaned(replacement);
    ++cuts_;
    const LogSegments replaced = replacement.replaced;
    const auto first =
        std::search(segments_.begin(), segments_.end(), replaced.begin(), replaced.end());
    *first = replacement.cleaned;
    segments_.erase(first + 1, first + static_cast<std::ptrdiff_t>(replaced.size()));

    TRY(directory_.checked(remove_replaced(fiber, replaced), "clean"));
    TRY(directory_.checked(cleaned.change_state(fiber, ""), "clean"));
    TRY(directory_.checked(folder_.sync(fiber), "clean"));
    return true;
}

/// Deletes the files of segments that were replaced, and the producer snapshots between them.
DiskResult<void> PartitionLog::remove_replaced(sim::Fiber& fiber, const LogSegments& replaced) {
    for (const auto& segment : replaced) {
        TRY(folder_.delete_segment(fiber, *segment, config_));
        if (segment == replaced.front()) continue;
        TRY(snapshots_.remove(fiber, segment->base()));
    }
    return {};
}

void PartitionLog::emit_cleaned(const Replacement& replacement) {
    std::int64_t bytes_before = 0;
    for (const auto& segment : replacement.replaced) bytes_before += segment->size();
    const Offset base = replacement.cleaned->base();
    const auto next = std::ranges::upper_bound(segments_, replacement.replaced.back()->base(), {},
                                               &LogSegment::base);
    const Offset end = (*next)->base();
    emit_change(LogCleaned{.broker = directory_.broker().value(),
                           .topic_id = topic_id_text_,
                           .base = base.value(),
                           .end = end.value(),
                           .records_before = replacement.records_before,
                           .records_after = replacement.records_after,
                           .bytes_before = bytes_before,
                           .bytes_after = replacement.cleaned->size()},
                base, end);
}

}  // namespace assize::model::log
