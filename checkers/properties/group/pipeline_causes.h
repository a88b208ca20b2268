#pragma once

#include "checkers/properties/group/incident.h"
#include "checkers/state/group_positions.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Finds the transaction of a repeated or skipped pipeline input, and stores it in `incident`. The
/// function also replaces the cause of the incident in these cases:
/// - The transaction was only partly committed.
/// - The transaction was aborted, but the offset was committed.
/// - The result was lost or written twice.
void explain_by_transaction(Incident& incident, const GroupPartition& history,
                            const state::Ledger& ledger);

}  // namespace assize::checkers
