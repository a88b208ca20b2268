#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "model/cluster.h"
#include "scenarios/real/nodes/distribution.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// The result of `kafka-storage.sh format` for a node of a KRaft cluster. Kafka's tool runs once
/// for a role and a set of features; all nodes get a copy of its files, with their own ids.
class FormattedDisk {
public:
    /// `settings`: the node's server.properties, whose folders are relative to `folder`.
    /// Fails: with the output of the tool, if the release does not have these features.
    static sim::Result<FormattedDisk, std::string> prepare(const Distribution& distribution,
                                                           const model::ClusterConfig& cluster,
                                                           const model::NodeConfig& node,
                                                           const model::config::Settings& settings,
                                                           const std::filesystem::path& folder);

    /// Makes the node's folders. Each `disk` has other directory ids. Fails: if a write fails.
    sim::Result<void, std::string> write(int disk) const;

private:
    FormattedDisk(std::string cluster_id, model::BrokerId node)
        : cluster_id_(std::move(cluster_id)), node_(node) {}

    std::string cluster_id_;
    model::BrokerId node_;
    std::filesystem::path original_;              // In the cache.
    std::vector<std::filesystem::path> folders_;  // The first one has the metadata log.
};

/// Returns the arguments of `kafka-storage.sh format` for the features that the model would have.
std::vector<std::string> feature_arguments(const model::ClusterConfig& cluster,
                                           const Distribution& distribution);

}  // namespace assize::scenarios::real
