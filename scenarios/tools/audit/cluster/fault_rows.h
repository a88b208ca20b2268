#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "scenarios/plan/plan.h"
#include "scenarios/tools/audit/audit_result.h"
#include "scenarios/tools/audit/cluster/small_cluster.h"

namespace assize::scenarios::audit {

/// Returns the rows of the table without runs: `fault`, `subject`, `description`, `frequency`
/// and `not_applicable`. Every cluster has the same faults in the same order, by their frequency.
std::vector<Row> rows_of(const SmallCluster& cluster);

/// Returns one run of a row. The seed chooses the victim by its role, and the time, so that it
/// gives the same fault in a cluster with other settings. Consecutive seeds take turns among the
/// victims. If the fault is not applicable, the plan has no faults.
/// Requires: `fault` is that of a row.
Plan plan_of(const SmallCluster& cluster, std::string_view fault, std::uint64_t seed);

}  // namespace assize::scenarios::audit
