#include "checkers/invariants/zookeeper/control_checker.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

void ControlChecker::on_event(const Events& event) {
    if (!event.emitter) return;
    Broker& broker = brokers_[event.emitter->process];
    if (const auto* cached = event.as<PartitionMetadataCached>()) {
        broker.partitions[label_in(*cached)].cached_leader = cached->leader;
    } else if (const auto* sent = event.as<LeaderAndIsrSent>()) {
        on(*sent);
    } else if (const auto* handled = event.as<ControlRequestHandled>()) {
        on(*handled, broker);
    } else if (const auto* applied = event.as<LeaderAndIsrHandled>()) {
        // Track only requests that make this broker the leader. If a request names another leader
        // that is not alive, the broker keeps its role and its znode version.
        if (applied->error != "NONE" || applied->leader != applied->broker) return;
        Replica& replica = broker.partitions[label_in(*applied)];
        replica.version = applied->partition_epoch;
        replica.applied_at = event.id;
    } else if (const auto* stopped = event.as<StopReplicaHandled>()) {
        auto* partition = znodes_.find(stopped->topic, stopped->partition);
        if (partition && stopped->deletes && stopped->error == "NONE")
            partition->deleted_by.insert(stopped->broker);
    } else if (const auto* requested = event.as<UncleanElectionRequested>()) {
        if (auto* partition = znodes_.find(requested->topic, requested->partition))
            partition->is_unclean_election_requested = true;
    } else if (const auto* write = event.as<ZnodeWriteSent>()) {
        if (write->op != "setData" || write->version != -1 ||
            !write->path.starts_with("/brokers/topics/") || !write->path.ends_with("/state"))
            return;
        violations_.add(Invariant::kConditionalStateWrites, {write->path},
                        "a write that names the expected version", "one for any version");
    } else {
        on_replica(event, broker);
        on_process(event, broker);
    }
}

void ControlChecker::on_process(const Events& event, Broker& broker) {
    if (const auto* activated = event.as<ControllerActivated>()) {
        on(*activated, broker);
    } else if (event.as<ControllerResigned>()) {
        broker.active_in.reset();
    } else if (const auto* created = event.as<BrokerZnodeCreated>()) {
        on(*created, broker);
    } else if (const auto* changed = event.as<BrokerStateChanged>()) {
        broker.id = changed->broker;
        broker.is_running = changed->to == BrokerState::kRunning;
    } else if (broker.id < 0) {
        // Ignore client processes, such as the final reader. Otherwise, a client's exit would
        // update `changed_at_`, and the brokers would get more time to agree with the znodes.
        return;
    } else if (event.as<sim::ProcessDied>()) {
        broker = {};
    } else if (event.as<sim::ProcessPaused>() || event.as<sim::ProcessResumed>()) {
        broker.is_paused = event.as<sim::ProcessPaused>() != nullptr;
    } else {
        return;
    }
    changed_at_ = event.at;
}

void ControlChecker::on_replica(const Events& event, Broker& broker) {
    const auto name = partition_of(event);
    if (!name) return;
    const auto replica = [&]() -> Replica& {
        return broker.partitions[std::string(trace_.name(*name))];
    };
    if (const auto* leads = event.as<BecameLeader>()) {
        replica().leader = leads->broker.value();
        replica().role_taken_at = event.id;
    } else if (const auto* follows = event.as<BecameFollower>()) {
        replica().leader = follows->leader ? std::optional(follows->leader->value()) : std::nullopt;
        replica().role_taken_at = event.id;
    } else if (event.as<ReplicaStopped>()) {
        replica().leader.reset();
    } else if (const auto* proposed = event.as<IsrChangeProposed>()) {
        if (proposed->partition_epoch.value() >= replica().version) return;
        const std::string label(trace_.name(*name));
        violations_.add(Invariant::kConditionalStateWrites, about_replica(label, proposed->broker),
                        fmt::format("a change of version {} or a later one", replica().version),
                        fmt::format("one of version {}", proposed->partition_epoch.value()),
                        {replica().applied_at});
    }
}

void ControlChecker::on(const ControllerActivated& event, Broker& broker) {
    broker.active_in = event.epoch;
    const auto election = znodes_.elections().find(event.epoch);
    const bool is_known = election != znodes_.elections().end();
    if (is_known && election->second.broker == event.controller) return;
    violations_.add(Invariant::kOneControllerPerEpoch,
                    {fmt::format("controller epoch {}", event.epoch)},
                    is_known ? fmt::format("broker {}", election->second.broker)
                             : "no controller before an election",
                    fmt::format("broker {} is active", event.controller),
                    {is_known ? election->second.won_at : sim::EventId(0)});
}

/// Checks that the broker epoch is the czxid of the broker's znode. The znode may already be gone,
/// because the session can end before the broker receives the response.
void ControlChecker::on(const BrokerZnodeCreated& event, Broker& broker) {
    const auto znode = znodes_.registrations().find(event.broker);
    if (znode != znodes_.registrations().end() && znode->second != event.broker_epoch) {
        violations_.add(Invariant::kEphemeralsFollowSessions,
                        {fmt::format("broker {}", event.broker)},
                        fmt::format("the czxid of its znode, {}", znode->second),
                        fmt::format("the broker epoch {}", event.broker_epoch));
    }
    broker.epoch = event.broker_epoch;
    broker.registered_at = violations_.event();
}

