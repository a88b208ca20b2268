#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/cluster.h"
#include "scenarios/real/nodes/addresses.h"
#include "scenarios/real/nodes/distribution.h"

namespace assize::scenarios::real {

/// Returns a sentence for each setting of the cluster that a real node cannot be given, with the
/// key and the reason: a broker's own listeners, classes to load. Empty if there is none.
std::vector<std::string> refused_settings(const model::ClusterConfig& cluster);

/// Returns the server.properties of a node. Addresses and folders are always those of the run,
/// whatever the plan sets; folders are relative to the folder of the nodes.
/// Requires: model::check() accepts the cluster.
model::config::Settings kafka_settings(const model::ClusterConfig& cluster,
                                       const model::NodeConfig& node, const Addresses& addresses,
                                       const Distribution& distribution);
/// Returns the zoo.cfg of a ZooKeeper server, counted from 1.
model::config::Settings zookeeper_settings(const model::ClusterConfig& cluster, std::int32_t server,
                                           const Addresses& addresses);

/// Returns the text that java.util.Properties reads as exactly these settings.
std::string properties_text(const model::config::Settings& settings);

}  // namespace assize::scenarios::real
