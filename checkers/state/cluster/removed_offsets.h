#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "checkers/state/cluster/epoch_runs.h"

namespace assize::checkers {

/// The offsets of a partition that some replica no longer has. Either the replica deleted the
/// records, or compaction removed them before the replica could copy them. The checkers do not
/// compare logs at these offsets, because the logs may legitimately differ. If that replica becomes
/// the leader, it does not know the epochs of these offsets, so its followers may keep uncommitted
/// records at them.
/// Invariant: The ranges are half-open, are not empty, and neither overlap nor touch.
/// Source: docs/reference/caveats.md.
class RemovedOffsets {
public:
    void add(std::int64_t begin, std::int64_t end);
    /// Stops treating the offsets at or above `end` as removed. This is needed because a leader
    /// reuses offsets after records are lost.
    void cut_end(std::int64_t end);

    /// Returns the first offset at or above `offset` that is not removed.
    std::int64_t next_kept(std::int64_t offset) const;
    bool contains(std::int64_t offset) const { return next_kept(offset) != offset; }

    /// Returns the first offset in [begin, end) whose record is in `wanted` but not in `log`.
    /// Removed offsets are skipped.
    std::optional<std::int64_t> first_missing(const EpochRuns& wanted, const EpochRuns& log,
                                              std::int64_t begin, std::int64_t end) const;

private:
    std::map<std::int64_t, std::int64_t> begins_;  // Maps the end of each range to its start.
};

}  // namespace assize::checkers
