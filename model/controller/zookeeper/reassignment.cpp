#include <algorithm>
#include <utility>

#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/request_batch.h"
#include "model/controller/zookeeper/state_machines.h"
#include "model/znodes/paths.h"

namespace assize::model::zk_controller {

namespace {

using metadata::Rejection;
using MoveOutcome = sim::Result<void, Rejection>;

Replicas replicas_named(const TopicPartition& name, const BrokerIds& brokers) {
    Replicas replicas;
    for (BrokerId broker : brokers) replicas[broker] = {name};
    return replicas;
}

/// Removes entries from /admin/reassign_partitions, and deletes it with the last one.
void remove_from_znode(
    sim::Fiber& fiber, Term& term,
    const std::function<bool(const znodes::Reassignments::value_type&)>& unwanted) {
    const Reply znode = term.watch_data(fiber, znodes::kReassignPartitionsPath);
    if (!znode.ok()) return;
    znodes::Reassignments rest =
        znodes::decode_reassignments(znode.data).value_or(znodes::Reassignments());
    std::erase_if(rest, unwanted);
    if (!rest.empty()) {
        term.write(fiber, Request::set_data(znodes::kReassignPartitionsPath,
                                            znodes::encode_reassignments(rest)));
        return;
    }
    term.write(fiber, Request::remove(znodes::kReassignPartitionsPath));
    term.post(on_reassignment_znode);  // The deletion used up the watch.
}

bool raise_leader_epoch(sim::Fiber& fiber, Term& term, const TopicPartition& name) {
    const auto raise = [](const TopicPartition&, const LeaderAndIsr& state) {
        return with_next_epoch(state);
    };
    if (term.update_states(fiber, {name}, raise).empty()) return false;
    const ReplicaAssignment& assignment = term.context.at(name).assignment;
    RequestBatch batch(term);
    batch.add_leader_and_isr(assignment.origin(), name);
    batch.add_leader_and_isr(assignment.adding, name, IsNew::kYes);
    batch.send();
    return true;
}

// Nothing waits for the brokers' responses: one that is down keeps its log.
void stop_removed_replicas(sim::Fiber& fiber, Term& term, const TopicPartition& name,
                           const BrokerIds& removed) {
    using enum ReplicaState;
    for (ReplicaState state : {kOffline, kDeletionStarted, kDeletionSuccessful, kNonExistent})
        move_replicas(fiber, term, replicas_named(name, removed), state);
}

bool has_caught_up(sim::Fiber& fiber, Term& term, const TopicPartition& name) {
    const ReplicaAssignment& assignment = term.context.at(name).assignment;
    if (!assignment.is_reassigning()) return true;
    const States states = term.read_states(fiber, {name}).value_or(States());
    return !states.empty() && metadata::is_subset(assignment.target(), states.at(name).isr);
}

bool finish_move(sim::Fiber& fiber, Term& term, const TopicPartition& name) {
    ControlledPartition& partition = term.context.at(name);
    const ReplicaAssignment during = partition.assignment;
    const BrokerIds target = during.target();
    move_replicas(fiber, term, replicas_named(name, during.adding), ReplicaState::kOnline);
    partition.assignment = {.replicas = target};
    if (term.context.is_online(partition.leader(), partition) &&
        metadata::contains(target, *partition.leader())) {
        if (!raise_leader_epoch(fiber, term, name)) return false;
    } else {
        elect_leaders(fiber, term, {name}, Strategy::kReassign);
    }
    stop_removed_replicas(fiber, term, name, during.removing);
    if (!term.write_assignment(fiber, name.topic)) return false;
    remove_from_znode(fiber, term, [&](const auto& entry) {
        return entry.first == name && entry.second == target;
    });
    send_update_metadata(term, term.context.broker_ids(), {name});
    retry_deletions(fiber, term, {name.topic});
    return true;
}

/// Starts, changes, repeats or ends a move. Returns false if a write failed.
bool move_partition(sim::Fiber& fiber, Term& term, const TopicPartition& name,
                    const ReplicaAssignment wanted) {
    term.reason = "alter_partition_reassignments";
    if (term.context.is_being_deleted(name))
        term.context.ineligible_for_deletion.insert(name.topic);
    ReplicaAssignment& assignment = term.context.at(name).assignment;
    if (assignment != wanted) {
        const ReplicaAssignment before = std::exchange(assignment, wanted);
        if (!term.write_assignment(fiber, name.topic)) {
            assignment = before;
            return false;
        }
        stop_removed_replicas(fiber, term, name,
                              metadata::without(before.replicas, wanted.replicas));
    }
    if (has_caught_up(fiber, term, name)) return finish_move(fiber, term, name);
    if (!raise_leader_epoch(fiber, term, name)) return false;
    for (BrokerId broker : wanted.adding)
        move_replicas(fiber, term, replicas_named(name, {broker}), ReplicaState::kNew);
    return true;
}

/// Returns the assignment during a move to `target`; without one, back to the original replicas.
sim::Result<ReplicaAssignment, Rejection> plan_move(Context& context, const TopicPartition& name,
                                                    const std::optional<BrokerIds>& target) {
    const ControlledPartition* partition = context.find(name);
    const ReplicaAssignment current = partition ? partition->assignment : ReplicaAssignment();
    if (!target && !current.is_reassigning())
        return sim::Failure(Rejection{ErrorCode::kNoReassignmentInProgress});
    if (target && !znodes::is_valid_replica_list(*target)) {
        return sim::Failure(Rejection{ErrorCode::kInvalidReplicaAssignment,
                                      "The list of replicas is empty, or has an invalid id."});
    }
    return current.reassigned_to(target.value_or(current.origin()));
}

MoveOutcome start_move(sim::Fiber& fiber, Term& term, const TopicPartition& name,
                       const sim::Result<ReplicaAssignment, Rejection>& plan) {
    if (!plan) return sim::Failure(plan.error());
    if (!term.context.find(name) || term.context.is_being_deleted(name)) {
        return sim::Failure(
            Rejection{ErrorCode::kUnknownTopicOrPartition, "The partition does not exist."});
    }
    if (!move_partition(fiber, term, name, *plan))
        return sim::Failure(Rejection{ErrorCode::kUnknownServerError});
    return {};
}

/// Appends the entry of a partition to a response. Requires: partitions are added in order.
template <class TopicEntry>
auto& add_partition_entry(std::vector<TopicEntry>& topics, const TopicPartition& name) {
    if (topics.empty() || topics.back().name != name.topic) topics.emplace_back().name = name.topic;
    auto& entry = topics.back().partitions.emplace_back();
    entry.partition_index = name.partition;
    return entry;
}

bool is_moving(Context& context, const TopicPartition& name) {
    const ControlledPartition* partition = context.find(name);
    return partition && partition->assignment.is_reassigning();
}

}  // namespace

Partitions on_reassignment_znode(sim::Fiber& fiber, Term& term) {
    const Reply znode = term.watch_data(fiber, znodes::kReassignPartitionsPath);
    Partitions started;
    std::set<TopicPartition> failed;
    for (const auto& [name, target] :
         znodes::decode_reassignments(znode.data).value_or(znodes::Reassignments())) {
        if (start_move(fiber, term, name, plan_move(term.context, name, target))) {
            started.push_back(name);
        } else {
            failed.insert(name);
        }
    }
    if (!failed.empty())
        remove_from_znode(fiber, term,
                          [&](const auto& entry) { return failed.contains(entry.first); });
    return started;
}

wire::AlterPartitionReassignmentsResponse on_alter_reassignments(
    sim::Fiber& fiber, Term& term, const wire::AlterPartitionReassignmentsRequest& request) {
    std::map<TopicPartition, sim::Result<ReplicaAssignment, Rejection>> plans;
    const auto is_live = [&](BrokerId broker) { return term.context.is_live(broker); };
    for (const auto& topic : request.topics) {
        for (const auto& entry : topic.partitions) {
            const TopicPartition name{topic.name, entry.partition_index};
            std::optional<BrokerIds> target;
            if (entry.replicas) target = metadata::to_broker_ids(*entry.replicas);
            auto plan = plan_move(term.context, name, target);
            if (plan && !std::ranges::all_of(plan->adding, is_live)) {
                plan = sim::Failure(Rejection{ErrorCode::kInvalidReplicaAssignment,
                                              "A new replica is on a broker that is not alive."});
            }
            plans.insert_or_assign(name, std::move(plan));
        }
    }
    // A request replaces a move that the znode asked for.
    remove_from_znode(fiber, term, [&](const auto& entry) {
        return plans.contains(entry.first) && plans.at(entry.first).has_value();
    });

    wire::AlterPartitionReassignmentsResponse response;
    for (const auto& [name, plan] : plans) {
        const MoveOutcome outcome = start_move(fiber, term, name, plan);
        auto& entry = add_partition_entry(response.responses, name);
        entry.error_message.reset();
        if (outcome) continue;
        entry.error_code = outcome.error().code;
        if (!outcome.error().message.empty()) entry.error_message = outcome.error().message;
    }
    return response;
}

wire::ListPartitionReassignmentsResponse list_reassignments(
    Context& context, const wire::ListPartitionReassignmentsRequest& request) {
    std::set<TopicPartition> wanted;
    if (request.topics) {
        for (const auto& topic : *request.topics)
            for (std::int32_t index : topic.partition_indexes) wanted.insert({topic.name, index});
    }
    wire::ListPartitionReassignmentsResponse response;
    for (const TopicPartition& name : context.all_partitions()) {
        if (!is_moving(context, name) || (request.topics && !wanted.contains(name))) continue;
        const ReplicaAssignment& assignment = context.at(name).assignment;
        auto& entry = add_partition_entry(response.topics, name);
        entry.replicas = metadata::to_wire(assignment.replicas);
        entry.adding_replicas = metadata::to_wire(assignment.adding);
        entry.removing_replicas = metadata::to_wire(assignment.removing);
    }
    return response;
}

void resume_reassignments(sim::Fiber& fiber, Term& term, const Partitions& partitions) {
    for (const TopicPartition& name : partitions)
        if (is_moving(term.context, name))
            move_partition(fiber, term, name, term.context.at(name).assignment);
}

void complete_reassignments(sim::Fiber& fiber, Term& term, const Partitions& partitions) {
    for (const TopicPartition& name : partitions)
        if (is_moving(term.context, name) && has_caught_up(fiber, term, name))
            resume_reassignments(fiber, term, {name});
}

}  // namespace assize::model::zk_controller
