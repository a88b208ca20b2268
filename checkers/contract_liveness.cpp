// The reasons why partitions, transactions and clients may stay stuck after all faults have ended:
// docs/kafka/rules.md#promises-after-faults.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

#include "checkers/contract.h"

namespace assize::checkers {

/// A broker that comes back with an empty disk as the last member of the ISR is unfenced before it
/// has assigned its replicas to the new log directory. The controller finds them in no directory
/// that is online, and elects nobody until the next check of the leader imbalance.
/// Source: Kafka, ReplicationControlManager.handleAssignReplicasToDirs; seen with Kafka 4.4.0.
std::optional<std::string> Contract::excuse_for_missing_leader(std::string_view partition,
                                                               sim::Duration waited) const {
    const LossOracle::InForce* state = losses_.in_force(partition);
    if (!state || state->leader) return std::nullopt;
    const ClusterSetup& cluster = setup_.cluster;
    if (cluster.rebalances_leaders && waited >= cluster.imbalance_check_interval) {
        return std::nullopt;
    }
    std::vector<std::string> wiped;
    for (const std::int32_t broker : state->eligible()) {
        std::string name = setup_.node_name(broker);
        if (!processes_.is_running(name)) continue;
        if (processes_.find(name).wipes == 0) return std::nullopt;
        wiped.push_back(std::move(name));
    }
    if (wiped.empty()) return std::nullopt;
    return fmt::format(
        "{} has no leader yet: {} came back with an empty disk, and Kafka elects it only at the "
        "next check of the leader imbalance (every {} s)",
        partition, fmt::join(wiped, " "),
        cluster.imbalance_check_interval.nanoseconds() / 1'000'000'000);
}

std::optional<std::string> Contract::excuse_for_open_transaction(std::string_view topic) const {
    for (const auto each :
         std::to_array<std::string_view>({"__transaction_state", "__consumer_offsets", topic})) {
        if (auto why = excuse_for_topic(each)) return why;
        if (auto why = excuse_for_refused_writes(each)) return why;
    }
    return excuse_by_forgotten_partition({});
}

std::optional<std::string> Contract::excuse_for_late_timeout(sim::Duration late_by) const {
    for (const std::string& log : setup_.partitions_of("__transaction_state")) {
        if (auto why = excuse_by_clock_jump(log, "transaction.timeout.ms", late_by)) return why;
    }
    return std::nullopt;
}

std::optional<std::string> Contract::excuse_for_refused_producer(
    const std::string& producer) const {
    const ProducerSetup* setup = setup_.producer(producer);
    const auto error = refused_.error_of(producer);
    if (!setup || setup->transactional_id.empty() || !error) return std::nullopt;
    if (error->empty()) return excuse_for_missing_topic("__transaction_state");
    if (setup->transaction_timeout <= setup_.cluster.transaction_max_timeout) return std::nullopt;
    constexpr sim::Duration kMillisecond = sim::Duration::milliseconds(1);
    return fmt::format(
        "{} was told {}: transaction.timeout.ms={} is above transaction.max.timeout.ms={}",
        producer, *error, setup->transaction_timeout / kMillisecond,
        setup_.cluster.transaction_max_timeout / kMillisecond);
}

/// A worker of a pipeline reads the results before it continues, and waits for the end of the
/// transactions that have these or its offsets.
std::optional<std::string> Contract::excuse_for_stuck_group(std::string_view group) const {
    if (assignments_.of(group).is_assigning) {
        constexpr std::string_view kInterval = "group.consumer.assignment.interval.ms";
        if (auto why = excuse_by_clock_jump(offsets_partition_of(group), kInterval,
                                            consumers_awaited_for_))
            return why;
    }
    if (assignments_.of(group).has_skipped_assignment) {
        return "a static member returned without a rebalance: as the leader of its group it does "
               "not assign partitions that were added while it was away (KIP-814)";
    }
    for (const ConsumerSetup& each : setup_.consumers) {
        if (!each.membership || each.membership->group != group) continue;
        if (auto why = excuse_for_stuck_member(each)) return why;
    }
    if (slow_groups_.contains(group)) {
        return "a member needs longer than max.poll.interval.ms for the records of one poll(): it "
               "leaves the group before it can commit them";
    }
    const PipelineSetup* pipeline = setup_.pipeline(group);
    if (!pipeline) return excuse_for_refused_writes("__consumer_offsets");
    for (const std::string& partition : setup_.partitions_of(pipeline->output)) {
        if (auto why = damage_at_leader(partition)) return why;
    }
    for (const std::string& worker : pipeline->workers) {
        if (auto why = excuse_for_refused_producer(worker)) return why;
        if (auto why = excuse_by_timestamps(worker)) return why;
        if (auto why = excuse_by_expired_sequences(worker)) return why;
    }
    if (auto why = excuse_for_late_timeout(consumers_awaited_for_)) return why;
    return excuse_for_open_transaction(pipeline->output);
}

std::optional<std::string> Contract::excuse_for_stuck_member(const ConsumerSetup& member) const {
    if (auto why = excuse_for_lost_consumer(member.name)) return why;
    if (late_heartbeats_.has(processes_.find(member.name).host)) {
        return fmt::format(
            "a heartbeat of {} arrived after its next one: the assignment in that response is not "
            "sent again",
            member.name);
    }
    if (member.membership->is_session_timeout_valid) return std::nullopt;
    return fmt::format(
        "{} cannot join: its session.timeout.ms is not between group.min.session.timeout.ms and "
        "group.max.session.timeout.ms",
        member.name);
}

/// Source: Kafka, FileQuorumStateStore.readStateFromFile.
std::optional<std::string> Contract::excuse_for_failing_node(const std::string& node) const {
    const Processes::Process& process = processes_.find(node);
    if (process.alive || !process.has_lost_synced_data) return std::nullopt;
    return fmt::format(
        "{} cannot read its files: its disk lost data that it had reported as synced", node);
}

/// Source: KIP-899.
std::optional<std::string> Contract::excuse_for_lost_consumer(std::string_view consumer) const {
    const ConsumerSetup* setup = setup_.consumer(consumer);
    if (!setup || setup->rebootstraps) return std::nullopt;
    const std::int64_t host = processes_.find(consumer).host;
    if (final_check_began_ && metadata_answers_.has_answered_since(host, *final_check_began_)) {
        return std::nullopt;
    }
    for (const NodeSetup& node : setup_.nodes) {
        if (!node.is_broker || processes_.is_running(node.name)) continue;
        return fmt::format(
            "with metadata.recovery.strategy=none {} asks only the brokers of its last metadata, "
            "and {} stays down",
            consumer, node.name);
    }
    return std::nullopt;
}

/// Healing does not set clocks back. Source: KIP-937; KIP-1030 for the limit.
std::optional<std::string> Contract::excuse_by_timestamps(const std::string& producer) const {
    constexpr sim::Duration kTimestampAfterMax = sim::Duration::seconds(3600);
    if (!has_invalid_timestamps_.contains(producer)) return std::nullopt;
    const sim::Duration own = processes_.find(producer).clock_jumps;
    const bool is_far_off = std::ranges::any_of(setup_.nodes, [&](const NodeSetup& node) {
        return node.is_broker && own + processes_.find(node.name).clock_jumps >= kTimestampAfterMax;
    });
    if (!is_far_off) return std::nullopt;
    return fmt::format(
        "a clock jumped, and the records of {} are further ahead of the leader's time than "
        "message.timestamp.after.max.ms",
        producer);
}

/// A repeated marker creates the state of an expired producer again, without a sequence number.
/// Only a new epoch helps, and a producer asks for none if its batch fails during a commit. Source:
/// Kafka, TransactionManager.maybeTransitionToErrorState.
std::optional<std::string> Contract::excuse_by_expired_sequences(
    const std::string& producer) const {
    const auto refused = out_of_order_in_.find(producer);
    if (setup_.transaction_version >= 2 || refused == out_of_order_in_.end() ||
        !has_expired_producers_.contains(refused->second)) {
        return std::nullopt;
    }
    return fmt::format(
        "{} forgot the sequence numbers of {} (producer.id.expiration.ms), and with "
        "transaction.version={} an abort does not reset them",
        refused->second, producer, setup_.transaction_version);
}

/// A consumer keeps its preferred read replica after a checksum error, and the leader names the
/// same one again. Source: Kafka, CompletedFetch.fetchRecords; KIP-392.
std::optional<std::string> Contract::excuse_for_stuck_reader(std::string_view consumer,
                                                             std::string_view partition,
                                                             std::int64_t next) const {
    const ConsumerSetup* setup = setup_.consumer(consumer);
    const auto served = served_by_followers_.find(partition);
    if (!setup || served == served_by_followers_.end()) return std::nullopt;
    for (const auto& [broker, end] : served->second) {
        const auto node = std::ranges::find(setup_.nodes, broker, &NodeSetup::id);
        if (node == setup_.nodes.end() || node->rack != setup->rack) continue;
        const auto damaged = losses_.damaged_at(partition, broker);
        if (!damaged || *damaged >= end || next >= end) continue;
        return fmt::format(
            "the record at {}@{} is damaged on the disk of {}, from which consumers of its rack "
            "read",
            partition, *damaged, setup_.node_name(broker));
    }
    return std::nullopt;
}

/// A coordinator stores the times of assignments and of transactions by its wall clock, and acts
/// only after that time. Source: KAFKA-20266.
std::optional<std::string> Contract::excuse_by_clock_jump(std::string_view log,
                                                          std::string_view setting,
                                                          sim::Duration late_by) const {
    const LossOracle::InForce* state = losses_.in_force(log);
    if (!state) return std::nullopt;
    for (const std::int32_t broker : state->replicas) {
        const std::string name = setup_.node_name(broker);
        if (processes_.find(name).clock_jumps <= late_by) continue;
        return fmt::format(
            "the clock of {} jumped, and {} is measured by the clock of the coordinator", name,
            setting);
    }
    return std::nullopt;
}

/// An internal topic is created when it is first needed, and never with fewer replicas than
/// configured. Source: KIP-115.
std::optional<std::string> Contract::excuse_for_missing_topic(std::string_view topic) const {
    const TopicSetup* setup = setup_.topic(topic);
    if (!setup || !topic.starts_with("__")) return std::nullopt;
    if (losses_.in_force(fmt::format("{}-0", topic))) return std::nullopt;
    const auto running = std::ranges::count_if(setup_.nodes, [&](const NodeSetup& node) {
        return node.is_broker && processes_.is_running(node.name);
    });
    if (running >= setup->replication_factor) return std::nullopt;
    return fmt::format(
        "{} cannot be created: its replication factor is {}, and {} of the brokers run", topic,
        setup->replication_factor, running);
}

std::optional<std::string> Contract::excuse_for_refused_writes(std::string_view topic) const {
    if (auto why = excuse_for_missing_topic(topic)) return why;
    for (const std::string& partition : setup_.partitions_of(topic)) {
        const LossOracle::InForce* state = losses_.in_force(partition);
        if (!state) continue;
        const auto running = std::ranges::count_if(state->replicas, [&](std::int32_t broker) {
            const std::string name = setup_.node_name(broker);
            const bool is_offline =
                down_reasons_.runs_after_failure(name) && !state->isr.contains(broker);
            return processes_.is_running(name) && !is_offline;
        });
        // Followers that cannot copy a record may leave and join the ISR for ever.
        if (auto why = excuse_for_lagging_replicas(partition); why && state->min_isr > 1)
            return why;
        if (running >= state->min_isr) continue;
        return fmt::format("{} takes no writes: {} of its replicas run, and min.insync.replicas={}",
                           partition, running, state->min_isr);
    }
    return std::nullopt;
}

/// A request of an operator can arrive after the next one, and replace that reassignment.
/// Source: docs/kafka/rules.md#reassignment.
std::optional<std::string> Contract::excuse_for_endless_reassignment(
    std::string_view partition) const {
    const LossOracle::InForce* state = losses_.in_force(partition);
    if (!state || !state->adds_removed_replica) return std::nullopt;
    return fmt::format(
        "a reassignment of {} replaced another one, and removes a replica that the other one "
        "added: Kafka does not end it until it is cancelled",
        partition);
}

/// A leader whose disk damaged a record refuses it to followers with CORRUPT_MESSAGE. They ask
/// again for ever: Kafka neither repairs the record nor gives up the leadership.
/// Source: Kafka, AbstractFetcherThread.processFetchRequest.
std::optional<std::string> Contract::excuse_for_lagging_replicas(std::string_view partition) const {
    if (auto damage = damage_at_leader(partition)) {
        return *damage + ": Kafka lets no follower copy it";
    }
    const auto& deletions = retention_.of(partition);
    const bool by_request =
        std::ranges::count(deletions, Deletion::Limit::kRequest, &Deletion::limit) > 0;
    const auto failed = failed_followers_.find(partition);
    const LossOracle::InForce* state = losses_.in_force(partition);
    if (!by_request || failed == failed_followers_.end() || !state ||
        failed->second != state->leader_epoch) {
        return std::nullopt;
    }
    return fmt::format(
        "DeleteRecords moved the log start of {} into a batch, and a follower whose log ends there "
        "refuses that batch until the next election",
        partition);
}

std::optional<std::string> Contract::damage_at_leader(std::string_view partition) const {
    const LossOracle::InForce* state = losses_.in_force(partition);
    if (!state || !state->leader) return std::nullopt;
    const auto damaged = losses_.damaged_at(partition, *state->leader);
    if (!damaged) return std::nullopt;
    const std::string leader = setup_.node_name(*state->leader);
    return fmt::format("the record at {}@{} is damaged on the disk of its leader, {}", partition,
                       *damaged, leader);
}

}  // namespace assize::checkers
