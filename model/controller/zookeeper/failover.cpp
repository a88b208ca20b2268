#include <algorithm>
#include <utility>

#include "model/controller/zookeeper/events.h"
#include "model/controller/zookeeper/request_batch.h"
#include "model/controller/zookeeper/state_machines.h"
#include "model/events/controller.h"
#include "model/events/zk.h"
#include "model/znodes/paths.h"

namespace assize::model::zk_controller {

namespace {

constexpr sim::Duration kFirstRebalanceDelay = sim::Duration::seconds(5);

void register_handlers(Term& term) {
    using enum zookeeper::EventType;
    term.post_on(znodes::kBrokerIdsPath, kNodeChildrenChanged, on_broker_change);
    term.post_on(znodes::kTopicsPath, kNodeChildrenChanged, on_topic_change);
    term.post_on(znodes::kDeleteTopicsPath, kNodeChildrenChanged, on_topic_deletion);
    term.post_on(znodes::kLogDirEventsPath, kNodeChildrenChanged, on_log_dir_event);
    term.post_on(znodes::kIsrChangesPath, kNodeChildrenChanged, on_isr_change_notification);
    term.post_on(znodes::kPreferredElectionPath, kNodeCreated, on_preferred_election_znode);
    term.post_on(znodes::kReassignPartitionsPath, kNodeCreated, on_reassignment_znode);
}

bool load_context(sim::Fiber& fiber, Term& term, std::int64_t election_zxid) {
    auto brokers = read_brokers(fiber, term);
    if (!brokers) return false;
    term.emit(ControllerActivated{
        .controller = term.controller(), .epoch = term.epoch, .end = election_zxid, .digest = 0});
    term.phase = Term::Phase::kActivated;
    term.context.brokers = std::move(*brokers);
    for (const auto& [id, broker] : term.context.brokers) open_channel(fiber, term, id, broker);
    const auto topics = term.watch_children(fiber, znodes::kTopicsPath);
    return topics && load_topics(fiber, term, *topics) &&
           term.refresh_states(fiber, term.context.all_partitions());
}

bool load_deletions(sim::Fiber& fiber, Term& term) {
    Context& context = term.context;
    const auto topics = term.watch_children(fiber, znodes::kDeleteTopicsPath);
    if (!topics) return false;
    if (!term.options.config.delete_topic_enable) {
        term.delete_children(fiber, znodes::kDeleteTopicsPath, *topics);
        return true;
    }
    for (const std::string& topic : *topics) {
        context.to_be_deleted.insert(topic);
        for (const TopicPartition& name : context.partitions_of(topic)) {
            const ControlledPartition& partition = context.at(name);
            const BrokerIds& replicas = partition.assignment.replicas;
            if (partition.assignment.is_reassigning() ||
                context.online(replicas, partition) != replicas)
                context.ineligible_for_deletion.insert(topic);
        }
    }
    return true;
}

// A replica of a failed broker leaves the ISR before the election, so the leader epoch of its
// partition rises twice if it was the leader.
void start_state_machines(sim::Fiber& fiber, Term& term) {
    Context& context = term.context;
    const Partitions all = context.all_partitions();
    Replicas online;
    Replicas offline;
    for (const TopicPartition& name : all) {
        ControlledPartition& partition = context.at(name);
        for (BrokerId replica : partition.assignment.replicas) {
            const bool is_online = context.is_online(replica, partition);
            partition.replica_states[replica] =
                is_online ? ReplicaState::kOnline : ReplicaState::kDeletionIneligible;
            (is_online ? online : offline)[replica].push_back(name);
        }
    }
    move_replicas(fiber, term, online, ReplicaState::kOnline);
    move_replicas(fiber, term, offline, ReplicaState::kOffline);

    for (const TopicPartition& name : all) {
        ControlledPartition& partition = context.at(name);
        partition.state = context.is_online(partition.leader(), partition)
                              ? PartitionState::kOnline
                              : PartitionState::kOffline;
        if (!partition.leadership) partition.state = PartitionState::kNew;
    }
    elect_missing_leaders(fiber, term);
}

}  // namespace

void fail_over(sim::Fiber& fiber, Term& term, std::int64_t election_zxid) {
    const sim::MonotonicInstant elected_at = fiber.now();
    term.reason = "controller_failover";
    if (term.zookeeper.call(fiber, Request::exists(znodes::kFeaturePath)).error ==
        znodes::Error::kNoNode)
        term.write(fiber, Request::create(znodes::kFeaturePath, znodes::kNoFeatures));
    register_handlers(term);
    // Old notifications are needless: all states are read, and all replicas get LeaderAndIsr.
    for (const char* path : {znodes::kLogDirEventsPath, znodes::kIsrChangesPath})
        if (const auto old = term.watch_children(fiber, path))
            term.delete_children(fiber, path, *old);
    if (!load_context(fiber, term, election_zxid) || !load_deletions(fiber, term)) return;

    // Brokers must know the live brokers before LeaderAndIsr names them as leaders.
    send_update_metadata(term, term.context.broker_ids(), {});
    start_state_machines(fiber, term);

    const Partitions started = on_reassignment_znode(fiber, term);
    Partitions others = term.context.all_partitions();
    std::erase_if(others, [&](const TopicPartition& name) {
        return std::ranges::binary_search(started, name);
    });
    resume_reassignments(fiber, term, others);
    resume_deletions(fiber, term);
    on_preferred_election_znode(fiber, term);
    if (term.fence.broken) return;

    if (term.options.config.auto_leader_rebalance_enable)
        term.next_rebalance = fiber.after(kFirstRebalanceDelay);
    term.emit(ControllerFailoverCompleted{.controller = term.controller(),
                                          .controller_epoch = term.epoch,
                                          .partitions = std::ssize(term.context.all_partitions()),
                                          .took_ns = fiber.now() - elected_at});
    term.phase = Term::Phase::kReady;
}

}  // namespace assize::model::zk_controller
