#include "scenarios/monitor/cluster_view.h"

#include "model/broker/broker.h"
#include "model/log/partition_log.h"
#include "scenarios/target/world.h"

namespace assize::scenarios::monitor {

namespace {

std::optional<std::string> node_with_newest_metadata(const model::Cluster& cluster) {
    if (const auto active = cluster.active_controller()) return cluster.name_of(*active);
    std::optional<std::string> newest;
    std::int64_t newest_version = 0;
    for (const std::string& name : cluster.names()) {
        const model::broker::NodeView* node = cluster.view(name);
        if (!node) continue;
        // With ZooKeeper the offsets of images are not comparable between brokers.
        const std::int64_t version = cluster.has_zookeeper() ? node->quorum_leader().epoch.value()
                                                             : node->image().end_offset().value();
        if (version <= newest_version) continue;
        newest = name;
        newest_version = version;
    }
    return newest;
}

}  // namespace

ClusterView::ClusterView(const World& world, Viewpoint viewpoint) : viewpoint_(viewpoint) {
    const model::Cluster& cluster = world.model_cluster();
    const bool is_client = viewpoint == Viewpoint::kClient;
    for (const std::string& name : world.brokers()) {
        const model::broker::NodeView* node = cluster.view(name);
        if (!node || !node->running_broker()) continue;
        const bool serves = node->broker_state() == model::BrokerState::kRunning ||
                            node->broker_state() == model::BrokerState::kPendingControlledShutdown;
        if (is_client && (!serves || world.process(name).paused())) continue;
        brokers_[cluster.config_of(name).node_id] = node->running_broker();
    }
    if (is_client) {
        if (brokers_.empty()) return;
        source_ = cluster.name_of(brokers_.begin()->first);
        image_ = brokers_.begin()->second->replicas().image();
        return;
    }
    source_ = node_with_newest_metadata(cluster);
    if (!source_) return;
    const model::broker::NodeView& node = *cluster.view(*source_);
    image_ = node.image();
    // With ZooKeeper, settings reach the brokers without the controller.
    if (cluster.has_zookeeper()) image_.configs = node.running_broker()->replicas().image().configs;
}

const model::broker::Broker* ClusterView::broker(std::optional<model::BrokerId> id) const {
    const auto found = id ? brokers_.find(*id) : brokers_.end();
    return found == brokers_.end() ? nullptr : found->second;
}

const model::replication::Partition* ClusterView::replica(std::optional<model::BrokerId> id,
                                                          std::string_view topic,
                                                          std::int32_t index) const {
    const model::broker::Broker* holder = broker(id);
    if (!holder) return nullptr;
    const auto found = holder->replicas().find(topic, index);
    return found && (*found)->log() ? found->get() : nullptr;
}

const model::replication::Partition* ClusterView::leader(std::string_view topic,
                                                         std::int32_t index) const {
    const model::metadata::TopicImage* known = image_.topics.find(topic);
    const auto* state = known ? known->partition(index) : nullptr;
    const auto* named = state ? replica(state->leader, topic, index) : nullptr;
    if (!named || !named->is_leader()) return nullptr;
    // ListOffsets fails with OFFSET_NOT_AVAILABLE until a new leader knows the high watermark.
    const bool is_new = named->log()->high_watermark() < named->leader_state()->start();
    return viewpoint_ == Viewpoint::kClient && is_new ? nullptr : named;
}

}  // namespace assize::scenarios::monitor
