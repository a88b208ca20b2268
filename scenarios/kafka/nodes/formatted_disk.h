#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "model/cluster.h"
#include "scenarios/kafka/nodes/distribution.h"
#include "sim/native/supervisor/event_loop.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// The result of `kafka-storage.sh format` for a node of a KRaft cluster. Kafka's tool runs only
/// once for each combination of role and features. Each node gets a copy of the resulting files,
/// with the node's own ids.
class FormattedDisk {
public:
    /// `settings` is the node's server.properties. The paths in it are relative to `folder`.
    /// Fails: The release does not support the cluster's features. The message contains the tool's
    /// output.
    static sim::Result<FormattedDisk, std::string> prepare(const Distribution& distribution,
                                                           const model::ClusterConfig& cluster,
                                                           const model::NodeConfig& node,
                                                           const model::config::Settings& settings,
                                                           const std::filesystem::path& folder,
                                                           supervisor::Clock clock,
                                                           std::optional<std::int32_t> voters);

    /// Creates the node's folders. Each value of `disk` gives different directory ids.
    /// Fails: A file cannot be written.
    sim::Result<void, std::string> write(int disk) const;

private:
    FormattedDisk(std::string cluster_id, model::BrokerId node)
        : cluster_id_(std::move(cluster_id)), node_(node) {}

    std::string cluster_id_;
    model::BrokerId node_;
    /// The content for the later disks. In a dynamic quorum, only the first disk names the voters.
    std::filesystem::path replacement_;
    std::filesystem::path original_;              // The tool's output in the cache.
    std::vector<std::filesystem::path> folders_;  // The first folder holds the metadata log.
};

/// Returns the arguments of `kafka-storage.sh format` that select the same features as the model.
std::vector<std::string> feature_arguments(const model::ClusterConfig& cluster,
                                           const Distribution& distribution);

}  // namespace assize::scenarios::real
