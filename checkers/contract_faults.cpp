// The clauses for faults: docs/kafka/rules.md#promises-after-faults. Each names the fault that
// happened, and applies only to what follows from it.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include <array>
#include "checkers/contract.h"
#include "checkers/property.h"
#include "checkers/white_box/kraft_checker.h"
#include "checkers/white_box/violation.h"

namespace assize::checkers {

namespace {

Clause not_promised_since(std::string fault) {
    return {.promise = Promise::kNone, .reason = std::move(fault)};
}

}  // namespace

Clause Contract::of_violation(const Violation& violation, std::string_view property) const {
    const std::string_view invariant = violation.invariant;
    // These invariants compare a log with its own disk, which no damaged message can change.
    const bool is_local = invariant == "L4" || invariant == "L5" || invariant == "L8";
    if (!is_local) {
        if (auto why = excuse_by_lost_metadata(violation.seen_at)) {
            return not_promised_since(std::move(*why));
        }
        if (auto why = excuse_by_damaged_message(Reach::kCluster, violation.seen_at)) {
            return not_promised_since(std::move(*why));
        }
    }
    if (invariant.starts_with('T')) return of_transactions(invariant, property);
    // A coordinator that lost the last epochs of a transactional id assigns them again.
    if (auto why = invariant == "P5" ? excuse_for_topic("__transaction_state") : std::nullopt) {
        return not_promised_since(std::move(*why));
    }
    // Faults that came later void nothing.
    return of_control(property);
}

/// Returns the clause, unless a fault that happened voids it.
Clause Contract::unless_void(std::string_view property, Clause clause) const {
    if (clause.promise == Promise::kNone || property == property::kSendsEnd) return clause;
    const sim::EventId now(trace_.size());
    const bool is_about_cluster =
        property.starts_with("replication.") || property.starts_with("control.");
    if (is_about_cluster || property.starts_with("liveness.")) {
        if (auto why = excuse_by_lost_metadata(now)) return not_promised_since(std::move(*why));
    }
    // Record batches have a checksum.
    if (property == property::kLogIntegrity || property == property::kNoPhantom) return clause;
    const Reach reach = is_about_cluster ? Reach::kCluster : Reach::kClients;
    if (auto why = excuse_by_damaged_message(reach, now)) {
        return not_promised_since(std::move(*why));
    }
    return clause;
}

/// A voter that lost its disk has neither its vote nor the records that it had confirmed. Kafka
/// asks the operator to wait until a majority of the other voters has all records. If it votes
/// before, a controller without them may be elected, and all that they said is void: ISRs, leader
/// epochs, broker epochs.
std::optional<std::string> Contract::excuse_by_lost_metadata(sim::EventId until) const {
    const auto& lost = quorum_.metadata_lost();
    if (!lost || lost->seen_at > until) return std::nullopt;
    const std::string voter = setup_.node_name(lost->voter);
    if (std::ranges::count(setup_.nodes, true, &NodeSetup::is_voter) == 1) {
        return fmt::format(
            "committed metadata was lost: a fault took records from the disk of {}, the only "
            "controller",
            voter);
    }
    return fmt::format(
        "committed metadata was lost: {} had lost its disk, and its vote made {} the controller of "
        "epoch {}",
        voter, voter == setup_.node_name(lost->leader) ? "itself" : setup_.node_name(lost->leader),
        lost->epoch);
}

/// Kafka checks the record batches in a message and believes the rest: high watermarks, offsets,
/// epochs, even the leader epoch of a batch. A message between brokers or controllers can break
/// everything, one of a client only what clients see.
std::optional<std::string> Contract::excuse_by_damaged_message(Reach reach,
                                                               sim::EventId until) const {
    const auto is_node = [&](const std::string& name) {
        return std::ranges::find(setup_.nodes, name, &NodeSetup::name) != setup_.nodes.end();
    };
    for (const DamagedMessages::Message& message : damaged_messages_.all()) {
        if (message.received_at > until) break;
        const bool is_inner = is_node(message.sender) && is_node(message.receiver);
        if (reach == Reach::kCluster && !is_inner) continue;
        return to_string(message) + ", and Kafka checks only the record batches in a message";
    }
    return std::nullopt;
}

/// A batch that a broker refuses as too large is split and sent again, whatever `retries` is:
/// batches that were under way meanwhile come before it.
/// Source: Kafka, Sender.completeBatch and RecordAccumulator.splitAndReenqueue.
std::optional<std::string> Contract::excuse_by_split_batch(const ProducerSetup& producer) const {
    const bool keeps_order = producer.enable_idempotence || producer.max_in_flight == 1;
    if (keeps_order || !has_split_.contains(producer.name)) return std::nullopt;
    return fmt::format(
        "a batch of {} was too large for the broker, and was split and sent again after later "
        "ones: retries=0 does not prevent that",
        producer.name);
}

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
    return std::nullopt;
}

