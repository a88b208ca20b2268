#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "scenarios/real/nodes/addresses.h"

namespace assize::scenarios::real {

/// Returns true for a key of brokers that is never taken from a plan: it names an address, a file
/// or a class, or Kafka does not have it. The model ignores these too, except for listeners,
/// security and the folders of logs.
bool is_withheld_from_nodes(std::string_view key);

/// Returns a sentence for each setting that the model would follow and a real node cannot: the
/// listeners of a single broker. Empty if there is none.
std::vector<std::string> refused_settings(const model::ClusterConfig& cluster);

/// Returns the folder for all data of a node, relative to the folder of the nodes.
std::string data_folder_of(std::string_view node);

/// Returns the server.properties of a node: that of the model's node, with the addresses of the
/// run, and with folders in data_folder_of(). A few keys that only cost processor time or memory
/// are lower than Kafka's defaults, unless the plan sets them.
/// Requires: model::check() accepts the cluster.
model::config::Settings kafka_settings(const model::ClusterConfig& cluster,
                                       const model::NodeConfig& node, const Addresses& addresses);
/// Returns the zoo.cfg of a ZooKeeper server, counted from 1.
model::config::Settings zookeeper_settings(const model::ClusterConfig& cluster, std::int32_t server,
                                           const Addresses& addresses);

/// Returns the text that java.util.Properties reads as exactly these settings.
std::string properties_text(const model::config::Settings& settings);

}  // namespace assize::scenarios::real
