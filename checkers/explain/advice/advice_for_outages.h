#pragma once

#include <vector>

#include "checkers/core/advice.h"
#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"

namespace assize::checkers {

/// Appends the changes that would have prevented or shortened the outages of a run, that for the
/// longest first, unless `advice` has the same key in the same place. No change trades records for
/// availability, as unclean elections or min.insync.replicas=1 would.
/// Each row of its table is tested by tests/scenarios/advice.
void add_advice_for_outages(std::vector<Advice>& advice, const RunImpact& run_impact,
                            const RunConfig& setup);

}  // namespace assize::checkers
