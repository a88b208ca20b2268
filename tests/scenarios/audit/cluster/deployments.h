#pragma once

#include <stdexcept>
#include <string>
#include <vector>

#include "scenarios/audit/cluster/small_cluster.h"

namespace assize::scenarios::audit {

/// Returns brokers 1, 2 ... that take turns among the racks, and three controllers.
inline Deployment brokers_with(int brokers, const model::config::Settings& config,
                               const std::vector<std::string>& racks = {}) {
    Deployment deployment{.sources = {{"server.properties", Format::kServerProperties}},
                          .version = KafkaVersion{}};
    for (int i = 0; i < brokers + 3; ++i) {
        Node node{.id = i + 1, .config = config};
        if (i >= brokers) node.roles = model::config::ProcessRoles::kController;
        if (!racks.empty()) node.rack = racks[static_cast<std::size_t>(i) % racks.size()];
        deployment.nodes.push_back(node);
    }
    return deployment;
}

inline Deployment sound_brokers(int brokers = 3, const std::vector<std::string>& racks = {}) {
    return brokers_with(brokers,
                        {{"default.replication.factor", "3"}, {"min.insync.replicas", "2"}}, racks);
}

inline SmallCluster valid_cluster_of(const Deployment& deployment) {
    auto cluster = small_cluster_of(deployment);
    if (!cluster) throw std::runtime_error(to_string(cluster.error()));
    return *cluster;
}

}  // namespace assize::scenarios::audit
