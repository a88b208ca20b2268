#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <variant>

#include "model/controller/kraft/options.h"
#include "model/controller/kraft/snapshot_store.h"
#include "model/log/log_directory.h"
#include "model/log/partition_log.h"
#include "model/types.h"
#include "model/wire/bytes.h"
#include "model/wire/error_code.h"
#include "sim/fiber.h"
#include "sim/result.h"

namespace assize::model::kraft {

/// The result of comparing the end of a follower's log with the log of the leader.
struct ValidOffset {};
struct DivergingOffset {
    LogPosition end;  // The logs can be equal at most up to this position.
};
struct NeedsSnapshot {
    LogPosition id;
};
using OffsetValidity = std::variant<ValidOffset, DivergingOffset, NeedsSnapshot>;

/// The metadata log of one node: a partition log, and snapshots that replace its beginning.
/// Invariant: if the log start is above 0, there is a snapshot with that offset.
/// Each call that waits can fail: an I/O error takes the directory offline.
/// Source: KafkaMetadataLog. Departs: after a restart the log starts at the earliest snapshot.
class MetadataLog {
public:
    template <class T>
    using Result = sim::Result<T, wire::ErrorCode>;

    static Result<std::unique_ptr<MetadataLog>> open(sim::Fiber& fiber,
                                                     log::LogDirectory& directory,
                                                     const RaftOptions& options);

    const std::string& folder() const { return log_->path(); }
    Offset start() const { return log_->log_start_offset(); }
    Offset end() const { return log_->log_end_offset(); }
    LeaderEpoch last_epoch() const;
    LogPosition end_and_epoch() const { return {.epoch = last_epoch(), .offset = end()}; }
    const SnapshotStore& snapshots() const { return snapshots_; }
    SnapshotStore& snapshots() { return snapshots_; }

    /// Returns the end of that epoch in this log, or of the greatest epoch before it.
    LogPosition end_of_epoch(LeaderEpoch epoch) const;
    OffsetValidity validate(Offset fetch_offset, LeaderEpoch last_fetched_epoch) const;

    /// Appends batches that already have their offsets and that epoch.
    Result<void> append_as_leader(sim::Fiber& fiber, std::span<const std::byte> batches,
                                  LeaderEpoch epoch);
    Result<void> append_as_follower(sim::Fiber& fiber, std::span<const std::byte> batches);
    Result<void> flush(sim::Fiber& fiber);
    Result<wire::Bytes> read(sim::Fiber& fiber, Offset from, std::int32_t bytes_max);

    /// Returns the offset to truncate to if the leader's log is equal at most up to `diverging`.
    Offset truncation_point(const LogPosition& diverging) const;
    Result<void> truncate_to(sim::Fiber& fiber, Offset end);
    /// Deletes the whole log if the latest snapshot is beyond its end. Returns true if it did.
    Result<bool> truncate_to_latest_snapshot(sim::Fiber& fiber);

    /// Sets the high watermark of the partition log, which events and limits use.
    void update_high_watermark(Offset high_watermark);

    /// Deletes old snapshots, and the log before the earliest remaining one.
    Result<void> apply_retention(sim::Fiber& fiber, const SnapshotRetention& retention);

private:
    MetadataLog(std::shared_ptr<log::PartitionLog> log, SnapshotStore snapshots)
        : log_(std::move(log)), snapshots_(std::move(snapshots)) {}
    /// A power loss can delete segments and restore the snapshot before them.
    Result<void> join_start_to_snapshot(sim::Fiber& fiber);
    /// Moves the log start to that snapshot and deletes older ones. Returns true if possible.
    Result<bool> begin_at(sim::Fiber& fiber, const LogPosition& snapshot);
    Result<bool> is_expired(sim::Fiber& fiber, const LogPosition& snapshot,
                            const SnapshotRetention& retention);

    std::shared_ptr<log::PartitionLog> log_;
    SnapshotStore snapshots_;
};

}  // namespace assize::model::kraft
