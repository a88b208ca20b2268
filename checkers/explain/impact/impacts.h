#pragma once

#include <vector>

#include "checkers/core/run_account.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Fills in the records of an account that the properties, groups and pipelines of a verdict know:
/// lost, reordered and skipped ones.
void count_by_verdict(RunImpact& account, const Verdict& verdict);

/// Returns the harms that follow from an account and from the violated properties, promised or not:
/// lost, torn, skipped, repeated and reordered records, and all that is stuck. A harm names the
/// property whose verdict describes it, or has a sentence of its own.
std::vector<ImpactTotal> harms_of(const RunImpact& account, const Verdict& verdict);

/// Sorts harms by their kind, then by the number of records.
void sort_worst_first(std::vector<ImpactTotal>& harms);

}  // namespace assize::checkers
