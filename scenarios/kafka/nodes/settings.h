#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "scenarios/kafka/nodes/addresses.h"

namespace assize::scenarios::real {

/// Returns a sentence for each listener setting that the plan sets on an individual broker. The
/// model supports such settings, but a real broker has only one listener, which is behind the
/// proxy.
std::vector<std::string> rejected_settings(const model::ClusterConfig& cluster);

inline constexpr const char* kFolderOfZooKeeper = "/zookeeper";  // In its data folder.

/// Returns the folder for all data of a node, relative to the folder of the nodes.
std::string data_folder_of(std::string_view node);
/// Returns the folder that stands for a path of the node's simulated disk. The paths in disk faults
/// then mean the same as in the model. The result is never outside of the node's data folder.
std::string in_data_folder(std::string_view node, const std::string& path);

/// Returns the server.properties of a node. They are the settings of the simulated node, with the
/// addresses of this run and with directories inside data_folder_of(). To save CPU time and memory,
/// a few keys get lower values than Kafka's defaults, unless the plan sets them.
/// Requires: model::check() accepts the cluster.
model::config::Settings kafka_settings(const model::ClusterConfig& cluster,
                                       const model::NodeConfig& node, const Addresses& addresses);
/// Returns the zoo.cfg of a ZooKeeper server. Servers are numbered from 1.
model::config::Settings zookeeper_settings(const model::ClusterConfig& cluster, std::int32_t server,
                                           const Addresses& addresses);

/// The source of metadata for a node of a migrating cluster (KIP-866).
enum class MetadataMode : std::uint8_t { kZooKeeper, kMigrating, kKraft };

/// Returns the settings for a mode. `file` must name both ZooKeeper and the KRaft controllers.
model::config::Settings in_mode(model::config::Settings file, MetadataMode mode);

/// Replaces the fixed list of voters by a list of bootstrap servers (KIP-853).
void use_dynamic_quorum(model::config::Settings& file);

}  // namespace assize::scenarios::real
