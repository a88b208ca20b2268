#pragma once

#include "model/controller/cluster_view.h"

namespace assize::model::controller {

/// Checks that a resource exists and can have these settings.
/// Source: ControllerConfigurationValidator, QuorumController.ConfigResourceExistenceChecker.
/// Fails: kInvalidRequest, kInvalidTopicException, kInvalidConfig, kUnknownTopicOrPartition,
/// kBrokerIdNotRegistered.
Decision<void> check_settings(const ClusterView& view, const metadata::ConfigResource& resource,
                              const config::Settings& settings);

}  // namespace assize::model::controller
