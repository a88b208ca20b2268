#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace assize::checkers {

/// The entries of a segment's indexes.
struct OffsetMark {
    std::int64_t last_offset;
    std::int64_t position;

    bool operator==(const OffsetMark&) const = default;
};
struct TimeMark {
    std::int64_t timestamp_ms;
    std::int64_t last_offset;

    bool operator==(const TimeMark&) const = default;
};

/// A wrong index entry: the value according to the log files, and the value in the index.
struct WrongMark {
    std::string expected;
    std::string observed;
};

/// The batches in the files of one replica's log, as a search without indexes would find them.
/// Memory: 32 bytes per batch until retention deletes it.
///
/// The content may be partly unknown: results do not include offsets below `known_from()`, segments
/// that begin there, and segments whose base offsets have not been reported.
class LogFiles {
public:
    struct Batch {
        std::int64_t base;
        std::int64_t end;
        std::int64_t max_timestamp_ms;
        std::int32_t bytes;
        std::int32_t position = 0;  // In the active segment, after catch_up().
    };

    /// Creates an empty log.
    explicit LogFiles(std::int64_t log_start) : known_from_(log_start), segments_{log_start} {}
    /// Creates a log with unknown content below `offset`, including its segments.
    static LogFiles unknown_below(std::int64_t offset);

    std::int64_t known_from() const { return known_from_; }
    /// Returns the base offset of the active segment, if known.
    std::optional<std::int64_t> active() const;

    void append(const Batch& batch);
    void roll(std::int64_t base);
    /// Removes the batches that end above `end`. Returns them.
    std::vector<Batch> cut(std::int64_t end);
    /// Called when retention has deleted all records below `end`.
    void forget(std::int64_t end);
    /// Called when compaction has replaced the segments of [base, end) by one with unknown content.
    void compact(std::int64_t base, std::int64_t end);
    /// Called when the files were read again, up to `end`. Requires: begin_segment() is called next
    /// for each segment, in order.
    void reload(std::int64_t end);
    /// Restores truncated batches, which were known from `known_from` on.
    void restore_batches(const std::vector<Batch>& batches, std::int64_t known_from);
    void begin_segment(std::int64_t base) { segments_.push_back(base); }

    /// Checks an entry of the active segment's offset index. Returns the error, if any.
    std::optional<WrongMark> check(const OffsetMark& mark);
    /// Checks an entry of its time index, which covers the segment up to now.
    std::optional<WrongMark> check(const TimeMark& mark);
    /// Checks all entries of a segment's offset index and time index.
    std::optional<WrongMark> check(std::int64_t segment, const std::vector<OffsetMark>& offsets,
                                   const std::vector<TimeMark>& times) const;

    /// The offsets of a segment.
    struct Range {
        std::int64_t begin;
        std::int64_t end;
    };
    /// The total size and largest timestamp of a range.
    struct Sum {
        std::int64_t bytes = 0;
        std::int64_t largest_timestamp_ms = -1;
    };
    /// Returns nothing if some batches of the range are unknown.
    std::optional<Sum> sum(const Range& range) const;
    /// Returns the segment that a search by timestamp uses: the first one with a batch at or after
    /// that time, even if all its records are below the log start offset. Returns nothing if there
    /// is none, or if the segments are unknown.
    std::optional<Range> segment_with_time(std::int64_t timestamp_ms) const;
    /// Returns the first batch at or after that time in `range` that begins at or above `from`.
    const Batch* find_time(std::int64_t timestamp_ms, std::int64_t from, const Range& range) const;
    /// Returns the base offset of the batch at a position of a segment's file, or the end offset of
    /// the segment if the position is after its last batch. Returns nothing if unknown.
    std::optional<std::int64_t> offset_at(std::int64_t segment, std::int64_t position) const;
    /// Returns the batch with that offset.
    const Batch* batch_with(std::int64_t offset) const;

private:
    std::vector<Batch>::const_iterator first_of(std::int64_t offset) const;
    void catch_up();

    std::int64_t known_from_;
    std::vector<Batch> batches_;          // By base.
    std::vector<std::int64_t> segments_;  // Base offsets; empty if unknown.

    // The part of the active segment that was read.
    struct Tail {
        std::int64_t segment = -1;
        std::size_t next = 0;  // Index in batches_.
        std::int64_t size = 0;
        std::optional<TimeMark> largest = std::nullopt;
    };
    Tail tail_;
};

}  // namespace assize::checkers
