#pragma once

#include "checkers/properties/group/incident.h"
#include "checkers/state/group_positions.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Names the transaction of a repeated or skipped input of a pipeline. Replaces the cause if the
/// transaction was torn, or was aborted though the offset is committed, or if the result is lost.
void explain_by_transaction(Incident& incident, const GroupPartition& history,
                            const state::Ledger& ledger);

}  // namespace assize::checkers
