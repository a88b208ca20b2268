#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "model/log/cleaner/batch_cleaner.h"
#include "model/log/cleaner/cleanable.h"
#include "model/log/log_segment.h"
#include "model/log/partition_log.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::model::log {

/// One round of cleaning of one log: finds the last offset of each key in the dirty part, then
/// rewrites the segments without the records that these replace.
/// Source: Cleaner.doClean. Departs: the log is flushed first, so that a power loss cannot take a
/// record whose predecessors were removed; a batch with a wrong checksum ends the round, so that it
/// is not rewritten with a correct one.
class LogCleaning {
public:
    struct Options {
        /// Writes log.recovery_point() to the directory's checkpoint, so that recovery does not
        /// mistake the gaps below it for lost records.
        std::function<void(sim::Fiber&)> checkpoint_recovery_point;
        std::int64_t dedupe_buffer_size = 128 << 20;  // Bytes, for this round.
        std::optional<PlantedBug> bug = std::nullopt;
    };

    /// Requires: `log` outlives this object.
    LogCleaning(PartitionLog& log, const Cleanable& part, const Options& options);

    /// Returns the offset up to which the log is clean, or nothing if the log was truncated or
    /// closed meanwhile. Fails: kKafkaStorageError; kCorruptMessage if a batch cannot be read.
    PartitionLog::Result<std::optional<Offset>> run(sim::Fiber& fiber);

private:
    enum class Outcome : std::uint8_t { kDone, kMapIsFull, kLogChanged };
    using Step = PartitionLog::Result<Outcome>;

    void add_aborted_from(Offset offset, CleanedTransactions& transactions) const;
    Step build_map(sim::Fiber& fiber);
    Step add_to_map(sim::Fiber& fiber, LogSegment& segment, CleanedTransactions& transactions);
    Step add_to_map(const wire::RecordBatchView& batch);
    std::vector<LogSegments> groups() const;
    Step clean_group(sim::Fiber& fiber, BatchCleaner& cleaner, const LogSegments& group);
    Step write_cleaned(sim::Fiber& fiber, BatchCleaner& cleaner, const LogSegments& group,
                       LogSegment& cleaned);
    Step copy(sim::Fiber& fiber, BatchCleaner& cleaner, LogSegment& from, LogSegment& to);
    Step write(sim::Fiber& fiber, const wire::RecordBatchView& batch, LogSegment& to);
    Step fail(sim::DiskError error) const;

    PartitionLog& log_;
    const Cleanable part_;
    const Options options_;
    const std::uint64_t truncations_;
    const LogSegments segments_;  // All segments below part_.end.
    OffsetMap last_offsets_;
    std::int64_t records_before_ = 0;  // In the current group.
    std::int64_t records_after_ = 0;
};

}  // namespace assize::model::log
