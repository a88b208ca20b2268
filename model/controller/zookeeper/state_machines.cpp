#include "model/controller/zookeeper/state_machines.h"

#include <algorithm>
#include <utility>

#include "model/config/parse.h"
#include "model/controller/zookeeper/request_batch.h"
#include "model/znodes/paths.h"

namespace assize::model::zk_controller {

namespace {

bool allows_unclean_election(sim::Fiber& fiber, Term& term, const std::string& topic) {
    const Reply reply =
        term.zookeeper.call(fiber, Request::get_data(znodes::config_path("topics", topic)));
    if (!reply.ok() && reply.error != znodes::Error::kNoNode) return false;
    const config::TopicConfig defaults = config::topic_defaults(
        metadata::broker_config(term.options.broker_image(), term.options.config));
    return config::parse_onto(defaults,
                              znodes::decode_config(reply.data).value_or(config::Settings()),
                              config::UnknownKeys::kIgnored)
        .value_or(defaults)
        .unclean_leader_election_enable;
}

void initialize_partitions(sim::Fiber& fiber, Term& term, const Partitions& partitions,
                           RequestBatch& batch) {
    States states;
    for (const TopicPartition& name : partitions) {
        const ControlledPartition& partition = term.context.at(name);
        const BrokerIds online = term.context.online(partition.assignment.replicas, partition);
        if (!online.empty()) states.emplace(name, LeaderAndIsr{.leader = online[0], .isr = online});
    }
    for (const TopicPartition& name : term.create_states(fiber, std::move(states))) {
        ControlledPartition& partition = term.context.at(name);
        partition.state = PartitionState::kOnline;
        batch.add_leader_and_isr(partition.leadership->isr, name, IsNew::kYes);
    }
}

BrokerIds receivers_of_election(const Context& context, const ControlledPartition& partition,
                                Strategy strategy) {
    BrokerIds replicas = partition.assignment.replicas;
    if (strategy == Strategy::kReassign) return partition.assignment.target();
    if (strategy == Strategy::kPreferred) return replicas;
    if (strategy != Strategy::kControlledShutdown) return context.online(replicas, partition);
    std::erase_if(replicas,
                  [&](BrokerId id) { return partition.on_failed_directory.contains(id); });
    return replicas;
}

void take_offline(sim::Fiber& fiber, Term& term, BrokerId broker, const Partitions& partitions,
                  RequestBatch& batch) {
    Context& context = term.context;
    Partitions with_state;
    for (const TopicPartition& name : partitions) {
        batch.add_stop_replica(broker, name, DeleteLog::kNo);
        if (context.at(name).leadership) {
            with_state.push_back(name);
        } else {
            batch.add_update_metadata(context.broker_ids(), {});
            context.at(name).replica_states[broker] = ReplicaState::kOffline;
        }
    }
    const auto remove = [&](const TopicPartition&, const LeaderAndIsr& state) {
        return without_replica(state, broker);
    };
    for (const TopicPartition& name : term.update_states(fiber, std::move(with_state), remove)) {
        ControlledPartition& partition = context.at(name);
        partition.replica_states[broker] = ReplicaState::kOffline;
        if (!context.is_being_deleted(name))
            batch.add_leader_and_isr(metadata::without(partition.assignment.replicas, broker),
                                     name);
    }
}

void move_replica(ControlledPartition& partition, const TopicPartition& name, BrokerId broker,
                  ReplicaState target, RequestBatch& batch) {
    if (target == ReplicaState::kNew) {
        if (partition.leader() == broker) return;
        batch.add_leader_and_isr({broker}, name, IsNew::kYes);
    }
    if (target == ReplicaState::kOnline && partition.state_of(broker) != ReplicaState::kNew)
        batch.add_leader_and_isr({broker}, name);
    if (target == ReplicaState::kDeletionStarted)
        batch.add_stop_replica(broker, name, DeleteLog::kYes);
    partition.replica_states[broker] = target;
}

}  // namespace
std::optional<LeaderAndIsr> choose_leader(const Context& context,
                                          const ControlledPartition& partition, LeaderAndIsr state,
                                          Strategy strategy) {
    BrokerIds candidates = partition.assignment.replicas;
    if (strategy == Strategy::kPreferred) candidates = {candidates.front()};
    if (strategy == Strategy::kReassign) candidates = partition.assignment.target();
    candidates = context.online(candidates, partition);

    const auto in_sync = std::ranges::find_first_of(candidates, state.isr);
    if (in_sync == candidates.end()) {
        if (strategy != Strategy::kUnclean || candidates.empty()) return std::nullopt;
        state.leader = candidates.front();
        state.isr = {candidates.front()};
        state.recovery = metadata::LeaderRecoveryState::kRecovering;
        return with_next_epoch(std::move(state));
    }
    state.leader = *in_sync;
    if (strategy == Strategy::kOffline || strategy == Strategy::kUnclean)
        state.isr = context.online(state.isr, partition);
    if (strategy == Strategy::kControlledShutdown) {
        std::erase_if(state.isr, [&](BrokerId replica) {
            return context.brokers.contains(replica) && !context.is_live(replica);
        });
    }
    return with_next_epoch(std::move(state));
}

LeaderAndIsr without_replica(LeaderAndIsr state, BrokerId replica) {
    if (!metadata::contains(state.isr, replica)) return state;
    if (state.leader == replica) state.leader.reset();
    if (state.isr.size() > 1) std::erase(state.isr, replica);
    return with_next_epoch(std::move(state));
}

LeaderAndIsr with_next_epoch(LeaderAndIsr state) {
    state.leader_epoch = LeaderEpoch(state.leader_epoch.value() + 1);
    return state;
}

void move_partitions(Term& term, const Partitions& partitions, PartitionState target) {
    for (const TopicPartition& name : partitions) {
        PartitionState& state = term.context.at(name).state;
        if (is_valid_transition(state, target)) state = target;
    }
}

Partitions elect_leaders(sim::Fiber& fiber, Term& term, const Partitions& partitions,
                         Strategy strategy) {
    Context& context = term.context;
    Partitions fresh;
    Partitions existing;
    for (const TopicPartition& name : partitions) {
        const PartitionState state = context.at(name).state;
        if (is_valid_transition(state, PartitionState::kOnline))
            (state == PartitionState::kNew ? fresh : existing).push_back(name);
    }
    RequestBatch batch(term);
    initialize_partitions(fiber, term, fresh, batch);

    std::map<std::string, bool> unclean_allowed;  // By topic; read when first needed.
    const auto choose = [&](const TopicPartition& name, const LeaderAndIsr& state) {
        const ControlledPartition& partition = context.at(name);
        auto chosen = choose_leader(context, partition, state, strategy);
        if (chosen || strategy != Strategy::kOffline) return chosen;
        if (!unclean_allowed.contains(name.topic))
            unclean_allowed.emplace(name.topic, allows_unclean_election(fiber, term, name.topic));
        if (!unclean_allowed.at(name.topic)) return chosen;
        return choose_leader(context, partition, state, Strategy::kUnclean);
    };
    Partitions elected = term.update_states(fiber, std::move(existing), choose);
    for (const TopicPartition& name : elected) {
        ControlledPartition& partition = context.at(name);
        partition.state = PartitionState::kOnline;
        batch.add_leader_and_isr(receivers_of_election(context, partition, strategy), name);
    }
    batch.send();
    return elected;
}

Partitions elect_missing_leaders(sim::Fiber& fiber, Term& term) {
    const Partitions missing = term.context.partitions_where(
        [&](const TopicPartition& name, const ControlledPartition& partition) {
            return (partition.state == PartitionState::kNew ||
                    partition.state == PartitionState::kOffline) &&
                   !term.context.is_being_deleted(name);
        });
    return elect_leaders(fiber, term, missing, Strategy::kOffline);
}

void move_replicas(sim::Fiber& fiber, Term& term, const Replicas& replicas, ReplicaState target) {
    RequestBatch batch(term);
    for (const auto& [broker, partitions] : replicas) {
        Partitions valid;
        for (const TopicPartition& name : partitions)
            if (is_valid_transition(term.context.at(name).state_of(broker), target))
                valid.push_back(name);
        if (target == ReplicaState::kOffline) {
            take_offline(fiber, term, broker, valid, batch);
            continue;
        }
        for (const TopicPartition& name : valid)
            move_replica(term.context.at(name), name, broker, target, batch);
    }
    batch.send();
}

}  // namespace assize::model::zk_controller
