#pragma once

#include <vector>

#include "scenarios/audit/read/nodes.h"

namespace assize::scenarios::audit {

// Functions that prevent the audit from merging several clusters into one.

/// The end of an error message about inputs that describe several clusters.
inline constexpr const char* kExpectedOneCluster =
    "expected one cluster. Put each cluster into its own files, and audit it separately";

/// Returns the setting that lists the node's controllers or ZooKeeper servers, or null.
const Written* quorum_setting_of(const Configuration& node);

/// Reports an error if two nodes name different quorums, or differ in Configuration::identity.
void check_one_cluster(const std::vector<Configuration>& nodes, Reading& reading);

/// Calls Reading::doubt_cluster() if a controller or a ZooKeeper server does not name its peers.
/// Must not be called for the nodes of an operator or a chart, which generates these settings.
void note_unjoined_nodes(const std::vector<Configuration>& nodes, Reading& reading);

/// Keeps one topic for each name. The description of an existing topic replaces its declaration,
/// with a note if they differ. Any other difference between two definitions is an error.
void merge_topics(Reading& reading);

}  // namespace assize::scenarios::audit
