#pragma once

#include <span>
#include <vector>

#include "checkers/state/clients/entries.h"

namespace assize::checkers::state {

/// Says whether a batch's transaction lost a commit marker or an abort marker. A marker is lost if
/// it was committed in some log and later disappeared. After two losses, both flags may be set.
struct LostEnds {
    bool commit = false;
    bool abort = false;

    bool operator==(const LostEnds&) const = default;
};

/// For each written batch, whether its transaction lost a commit marker or an abort marker. Both
/// flags of an entry are false if the batch is not in the log at the end of the run.
using LostMarkers = std::vector<LostEnds>;

/// Requires: `written` must be ordered by time, and WrittenBatch::survives must be set.
LostMarkers find_lost_markers(std::span<const WrittenBatch> written);

}  // namespace assize::checkers::state
