#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/audit/cluster/small_cluster.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios::audit {

// The rows of an audit that has an operation. Each row takes one partition of a group through its
// step, and adds one fault.

/// Returns `deployment` with only the notes and the questions that concern the operation.
Deployment deployment_for(const AuditedOperation& operation, Deployment deployment);

/// Builds the cluster whose clients and settings the rows use. Fails: See small_cluster_of().
/// Requires: deployment_for() returned `deployment`.
sim::Result<SmallCluster, std::vector<FileError>> small_cluster_for(
    std::shared_ptr<const AuditedOperation> operation, const Deployment& deployment);

/// Returns a row for each group of partitions and each further fault.
std::vector<Row> rows_of_steps(const AuditedOperation& operation);

/// Returns the name of a group, such as "move-b". The names of its rows start with it.
std::string name_of_group(const AuditedOperation& operation, std::size_t group);

/// Returns the plan of one run. Consecutive seeds try each leader with each victim of the fault.
/// Requires: rows_of_steps() returned `row`.
Plan plan_of_step(const SmallCluster& cluster, const Row& row, std::uint64_t seed);

}  // namespace assize::scenarios::audit
