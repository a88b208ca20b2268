#pragma once

#include <vector>

#include "checkers/properties/group/delivery.h"
#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers {

class ImpactCollector;

/// Returns the changes of the configuration that would have prevented the impacts of a run, those
/// for the worst impact first, and each value of a client, topic or cluster once. The changes
/// that would have prevented or shortened its outages follow.
/// Requires: the verdict has its RunImpact.
std::vector<Advice> advise(const Verdict& verdict, const RunState& state,
                           const std::vector<GroupDelivery::Part>& parts,
                           const ImpactCollector& impacts);

}  // namespace assize::checkers
