#pragma once

#include <optional>
#include <vector>

#include "model/log/log_types.h"
#include "model/types.h"

namespace assize::model::log {

/// A leader epoch, and its first offset in a log.
struct EpochStart {
    LeaderEpoch epoch;
    Offset start;

    bool operator==(const EpochStart&) const = default;
};

/// An epoch of a log, and the end of its batches.
struct EpochEnd {
    LeaderEpoch epoch;
    Offset end;

    bool operator==(const EpochEnd&) const = default;
};

/// The leader epochs of a log, in memory only. PartitionLog writes them to
/// `leader-epoch-checkpoint` in its directory.
/// Invariant: epochs and starts strictly increase. An entry may have no batch yet: a leader
/// assigns its epoch before it appends anything.
/// Source: LeaderEpochFileCache; KIP-101, KIP-279.
class LeaderEpochCache {
public:
    const std::vector<EpochStart>& entries() const { return entries_; }
    bool empty() const { return entries_.empty(); }
    std::optional<LeaderEpoch> latest_epoch() const;
    /// Returns the epoch in which the record at `offset` was written, or would be.
    std::optional<LeaderEpoch> epoch_for(Offset offset) const;

    /// Returns the end of an epoch in a log with that end. For an epoch that the log skipped it is
    /// the end of the greatest one before it; for one before the first epoch, the start of the
    /// first one. Returns nothing for an epoch that is greater than the latest.
    std::optional<EpochEnd> end_offset_for(LeaderEpoch epoch, Offset log_end_offset) const;

    // These return true if anything changed.

    /// Adds an epoch that begins at `start`. Removes entries that contradict it.
    bool assign(LeaderEpoch epoch, Offset start);
    /// Removes epochs that start at or above `end`.
    bool truncate_from_end(Offset end);
    /// Removes epochs that end at or below `start`. The one that contains `start` begins there now.
    bool truncate_from_start(Offset start);
    bool clear();

private:
    std::vector<EpochStart> entries_;  // Ascending.
};

}  // namespace assize::model::log
