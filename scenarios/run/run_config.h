#pragma once

#include "checkers/core/run_config.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns the parts of a plan that determine which guarantees hold, with Kafka's defaults for all
/// missing values. Invalid values (which World and Workloads reject) are replaced by defaults.
checkers::RunConfig run_config(const Plan& plan);

/// Returns the same for a run whose nodes are not seen. No fact tells when a setting changes there,
/// so each topic has all that any operation of the plan may permit: compaction, unclean elections.
checkers::RunConfig run_config_without_nodes(const Plan& plan);

/// Returns the same for a topic that a client has created in the cluster of a plan.
checkers::TopicSetup setup_of_topic(const Plan& plan, const TopicPlan& topic);

}  // namespace assize::scenarios
