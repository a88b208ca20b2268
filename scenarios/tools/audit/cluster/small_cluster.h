#pragma once

#include <string>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/plan/scenario.h"
#include "scenarios/tools/audit/audit_result.h"
#include "scenarios/tools/audit/deployment.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// The cluster that is simulated in the place of a deployment: few brokers in the same racks, a
/// topic for each group of topics, and clients with the user's settings.
struct SmallCluster {
    /// Without faults. Each topic has one producer for each producer of the deployment, and one
    /// consumer group for each of its consumers.
    Scenario scenario;
    std::string file;  // `scenario` as a scenario file, with comments.
    /// `simulated` is the name of a topic of `scenario`, or of an internal topic.
    std::vector<TopicGroup> groups = {};
    std::vector<std::string> without_volume = {};   // Nodes of `scenario`: "broker-1".
    std::vector<std::string> topics_left_out = {};  // In no group, the weakest first.
    /// Further to those of the deployment, the weightiest first.
    std::vector<Note> assumed = {};
    std::vector<Note> ignored = {};
    ErasedBy erased_by = ErasedBy::kNewContainer;  // For the nodes of `without_volume`.
};

/// Fails: if Kafka would reject a value, or a combination of values.
sim::Result<SmallCluster, std::vector<FileError>> small_cluster_of(const Deployment& deployment);

}  // namespace assize::scenarios::audit
