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
    /// The stretch (period of continuous reading) in which the record was last processed.
    const Stretch* stretch = nullptr;
};
using ProcessedOffsets = state::OffsetMap<Processed>;

/// The records of a partition that a group processed, including the records that it processed more
/// than once. If a record was repeated several times, only the cause of the first repetition
/// counts.
struct Repeats {
    ProcessedOffsets offsets = {};
    std::int64_t records = 0;   // The number of records that were processed at least once.
    std::int64_t repeated = 0;  // The number of records that were processed more than once.
    std::vector<Incident> incidents = {};
};

/// Finds the records that were processed more than once. For each repetition, determines why a
/// consumer started at or before a record that had already been processed.
/// Requires: The history must outlive the result.
Repeats find_repeats(const GroupPartition& history);

}  // namespace assize::checkers
