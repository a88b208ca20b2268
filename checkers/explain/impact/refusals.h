#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "checkers/properties/run_state.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns the sends that failed although nothing was wrong with the cluster, by error: because of
/// the configuration, or before the first fault. Records of transactions count only for the former:
/// they also fail when their transaction is aborted. Then the consumers that a setting keeps
/// from reading. Requires: `run_impact` has the sends and the errors of clients.
std::vector<ImpactTotal> find_refusals(const state::Ledger& ledger, const FaultTimes& faults,
                                       const RunConfig& setup, const RunImpact& run_impact);

/// Returns the transactional producers that Kafka gave no producer id, if there are any.
std::optional<ImpactTotal> find_refused_producers(const RunState& run);

/// Returns the logins and requests that were refused, and those that were accepted after the
/// revocation of their right.
std::vector<ImpactTotal> find_access_impacts(const Verdict& verdict, const RunState& run);

}  // namespace assize::checkers
