#include <algorithm>
#include <utility>

#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/request_batch.h"
#include "model/controller/zookeeper/state_machines.h"
#include "model/events/controller.h"
#include "model/planted_bug_list.h"
#include "model/rpc/resolve.h"
#include "model/wire/messages/leader_and_isr.h"
#include "model/znodes/paths.h"
#include "sim/host.h"

namespace assize::model::zk_controller {

namespace {

constexpr std::int32_t kProducerIdBlockSize = 1000;

enum class Fenced : bool { kNo, kYes };

// The controller writes nothing about a broker, so the offset of its events is the broker epoch.
void emit_fencing(const Term& term, BrokerId id, Fenced fenced) {
    const LiveBroker& broker = term.context.brokers.at(id);
    term.emit(BrokerFencingChanged{.controller = term.controller(),
                                   .epoch = term.epoch,
                                   .offset = broker.epoch.value(),
                                   .broker = id.value(),
                                   .broker_epoch = broker.epoch.value(),
                                   .fenced = fenced == Fenced::kYes,
                                   .in_controlled_shutdown = broker.shutting_down,
                                   .reason = term.reason,
                                   .metadata_offset = std::nullopt},
              {term.subject_of(id, broker.epoch)});
}

void forget_failed_directories(Context& context, BrokerId broker) {
    for (auto& [name, topic] : context.topics)
        for (ControlledPartition& partition : topic.partitions)
            partition.on_failed_directory.erase(broker);
}

void on_replicas_offline(sim::Fiber& fiber, Term& term, const Replicas& replicas) {
    Context& context = term.context;
    Replicas kept;
    Replicas being_deleted;
    for (const auto& [broker, partitions] : replicas)
        for (const TopicPartition& name : partitions)
            (context.is_being_deleted(name) ? being_deleted : kept)[broker].push_back(name);

    const auto lost_leader = [&](const TopicPartition& name, const ControlledPartition& partition) {
        return partition.leadership && !context.is_online(partition.leader(), partition) &&
               !context.is_being_deleted(name);
    };
    move_partitions(term, context.partitions_where(lost_leader), PartitionState::kOffline);
    const Partitions elected = elect_missing_leaders(fiber, term);
    move_replicas(fiber, term, kept, ReplicaState::kOffline);
    fail_replica_deletion(fiber, term, being_deleted);
    // Otherwise the brokers have the new list of brokers already.
    if (kept.empty() && elected.empty()) send_update_metadata(term, context.broker_ids(), {});
}

void on_brokers_failed(sim::Fiber& fiber, Term& term, const BrokerIds& ids) {
    if (ids.empty()) return;
    for (BrokerId id : ids) {
        const bool expected = term.context.brokers.at(id).shutting_down;
        term.reason = expected ? "broker_fenced" : "session_expired";
        emit_fencing(term, id, Fenced::kYes);
        term.context.brokers.erase(id);
        forget_failed_directories(term.context, id);
    }
    on_replicas_offline(fiber, term, term.context.replicas_on(ids));
}

void on_brokers_started(sim::Fiber& fiber, Term& term, const BrokerIds& ids,
                        const std::map<BrokerId, LiveBroker>& registered) {
    if (ids.empty()) return;
    Context& context = term.context;
    term.reason = "register_broker";
    for (BrokerId id : ids) {
        const LiveBroker& broker = registered.at(id);
        term.emit(BrokerRegistrationAccepted{.controller = term.controller(),
                                             .epoch = term.epoch,
                                             .offset = broker.epoch.value(),
                                             .broker = id.value(),
                                             .broker_epoch = broker.epoch.value(),
                                             .incarnation = {},
                                             .previous_epoch = std::nullopt,
                                             .fenced = false},
                  {term.subject_of(id, broker.epoch)});
        context.brokers.emplace(id, broker);
        forget_failed_directories(context, id);
    }
    send_update_metadata(term, metadata::without(context.broker_ids(), ids), {});
    send_update_metadata(
        term, ids,
        context.partitions_where([&](const TopicPartition& name, const ControlledPartition&) {
            return !context.is_being_deleted(name);
        }));
    const Replicas replicas = context.replicas_on(ids);
    move_replicas(fiber, term, replicas, ReplicaState::kOnline);
    elect_missing_leaders(fiber, term);

    const auto moves_there = [&](const TopicPartition&, const ControlledPartition& partition) {
        const BrokerIds target = partition.assignment.target();
        return std::ranges::find_first_of(target, ids) != target.end();
    };
    resume_reassignments(fiber, term, context.partitions_where(moves_there));
    std::set<std::string> topics;
    for (const auto& [broker, partitions] : replicas)
        for (const TopicPartition& name : partitions) topics.insert(name.topic);
    retry_deletions(fiber, term, topics);
}

/// Returns the partitions that a controlled shutdown of the broker has to change.
Partitions shared_partitions(const Context& context, BrokerId broker) {
    return context.partitions_where(
        [&](const TopicPartition& name, const ControlledPartition& partition) {
            const BrokerIds& replicas = partition.assignment.replicas;
            return replicas.size() > 1 && metadata::contains(replicas, broker) &&
                   partition.leadership && !context.is_being_deleted(name);
        });
}

}  // namespace

std::optional<std::map<BrokerId, LiveBroker>> read_brokers(sim::Fiber& fiber, Term& term) {
    const auto names = term.watch_children(fiber, znodes::kBrokerIdsPath);
    if (!names) return std::nullopt;
    const std::vector<Reply> replies = term.read_children(fiber, znodes::kBrokerIdsPath, *names);
    std::map<BrokerId, LiveBroker> brokers;
    for (std::size_t at = 0; at < replies.size(); ++at) {
        if (replies[at].error == znodes::Error::kSessionExpired) return std::nullopt;
        const std::int64_t id = znodes::decode_number((*names)[at]).value_or(-1);
        const auto info = znodes::decode_broker(replies[at].data);
        if (!info || id < 0 || !std::in_range<std::int32_t>(id)) continue;
        brokers.emplace(BrokerId(static_cast<std::int32_t>(id)),
                        LiveBroker{.info = *info, .epoch = BrokerEpoch(replies[at].stat.czxid)});
    }
    return brokers;
}

void open_channel(sim::Fiber& fiber, Term& term, BrokerId id, const LiveBroker& broker) {
    term.channels.erase(id);
    metadata::Endpoint endpoint = broker.info.endpoints.front();
    if (id == term.options.config.node_id && rpc::is_loopback(endpoint.host))
        endpoint.host = fiber.host().name();
    term.channels.try_emplace(id, fiber, endpoint, term.options.config);
}

void on_broker_change(sim::Fiber& fiber, Term& term) {
    const auto registered = read_brokers(fiber, term);
    if (!registered) return;
    BrokerIds added;
    BrokerIds bounced;
    for (const auto& [id, broker] : *registered) {
        const auto known = term.context.brokers.find(id);
        const bool is_new = known == term.context.brokers.end();
        if (!is_new && broker.epoch <= known->second.epoch) continue;
        if (!is_new && term.has_bug(PlantedBug::kNoBrokerEpochs)) {
            known->second.epoch = broker.epoch;
            continue;
        }
        (is_new ? added : bounced).push_back(id);
        open_channel(fiber, term, id, broker);
    }
    BrokerIds failed = term.context.broker_ids();
    std::erase_if(failed, [&](BrokerId id) { return registered->contains(id); });
    for (BrokerId id : failed) term.channels.erase(id);

    on_brokers_started(fiber, term, added, *registered);
    on_brokers_failed(fiber, term, bounced);
    on_brokers_started(fiber, term, bounced, *registered);
    on_brokers_failed(fiber, term, failed);
}

void on_log_dir_event(sim::Fiber& fiber, Term& term) {
    const auto names = term.watch_children(fiber, znodes::kLogDirEventsPath);
    if (!names) return;
    BrokerIds brokers;
    for (const Reply& reply : term.read_children(fiber, znodes::kLogDirEventsPath, *names))
        if (const auto broker = znodes::decode_log_dir_event(reply.data))
            brokers.push_back(*broker);
    move_replicas(fiber, term, term.context.replicas_on(brokers), ReplicaState::kOnline);
    term.delete_children(fiber, znodes::kLogDirEventsPath, *names);
}

void on_leader_and_isr_response(sim::Fiber& fiber, Term& term, BrokerId broker,
                                const wire::LeaderAndIsrResponse& response) {
    if (response.error_code != ErrorCode::kNone) return;
    Replicas failed;
    for (const auto& topic : response.topics) {
        const std::string* topic_name = term.context.topic_name(topic.topic_id);
        if (!topic_name) continue;
        for (const auto& entry : topic.partition_errors) {
            const TopicPartition name{*topic_name, entry.partition_index};
            ControlledPartition* partition = term.context.find(name);
            if (!partition) continue;
            if (entry.error_code == ErrorCode::kNone) partition->on_failed_directory.erase(broker);
            if (entry.error_code == ErrorCode::kKafkaStorageError &&
                partition->on_failed_directory.insert(broker).second)
                failed[broker].push_back(name);
        }
    }
    term.reason = "log_dir_failure";
    if (!failed.empty()) on_replicas_offline(fiber, term, failed);
}

wire::ControlledShutdownResponse on_controlled_shutdown(
    sim::Fiber& fiber, Term& term, const wire::ControlledShutdownRequest& request) {
    Context& context = term.context;
    const BrokerId id(request.broker_id);
    const bool has_epoch = request.broker_epoch != -1 && !term.has_bug(PlantedBug::kNoBrokerEpochs);
    const auto broker = context.brokers.find(id);
    if (broker == context.brokers.end()) {
        return {.error_code =
                    has_epoch ? ErrorCode::kUnknownServerError : ErrorCode::kBrokerNotAvailable};
    }
    if (has_epoch && request.broker_epoch < broker->second.epoch.value())
        return {.error_code = ErrorCode::kStaleBrokerEpoch};

    term.reason = "controlled_shutdown";
    if (!std::exchange(broker->second.shutting_down, true)) emit_fencing(term, id, Fenced::kNo);
    Partitions led;
    Partitions followed;
    for (const TopicPartition& name : shared_partitions(context, id))
        (context.at(name).leader() == id ? led : followed).push_back(name);
    elect_leaders(fiber, term, led, Strategy::kControlledShutdown);
    RequestBatch batch(term);
    for (const TopicPartition& name : followed) batch.add_stop_replica(id, name, DeleteLog::kNo);
    batch.send();
    move_replicas(fiber, term, {{id, followed}}, ReplicaState::kOffline);

    wire::ControlledShutdownResponse response;
    for (const TopicPartition& name : led)
        if (context.at(name).leader() == id)
            response.remaining_partitions.push_back({name.topic, name.partition});
    if (response.remaining_partitions.empty() && !term.fence.broken) {
        term.emit(BrokerShutdownGranted{.controller = term.controller(),
                                        .epoch = term.epoch,
                                        .broker = id.value(),
                                        .broker_epoch = broker->second.epoch.value(),
                                        .controlled = true,
                                        .leads = 0});
    }
    return response;
}

wire::AllocateProducerIdsResponse on_allocate_producer_ids(
    sim::Fiber& fiber, Term& term, const wire::AllocateProducerIdsRequest& request) {
    const auto broker = term.context.brokers.find(BrokerId(request.broker_id));
    if (broker == term.context.brokers.end())
        return {.error_code = ErrorCode::kBrokerIdNotRegistered};
    if (broker->second.epoch.value() != request.broker_epoch &&
        !term.has_bug(PlantedBug::kNoBrokerEpochs))
        return {.error_code = ErrorCode::kStaleBrokerEpoch};
    for (;;) {
        const Reply latest =
            term.zookeeper.call(fiber, Request::get_data(znodes::kProducerIdBlockPath));
        const auto before = znodes::decode_producer_id_block(latest.data);
        if (!latest.ok() || (latest.data && !before))
            return {.error_code = ErrorCode::kUnknownServerError};
        const std::int64_t first = before ? before->last + 1 : 0;
        const std::string block = znodes::encode_producer_id_block(
            {.broker = broker->first, .first = first, .last = first + kProducerIdBlockSize - 1});
        const Request update =
            Request::set_data(znodes::kProducerIdBlockPath, block, latest.stat.version);
        const Reply written = term.zookeeper.write_checked(fiber, {update}, &term.fence).front();
        if (written.error == znodes::Error::kBadVersion) continue;
        if (!written.ok()) return {.error_code = ErrorCode::kUnknownServerError};
        term.emit(ProducerIdsAllocated{.controller = term.controller(),
                                       .epoch = term.epoch,
                                       .offset = written.zxid,
                                       .broker = request.broker_id,
                                       .first = first,
                                       .end = first + kProducerIdBlockSize});
        return {.producer_id_start = first, .producer_id_len = kProducerIdBlockSize};
    }
}

}  // namespace assize::model::zk_controller
