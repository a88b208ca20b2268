#pragma once

#include <span>
#include <vector>

#include "checkers/ledger/entries.h"

namespace assize::checkers::ledger {

/// For each written batch that survives: the kind of the marker that ended its transaction in some
/// log, was committed there, and was lost afterwards. kNone if there is no such marker.
using LostMarkers = std::vector<TransactionPart>;

/// Requires: `written` is in the order of time, and WrittenBatch::survives is set.
LostMarkers find_lost_markers(std::span<const WrittenBatch> written);

}  // namespace assize::checkers::ledger
