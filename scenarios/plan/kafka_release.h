#pragma once

// The meaning of a plan on a release of Kafka that is older than the model.

#include <string>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns true if a version such as "3.9.2" is at least MAJOR.MINOR.
bool is_release_at_least(const std::string& version, int major, int minor);

/// Turns off the features that a new KRaft cluster of this release lacks, unless `cluster` sets
/// their levels. Plan files do not store these levels, so that the same plan uses the features on a
/// newer release.
void add_features_of_release(const std::string& version, model::ClusterConfig& cluster);

/// Returns the plan with simulated nodes and clients. `version` is the release of the plan's real
/// nodes, whose features the model gets. It is empty if only the clients are real.
Plan simulated_twin_of(Plan plan, const std::string& version);

}  // namespace assize::scenarios