void ControlChecker::on(const ControlRequestHandled& event, Broker& broker) {
    if (event.error != "NONE") return;
    const auto check = [&](std::string_view what, std::int64_t epoch, std::int64_t known,
                           sim::EventId since) {
        if (epoch >= known) return;
        violations_.add(Invariant::kStaleRequestsRejected, {fmt::format("broker {}", event.broker)},
                        fmt::format("no request below {} epoch {}", what, known),
                        fmt::format("it applies {} of broker {} with {} epoch {}",
                                    to_string(event.kind), event.controller, what, epoch),
                        {since});
    };
    check("controller", event.controller_epoch, broker.controller_epoch, broker.obeyed_at);
    check("broker", event.broker_epoch, broker.epoch, broker.registered_at);
    if (event.controller_epoch <= broker.controller_epoch) return;
    broker.controller_epoch = event.controller_epoch;
    broker.obeyed_at = violations_.event();
}

void ControlChecker::on(const LeaderAndIsrSent& event) {
    const KafkaZnodes::Partition* partition = znodes_.find(event.topic, event.partition);
    // Skip the check if a replaced controller sends the state of a topic that its successor has
    // deleted.
    const bool is_replaced = znodes_.elections().contains(event.controller_epoch + 1);
    if (is_replaced && (!partition || partition->topic_id != event.topic_id)) return;
    const auto version = static_cast<std::size_t>(event.partition_epoch);
    const KafkaZnodes::State* state =
        partition && version < partition->states.size() ? &partition->states[version] : nullptr;
    const auto text = [](const auto& of) {
        return fmt::format("leader {} in epoch {}, ISR {}", of.leader.value_or(-1), of.leader_epoch,
                           broker_lists::list(of.isr));
    };
    if (state && state->leader == event.leader && state->leader_epoch == event.leader_epoch &&
        std::ranges::is_permutation(state->isr, event.isr))
        return;
    violations_.add(Invariant::kSentStateIsCommitted, about_partition(label_in(event)),
                    state ? text(*state) : "a version that is committed",
                    fmt::format("version {}: {}", event.partition_epoch, text(event)),
                    {state ? state->written_at : sim::EventId(0)});
}

// --- After the faults ----------------------------------------------------------------------

std::vector<ControlChecker::Disagreement> ControlChecker::disagreements() const {
    std::vector<Disagreement> all;
    bool has_controller = false;
    bool has_broker = false;
    for (const auto& [process, broker] : brokers_) {
        if (!broker.is_running || broker.is_paused) continue;
        has_broker = true;
        has_controller |= broker.active_in && broker.active_in == znodes_.controller_epoch();
        add_disagreements(std::string(trace_.name(process)), broker, all);
    }
    if (has_broker && !has_controller) {
        all.insert(all.begin(), {{.partition = std::string(kMetadataLabel)},
                                 znodes_.controller_epoch()
                                     ? "the owner of /controller is not an active controller"
                                     : "no broker owns /controller",
                                 std::max(changed_at_, znodes_.members_changed_at())});
    }
    return all;
}

void ControlChecker::add_disagreements(const std::string& name, const Broker& broker,
                                       std::vector<Disagreement>& all) const {
    const sim::Instant since = std::max(changed_at_, znodes_.members_changed_at());
    if (!znodes_.registrations().contains(broker.id)) {
        return all.push_back({{.node = name}, name + " runs, but is not registered", since});
    }
    for (const auto& [topic_name, topic] : znodes_.topics()) {
        for (const auto& [index, partition] : topic.partitions) {
            if (topic.deleted_at || partition.states.empty()) continue;
            const std::optional<std::int32_t> leader = partition.states.back().leader;
            if (!leader) continue;
            const std::string label = fmt::format("{}-{}", topic_name, index);
            Replica replica = sim::value_or(broker.partitions, label, Replica());
            // Ignore a leader or follower role that the broker took before the partition's first
            // state was written. Such a role belongs to an earlier topic with this name.
            if (replica.role_taken_at < partition.states.front().written_at) replica.leader.reset();
            const bool has_role = broker_lists::contains(partition.replicas, broker.id);
            const bool is_role_wrong = has_role && replica.leader != leader;
            if (!is_role_wrong && replica.cached_leader == *leader) continue;
            // The owner of a wrong cache is the `peer`. As the `node`, it would be excused by each
            // cause that keeps a node from recovering, such as a failed log directory.
            all.push_back(
                {{.partition = label, .peer = is_role_wrong ? "" : name},
                 fmt::format("broker {} leads {}, but the {} of {} has the leader {}", *leader,
                             label, is_role_wrong ? "replica" : "metadata cache", name,
                             is_role_wrong ? replica.leader.value_or(-1) : replica.cached_leader),
                 std::max(since, partition.changed_at)});
        }
    }
}

}  // namespace assize::checkers
