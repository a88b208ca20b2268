#pragma once

#include <vector>

#include "checkers/core/run_impact.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Fills in the records of a RunImpact that the properties, groups and pipelines of a verdict know:
/// lost, reordered and skipped ones.
void count_by_verdict(RunImpact& run_impact, const Verdict& verdict);

/// Returns the impacts that follow from a RunImpact and from the violated properties, promised or
/// not: lost, torn, skipped, repeated and reordered records, and all that is stuck. An impact names
/// the property whose verdict describes it, or has a sentence of its own.
std::vector<ImpactTotal> impacts_of(const RunImpact& run_impact, const Verdict& verdict);

/// Sorts impacts by their kind, then by the number of records.
void sort_worst_first(std::vector<ImpactTotal>& impacts);

}  // namespace assize::checkers