/// A worker of a pipeline reads the results before it continues, and waits for the end of the
/// transactions that have these or its offsets.
std::optional<std::string> Contract::excuse_for_stuck_group(std::string_view group) const {
    if (auto why = excuse_by_clock_jump(group)) return why;
    if (assignments_.of(group).has_skipped_assignment) {
        return "a static member returned without a rebalance: as the leader of its group it does "
               "not assign partitions that were added while it was away (KIP-814)";
    }
    for (const ConsumerSetup& each : setup_.consumers) {
        if (!each.membership || each.membership->group != group) continue;
        if (auto why = excuse_for_lost_consumer(each.name)) return why;
    }
    const PipelineSetup* pipeline = setup_.pipeline(group);
    if (!pipeline) return excuse_for_refused_writes("__consumer_offsets");
    for (const std::string& partition : setup_.partitions_of(pipeline->output)) {
        if (auto why = damage_at_leader(partition)) return why;
    }
    for (const std::string& worker : pipeline->workers) {
        if (auto why = excuse_by_timestamps(worker)) return why;
    }
    return excuse_for_open_transaction(pipeline->output);
}

std::optional<std::string> Contract::excuse_for_stale_state(const std::string& worker,
                                                            const PipelineSetup& pipeline) const {
    if (!stale_ends_.has_reached(processes_.find(worker).host, pipeline.output)) {
        return std::nullopt;
    }
    return fmt::format(
        "{} restored its state up to an end offset of {} from a leader that had been replaced",
        worker, pipeline.output);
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

/// A consumer keeps its preferred read replica after a checksum error, and the leader names the
/// same one again. Source: Kafka, CompletedFetch.fetchRecords; KIP-392.
std::optional<std::string> Contract::excuse_for_stuck_reader(std::string_view partition) const {
    const auto served = served_by_followers_.find(partition);
    if (served == served_by_followers_.end()) return std::nullopt;
    for (const auto& [broker, end] : served->second) {
        const auto damaged = losses_.damaged_at(partition, broker);
        if (!damaged || *damaged >= end) continue;
        return fmt::format(
            "the record at {}@{} is damaged on the disk of {}, from which consumers of its rack "
            "read",
            partition, *damaged, setup_.node_name(broker));
    }
    return std::nullopt;
}

/// A coordinator stores the time of an assignment by its wall clock, and computes the next one only
/// after that time. Source: KAFKA-20266.
std::optional<std::string> Contract::excuse_by_clock_jump(std::string_view group) const {
    const LossOracle::InForce* state = losses_.in_force(offsets_partition_of(group));
    if (!assignments_.of(group).is_assigning || !state) return std::nullopt;
    for (const std::int32_t broker : state->replicas) {
        const std::string name = setup_.node_name(broker);
        if (processes_.find(name).clock_jumps <= consumers_awaited_for_) continue;
        return fmt::format(
            "the clock of {} jumped, and group.consumer.assignment.interval.ms is measured by the "
            "clock of the coordinator",
            name);
    }
    return std::nullopt;
}

std::optional<std::string> Contract::excuse_for_refused_writes(std::string_view topic) const {
    for (const std::string& partition : setup_.partitions_of(topic)) {
        const LossOracle::InForce* state = losses_.in_force(partition);
        if (!state) continue;
        const auto running = std::ranges::count_if(state->replicas, [&](std::int32_t broker) {
            return processes_.is_running(setup_.node_name(broker));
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
    const auto damage = damage_at_leader(partition);
    if (!damage) return std::nullopt;
    return *damage + ": Kafka lets no follower copy it";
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
