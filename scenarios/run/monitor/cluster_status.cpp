#include "scenarios/run/monitor/cluster_status.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/broker/broker.h"
#include "model/events/log_values.h"
#include "model/group/assignors/consumer_protocol.h"
#include "model/log/partition_log.h"
#include "model/metadata/topic_name.h"
#include "scenarios/run/monitor/descriptions.h"
#include "scenarios/run/target/external_clients.h"
#include "scenarios/run/target/world.h"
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
    const auto state = world.cluster().broker_state(name);
    if (state < model::BrokerState::kRunning) return "starting";
    return state == model::BrokerState::kRunning ? "up" : "stopping";
}

NodeStatus status_of_node(const World& world, const ClusterView& view, const std::string& name) {
    const ClusterUnderTest& cluster = world.cluster();
    NodeStatus node{{name, state_of_process(world, name)}};
    node.rack = world.rack_of(name);
    if (world.external_clients()) node.address = world.external_clients()->address_of(name);
    if (sim::contains(world.zookeepers(), name)) {
        node.roles = {"zookeeper"};
        node.is_zookeeper_leader = cluster.zookeeper_leader() == name;
        return node;
    }
    node.id = world.id_of(name);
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

std::vector<GroupOffset> offsets_in(const model::group::CommittedOffsets::Offsets& stored,
                                    model::Offset replicated) {
    std::vector<GroupOffset> offsets;
    for (const auto& [partition, versions] : stored) {
        if (const auto* value = versions.as_of(replicated))
            offsets.push_back({partition, model::Offset(value->offset)});
    }
    return offsets;
}

void add_lag(GroupOffset& offset, const ClusterStatus& cluster) {
    const std::int64_t committed = offset.committed.value();
    const auto partitions = checkers::app::partitions_in(cluster.topics, offset.partition.topic);
    const auto index = static_cast<std::size_t>(offset.partition.partition);
    if (!model::is_possible_offset(committed) || index >= partitions.size()) return;
    if (const auto end = partitions[index].high_watermark) offset.lag = end->value() - committed;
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
            groups.push_back(
                {each.group_id, each.group_type, each.group_state, id,
                 members_in(state->describe(each.group_id), state->describe_modern(each.group_id)),
                 offsets_in(stored, shard->committed())});
        }
    };
    for_each_coordinator(view, model::metadata::kOffsetsTopic, add);
    std::ranges::sort(groups, {}, &GroupStatus::name);
    return groups;
}

std::vector<TransactionStatus> transactions_in(const World& world, const ClusterView& view) {
    const model::wire::ListTransactionsRequest unfinished{kUnfinishedStates};
    std::vector<TransactionStatus> open;
    const auto add = [&](const model::broker::Broker& broker, model::BrokerId id,
                         std::int32_t index) {
        const auto* shard = broker.transactions().shard_at(index);
        const auto* state = shard ? shard->loaded_state() : nullptr;
        if (!state) return;
        const auto wall = world.host(world.name_of(id)).clock().wall(world.simulation().now());
        const std::int64_t now_ms = wall.since_origin() / sim::Duration::milliseconds(1);
        for (const auto& listed : state->list(unfinished, now_ms))
            open.push_back(status_of(state->describe(listed.transactional_id), id, wall));
    };
    for_each_coordinator(view, model::metadata::kTransactionsTopic, add);
    std::ranges::sort(open, {}, &TransactionStatus::transactional_id);
    return open;
}

}  // namespace

std::vector<MemberStatus> members_in(
    const model::wire::DescribeGroupsResponse::Group& classic,
    const model::wire::ConsumerGroupDescribeResponse::Group& modern) {
    std::vector<MemberStatus> members;
    for (const auto& member : classic.members) {
        members.push_back({member.member_id, member.client_id});
        // Decode only the assignments of consumers. Other kinds of groups, such as Kafka Connect,
        // use a different format.
        if (classic.protocol_type != "consumer") continue;
        const auto assignment = model::group::decode_assignment(member.member_assignment);
        if (assignment) members.back().assignment = model::group::partitions_of(*assignment);
        const auto subscription = model::group::decode_subscription(member.member_metadata);
        if (subscription) members.back().topics = subscription->topics;
    }
    for (const auto& member : modern.members) {
        members.push_back({member.member_id, member.client_id, {}, member.subscribed_topic_names});
        for (const auto& topic : member.assignment.topic_partitions) {
            for (const std::int32_t index : topic.partitions) {
                members.back().assignment.push_back({topic.topic_name, index});
            }
        }
    }
    return members;
}

TransactionStatus status_of(
    const model::wire::DescribeTransactionsResponse::TransactionState& described,
    model::BrokerId coordinator, sim::WallInstant now) {
    const std::int64_t began_ms = described.transaction_start_time_ms;  // -1 if it is empty.
    const std::int64_t open_ms = began_ms < 0 ? 0 : sim::whole_ms(now.since_origin()) - began_ms;
    TransactionStatus status{
        described.transactional_id,      described.transaction_state, coordinator,
        described.producer_id,           described.producer_epoch,    open_ms,
        described.transaction_timeout_ms};
    for (const auto& topic : described.topics) {
        for (const std::int32_t index : topic.partitions)
            status.partitions.push_back({topic.topic, index});
    }
    return status;
}

ClusterView::ClusterView(const World& world, Viewpoint viewpoint) : viewpoint_(viewpoint) {
    if (world.plan().on) {
        if (!world.cluster().image()) return;
        source_ = world.name_of(*world.cluster().active_controller());
        image_ = *world.cluster().image();
        return;
    }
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
    world.cluster().add_details(status);
    for (GroupStatus& group : status.groups) {
        for (GroupOffset& each : group.offsets) add_lag(each, status);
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

}  // namespace assize::scenarios::monitor
