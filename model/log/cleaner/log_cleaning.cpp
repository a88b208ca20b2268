#include "model/log/cleaner/log_cleaning.h"

#include <algorithm>
#include <cstddef>
#include <string>

#include "model/delay.h"
#include "model/log/producer_snapshots.h"
#include "model/log/wall_clock.h"

namespace assize::model::log {

using wire::ErrorCode;

LogCleaning::LogCleaning(PartitionLog& log, const Cleanable& part, const Options& options)
    : log_(log),
      part_(part),
      options_(options),
      truncations_(log.truncations()),
      segments_(log.segments_below(part.end)),
      last_offsets_(OffsetMap::of_buffer(options.dedupe_buffer_size)) {
    last_offsets_.set_end(part.first_dirty);
}

PartitionLog::Result<std::optional<Offset>> LogCleaning::run(sim::Fiber& fiber) {
    if (auto flushed = log_.flush(fiber, part_.end); !flushed) {
        if (log_.closed()) return std::nullopt;
        return sim::Failure(flushed.error());
    }
    options_.checkpoint_recovery_point(fiber);
    const auto mapped = TRY(build_map(fiber));
    if (mapped == Outcome::kLogChanged) return std::nullopt;
    const CleaningRules rules{
        .last_offsets = last_offsets_,
        .producers = log_.producer_states().producers(),
        .round_end = part_.end,
        .now_ms = wall_ms(fiber),
        .delete_retention_ms = log_.config().delete_retention / sim::Duration::milliseconds(1),
        .bug = options_.bug};
    BatchCleaner cleaner(rules);
    add_aborted_from(Offset(0), cleaner.transactions());
    for (const LogSegments& group : groups()) {
        const auto cleaned = TRY(clean_group(fiber, cleaner, group));
        if (cleaned == Outcome::kLogChanged) return std::nullopt;
    }
    return last_offsets_.end();
}

/// Returns kLogChanged instead of the error if the log was closed meanwhile: then its files were
/// moved or deleted, and the disk did not fail.
LogCleaning::Step LogCleaning::fail(sim::DiskError error) const {
    if (log_.closed()) return Outcome::kLogChanged;
    return sim::Failure(log_.directory().fail(error, "clean"));
}

/// Adds the aborted transactions that end at or above `offset`, from all segments.
void LogCleaning::add_aborted_from(Offset offset, CleanedTransactions& transactions) const {
    for (const auto& segment : log_.segments()) {
        for (const TxnEntry& aborted : segment->aborted_txns()) {
            if (aborted.last_offset >= offset) transactions.add_aborted(aborted);
        }
    }
}

// --- The last offset of each key -----------------------------------------------------------

LogCleaning::Step LogCleaning::build_map(sim::Fiber& fiber) {
    CleanedTransactions transactions;
    add_aborted_from(part_.first_dirty, transactions);
    for (std::size_t i = index_of_segment(segments_, part_.first_dirty); i < segments_.size();
         ++i) {
        const auto added = add_to_map(fiber, *segments_[i], transactions);
        if (!added || *added != Outcome::kDone) return added;
        // An earlier cleaning removed all records between here and the next segment.
        last_offsets_.set_end(i + 1 < segments_.size() ? segments_[i + 1]->base() : part_.end);
    }
    return Outcome::kDone;
}

LogCleaning::Step LogCleaning::add_to_map(sim::Fiber& fiber, LogSegment& segment,
                                          CleanedTransactions& transactions) {
    auto scanner =
        segment.scan({.begin = segment.position_before(part_.first_dirty), .end = segment.size()},
                     kRecoveryChunk);
    while (true) {
        const auto batch = scanner.next(fiber);
        if (!batch) return fail(batch.error());
        if (!*batch) break;
        const bool is_unneeded = transactions.pass(**batch);
        if (is_unneeded || (*batch)->is_control()) continue;
        const auto added = add_to_map(**batch);
        if (!added || *added != Outcome::kDone) return added;
    }
    if (scanner.position() < segment.size()) return sim::Failure(ErrorCode::kCorruptMessage);
    return Outcome::kDone;
}

LogCleaning::Step LogCleaning::add_to_map(const wire::RecordBatchView& batch) {
    auto reader = wire::RecordReader::open(batch);
    if (!reader) return sim::Failure(ErrorCode::kCorruptMessage);
    while (const auto record = reader->next()) {
        if (!record->key || record->offset < part_.first_dirty) continue;
        if (!last_offsets_.put(*record->key, record->offset)) return Outcome::kMapIsFull;
        last_offsets_.set_end(next(record->offset));
    }
    if (reader->error()) return sim::Failure(ErrorCode::kCorruptMessage);
    last_offsets_.set_end(std::max(last_offsets_.end(), batch.next_offset()));
    return Outcome::kDone;
}

// --- Rewriting the segments ----------------------------------------------------------------

/// Returns the segments to rewrite. Each group becomes one segment.
std::vector<LogSegments> LogCleaning::groups() const {
    std::vector<SegmentExtent> extents;
    for (std::size_t i = 0; i < segments_.size(); ++i) {
        const LogSegment& segment = *segments_[i];
        if (segment.base() >= last_offsets_.end()) break;
        extents.push_back({.base = segment.base(),
                           .end = i + 1 < segments_.size() ? segments_[i + 1]->base() : part_.end,
                           .bytes = segment.size(),
                           .offset_index_bytes = segment.offset_index_bytes(),
                           .time_index_bytes = segment.time_index_bytes()});
    }
    std::vector<LogSegments> groups;
    auto next = segments_.begin();
    for (const std::size_t count : group_segments(extents, log_.config())) {
        const auto end = next + static_cast<std::ptrdiff_t>(count);
        groups.emplace_back(next, end);
        next = end;
    }
    return groups;
}

LogCleaning::Step LogCleaning::clean_group(sim::Fiber& fiber, BatchCleaner& cleaner,
                                           const LogSegments& group) {
    auto opened = LogSegment::open(fiber, log_.directory().disk(), log_.path(),
                                   group.front()->base(), std::string(LogSegment::kCleanedSuffix));
    if (!opened) return fail(opened.error());
    const auto written = write_cleaned(fiber, cleaner, group, **opened);
    if (written && *written == Outcome::kDone) {
        delay_at(fiber, DelayPoint::kCleanerSwap);
        const auto replaced = TRY(log_.replace_segments(fiber, {.replaced = group,
                                                                .cleaned = *opened,
                                                                .truncations = truncations_,
                                                                .records_before = records_before_,
                                                                .records_after = records_after_}));
        if (replaced) return Outcome::kDone;
    }
    if (auto gone = (*opened)->unlink(fiber); !gone) return fail(gone.error());
    return written ? Step(Outcome::kLogChanged) : written;
}

LogCleaning::Step LogCleaning::write_cleaned(sim::Fiber& fiber, BatchCleaner& cleaner,
                                             const LogSegments& group, LogSegment& cleaned) {
    records_before_ = records_after_ = 0;
    for (const auto& segment : group) {
        const auto copied = copy(fiber, cleaner, *segment, cleaned);
        if (!copied || *copied != Outcome::kDone) return copied;
    }
    cleaned.set_created_ms(group.back()->created_ms());
    if (auto sealed = cleaned.seal(fiber); !sealed) return fail(sealed.error());
    if (auto synced = cleaned.sync(fiber); !synced) return fail(synced.error());
    return Outcome::kDone;
}

LogCleaning::Step LogCleaning::copy(sim::Fiber& fiber, BatchCleaner& cleaner, LogSegment& from,
                                    LogSegment& to) {
    auto scanner = from.scan({.begin = 0, .end = from.size()}, kRecoveryChunk);
    while (true) {
        const auto batch = scanner.next(fiber);
        if (!batch) return fail(batch.error());
        if (!*batch) break;
        if (!wire::check_crc(**batch)) return sim::Failure(ErrorCode::kCorruptMessage);
        const auto left = cleaner.clean(**batch);
        if (!left) return sim::Failure(ErrorCode::kCorruptMessage);
        records_before_ += (*batch)->record_count();
        if (left->empty()) continue;
        TRY(write(fiber, wire::unchecked_batch(*left), to));
    }
    if (scanner.position() < from.size()) return sim::Failure(ErrorCode::kCorruptMessage);
    for (const TxnEntry& aborted : cleaner.transactions().take_kept()) {
        if (auto indexed = to.append(fiber, aborted); !indexed) return fail(indexed.error());
    }
    return Outcome::kDone;
}

LogCleaning::Step LogCleaning::write(sim::Fiber& fiber, const wire::RecordBatchView& batch,
                                     LogSegment& to) {
    const BatchSummary summary{.base_offset = batch.base_offset(),
                               .last_offset = batch.last_offset(),
                               .max_timestamp_ms = batch.max_timestamp_ms(),
                               .at = 0,
                               .size = batch.size_bytes()};
    const std::int64_t position = to.size();
    records_after_ += batch.record_count();
    if (auto written = to.write(fiber, batch.bytes(), {&summary, 1}); !written) {
        return fail(written.error());
    }
    const auto indexed = to.index(fiber, summary, position, log_.config().index_interval_bytes);
    if (!indexed) return fail(indexed.error());
    return Outcome::kDone;
}

}  // namespace assize::model::log
