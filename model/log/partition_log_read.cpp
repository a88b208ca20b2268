#include <algorithm>
#include <cstddef>
#include <span>
#include <utility>

#include "model/log/append_rules.h"
#include "model/log/log_segment.h"
#include "model/log/partition_log.h"
#include "model/planted_bug_list.h"
#include "model/wire/batch_range.h"
#include "model/wire/record_batch_layout.h"

namespace assize::model::log {

using wire::ErrorCode;

namespace {

std::int64_t size_of_batch_at(const std::byte* header) {
    namespace layout = wire::layout;
    return wire::load_big_endian<std::int32_t>(header + layout::kBatchLength) +
           static_cast<std::int64_t>(layout::kLengthEnd);
}

/// Returns the size of the whole batches below `bound`, or nothing if the bytes begin with none.
std::optional<std::size_t> size_of_whole_batches(std::span<const std::byte> bytes, Offset bound) {
    std::size_t size = 0;
    bool any = bytes.empty();
    for (const wire::RecordBatchView& batch : wire::BatchRange(bytes)) {
        any = true;
        if (batch.base_offset() >= bound) break;
        size += batch.size_bytes();
    }
    if (!any) return std::nullopt;
    return size;
}

}  // namespace

// --- Fetching ------------------------------------------------------------------------------

Offset PartitionLog::bound_of(FetchIsolation isolation) const {
    switch (isolation) {
        case FetchIsolation::kLogEnd: return log_end_offset_;
        case FetchIsolation::kHighWatermark: return high_watermark_;
        case FetchIsolation::kTxnCommitted: return last_stable_offset();
    }
    return log_start_offset_;
}

FetchData PartitionLog::empty_fetch() const {
    return {.records = {},
            .log_start_offset = log_start_offset_,
            .log_end_offset = log_end_offset_,
            .high_watermark = high_watermark_,
            .last_stable_offset = last_stable_offset(),
            .aborted = {}};
}

PartitionLog::Result<FetchData> PartitionLog::read(sim::Fiber& fiber, const ReadRequest& request) {
    while (true) {
        const std::uint64_t cuts = cuts_;
        auto data = read_once(fiber, request);
        if (cuts == cuts_ || closed_) return data;
    }
}

PartitionLog::Result<FetchData> PartitionLog::read_once(sim::Fiber& fiber,
                                                        const ReadRequest& request) {
    if (const auto error = rejection()) return sim::Failure(*error);
    if (request.from < log_start_offset_ || request.from > log_end_offset_) {
        return sim::Failure(ErrorCode::kOffsetOutOfRange);
    }
    FetchData data = empty_fetch();
    const bool passes = request.seems_stable && request.isolation == FetchIsolation::kTxnCommitted;
    const Offset bound = passes ? high_watermark_ : bound_of(request.isolation);
    if (request.from >= bound) return data;

    std::size_t index = index_of_segment(segments_, request.from);
    while (index < segments_.size() && segments_[index]->base() < bound) {
        const std::shared_ptr<LogSegment> segment = segments_[index];
        auto found = TRY(read_segment(fiber, *segment, request, bound));
        if (found) {
            const wire::Bytes& bytes = found->bytes;
            const auto whole = size_of_whole_batches(bytes.span(), bound);
            if (!whole) return sim::Failure(ErrorCode::kCorruptMessage);
            if (request.isolation == FetchIsolation::kTxnCommitted) {
                data.aborted =
                    aborted_between(request.from, end_of_aborted_list(*segment, found->end));
            }
            // After compaction the next batch may be above the bound.
            if (*whole == 0) break;
            data.size_read = static_cast<std::int64_t>(bytes.size());
            data.position = {segment->base(), found->end - data.size_read};
            data.records = bytes.slice(0, *whole);
            break;
        }
        // The segment has no records at or above `from`: go on with the next one, if there is one.
        index = index_after(*segment);
    }
    return data;
}

/// Returns the index of the next segment. The given one may have been deleted in the meantime.
std::size_t PartitionLog::index_after(const LogSegment& segment) const {
    const auto after =
        std::upper_bound(segments_.begin(), segments_.end(), segment.base(),
                         [](Offset base, const auto& other) { return base < other->base(); });
    return static_cast<std::size_t>(after - segments_.begin());
}

/// Reads a segment from the batch with `request.from` on, up to `bound` if its position is known.
/// The last batch may be partial. Returns nothing if the segment has no such batch, and no bytes if
/// the first one is too large.
PartitionLog::Result<std::optional<PartitionLog::SegmentRead>> PartitionLog::read_segment(
    sim::Fiber& fiber, LogSegment& segment, const ReadRequest& request, Offset bound) {
    const std::int64_t segment_end = segment.size();
    const auto position = segment.find(fiber, request.from);
    if (!position) return sim::Failure(fail(position.error(), "read"));
    if (*position >= segment_end) return std::nullopt;

    constexpr auto kHeader = static_cast<std::int64_t>(wire::layout::kHeaderSize);
    const std::int64_t available = segment.exact_position(bound).value_or(segment_end) - *position;
    const std::int64_t wanted = std::max<std::int64_t>(request.max_bytes, kHeader);
    std::vector<std::byte> buffer(static_cast<std::size_t>(std::min(available, wanted)));
    auto read = segment.read(fiber, *position, buffer);
    if (!read) return sim::Failure(fail(read.error(), "read"));
    if (static_cast<std::int64_t>(*read) < kHeader) {
        return sim::Failure(ErrorCode::kCorruptMessage);
    }
    const std::int64_t first_size = size_of_batch_at(buffer.data());
    if (first_size < kHeader || first_size > available) {
        return sim::Failure(ErrorCode::kCorruptMessage);
    }
    if (first_size > request.max_bytes) {
        if (request.min_one_message == MinOneMessage::kNo) return SegmentRead{{}, *position};
        buffer.resize(static_cast<std::size_t>(first_size));
        read = segment.read(fiber, *position, buffer);
        if (!read) return sim::Failure(fail(read.error(), "read"));
    }
    buffer.resize(*read);
    const std::int64_t end = *position + static_cast<std::int64_t>(*read);
    return SegmentRead{wire::Bytes(std::move(buffer)), end};
}

/// Returns the end of the offsets whose aborted transactions are listed for a read up to
/// `position`. As in Kafka it comes from the offset index, and may be far above that position.
Offset PartitionLog::end_of_aborted_list(const LogSegment& segment, std::int64_t position) const {
    if (const auto indexed = segment.indexed_offset_from(position)) return *indexed;
    const std::size_t after = index_after(segment);
    return after < segments_.size() ? segments_[after]->base() : log_end_offset_;
}

/// Returns the aborted transactions that a reader of [begin, end) has to skip, by their markers.
std::vector<AbortedTxn> PartitionLog::aborted_between(Offset begin, Offset end) const {
    std::vector<AbortedTxn> aborted;
    bool may_follow = true;  // Transactions that began before `end`.
    const auto collect = [&](std::span<const TxnEntry> entries) {
        for (const TxnEntry& entry : entries) {
            if (!may_follow) return;
            if (entry.last_offset >= begin && entry.first_offset < end) {
                aborted.push_back(AbortedTxn{entry.producer_id, entry.first_offset});
            }
            may_follow = entry.last_stable_offset < end;
        }
    };
    for (std::size_t i = index_of_segment(segments_, begin); may_follow && i < segments_.size();
         ++i) {
        collect(segments_[i]->aborted_txns());
    }
    // A marker can be committed while its append still writes the indexes. Departs: Kafka's high
    // watermark waits for the lock of the log.
    collect(aborted_);
    const bool misses_last = config_.bug == PlantedBug::kAbortedListMissesLast;
    if (misses_last && !aborted.empty()) aborted.pop_back();
    return aborted;
}

// --- Looking for timestamps ----------------------------------------------------------------

PartitionLog::Result<std::optional<TimestampedOffset>> PartitionLog::fetch_offset_by_timestamp(
    sim::Fiber& fiber, std::int64_t timestamp_ms) {
    if (const auto error = rejection()) return sim::Failure(*error);
    if (timestamp_ms == kLatestTimestamp) {
        return TimestampedOffset{-1, log_end_offset_, latest_epoch()};
    }
    if (timestamp_ms == kEarliestTimestamp || timestamp_ms == kEarliestLocalTimestamp) {
        return TimestampedOffset{-1, log_start_offset_, epochs_.epoch_for(log_start_offset_)};
    }
    while (true) {
        const std::uint64_t cuts = cuts_;
        const Offset log_start = log_start_offset_;
        const Offset log_end = log_end_offset_;
        auto found = find_timestamp(fiber, timestamp_ms);
        if (cuts != cuts_ && !closed_) continue;
        if (found && cuts == cuts_ && timestamp_ms >= 0) {
            emit_looked_up(timestamp_ms, *found ? std::optional((*found)->offset) : std::nullopt,
                           log_start, log_end);
        }
        return found;
    }
}

PartitionLog::Result<std::optional<TimestampedOffset>> PartitionLog::find_timestamp(
    sim::Fiber& fiber, std::int64_t timestamp_ms) {
    if (timestamp_ms == kMaxTimestamp) return find_max_timestamp(fiber);
    if (timestamp_ms < 0) return std::nullopt;
    const LogSegments segments = segments_;
    for (const auto& segment : segments) {
        const auto largest = segment->largest_timestamp();
        if (!largest || largest->timestamp_ms < timestamp_ms) continue;
        // Kafka searches no other segment, even if all such records are below the log start here.
        return find_timestamp_in(fiber, *segment, timestamp_ms, log_start_offset_);
    }
    return std::nullopt;
}

/// Finds the first record with the largest timestamp. As in Kafka it may be below the log start, as
/// long as its segment exists.
PartitionLog::Result<std::optional<TimestampedOffset>> PartitionLog::find_max_timestamp(
    sim::Fiber& fiber) {
    std::shared_ptr<LogSegment> latest;
    for (const auto& segment : segments_) {
        const auto largest = segment->largest_timestamp();
        if (!largest) continue;
        if (!latest || largest->timestamp_ms > latest->largest_timestamp()->timestamp_ms) {
            latest = segment;
        }
    }
    if (!latest) return std::nullopt;
    return find_timestamp_in(fiber, *latest, latest->largest_timestamp()->timestamp_ms,
                             latest->base());
}

PartitionLog::Result<std::optional<TimestampedOffset>> PartitionLog::find_timestamp_in(
    sim::Fiber& fiber, LogSegment& segment, std::int64_t timestamp_ms, Offset from) {
    const Offset begin = std::max(segment.offset_before(timestamp_ms), from);
    auto scanner = segment.scan({.begin = segment.position_before(begin), .end = segment.size()});
    while (true) {
        const auto batch = scanner.next(fiber);
        if (!batch) return sim::Failure(fail(batch.error(), "read"));
        if (!*batch) return std::nullopt;
        if ((*batch)->max_timestamp_ms() < timestamp_ms) continue;
        if ((*batch)->last_offset() < from) continue;
        auto reader = wire::RecordReader::open(**batch);
        if (!reader) return sim::Failure(ErrorCode::kCorruptMessage);
        while (const auto record = reader->next()) {
            if (record->timestamp_ms < timestamp_ms || record->offset < from) continue;
            return TimestampedOffset{record->timestamp_ms, record->offset,
                                     (*batch)->leader_epoch()};
        }
    }
}

}  // namespace assize::model::log
