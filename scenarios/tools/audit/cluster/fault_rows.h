#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/tools/audit/audit_result.h"
#include "scenarios/tools/audit/cluster/small_cluster.h"

namespace assize::scenarios::audit {

/// Returns the rows of the audit's table before any run. Only `fault`, `subject`, `description`,
/// `frequency` and `not_applicable` are set. Every cluster gets the same faults, sorted by their
/// frequency.
std::vector<Row> rows_of(const SmallCluster& cluster);

/// Returns the plan for one run of a fault. The seed determines when the fault starts and which
/// role it hits, such as the leader. A seed therefore gives the same fault even after the settings
/// have changed. Consecutive seeds cycle through the roles. If the fault does not apply to the
/// cluster, the plan has no faults.
/// Requires: `fault` is the name of a row that rows_of() returns.
Plan plan_of(const SmallCluster& cluster, std::string_view fault, std::uint64_t seed);

}  // namespace assize::scenarios::audit
