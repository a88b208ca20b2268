#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace assize::checkers {

/// An entry of a segment's offset index.
struct OffsetMark {
    std::int64_t last_offset;
    std::int64_t position;

    bool operator==(const OffsetMark&) const = default;
};
/// An entry of a segment's time index.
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
/// The content may be partly unknown. Queries give no result for offsets below `known_from()`, for
/// segments that start below `known_from()`, or for segments whose base offsets were not reported.
class LogFiles {
public:
    struct Batch {
        std::int64_t base;
        std::int64_t end;
        std::int64_t max_timestamp_ms;
        std::int32_t bytes;
        std::int32_t position = 0;  // The byte position in the active segment. Set by catch_up().
    };

    /// Creates an empty log.
    explicit LogFiles(std::int64_t log_start) : known_from_(log_start), segments_{log_start} {}
    /// Creates a log whose segments are unknown and whose content below `offset` is unknown.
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
    /// Called when compaction has merged the segments in [base, end) into one segment with unknown
    /// content.
    void compact(std::int64_t base, std::int64_t end);
    /// Called when the broker has reloaded the log files up to `end`.
    /// Requires: The caller must then call begin_segment() for each segment, in order.
    void reload(std::int64_t end);
    /// Restores truncated batches. `known_from` is the value of known_from() before the truncation.
    void restore_batches(const std::vector<Batch>& batches, std::int64_t known_from);
    void begin_segment(std::int64_t base) { segments_.push_back(base); }

    /// Checks an entry of the active segment's offset index. Returns the error, if any.
    std::optional<WrongMark> check(const OffsetMark& mark);
    /// Checks an entry of the active segment's time index against all batches in the segment.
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
    /// Returns the total size and the largest timestamp of the batches in `range`. Returns
    /// std::nullopt if some of these batches are unknown.
    std::optional<Sum> sum(const Range& range) const;
    /// Returns the segment that a search by timestamp uses. This is the first segment with a batch
    /// at or after `timestamp_ms`, even if all its records are below the log start offset. Returns
    /// std::nullopt if no segment matches or if the segments are unknown.
    std::optional<Range> segment_with_time(std::int64_t timestamp_ms) const;
    /// Returns the first batch in `range` that starts at or above `from` and has a timestamp of at
    /// least `timestamp_ms`. Returns null if no batch matches.
    const Batch* find_time(std::int64_t timestamp_ms, std::int64_t from, const Range& range) const;
    /// Returns the base offset of the batch at a byte position in a segment's file. If the position
    /// is after the last batch, returns the end offset of the segment. Returns std::nullopt if the
    /// segment is unknown.
    std::optional<std::int64_t> offset_at(std::int64_t segment, std::int64_t position) const;
    /// Returns the batch that contains `offset`, or null.
    const Batch* batch_with(std::int64_t offset) const;

private:
    std::vector<Batch>::const_iterator first_of(std::int64_t offset) const;
    void catch_up();

    std::int64_t known_from_;
    std::vector<Batch> batches_;          // Sorted by base offset.
    std::vector<std::int64_t> segments_;  // Base offsets; empty if unknown.

    // The part of the active segment that catch_up() has read.
    struct Tail {
        std::int64_t segment = -1;
        std::size_t next = 0;  // Index in batches_.
        std::int64_t size = 0;
        std::optional<TimeMark> largest = std::nullopt;
    };
    Tail tail_;
};

}  // namespace assize::checkers
