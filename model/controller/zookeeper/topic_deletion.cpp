#include <algorithm>
#include <iterator>
#include <utility>

#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/request_batch.h"
#include "model/controller/zookeeper/state_machines.h"
#include "model/events/controller.h"
#include "model/wire/messages/stop_replica.h"
#include "model/znodes/paths.h"

namespace assize::model::zk_controller {

namespace {

Replicas replicas_in(Context& context, const Partitions& partitions, ReplicaState state) {
    return context.replicas_of(partitions,
                               [&](BrokerId replica, const ControlledPartition& partition) {
                                   return partition.state_of(replica) == state;
                               });
}

void complete_deletion(sim::Fiber& fiber, Term& term, const std::string& name) {
    term.watches.erase(znodes::topic_path(name));
    const Reply deleted =
        term.zookeeper.delete_recursive(fiber, znodes::topic_path(name), &term.fence);
    if (!deleted.ok() && deleted.error != znodes::Error::kNoNode) return;
    if (const auto topic = term.context.topics.find(name); topic != term.context.topics.end()) {
        term.emit(TopicDeleted{.controller = term.controller(),
                               .epoch = term.epoch,
                               .offset = deleted.zxid,
                               .topic = name,
                               .topic_id = to_string(topic->second.id)});
    }
    term.write(fiber, Request::remove(znodes::config_path("topics", name)));
    term.write(fiber, Request::remove(znodes::delete_topic_path(name)));
    term.context.remove_topic(name);
}

void delete_replicas(sim::Fiber& fiber, Term& term, const Partitions& partitions) {
    Context& context = term.context;
    move_partitions(term, partitions, PartitionState::kOffline);
    move_partitions(term, partitions, PartitionState::kNonExistent);
    send_update_metadata(term, context.broker_ids(), partitions);

    const Replicas offline = context.replicas_of(
        partitions, [&](BrokerId replica, const ControlledPartition& partition) {
            return !context.is_online(replica, partition);
        });
    const Replicas online = context.replicas_of(
        partitions, [&](BrokerId replica, const ControlledPartition& partition) {
            return context.is_online(replica, partition);
        });
    move_replicas(fiber, term, offline, ReplicaState::kDeletionIneligible);
    move_replicas(fiber, term, online, ReplicaState::kOffline);
    move_replicas(fiber, term, online, ReplicaState::kDeletionStarted);
    for (const auto& [broker, waiting] : offline)
        for (const TopicPartition& name : waiting)
            context.ineligible_for_deletion.insert(name.topic);
}

}  // namespace

void on_topic_deletion(sim::Fiber& fiber, Term& term) {
    Context& context = term.context;
    const auto topics = term.watch_children(fiber, znodes::kDeleteTopicsPath);
    if (!topics) return;
    std::vector<std::string> rejected;
    for (const std::string& topic : *topics) {
        if (!context.topics.contains(topic) || !term.options.config.delete_topic_enable) {
            rejected.push_back(topic);
            continue;
        }
        // Kafka marks only topics that are queued already, so a reassignment halts no new deletion.
        if (context.to_be_deleted.insert(topic).second) continue;
        for (const ControlledPartition& partition : context.topics.at(topic).partitions)
            if (partition.assignment.is_reassigning())
                context.ineligible_for_deletion.insert(topic);
    }
    term.delete_children(fiber, znodes::kDeleteTopicsPath, rejected);
    if (rejected.size() < topics->size()) resume_deletions(fiber, term);
}

void resume_deletions(sim::Fiber& fiber, Term& term) {
    Context& context = term.context;
    const std::string_view reason = std::exchange(term.reason, "delete_topics");
    Partitions to_retry;
    Partitions eligible;
    for (const std::string& topic : std::set(context.to_be_deleted)) {
        const Partitions partitions = context.partitions_of(topic);
        if (replicas_in(context, partitions, ReplicaState::kDeletionSuccessful) ==
            context.replicas_of(partitions)) {
            complete_deletion(fiber, term, topic);
        } else if (replicas_in(context, partitions, ReplicaState::kDeletionStarted).empty()) {
            std::ranges::copy(partitions, std::back_inserter(to_retry));
            if (!context.ineligible_for_deletion.contains(topic))
                std::ranges::copy(partitions, std::back_inserter(eligible));
        }
    }
    move_replicas(fiber, term, replicas_in(context, to_retry, ReplicaState::kDeletionIneligible),
                  ReplicaState::kOffline);
    if (!eligible.empty()) delete_replicas(fiber, term, eligible);
    term.reason = reason;
}

void retry_deletions(sim::Fiber& fiber, Term& term, const std::set<std::string>& topics) {
    bool is_any_queued = false;
    for (const std::string& topic : topics) {
        term.context.ineligible_for_deletion.erase(topic);
        is_any_queued = is_any_queued || term.context.to_be_deleted.contains(topic);
    }
    if (is_any_queued) resume_deletions(fiber, term);
}

void fail_replica_deletion(sim::Fiber& fiber, Term& term, const Replicas& replicas) {
    if (replicas.empty()) return;
    move_replicas(fiber, term, replicas, ReplicaState::kDeletionIneligible);
    for (const auto& [broker, partitions] : replicas)
        for (const TopicPartition& name : partitions)
            term.context.ineligible_for_deletion.insert(name.topic);
    resume_deletions(fiber, term);
}

void on_deletion_response(sim::Fiber& fiber, Term& term, BrokerId broker,
                          const Partitions& partitions, const wire::StopReplicaResponse& response) {
    Replicas deleted;
    Replicas failed;
    for (const auto& entry : response.partition_errors) {
        const TopicPartition name{entry.topic_name, entry.partition_index};
        if (!std::ranges::binary_search(partitions, name) || !term.context.find(name) ||
            !term.context.is_being_deleted(name))
            continue;
        const bool is_deleted =
            response.error_code == ErrorCode::kNone && entry.error_code == ErrorCode::kNone;
        (is_deleted ? deleted : failed)[broker].push_back(name);
    }
    move_replicas(fiber, term, deleted, ReplicaState::kDeletionSuccessful);
    fail_replica_deletion(fiber, term, failed);
    if (!deleted.empty()) resume_deletions(fiber, term);
}

}  // namespace assize::model::zk_controller
