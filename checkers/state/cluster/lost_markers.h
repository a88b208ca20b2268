#pragma once

#include <span>
#include <vector>

#include "checkers/state/clients/entries.h"

namespace assize::checkers::state {

/// The kinds of the markers that ended the transaction of a batch in some log, were committed
/// there, and were lost afterwards. After two losses it may have both.
struct LostEnds {
    bool commit = false;
    bool abort = false;

    bool operator==(const LostEnds&) const = default;
};

/// By written batch. One that does not survive has none.
using LostMarkers = std::vector<LostEnds>;

/// Requires: `written` is in the order of time, and WrittenBatch::survives is set.
LostMarkers find_lost_markers(std::span<const WrittenBatch> written);

}  // namespace assize::checkers::state
