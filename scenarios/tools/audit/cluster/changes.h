#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "scenarios/tools/audit/audit_result.h"
#include "scenarios/tools/audit/cluster/small_cluster.h"
#include "scenarios/tools/audit/deployment.h"

namespace assize::scenarios::audit {

/// Returns the deployment after its files have been edited. Of two changes of one setting the later
/// counts. A change for a client, a node or a topic that was only assumed applies to that.
Deployment with_changes(Deployment deployment, std::span<const Change> changes);

/// One remedy: a change, followed by those that it needs, as three replicas need three brokers.
using Candidate = std::vector<Change>;

/// Returns the remedies that can prevent a harm and that the deployment does not have yet, the
/// cheapest first. A harm may need several: any of them can be applied together, in this order.
/// `groups` are the harmed ones, as indexes in `cluster.groups`; none means all.
/// Requires: `cluster` is small_cluster_of(`deployment`).
std::vector<Candidate> candidate_changes(const Deployment& deployment, const SmallCluster& cluster,
                                         Harm harm, std::span<const std::size_t> groups);

}  // namespace assize::scenarios::audit
