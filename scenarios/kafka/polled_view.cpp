#include "scenarios/kafka/polled_view.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/describe_topic_partitions.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/list_partition_reassignments.h"
#include "sim/scope_exit.h"

namespace assize::scenarios::real {

namespace {

using model::metadata::to_broker_ids;

constexpr sim::Duration kRoundOfPolling = sim::Duration::milliseconds(200);
constexpr std::int16_t kMetadataWithTopicIds = 11;

bool has_replica_out_of_sync(const model::wire::MetadataResponse& metadata) {
    return std::ranges::any_of(metadata.topics, [](const auto& topic) {
        return std::ranges::any_of(topic.partitions, [](const auto& partition) {
            return partition.isr_nodes.size() < partition.replica_nodes.size();
        });
    });
}

}  // namespace

// --- Requests. A request has no deadline, because a starting node can respond very late. The fiber
// cannot wait forever for a dead node, because it ends with the node.

void PolledView::poll(sim::Fiber& fiber, const std::string& node, Service service) {
    const auto ask = service == Service::kBroker       ? &PolledView::ask_broker
                     : service == Service::kController ? &PolledView::ask_controller
                                                       : &PolledView::ask_zookeeper;
    const sim::ScopeExit at_death([&] { forget(node, service); });
    while (true) {
        RealSocket socket(loop_, address_of(addresses_, node, service));
        while ((this->*ask)(fiber, socket, node)) fiber.sleep(kRoundOfPolling);
        if (service != Service::kZooKeeperClient) forget(node, service);
        fiber.sleep(kRoundOfPolling);
    }
}

bool PolledView::ask_broker(sim::Fiber& fiber, RealSocket& socket, const std::string& node) {
    const model::wire::MetadataRequest of_all{.topics = std::nullopt,
                                              .allow_auto_topic_creation = false};
    auto metadata = socket.call(fiber, of_all, kMetadataWithTopicIds);
    if (!metadata) return false;
    BrokerResponse response{std::move(*metadata)};
    if (has_elr_ && has_replica_out_of_sync(response.metadata)) {
        const auto described = socket.call(fiber, model::wire::DescribeTopicPartitionsRequest());
        if (!described) return false;
        for (const auto& topic : described->topics) {
            for (const auto& each : topic.partitions) {
                if (!each.eligible_leader_replicas) continue;
                response.elr[{topic.name.value_or(""), each.partition_index}] =
                    to_broker_ids(*each.eligible_leader_replicas);
            }
        }
    }
    if (asks_for_ends_ && !ask_for_ends(fiber, socket, response)) return false;
    const model::BrokerId named(response.metadata.controller_id);
    const bool has_changed = brokers_[node].metadata != response.metadata;
    if (has_changed && find_node(named)) named_last_ = named;
    brokers_[node] = std::move(response);
    has_news_ = true;
    return follows_kraft_ || named != id_of(node) || ask_for_moves(fiber, socket, node);
}

bool PolledView::ask_for_ends(sim::Fiber& fiber, RealSocket& socket, BrokerResponse& response) {
    // Any replica tells a debugging tool its log end offset, but only the leader tells a consumer
    // the high watermark.
    constexpr std::int32_t kDebuggingTool = -2, kConsumer = -1;
    constexpr std::int64_t kLatestOffset = -1;
    model::wire::ListOffsetsRequest request;
    for (const auto& topic : response.metadata.topics) {
        request.topics.push_back({topic.name.value_or("")});
        for (const auto& each : topic.partitions)
            request.topics.back().partitions.push_back(
                {.partition_index = each.partition_index, .timestamp = kLatestOffset});
    }
    ByPartition<std::int64_t> ends;
    for (const std::int32_t asker : {kDebuggingTool, kConsumer}) {
        request.replica_id = asker;
        const auto listed = socket.call(fiber, request, 5);
        if (!listed) return false;
        for (const auto& topic : listed->topics) {
            for (const auto& each : topic.partitions) {
                const model::TopicPartition partition{topic.name, each.partition_index};
                if (each.offset < 0) continue;
                if (asker == kDebuggingTool) ends[partition] = each.offset;
                if (asker == kConsumer && sim::optional_at(ends, partition) == each.offset)
                    response.replicated.insert(partition);
            }
        }
    }
    return true;
}

bool PolledView::ask_controller(sim::Fiber& fiber, RealSocket& socket, const std::string& node) {
    const model::wire::DescribeQuorumRequest request{
        .topics = {{.topic_name = "__cluster_metadata", .partitions = {{.partition_index = 0}}}}};
    const auto response = socket.call(fiber, request);
    if (!response) return false;
    const bool is_described = !response->topics.empty() && !response->topics[0].partitions.empty();
    const Quorum* quorum = is_described ? &response->topics[0].partitions[0] : nullptr;
    if (!quorum || quorum->error_code != model::wire::ErrorCode::kNone) {
        forget(node, Service::kController);
        return true;
    }
    for (const auto& voter : quorum->current_voters) {
        if (voter.replica_id == quorum->leader_id && !quorum_leaders_.contains(node))
            has_lost_metadata_ |= voter.log_end_offset < committed_;
    }
    committed_ = std::max(committed_, quorum->high_watermark);
    LeaderResponse& known =
        quorum_leaders_.try_emplace(node, LeaderResponse{*quorum, 0}).first->second;
    known = {*quorum, known.quorum.high_watermark};
    has_news_ = true;
    return ask_for_topics(fiber, socket, node) && ask_for_moves(fiber, socket, node);
}

// A controller does not serve Metadata requests, but it validates CreatePartitions requests.
bool PolledView::ask_for_topics(sim::Fiber& fiber, RealSocket& socket, const std::string& node) {
    if (!has_lost_metadata_ || active_controller() != id_of(node)) return true;
    std::set<std::string> names = lost_topics_;
    for (const auto& [name, id] : image_.topics.ids_by_name()) names.insert(name);
    model::wire::CreatePartitionsRequest request{.timeout_ms = 30'000, .validate_only = true};
    for (const std::string& name : names)
        request.topics.push_back({.name = name, .count = 1, .assignments = std::nullopt});
    const auto validated = socket.call(fiber, request);
    if (!validated) return false;
    for (const auto& each : validated->results) {
        using enum model::wire::ErrorCode;
        if (each.error_code == kUnknownTopicOrPartition) lost_topics_.insert(each.name);
        if (each.error_code == kInvalidPartitions) lost_topics_.erase(each.name);
    }
    has_news_ = true;
    return true;
}

bool PolledView::ask_for_moves(sim::Fiber& fiber, RealSocket& socket, const std::string& node) {
    if (active_controller() != id_of(node)) return true;
    const auto listed = socket.call(fiber, model::wire::ListPartitionReassignmentsRequest());
    if (!listed) return false;
    if (listed->error_code != model::wire::ErrorCode::kNone) return true;
    moves_.clear();
    for (const auto& topic : listed->topics) {
        for (const auto& each : topic.partitions) {
            moves_[{topic.name, each.partition_index}] = {to_broker_ids(each.adding_replicas),
                                                          to_broker_ids(each.removing_replicas)};
        }
    }
    has_news_ = true;
    return true;
}

// Sends ZooKeeper's command "srvr". The server closes the connection after its response.
bool PolledView::ask_zookeeper(sim::Fiber& fiber, RealSocket& socket, const std::string& node) {
    constexpr std::string_view kCommand = "srvr";
    constexpr std::string_view kZxid = "Zxid: 0x";
    std::string text;
    if (socket.send(fiber, std::as_bytes(std::span(kCommand)))) {
        while (const auto bytes = socket.receive(fiber)) {
            text.append(reinterpret_cast<const char*>(bytes->data()), bytes->size());
        }
    }
    forget(node, Service::kZooKeeperClient);
    const auto has = [&](std::string_view part) { return text.find(part) != std::string::npos; };
    if (has(kZxid) && (has("Mode: leader") || has("Mode: standalone"))) {
        zookeeper_leaders_[node] =
            std::strtoll(&text[text.find(kZxid) + kZxid.size()], nullptr, 16);
    }
    return false;
}

void PolledView::forget(const std::string& node, Service service) {
    if (service == Service::kBroker) brokers_.erase(node);
    if (service == Service::kController) quorum_leaders_.erase(node);
    zookeeper_leaders_.erase(node);
    has_news_ = true;
}

bool PolledView::is_replicated(const model::TopicPartition& partition) {
    asks_for_ends_ = true;
    const model::metadata::TopicImage* topic = image_.topics.find(partition.topic);
    const auto* state = topic ? topic->partition(partition.partition) : nullptr;
    const model::NodeConfig* leader = state ? find_node(state->leader) : nullptr;
    const BrokerResponse* response = leader ? sim::lookup(brokers_, leader->name()) : nullptr;
    return response && response->replicated.contains(partition);
}

// --- Roles.

const model::NodeConfig* PolledView::find_node(std::optional<model::BrokerId> id) const {
    return sim::find_where(cluster_.nodes, [&](auto& each) { return each.id == id; });
}

model::BrokerId PolledView::id_of(std::string_view node) const {
    return std::ranges::find(cluster_.nodes, node, &model::NodeConfig::name)->id;
}

const PolledView::LeaderResponse* PolledView::quorum_leader() const {
    const auto latest = std::ranges::max_element(
        quorum_leaders_, {}, [](const auto& each) { return each.second.quorum.leader_epoch; });
    return latest == quorum_leaders_.end() ? nullptr : &latest->second;
}

std::optional<model::BrokerId> PolledView::active_controller() const {
    if (follows_kraft_) {
        const LeaderResponse* leader = quorum_leader();
        return leader ? std::optional(model::BrokerId(leader->quorum.leader_id)) : std::nullopt;
    }
    const auto own = named_last_ ? brokers_.find(find_node(named_last_)->name()) : brokers_.end();
    const bool agrees =
        own != brokers_.end() && own->second.metadata.controller_id == named_last_->value();
    return agrees ? named_last_ : std::nullopt;
}

std::optional<std::string> PolledView::zookeeper_leader() const {
    const auto latest = std::ranges::max_element(zookeeper_leaders_, {},
                                                 [](const auto& each) { return each.second; });
    return latest == zookeeper_leaders_.end() ? std::nullopt : std::optional(latest->first);
}

bool PolledView::follows_quorum(model::BrokerId broker) const {
    const LeaderResponse* leader = quorum_leader();
    if (!leader) return false;
    const auto has_log = [&](const auto& replica) {
        return replica.replica_id == broker.value() &&
               replica.log_end_offset >= leader->earlier_high_watermark;
    };
    return std::ranges::any_of(leader->quorum.observers, has_log) ||
           std::ranges::any_of(leader->quorum.current_voters, has_log);
}

bool PolledView::is_serving(std::string_view broker) const {
    const auto response = brokers_.find(broker);
    if (response == brokers_.end()) return false;
    const model::wire::MetadataResponse& metadata = response->second.metadata;
    const bool has_controller = !follows_kraft_
                                    ? active_controller() == model::BrokerId(metadata.controller_id)
                                    : follows_quorum(id_of(broker));
    return has_controller &&
           std::ranges::count(metadata.brokers, id_of(broker).value(),
                              &model::wire::MetadataResponse::Broker::node_id) > 0;
}

bool PolledView::are_all_serving() const {
    const auto all = std::ranges::count_if(cluster_.nodes, &model::NodeConfig::is_broker);
    return all == std::ssize(*image_.brokers) &&
           all == std::ranges::count_if(brokers_, [&](const auto& each) {
               return is_serving(each.first) && std::ssize(each.second.metadata.brokers) == all;
           });
}

// --- The image.

bool PolledView::update() {
    if (!std::exchange(has_news_, false)) return false;
    if (const BrokerResponse* source = choose_source()) image_ = image_of(*source);
    return true;
}

const PolledView::BrokerResponse* PolledView::choose_source() {
    const auto is_current = [&](const std::string& broker) {
        if (!brokers_.contains(broker)) return false;
        const model::BrokerId id = id_of(broker);
        return !follows_kraft_ ? id == active_controller() : follows_quorum(id);
    };
    // Keep the same source as long as possible. Brokers are polled at different moments, so another
    // broker's response may be older.
    for (const auto& each : brokers_) {
        if (!is_current(source_)) source_ = each.first;
    }
    return is_current(source_) ? &brokers_.at(source_) : nullptr;
}

model::metadata::MetadataImage PolledView::image_of(const BrokerResponse& response) const {
    model::metadata::MetadataImage image;
    for (const auto& broker : response.metadata.brokers) {
        const model::BrokerId id(broker.node_id);
        image.brokers.edit().emplace(
            id,
            model::metadata::BrokerRegistration{
                .id = id, .epoch = model::BrokerEpoch(-1), .incarnation_id = {}, .fenced = false});
    }
    for (const auto& topic : response.metadata.topics) {
        if (!topic.name || topic.partitions.empty() || lost_topics_.contains(*topic.name)) continue;
        // With ZooKeeper a topic may have no id, but the image needs an id.
        const model::Uuid spare(1, image.topics.size());
        model::metadata::TopicImage made{*topic.name,
                                         topic.topic_id.is_zero() ? spare : topic.topic_id};
        for (const auto& each : topic.partitions) {
            const auto index = static_cast<std::size_t>(each.partition_index);
            made.partitions.resize(std::max(made.partitions.size(), index + 1));
            model::metadata::PartitionRegistration& state = made.partitions[index].edit();
            state.replicas = to_broker_ids(each.replica_nodes);
            state.isr = to_broker_ids(each.isr_nodes);
            if (each.leader_id >= 0) state.leader = model::BrokerId(each.leader_id);
            state.leader_epoch = model::LeaderEpoch(each.leader_epoch);
            const model::TopicPartition partition{*topic.name, each.partition_index};
            if (response.elr.contains(partition)) {
                // The ELR was requested slightly later than the ISR, so a broker may appear in both
                // lists. Remove such a broker from the ELR.
                state.elr = model::metadata::without(response.elr.at(partition), state.isr);
            }
            if (!moves_.contains(partition)) continue;
            state.adding = moves_.at(partition).adding;
            state.removing = moves_.at(partition).removing;
        }
        image.topics.add(std::move(made));
    }
    return image;
}

}  // namespace assize::scenarios::real
