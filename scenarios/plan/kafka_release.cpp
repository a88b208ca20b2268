#include "scenarios/plan/kafka_release.h"

#include <cstdio>
#include <utility>

#include "model/metadata/features.h"

namespace assize::scenarios {

bool is_release_at_least(const std::string& version, int major, int minor) {
    std::pair<int, int> own;
    std::sscanf(version.c_str(), "%d.%d", &own.first, &own.second);
    return own >= std::pair(major, minor);
}

void add_features_of_release(const std::string& version, model::ClusterConfig& cluster) {
    if (version.empty() || cluster.zookeepers > 0) return;
    if (!is_release_at_least(version, 4, 0))
        cluster.features.emplace(model::metadata::kTransactionVersion, std::int16_t{0});
    if (!is_release_at_least(version, 4, 1))
        cluster.features.emplace(model::metadata::kEligibleLeaderReplicasVersion, std::int16_t{0});
}

Plan simulated_twin_of(Plan plan, const std::string& version) {
    plan.on = plan.clients = std::nullopt;
    add_features_of_release(version, plan.cluster);
    return plan;
}

}  // namespace assize::scenarios
