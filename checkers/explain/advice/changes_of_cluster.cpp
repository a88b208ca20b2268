#include <algorithm>
#include <string>

#include "checkers/explain/advice/changes.h"

namespace assize::checkers::changes_of_cluster {

std::vector<Change> heartbeat_interval(const Situation& run) {
    constexpr sim::Duration kDefault = sim::Duration::seconds(2);
    constexpr std::int64_t kHeartbeatsPerSession = 4;
    const ClusterSetup& cluster = run.setup.cluster;
    const sim::Duration proposed =
        std::min(kDefault, cluster.session_timeout / kHeartbeatsPerSession);
    if (run.setup.has_zookeeper() || cluster.heartbeat_interval <= proposed) return {};
    return {{"brokers", in_milliseconds(cluster.heartbeat_interval), in_milliseconds(proposed)}};
}

/// With them, replicas that left an ISR below min.insync.replicas may still lead (KIP-966).
std::vector<Change> eligible_leader_replicas(const Situation& run) {
    if (run.setup.elr || run.setup.has_zookeeper()) return {};
    return {{"cluster", "0", "1"}};
}

std::vector<Change> transaction_version(const Situation& run) {
    if (run.setup.transaction_version >= 2 || run.setup.has_zookeeper()) return {};
    return {{"cluster", std::to_string(run.setup.transaction_version), "2"}};
}

std::vector<Change> transaction_verification(const Situation& run) {
    if (run.setup.verifies_transactions || run.setup.transaction_version >= 2) return {};
    return {{"brokers", "false", "true"}};
}

}  // namespace assize::checkers::changes_of_cluster
