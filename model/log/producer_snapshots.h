#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "model/log/disk_files.h"
#include "model/log/log_folder.h"
#include "model/log/log_segment.h"
#include "model/log/producer_states.h"
#include "model/log/segment_index.h"
#include "model/types.h"
#include "model/wire/record_batch.h"
#include "sim/fiber.h"

namespace assize::model::log {

/// The size of the chunks in which recovery reads a log.
inline constexpr std::size_t kRecoveryChunk = 1 << 18;

/// Updates the state for a batch. Returns the entry for the transaction index if it is an abort.
std::optional<TxnEntry> learn_producer(ProducerStates& states, const wire::RecordBatchView& batch);

/// The snapshots of a log's producers: `<offset>.snapshot` has their state at that offset.
/// Source: ProducerStateManager. Departs: the batches above the high watermark are read again, so
/// that transactions whose markers lie there stay unstable.
class ProducerSnapshots {
public:
    /// Requires: goes before `folder` does.
    explicit ProducerSnapshots(LogFolder& folder) : folder_(folder) {}

    /// Adds a snapshot that was found on disk.
    void add(Offset offset) { offsets_.insert(offset); }

    bool has(Offset offset) const { return offsets_.contains(offset); }

    /// Writes the snapshot for `offset`; sync() makes it durable.
    DiskResult<void> take(sim::Fiber& fiber, const ProducerStates& states, Offset offset);
    /// Makes the snapshots at or below `offset` durable.
    DiskResult<void> sync(sim::Fiber& fiber, Offset offset);

    DiskResult<void> remove(sim::Fiber& fiber, Offset offset);
    /// Deletes all at or above `offset`.
    DiskResult<void> remove_from(sim::Fiber& fiber, Offset offset);
    /// Deletes all below `offset`.
    DiskResult<void> remove_below(sim::Fiber& fiber, Offset offset);
    /// Deletes those that are not at the base of a segment, except for the last one of the log.
    DiskResult<void> remove_stray(sim::Fiber& fiber, const LogSegments& segments);
    /// Deletes all above `offset`, and makes that durable: they include records that were lost, and
    /// whose offsets will be used again.
    DiskResult<void> drop_above(sim::Fiber& fiber, Offset offset);

    struct Bounds {
        Offset end;
        Offset high_watermark;
    };
    /// Rebuilds the state of the producers at `end` from the last valid snapshot and the batches
    /// after it. Departs: Kafka forgets the uncommitted markers below that snapshot
    /// (docs/internals/rules.md#transaction-markers).
    DiskResult<ProducerStates> rebuild(sim::Fiber& fiber, const LogSegments& segments,
                                       Bounds bounds);

private:
    struct Snapshot {
        Offset offset{0};
        ProducerStates states = {};
    };
    struct Part {
        Offset begin;
        Offset end;
    };
    static DiskResult<void> replay(sim::Fiber& fiber, const LogSegments& segments, Part part,
                                   const std::function<void(const wire::RecordBatchView&)>& visit);
    std::string path_of(Offset offset) const;
    std::optional<Offset> best(Offset front, Bounds bounds) const;
    DiskResult<Snapshot> load(sim::Fiber& fiber, Offset front, Bounds bounds);

    LogFolder& folder_;
    std::set<Offset> offsets_;
    std::set<Offset> unsynced_;
};

}  // namespace assize::model::log
