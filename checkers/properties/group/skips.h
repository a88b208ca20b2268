#pragma once

#include <cstdint>
#include <vector>

#include "checkers/properties/group/duplicates.h"
#include "checkers/properties/group/incident.h"
#include "checkers/state/group_positions.h"

namespace assize::checkers {

/// The records of a partition that a group has not processed.
struct Skips {
    std::int64_t skipped = 0;       // The group has passed them.
    std::int64_t never_seen = 0;    // They were deleted before the group read them.
    std::int64_t expired = 0;       // Of these, the records that retention deleted.
    std::int64_t before_start = 0;  // The group began behind them.
    std::int64_t behind = 0;        // The group has yet to come to them.
    std::int64_t behind_from = 0;   // The first of these.
    std::vector<Incident> incidents = {};
};

/// Finds them, and of each skipped record the cause: why the next consumer began behind it.
/// Requires: the history outlives the result.
Skips find_skips(const state::Ledger& ledger, const GroupPartition& history,
                 const ProcessedOffsets& processed);

}  // namespace assize::checkers
