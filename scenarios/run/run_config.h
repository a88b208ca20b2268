#pragma once

#include "checkers/core/run_config.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns the parts of a plan that determine which guarantees hold. Missing values get Kafka's
/// defaults. This function does not validate the settings, because World and Workloads do that. It
/// uses the default in place of an invalid value.
checkers::RunConfig run_config(const Plan& plan);

/// Like run_config(), for a run in which the events of the nodes are not visible. No event then
/// shows when a setting changes. So a topic counts as allowing compaction or unclean elections if
/// any operation in the plan may enable them.
checkers::RunConfig run_config_without_nodes(const Plan& plan);

/// Returns the checkers' description of a topic that a client has created in the plan's cluster.
checkers::TopicSetup setup_of_topic(const Plan& plan, const TopicPlan& topic);

}  // namespace assize::scenarios
