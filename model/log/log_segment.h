#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/log/batch_scanner.h"
#include "model/log/disk_files.h"
#include "model/log/log_config.h"
#include "model/log/segment_index.h"
#include "model/types.h"
#include "model/wire/record_batch.h"
#include "sim/disk/disk.h"
#include "sim/fiber.h"

namespace assize::model::log {

/// The fields of a batch that indexes are made of.
struct BatchSummary {
    Offset base_offset;
    Offset last_offset;
    std::int64_t max_timestamp_ms;
    std::size_t at;  // In bytes, from the beginning of the append.
    std::size_t size;
};

/// The largest timestamp of a segment so far, and the last offset of the batch that has it.
struct LargestTimestamp {
    std::int64_t timestamp_ms;
    Offset offset;
};

/// "00000000000000000042" for 42, as Kafka names files by offset.
std::string offset_in_file_name(Offset offset);
/// Returns the offset in such a name with that suffix.
std::optional<Offset> offset_of_file_name(std::string_view name, std::string_view suffix);

/// A part of a log: a `.log` file with the batches from a base offset on, and its indexes.
/// Units: positions are bytes in the `.log` file.
/// PartitionLog checks the batches, and makes sure that one fiber at a time changes a segment.
/// Source: LogSegment of Kafka 3.9/4.x.
class LogSegment {
public:
    static constexpr std::array<std::string_view, 4> kSuffixes{".log", ".index", ".timeindex",
                                                               ".txnindex"};
    // Appended to the names of files that are not yet, or no longer, part of the log.
    static constexpr std::string_view kDeletedSuffix = ".deleted";
    static constexpr std::string_view kCleanedSuffix = ".cleaned";
    static constexpr std::string_view kSwapSuffix = ".swap";

    /// Opens the files of the segment with that base, and makes those that are missing. `state` is
    /// kCleanedSuffix or kSwapSuffix for a segment that is to replace others.
    static DiskResult<std::shared_ptr<LogSegment>> open(sim::Fiber& fiber, sim::Disk& disk,
                                                        const std::string& directory, Offset base,
                                                        const std::string& state = {});

    Offset base() const { return base_; }
    std::int64_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    /// Returns true if indexes were missing or invalid when it was opened: they have to be rebuilt.
    bool needs_rebuild() const { return needs_rebuild_; }
    std::optional<LargestTimestamp> largest_timestamp() const { return largest_; }
    /// The timestamp of the first batch, for rolling by time.
    std::optional<std::int64_t> first_timestamp_ms() const { return first_timestamp_ms_; }
    std::int64_t created_ms() const { return created_ms_; }
    /// Called for a segment that replaces another, with the time of that one.
    void set_created_ms(std::int64_t created_ms) { created_ms_ = created_ms; }
    /// The entries of its indexes.
    const std::vector<OffsetEntry>& offset_entries() const { return files_.offsets.entries(); }
    const std::vector<TimeEntry>& time_entries() const { return files_.times.entries(); }
    std::int64_t offset_index_bytes() const { return files_.offsets.size_bytes(); }
    std::int64_t time_index_bytes() const { return files_.times.size_bytes(); }
    /// The aborted transactions whose markers are in here.
    std::span<const TxnEntry> aborted_txns() const;

    /// Returns true if an append has to go to a new segment.
    struct Incoming {
        std::int64_t bytes;
        Offset last_offset;
        std::int64_t max_timestamp_ms;
        std::int64_t now_ms;
    };
    bool should_roll_before(const Incoming& incoming, const LogConfig& config) const;
    /// Shortens segment.ms for this segment, so that not all logs of a broker roll at once.
    void set_roll_jitter(sim::Duration jitter) { roll_jitter_ = jitter; }

    // --- Changes.

    /// Appends all batches, or none if it fails. The caller then calls index() for each.
    DiskResult<void> write(sim::Fiber& fiber, std::span<const std::byte> bytes,
                           std::span<const BatchSummary> batches);
    /// Adds an index entry for the batch at `position` if index.interval.bytes have passed.
    DiskResult<void> index(sim::Fiber& fiber, const BatchSummary& batch, std::int64_t position,
                           std::int64_t index_interval_bytes);
    DiskResult<void> append(sim::Fiber& fiber, const TxnEntry& aborted);
    /// Creates the transaction index if there is none. After that, aborted_txns() has an entry from
    /// the moment that append() is called.
    DiskResult<void> open_txn_index(sim::Fiber& fiber);
    /// Truncates the files at that position, at which the batch with that offset begins.
    DiskResult<void> truncate(sim::Fiber& fiber, std::int64_t position, Offset offset);
    /// Adds the largest timestamp to the time index. Called when the segment gets no more batches.
    DiskResult<void> seal(sim::Fiber& fiber);
    DiskResult<void> sync(sim::Fiber& fiber);
    /// Renames its files to "....deleted". Returns their new paths.
    DiskResult<std::vector<std::string>> mark_deleted(sim::Fiber& fiber);
    /// Renames its files from one state to the next: kCleanedSuffix, kSwapSuffix, and none for a
    /// segment that is part of the log.
    DiskResult<void> change_state(sim::Fiber& fiber, const std::string& state);
    DiskResult<void> unlink(sim::Fiber& fiber);

