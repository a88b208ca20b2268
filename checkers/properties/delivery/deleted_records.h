#pragma once

#include <optional>

#include "checkers/core/violation.h"
#include "checkers/properties/run_state.h"

namespace assize::checkers {

/// Returns the guarantee that an early deletion violates, whatever the producer's settings are.
/// Returns std::nullopt if a wrong clock explains the deletion, or if the record may have been lost
/// before it. With the events of nodes, RetentionChecker reports the violation instead.
std::optional<Guarantee> guarantee_against(const EarlyDeletion& early, state::SendRef record,
                                           const RunState& run);

/// Returns true if no client has seen an offset of an acknowledged record, and records of its
/// partition were deleted. AckedSurvives alone decides whether it is deleted, lost or unchecked.
bool is_gone_unseen(state::SendRef record, const state::Ledger& ledger);

}  // namespace assize::checkers
