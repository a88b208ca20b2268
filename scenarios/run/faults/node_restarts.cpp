#include "scenarios/run/faults/node_restarts.h"

#include <algorithm>

namespace assize::scenarios {

namespace {

constexpr sim::Duration kFirstPause = sim::Duration::milliseconds(500);
constexpr sim::Duration kLongestPause = sim::Duration::seconds(16);

/// Returns true if the broker has an offline replica. With ZooKeeper, a broker's registration does
/// not list its log directories, but the brokers know which replicas are offline.
bool has_offline_replica(const model::metadata::MetadataImage& image, model::BrokerId broker) {
    for (const auto& [id, topic] : image.topics.by_id()) {
        for (const auto& partition : topic->partitions) {
            for (std::size_t i = 0; i < partition->directories.size(); ++i) {
                const bool is_lost = partition->directories[i] == model::metadata::kDirectoryLost;
                if (is_lost && partition->replicas[i] == broker) return true;
            }
        }
    }
    return false;
}

/// Returns true if a broker runs without some of its log directories.
bool has_given_up_a_disk(const World& world, const std::string& name) {
    if (!world.cluster().model_cluster()) return world.cluster().has_offline_directory(name);
    const auto* view = world.model_cluster().view(name);
    const auto* image = world.model_cluster().image();
    if (!view || !image || view->broker_state() != model::BrokerState::kRunning) return false;
    const auto& config = world.model_cluster().config_of(name);
    if (world.model_cluster().has_zookeeper()) {
        // The replicas of an unregistered broker also count as offline, although its disks may be
        // fine. So check first that the broker is registered.
        return view->image().broker(config.node_id) &&
               has_offline_replica(view->image(), config.node_id);
    }
    const auto* registration = image->broker(config.node_id);
    return registration && registration->directories.size() < config.log_dirs.size();
}

}  // namespace

void NodeRestarts::tend(const std::set<std::string>& living) {
    const sim::Instant now = world_.simulation().now();
    for (const std::string& name : living) {
        if (!needs_start(name)) continue;
        NextStart& next = next_starts_.try_emplace(name, NextStart{now, kFirstPause}).first->second;
        if (now < next.at) continue;
        next = {.at = now + next.pause, .pause = std::min(next.pause * 2, kLongestPause)};
        if (world_.is_alive(name)) {
            down_counts_.restart(name);
        } else {
            down_counts_.revive_if_dead(name);
        }
    }
}

bool NodeRestarts::needs_start(const std::string& name) const {
    // An orchestrator has its own backoff.
    return !world_.is_alive(name) ? !world_.plan().orchestrator : has_given_up_a_disk(world_, name);
}

}  // namespace assize::scenarios
