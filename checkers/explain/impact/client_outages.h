#pragma once

#include <optional>
#include <vector>

#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers {

// Both are measured by the ledger alone, whatever the state of the cluster was; `times` only give
// the cause. A wait that neither they nor a fault can have caused, as that for linger.ms or for a
// slow application, is no outage. Time is linear in the records, but for sorting.

/// Returns RunImpact::longest_write_outage. A series of failed sends is one wait, and so is the
/// wait for the end of a transaction.
std::optional<ClientOutage> longest_write_outage(const OutageEvidence& evidence,
                                                 const std::vector<OutageTime>& times);

/// Returns RunImpact::longest_read_outage. Records that were lost or skipped do not wait. For a
/// read_committed reader a record of a transaction waits from the commit on.
std::optional<ClientOutage> longest_read_outage(const OutageEvidence& evidence,
                                                const std::vector<OutageTime>& times);

}  // namespace assize::checkers
