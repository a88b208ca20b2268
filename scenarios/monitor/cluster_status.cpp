#include "scenarios/monitor/cluster_status.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/broker/broker.h"
#include "model/group/assignors/consumer_protocol.h"
#include "model/log/partition_log.h"
#include "model/metadata/topic_name.h"
#include "scenarios/target/external_clients.h"
#include "scenarios/target/world.h"
#include "sim/network/network.h"

namespace assize::scenarios::monitor {
namespace {

std::optional<std::string> node_with_newest_metadata(const model::Cluster& cluster) {
    if (const auto active = cluster.active_controller()) return cluster.name_of(*active);
    std::optional<std::string> newest;
    std::int64_t newest_version = 0;
    for (const std::string& name : cluster.names()) {
        const model::broker::NodeView* node = cluster.view(name);
        if (!node) continue;
        // With ZooKeeper, the metadata offsets of different brokers cannot be compared, so the
        // controller epoch is used instead.
        const std::int64_t version = cluster.has_zookeeper() ? node->quorum_leader().epoch.value()
                                                             : node->image().end_offset().value();
        if (version <= newest_version) continue;
        newest = name;
        newest_version = version;
    }
    return newest;
}

// --- Processes.

std::string_view state_of_process(const World& world, const std::string& name) {
    const sim::Process& process = world.process(name);
    if (!process.host().has_power()) return "without_power";
    if (!process.alive()) return "down";
    if (process.paused()) return "paused";
    if (!world.is_broker(name)) return "up";
    const model::broker::NodeView* node = world.model_cluster().view(name);
    if (!node || node->broker_state() < model::BrokerState::kRunning) return "starting";
    return node->broker_state() == model::BrokerState::kRunning ? "up" : "stopping";
}

NodeStatus status_of_node(const World& world, const ClusterView& view, const std::string& name) {
    const model::Cluster& cluster = world.model_cluster();
    NodeStatus node{{name, state_of_process(world, name)}};
    node.rack = world.rack_of(name);
    if (world.external_clients()) node.address = world.external_clients()->address_of(name);
    if (cluster.is_zookeeper(name)) {
        node.roles = {"zookeeper"};
        node.is_zookeeper_leader = cluster.zookeeper_leader() == name;
        return node;
    }
    node.id = cluster.config_of(name).node_id;
    node.is_active_controller = cluster.active_controller() == node.id;
    if (world.is_broker(name)) {
        node.roles.push_back("broker");
        const auto* registration = view.image().broker(*node.id);
        if (view.source()) node.fenced = !registration || registration->fenced;
    }
    if (std::ranges::count(world.controllers(), name) > 0) node.roles.push_back("controller");
    return node;
}

ClientStatus status_of_client(const World& world, const std::string& name) {
    ClientStatus client{{name, state_of_process(world, name)}};
    const std::vector<ProducerPlan>& producers = world.plan().producers;
    const auto producer = std::ranges::find(producers, name, &ProducerPlan::name);
    if (producer == producers.end()) return client;
    const auto acks = producer->config.find("acks");
    client.acks = acks == producer->config.end() || acks->second == "-1" ? "all" : acks->second;
    return client;
}

// --- Topics.

TopicStatus status_of_topic(const ClusterView& view, const model::metadata::TopicImage& image) {
    TopicStatus topic{.name = image.name,
                      .settings = view.image().configs_of(
                          {model::metadata::ConfigResourceType::kTopic, image.name})};
    topic.partitions.reserve(image.partitions.size());
    for (std::int32_t index = 0; index < std::ssize(image.partitions); ++index) {
        const model::metadata::PartitionRegistration& state = *image.partition(index);
        PartitionStatus partition{index,          state.leader, state.leader_epoch,
                                  state.replicas, state.isr,    state.elr};
        for (const model::BrokerId broker : state.replicas) {
            const auto* replica = view.replica(broker, topic.name, index);
            partition.log_ends.emplace_back();
            if (!replica) continue;
            partition.log_ends.back() = replica->log()->log_end_offset();
            topic.min_insync_replicas = replica->min_insync_replicas();
        }
        if (const auto* leader = view.leader(topic.name, index)) {
            partition.log_start = leader->log()->log_start_offset();
            partition.high_watermark = leader->log()->high_watermark();
            partition.last_stable_offset = leader->log()->last_stable_offset();
        }
        topic.partitions.push_back(std::move(partition));
    }
    return topic;
}

// --- Groups and transactions.

/// Calls `visit(broker, id, partition)` for the leader of each partition of an internal topic. Only
/// the current leaders are visited, because a former coordinator may still be running.
template <class Visit>
void for_each_coordinator(const ClusterView& view, std::string_view topic, Visit visit) {
    const model::metadata::TopicImage* image = view.image().topics.find(topic);
    for (std::int32_t index = 0; image && index < std::ssize(image->partitions); ++index) {
        const std::optional<model::BrokerId> leader = image->partition(index)->leader;
        if (const auto* broker = view.broker(leader)) visit(*broker, *leader, index);
    }
}

std::vector<MemberStatus> members_in(const model::group::GroupShard& shard,
                                     const model::wire::ListGroupsResponse::Group& group) {
    std::vector<MemberStatus> members;
    for (const auto& member : shard.describe(group.group_id).members) {
        members.push_back({member.member_id, member.client_id});
        // Decode only the assignments of consumers. Other kinds of groups, such as Kafka Connect,
        // use a different format.
        if (group.protocol_type != "consumer") continue;
        const auto assignment = model::group::decode_assignment(member.member_assignment);
        if (assignment) members.back().assignment = model::group::partitions_of(*assignment);
        const auto subscription = model::group::decode_subscription(member.member_metadata);
        if (subscription) members.back().topics = subscription->topics;
    }
    for (const auto& member : shard.describe_modern(group.group_id).members) {
        members.push_back({member.member_id, member.client_id, {}, member.subscribed_topic_names});
        for (const auto& topic : member.assignment.topic_partitions) {
            for (const std::int32_t index : topic.partitions) {
                members.back().assignment.push_back({topic.topic_name, index});
            }
        }
    }
    return members;
}

std::vector<GroupOffset> offsets_in(const ClusterView& view,
                                    const model::group::CommittedOffsets::Offsets& stored,
                                    model::Offset replicated) {
    // A real client can commit any number. A number that cannot be an offset in a log has no lag,
    // so that neither a lag nor a sum of lags can overflow.
    constexpr std::int64_t kLargestOffset = std::int64_t{1} << 48;
    std::vector<GroupOffset> offsets;
    for (const auto& [partition, versions] : stored) {
        const auto* value = versions.as_of(replicated);
        if (!value) continue;
        offsets.push_back({partition, model::Offset(value->offset)});
        if (value->offset < 0 || value->offset > kLargestOffset) continue;
        if (const auto* leader = view.leader(partition.topic, partition.partition)) {
            offsets.back().lag = leader->log()->high_watermark().value() - value->offset;
        }
    }
    return offsets;
}

std::vector<GroupStatus> groups_in(const ClusterView& view) {
    std::vector<GroupStatus> groups;
    const auto add = [&](const model::broker::Broker& broker, model::BrokerId id,
                         std::int32_t index) {
        const auto* shard = broker.groups().shard_at(index);
        const auto* state = shard ? shard->loaded_state() : nullptr;
        if (!state) return;
        for (const auto& each : state->list({})) {
            const auto& stored = state->committed_offsets().of(each.group_id);
            groups.push_back({each.group_id, each.group_type, each.group_state, id,
                              members_in(*state, each),
                              offsets_in(view, stored, shard->committed())});
        }
    };
    for_each_coordinator(view, model::metadata::kOffsetsTopic, add);
    std::ranges::sort(groups, {}, &GroupStatus::name);
    return groups;
}

std::vector<TransactionStatus> transactions_in(const World& world, const ClusterView& view) {
    model::wire::ListTransactionsRequest unfinished;
    unfinished.state_filters = {"Ongoing", "PrepareCommit", "PrepareAbort", "PrepareEpochFence"};
    std::vector<TransactionStatus> open;
    const auto add = [&](const model::broker::Broker& broker, model::BrokerId id,
                         std::int32_t index) {
        const auto* shard = broker.transactions().shard_at(index);
        const auto* state = shard ? shard->loaded_state() : nullptr;
        if (!state) return;
        const auto wall = world.host(world.name_of(id)).clock().wall(world.simulation().now());
        const std::int64_t now_ms = wall.since_origin() / sim::Duration::milliseconds(1);
        for (const auto& listed : state->list(unfinished, now_ms)) {
            const auto each = state->describe(listed.transactional_id);
            // The start time is -1 if the transaction is empty.
            const std::int64_t began_ms = each.transaction_start_time_ms;
            open.push_back({each.transactional_id, each.transaction_state, id, each.producer_id,
                            each.producer_epoch, began_ms < 0 ? 0 : now_ms - began_ms,
                            each.transaction_timeout_ms});
            for (const auto& topic : each.topics) {
                for (const std::int32_t partition : topic.partitions) {
                    open.back().partitions.push_back({topic.topic, partition});
                }
            }
        }
    };
    for_each_coordinator(view, model::metadata::kTransactionsTopic, add);
    std::ranges::sort(open, {}, &TransactionStatus::transactional_id);
    return open;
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
    // With ZooKeeper, configuration changes are not part of the controller's metadata, because
    // brokers receive them directly. So take the configurations from the node's broker.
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
    // A client cannot see the offsets of a new leader, because ListOffsets fails with
    // OFFSET_NOT_AVAILABLE until that leader knows the high watermark.
    const bool is_new = named->log()->high_watermark() < named->leader_state()->start();
    return viewpoint_ == Viewpoint::kClient && is_new ? nullptr : named;
}

ClusterStatus read_status(const World& world, Viewpoint viewpoint) {
    const ClusterView view(world, viewpoint);
    ClusterStatus status{.now = world.simulation().now(),
                         .metadata_from = view.source(),
                         .blocked_links = read_blocked_links(world),
                         .groups = groups_in(view),
                         .transactions = transactions_in(world, view)};
    for (const std::string& name : world.nodes()) {
        status.nodes.push_back(status_of_node(world, view, name));
    }
    for (const std::string& name : world.clients()) {
        status.clients.push_back(status_of_client(world, name));
    }
    for (const auto& [name, id] : view.image().topics.ids_by_name()) {
        status.topics.push_back(status_of_topic(view, *view.image().topics.find(id)));
    }
    return status;
}

std::vector<BlockedLink> read_blocked_links(const World& world) {
    const sim::Network& network = world.simulation().network();
    std::vector<const sim::Host*> hosts;
    for (const std::string& name : world.nodes()) hosts.push_back(&world.host(name));
    for (const std::string& name : world.clients()) hosts.push_back(&world.host(name));
    std::vector<BlockedLink> links;
    const auto add = [&](const std::string& from, const std::string& to, sim::Reachability state) {
        if (state == sim::Reachability::kOpen) return;
        links.push_back({from, to, state == sim::Reachability::kCut ? "cut" : "stalled"});
    };
    for (const sim::Host* from : hosts) {
        for (const sim::Host* to : hosts) {
            if (from != to) add(from->name(), to->name(), network.passage(from->id(), to->id()));
        }
    }
    // All real clients share one link to each node, but a fault can affect a single client.id. List
    // the link of a client.id only if its state differs from the state of the shared link.
    for (const auto& [id, number] : world.real_client_ids()) {
        const sim::HostId part = world.host_of_real_client(id);
        const sim::HostId whole = sim::whole_host(part);
        const std::string name = "client(" + id + ")";
        for (const std::string& node : world.nodes()) {
            const sim::HostId peer = world.host_id(node);
            const auto there = network.passage(part, peer);
            const auto back = network.passage(peer, part);
            if (there != network.passage(whole, peer)) add(name, node, there);
            if (back != network.passage(peer, whole)) add(node, name, back);
        }
    }
    return links;
}

std::vector<GroupStatus> read_groups(const World& world) {
    return groups_in(ClusterView(world, Viewpoint::kInside));
}

}  // namespace assize::scenarios::monitor