    // --- For recovery: the indexes are derived anew, batch by batch.

    DiskResult<void> begin_rebuild(sim::Fiber& fiber);
    DiskResult<void> rebuild(sim::Fiber& fiber, const BatchSummary& batch, std::int64_t position,
                             std::int64_t index_interval_bytes);
    /// Truncates the file at `position`, the end of the valid batches, and makes it durable.
    DiskResult<void> end_rebuild(sim::Fiber& fiber, std::int64_t position);
    /// Reads from the file what the indexes lack. Called before more batches are appended.
    DiskResult<void> prepare_to_append(sim::Fiber& fiber);
    /// Returns the timestamp of the first batch, if there is one. May read it from the file.
    DiskResult<std::optional<std::int64_t>> read_first_timestamp(sim::Fiber& fiber);
    /// Returns the offset after the last batch, or nothing if that is not whole.
    DiskResult<std::optional<Offset>> read_end(sim::Fiber& fiber);

    // --- Reading.

    /// Returns a position at or before the batch with that offset, from which to search for it.
    std::int64_t position_before(Offset offset) const;
    /// Returns the position of the batch with that base offset if it is known without reading.
    std::optional<std::int64_t> exact_position(Offset offset) const;
    /// Returns the position of the batch with `offset`, or of the next one, or size().
    DiskResult<std::int64_t> find(sim::Fiber& fiber, Offset offset);
    DiskResult<std::size_t> read(sim::Fiber& fiber, std::int64_t position,
                                 std::span<std::byte> into) {
        return files_.log.pread(fiber, position, into);
    }
    /// Calls sim::File::peek().
    std::size_t peek(std::int64_t position, std::span<std::byte> into) const {
        return files_.log.peek(position, into);
    }
    static constexpr std::size_t kScanChunk = 1 << 16;
    BatchScanner scan(BatchScanner::Range range, std::size_t chunk = kScanChunk) {
        return BatchScanner(files_.log, range, chunk);
    }
    /// Returns the last offset of the first indexed batch at or after `position`.
    std::optional<Offset> indexed_offset_from(std::int64_t position) const;
    /// Returns an offset below which all timestamps are lower, as far as the time index knows.
    Offset offset_before(std::int64_t timestamp_ms) const;

private:
    struct Files {
        sim::File log;
        OffsetIndex offsets;
        TimeIndex times;
        std::optional<TxnIndex> txns;  // Created for the first aborted transaction.
    };
    LogSegment(sim::Disk& disk, Offset base, std::string path, std::string state, Files files)
        : disk_(disk),
          base_(base),
          path_(std::move(path)),
          state_(std::move(state)),
          files_(std::move(files)) {}
    std::string file(std::string_view suffix) const { return path_ + std::string(suffix) + state_; }
    std::int32_t relative(Offset offset) const {
        return static_cast<std::int32_t>((offset - base_).value());
    }
    void judge_indexes(bool one_was_missing);
    void note_timestamp(const BatchSummary& batch);
    DiskResult<void> note_largest_timestamp(sim::Fiber& fiber);

    /// The positions of the last batches, with which the tail is read without an index.
    struct Recent {
        Offset base_offset{0};
        std::int64_t position = 0;
    };
    static constexpr std::size_t kRecent = 64;
    void remember(Offset base_offset, std::int64_t position);
    const Recent* recent_batch(Offset offset) const;

    sim::Disk& disk_;
    const Offset base_;
    const std::string path_;  // Without suffix; as it was when it was opened.
    std::string state_;       // The text after the suffix; empty in the log itself.
    Files files_;
    std::int64_t size_ = 0;
    std::int64_t unindexed_bytes_ = 0;  // Since the last entry of the offset index.
    std::optional<LargestTimestamp> largest_;
    std::optional<std::int64_t> first_timestamp_ms_;
    std::int64_t created_ms_ = 0;
    sim::Duration roll_jitter_ = sim::Duration::zero();
    bool needs_rebuild_ = false;
    std::array<Recent, kRecent> recent_;  // A ring: recent_[recent_count_ % kRecent] is next.
    std::uint64_t recent_count_ = 0;
};

/// The segments of a log, by base; the last is the active one.
using LogSegments = std::vector<std::shared_ptr<LogSegment>>;

/// The last segment that begins at or below `offset`; the first one when there is none.
std::size_t index_of_segment(const LogSegments& segments, Offset offset);

}  // namespace assize::model::log
