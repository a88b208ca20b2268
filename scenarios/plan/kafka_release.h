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

/// Returns true if the model cannot run the fault.
bool needs_kafka(const FaultPlan& fault);
inline bool stalls_thread(const FaultPlan& fault) {
    return std::holds_alternative<fault::StallThread>(fault.action);
}
/// Returns KafkaPlan::jars, or else the kind that the plan's faults need.
Jars jars_of(const Plan& plan);
/// Stores rewritten jars in KafkaPlan::jars. A plan that is derived from `plan` then keeps them
/// even without its stalls, so a comparison of the two runs shows only what the stalls change.
void pin_jars(Plan& plan);
/// Names the first part of the plan that needs real nodes, or returns an empty string.
std::string part_that_needs_kafka(const Plan& plan);

/// Returns the plan with simulated nodes and clients. `version` is the release of the plan's real
/// nodes, whose features the model gets. It is empty if only the clients are real. The parts
/// that the model cannot run are left out.
Plan simulated_twin_of(Plan plan, const std::string& version);

/// Returns the release that runs a cluster if the user names none.
inline std::string default_release_for(const model::ClusterConfig& cluster) {
    return cluster.zookeepers > 0 ? "3.9.2" : "4.4.0";
}

/// Adds the nodes of KafkaPlan::migration_controllers.
void add_migration_controllers(const KafkaPlan& kafka, model::ClusterConfig& cluster);

}  // namespace assize::scenarios
