#pragma once

#include <vector>

#include "checkers/core/run_impact.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns RunImpact::topics, by the rules of the totals (count_by_verdict).
/// Requires: `findings` are those of all properties.
std::vector<TopicImpact> topic_impacts(const state::Ledger& ledger,
                                       const std::vector<GroupDelivery::Part>& parts,
                                       const std::vector<Findings>& findings);

}  // namespace assize::checkers
