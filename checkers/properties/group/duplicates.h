#pragma once

#include <cstdint>
#include <vector>

#include "checkers/properties/group/incident.h"
#include "checkers/state/group_positions.h"
#include "checkers/state/offset_map.h"

namespace assize::checkers {

/// The number of times that a group processed the record at an offset.
struct Processed {
    state::SendRef send = {};
    std::int64_t times = 0;
    sim::EventId last = state::kNoEvent;
    const Stretch* stretch = nullptr;  // Of the last time.
};
using ProcessedOffsets = state::OffsetMap<Processed>;

/// The records of a partition that a group processed, and those that it processed more than once.
/// A record is counted for the cause of its first repeat.
struct Repeats {
    ProcessedOffsets offsets = {};
    std::int64_t records = 0;   // Processed at all.
    std::int64_t repeated = 0;  // Of these, more than once.
    std::vector<Incident> incidents = {};
};

/// Finds the repeats, and of each the cause: why a consumer began at or below a record that had
/// been processed already.
/// Requires: the history outlives the result.
Repeats find_repeats(const GroupPartition& history);

}  // namespace assize::checkers
