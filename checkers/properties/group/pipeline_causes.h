#pragma once

#include "checkers/properties/group/incident.h"
#include "checkers/state/group_positions.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Stores in `incident` the transaction of a pipeline input that was repeated or skipped. Also
/// replaces the cause if the transaction was only partly committed, if the transaction was aborted
/// although the offset was committed, or if the result was lost or written twice.
void explain_by_transaction(Incident& incident, const GroupPartition& history,
                            const state::Ledger& ledger);

}  // namespace assize::checkers
