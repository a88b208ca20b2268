#include "model/controller/zookeeper/term.h"

#include <utility>

#include "model/events/controller.h"
#include "model/planted_bug_list.h"
#include "model/znodes/paths.h"
#include "sim/simulation.h"

namespace assize::model::zk_controller {

namespace {

// CPU time to parse and index one state. An assumption, not a measurement.
constexpr sim::Duration kTimePerState = sim::Duration::microseconds(20);

/// Emits the event about a state that ZooKeeper has confirmed, and stores the state in the context.
void store_written(Term& term, const TopicPartition& name, const LeaderAndIsr& state,
                   std::int64_t zxid) {
    ControlledPartition& partition = term.context.at(name);
    std::vector<std::int64_t> isr_epochs;
    for (BrokerId replica : state.isr) {
        const auto broker = term.context.brokers.find(replica);
        const bool is_known = broker != term.context.brokers.end();
        isr_epochs.push_back(is_known ? broker->second.epoch.value() : -1);
    }
    const bool elected = state.leader && state.leader != partition.leader();
    const bool recovering = state.recovery == metadata::LeaderRecoveryState::kRecovering;
    term.emit(
        PartitionChanged{
            .controller = term.controller(),
            .epoch = term.epoch,
            .offset = zxid,
            .topic = name.topic,
            .topic_id = to_string(term.context.topics.at(name.topic).id),
            .partition = name.partition,
            .reason = term.reason,
            .leader = state.leader ? std::optional(state.leader->value()) : std::nullopt,
            .leader_epoch = state.leader_epoch.value(),
            .partition_epoch = state.partition_epoch.value(),
            .replicas = metadata::to_wire(partition.assignment.replicas),
            .isr = metadata::to_wire(state.isr),
            .isr_broker_epochs = std::move(isr_epochs),
            .elr = {},
            .last_known_elr = {},
            .adding = metadata::to_wire(partition.assignment.adding),
            .removing = metadata::to_wire(partition.assignment.removing),
            .min_isr =
                metadata::topic_config(term.options.broker_image(), name.topic, term.options.config)
                    .min_insync_replicas,
            .leader_elected = elected,
            .unclean = elected && recovering && partition.leadership &&
                       !metadata::contains(partition.leadership->isr, *state.leader),
            .recovering = recovering,
        },
        {term.subject_of(name, state.leader_epoch)});
    partition.leadership = state;
}

}  // namespace

sim::Subject Term::subject_of(const TopicPartition& name, LeaderEpoch leader_epoch) const {
    return {"leader_epoch", incarnation.process().simulation().trace().intern(to_string(name)),
            leader_epoch.value(), std::int64_t{leader_epoch.value()} + 1};
}

sim::Subject Term::subject_of(BrokerId broker, BrokerEpoch broker_epoch) const {
    const std::string name = "broker-" + std::to_string(broker.value());
    return {"broker_epoch", incarnation.process().simulation().trace().intern(name),
            broker_epoch.value(), broker_epoch.value() + 1};
}

void Term::post_on(const std::string& path, zookeeper::EventType type, TermEvent event) {
    watches[path] = zookeeper.on_event(
        path, [this, type, event = std::move(event)](zookeeper::EventType fired) {
            if (fired == type) post(event);
        });
}

std::optional<std::vector<std::string>> Term::watch_children(sim::Fiber& fiber,
                                                             const std::string& path) {
    Reply reply = zookeeper.call(fiber, Request::get_children(path, znodes::Watch::kYes));
    if (!reply.ok() && reply.error != znodes::Error::kNoNode) return std::nullopt;
    return std::move(reply.children);
}

Reply Term::watch_data(sim::Fiber& fiber, const std::string& path) {
    Reply reply = zookeeper.call(fiber, Request::exists(path, znodes::Watch::kYes));
    return reply.ok() ? zookeeper.call(fiber, Request::get_data(path)) : reply;
}

std::vector<Reply> Term::read_children(sim::Fiber& fiber, std::string_view path,
                                       const std::vector<std::string>& children,
                                       znodes::Watch watch) {
    std::vector<Request> reads;
    for (const std::string& child : children)
        reads.push_back(Request::get_data(znodes::child_path(path, child), watch));
    return zookeeper.call(fiber, std::move(reads));
}

void Term::delete_children(sim::Fiber& fiber, std::string_view path,
                           const std::vector<std::string>& children) {
    std::vector<Request> deletions;
    for (const std::string& child : children)
        deletions.push_back(Request::remove(znodes::child_path(path, child)));
    zookeeper.call(fiber, std::move(deletions), &fence);
}

bool Term::write_assignment(sim::Fiber& fiber, const std::string& topic) {
    const Topic& known = context.topics.at(topic);
    znodes::TopicAssignment data{.id = known.id};
    for (const ControlledPartition& partition : known.partitions)
        data.partitions.push_back(partition.assignment);
    return write(fiber, Request::set_data(znodes::topic_path(topic), znodes::encode_topic(data)))
        .ok();
}

sim::Result<States, znodes::Error> Term::read_states(sim::Fiber& fiber,
                                                     const Partitions& partitions) {
    States states;
    if (partitions.empty()) return states;
    std::vector<Request> reads;
    for (const TopicPartition& name : partitions)
        reads.push_back(Request::get_data(znodes::state_path(name)));
    const std::vector<Reply> replies = zookeeper.call(fiber, std::move(reads));
    fiber.sleep(kTimePerState * std::ssize(partitions));
    for (std::size_t at = 0; at < replies.size(); ++at) {
        const Reply& reply = replies[at];
        if (reply.error == znodes::Error::kSessionExpired) return sim::Failure(reply.error);
        if (auto state = znodes::decode_state(reply.data, reply.stat.version))
            states.emplace(partitions[at], std::move(*state));
    }
    return states;
}

bool Term::refresh_states(sim::Fiber& fiber, const Partitions& partitions) {
    const auto states = read_states(fiber, partitions);
    if (!states) return false;
    for (const auto& [name, state] : *states) context.at(name).leadership = state;
    return true;
}

Partitions Term::create_states(sim::Fiber& fiber, States states) {
    std::vector<Request> parents;
    std::vector<Request> creations;
    for (auto& [name, state] : states) {
        state.controller_epoch = epoch;
        const std::string path = znodes::partitions_path(name.topic);
        if (parents.empty() || parents.back().path != path)
            parents.push_back(Request::create(path, {}));
        creations.push_back(Request::create(znodes::state_path(name), znodes::encode_state(state)));
    }
    for (const auto& [name, state] : states)
        parents.push_back(Request::create(znodes::partition_path(name), {}));
    zookeeper.call(fiber, std::move(parents), &fence);  // Some may exist already.

    const std::vector<Reply> replies = zookeeper.write_checked(fiber, creations, &fence);
    Partitions created;
    auto next_reply = replies.begin();
    for (const auto& [name, state] : states) {
        const Reply& reply = *next_reply++;
        if (!reply.ok()) continue;
        if (name.partition == 0) {
            emit(TopicCreated{.controller = controller(),
                              .epoch = epoch,
                              .offset = reply.zxid,
                              .topic = name.topic,
                              .topic_id = to_string(context.topics.at(name.topic).id)});
        }
        store_written(*this, name, state, reply.zxid);
        created.push_back(name);
    }
    return created;
}

std::map<TopicPartition, znodes::Error> Term::write_states(sim::Fiber& fiber, States states) {
    std::vector<Request> writes;
    for (auto& [name, state] : states) {
        state.controller_epoch = epoch;
        writes.push_back(Request::set_data(znodes::state_path(name), znodes::encode_state(state),
                                           state.partition_epoch.value()));
    }
    const std::vector<Reply> replies = zookeeper.write_checked(fiber, writes, &fence);
    std::map<TopicPartition, znodes::Error> outcomes;
    auto next_reply = replies.begin();
    for (auto& [name, state] : states) {
        const Reply& reply = *next_reply++;
        outcomes.emplace(name, reply.error);
        if (!reply.ok()) continue;
        state.partition_epoch = PartitionEpoch(reply.stat.version);
        store_written(*this, name, state, reply.zxid);
    }
    return outcomes;
}

Partitions Term::update_states(sim::Fiber& fiber, Partitions partitions, const Decide& decide) {
    Partitions done;
    while (!partitions.empty()) {
        States changes;
        for (const auto& [name, state] : read_states(fiber, partitions).value_or(States())) {
            if (state.controller_epoch > epoch && !has_bug(PlantedBug::kNoControllerEpochFencing))
                continue;
            const std::optional<LeaderAndIsr> decided = decide(name, state);
            if (decided == state) {
                context.at(name).leadership = state;
                done.push_back(name);
            } else if (decided) {
                changes.emplace(name, *decided);
            }
        }
        partitions.clear();
        for (const auto& [name, outcome] : write_states(fiber, std::move(changes))) {
            if (outcome == znodes::Error::kOk) done.push_back(name);
            if (outcome == znodes::Error::kBadVersion) partitions.push_back(name);
        }
    }
    return done;
}

}  // namespace assize::model::zk_controller
