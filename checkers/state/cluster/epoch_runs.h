#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/core/checker_assert.h"

namespace assize::checkers {

/// The offsets of a log's records, with their leader epochs. Within an epoch, the leader writes
/// each offset once, so (offset, epoch) identifies a record. Consecutive records of an epoch are
/// stored as one entry, called a run.
/// Invariant: The runs are sorted, are not empty, and do not overlap.
class EpochRuns {
public:
    struct Run {
        std::int64_t begin;
        std::int64_t end;
        std::int32_t epoch;

        bool operator==(const Run&) const = default;
    };

    bool empty() const { return runs_.empty(); }
    /// Requires: The log must not be empty when begin(), end() or last_epoch() is called.
    std::int64_t begin() const { return some_runs().front().begin; }
    std::int64_t end() const { return some_runs().back().end; }
    std::int32_t last_epoch() const { return some_runs().back().epoch; }
    const std::vector<Run>& runs() const { return runs_; }

    /// Returns the epoch of the record at `offset`, if any.
    std::optional<std::int32_t> epoch_at(std::int64_t offset) const;

    /// Removes all records at or above `begin`, and then appends the records [begin, end).
    void append(std::int64_t begin, std::int64_t end, std::int32_t epoch);
    /// Removes all records at or above `end`.
    void cut_end(std::int64_t end);
    /// Removes all records below `begin`.
    void cut_begin(std::int64_t begin);
    void clear() { runs_.clear(); }
    /// Appends the records that `other` has in [begin, end).
    void append_from(const EpochRuns& other, std::int64_t begin, std::int64_t end);

    /// Returns the first offset below `end` at which the two logs have records with different
    /// epochs.
    std::optional<std::int64_t> first_conflict_with(const EpochRuns& other, std::int64_t end) const;
    /// Returns the first offset in [begin, end) whose record is in this log but not in `other`.
    std::optional<std::int64_t> first_missing_in(const EpochRuns& other, std::int64_t begin,
                                                 std::int64_t end) const;

private:
    const std::vector<Run>& some_runs() const {
        CHECKER_ASSERT(!runs_.empty(), "only a log with records has a first and a last one");
        return runs_;
    }
    std::vector<Run>::const_iterator run_at_or_after(std::int64_t offset) const;

    std::vector<Run> runs_;
};

}  // namespace assize::checkers
