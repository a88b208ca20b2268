#pragma once

#include <vector>

#include "checkers/core/advice.h"
#include "checkers/core/setup.h"
#include "checkers/explain/advice/harmed.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Returns the changes of the configuration that would have prevented the harms of a run, those
/// for the worst harm first, and each key of a client, topic or cluster once.
/// Requires: the verdict has its account.
std::vector<Advice> advise(const Verdict& verdict, const RunConfig& setup,
                           const HarmedSends& harmed);

}  // namespace assize::checkers
