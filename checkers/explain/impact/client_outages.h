#pragma once

#include <optional>
#include <vector>

#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/outage_causes.h"

namespace assize::checkers {

// Both are measured by the ledger alone, whatever the state of the cluster was; `times` only give
// the cause. Time is linear in the records, but for sorting.

/// The waits that count as outages.
enum class Waits : bool {
    /// For reports: those above kNoticedWait that a state of the cluster or a fault can have
    /// caused.
    kNoticed,
    /// Limits also count short waits, waits without a known cause, and waits for records that
    /// were lost later. All real consumers count as one reader. A wait for a slow application is
    /// still no outage.
    kAll,
};

/// Returns RunImpact::longest_write_outage. A series of failed sends is one wait, and so is the
/// wait for the end of a transaction.
std::optional<ClientOutage> longest_write_outage(const OutageEvidence& evidence,
                                                 const std::vector<OutageTime>& times,
                                                 Waits counted = Waits::kNoticed);

/// Returns RunImpact::longest_read_outage. Records that were lost or skipped do not wait. For a
/// read_committed reader a record of a transaction waits from the commit on.
std::optional<ClientOutage> longest_read_outage(const OutageEvidence& evidence,
                                                const std::vector<OutageTime>& times,
                                                Waits counted = Waits::kNoticed);

}  // namespace assize::checkers
