#include "checkers/caveats/stuck_partitions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/invariants/white_box.h"

namespace assize::checkers {

StuckPartitions::StuckPartitions(const Contract& contract, const sim::Trace& trace,
                                 const WhiteBox& white_box)
    : trace_(trace),
      setup_(contract.setup()),
      losses_(contract.losses()),
      processes_(contract.processes()),
      down_reasons_(contract.down_reasons()),
      unread_markers_(contract.unread_markers()),
      retention_(white_box.retention()),
      differences_(white_box.differences()) {}

void StuckPartitions::on_event(const Events& event) {
    const auto* stopped = event.as<model::FetcherStopped>();
    const auto name = partition_of(event);
    if (!stopped || !name || stopped->reason != "OFFSET_OUT_OF_RANGE") return;
    failed_followers_[std::string(trace_.name(*name))] = stopped->leader_epoch.value();
}

/// A broker that comes back with an empty disk as the last member of the ISR is unfenced before it
/// has assigned its replicas to the new log directory. The controller finds them in no directory
/// that is online, and elects nobody until the next check of the leader imbalance.
/// Source: Kafka, ReplicationControlManager.handleAssignReplicasToDirs; seen with Kafka 4.4.0.
std::optional<std::string> StuckPartitions::excuse_for_missing_leader(std::string_view partition,
                                                                      sim::Duration waited) const {
    const LossOracle::PartitionState* state = losses_.in_force(partition);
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

/// An internal topic is created when it is first needed, and never with fewer replicas than
/// configured. Source: KIP-115.
std::optional<std::string> StuckPartitions::excuse_for_missing_topic(std::string_view topic) const {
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

std::optional<std::string> StuckPartitions::excuse_for_refused_writes(
    std::string_view topic) const {
    if (auto why = excuse_for_missing_topic(topic)) return why;
    for (const std::string& partition : setup_.partitions_of(topic)) {
        const LossOracle::PartitionState* state = losses_.in_force(partition);
        if (!state) continue;
        const auto running = std::ranges::count_if(state->replicas, [&](std::int32_t broker) {
            const std::string name = setup_.node_name(broker);
            const bool is_offline =
                down_reasons_.runs_after_failure(name) && !state->isr.contains(broker);
            return processes_.is_running(name) && !is_offline;
        });
        // Followers that cannot copy a record may leave and join the ISR for ever.
        if (auto why = excuse_by_refused_record(partition); why && state->min_isr > 1) return why;
        if (auto why = excuse_by_empty_end(partition);
            why && std::ssize(state->isr) < state->min_isr)
            return why;
        if (running >= state->min_isr) continue;
        return fmt::format("{} takes no writes: {} of its replicas run, and min.insync.replicas={}",
                           partition, running, state->min_isr);
    }
    return std::nullopt;
}

/// A request of an operator can arrive after the next one, and replace that reassignment.
/// Source: docs/kafka/rules.md#reassignment.
std::optional<std::string> StuckPartitions::excuse_for_endless_reassignment(
    std::string_view partition) const {
    const LossOracle::PartitionState* state = losses_.in_force(partition);
    if (!state || !state->adds_removed_replica) return std::nullopt;
    return fmt::format(
        "a reassignment of {} replaced another one, and removes a replica that the other one "
        "added: Kafka does not end it until it is cancelled",
        partition);
}

std::optional<std::string> StuckPartitions::excuse_for_lagging_replicas(
    std::string_view partition) const {
    if (auto why = excuse_by_refused_record(partition)) return why;
    return excuse_by_empty_end(partition);
}

/// A leader whose disk damaged a record refuses it to followers with CORRUPT_MESSAGE. They ask
/// again for ever: Kafka neither repairs the record nor gives up the leadership.
/// Source: Kafka, AbstractFetcherThread.processFetchRequest.
std::optional<std::string> StuckPartitions::excuse_by_refused_record(
    std::string_view partition) const {
    if (auto damage = damage_at_leader(partition)) {
        return *damage + ": Kafka lets no follower copy it";
    }
    const auto& deletions = retention_.of(partition);
    const bool by_request =
        std::ranges::count(deletions, Deletion::Limit::kRequest, &Deletion::limit) > 0;
    const auto failed = failed_followers_.find(partition);
    const LossOracle::PartitionState* state = losses_.in_force(partition);
    if (!by_request || failed == failed_followers_.end() || !state ||
        failed->second != state->leader_epoch) {
        return std::nullopt;
    }
    return fmt::format(
        "DeleteRecords moved the log start of {} into a batch, and a follower whose log ends there "
        "refuses that batch until the next election",
        partition);
}

/// A log can end without records, and a follower moves only by the records that it gets.
/// Source: Kafka, LocalLog.truncateTo, which sets the end offset to the target; LogLoader, which
/// takes it from the last segment.
std::optional<std::string> StuckPartitions::excuse_by_empty_end(std::string_view partition) const {
    const LossOracle::PartitionState* state = losses_.in_force(partition);
    const ReplicaShadow* leader = log_of_leader(partition);
    if (!leader) return std::nullopt;
    const PartitionShadow& logs = *losses_.logs_of(partition);
    const auto are_followers_behind_from = [&](std::int64_t last) {
        const auto has_got_there = [&](std::int32_t broker) {
            if (state->isr.contains(broker) || !processes_.is_running(setup_.node_name(broker)))
                return true;
            const ReplicaShadow* follower = logs.find(broker);
            return follower && last <= follower->end && follower->end < leader->end;
        };
        return last < leader->end && std::ranges::all_of(state->replicas, has_got_there);
    };
    const std::int64_t last = leader->end_of_records_below(leader->end);
    if (are_followers_behind_from(last)) {
        return fmt::format(
            "the leader of {} was truncated where compaction had left no record: followers get to "
            "{}, and not to its end {} before the next write",
            partition, last, leader->end);
    }
    const UndetectedDivergence* hole = differences_.find(logs, *state->leader);
    const bool may_end_in_hole =
        hole && hole->cause == UndetectedDivergence::Cause::kFalseSync && leader->end <= hole->end;
    if (!may_end_in_hole || !are_followers_behind_from(hole->from)) return std::nullopt;
    return fmt::format(
        "the disk of the leader of {} ignored syncs and lost power: it may have no records from {} "
        "to its end {}, which followers then do not reach before the next write",
        partition, hole->from, leader->end);
}

/// A leader also waits for a follower outside of the ISR that has caught up recently. It computes
/// the high watermark again only after an append, a fetch from a new offset, or a new ISR.
/// Source: Kafka, Partition.maybeIncrementLeaderHW and updateFollowerFetchState.
std::optional<std::string> StuckPartitions::excuse_for_low_high_watermark(
    std::string_view partition) const {
    const LossOracle::PartitionState* state = losses_.in_force(partition);
    const ReplicaShadow* leader = log_of_leader(partition);
    if (!leader || leader->high_watermark >= leader->end) return std::nullopt;
    const PartitionShadow& logs = *losses_.logs_of(partition);
    const auto has_all = [&](std::int32_t broker) {
        return logs.find(broker) && logs.find(broker)->end == leader->end;
    };
    if (!std::ranges::all_of(state->isr, has_all)) return std::nullopt;
    // "Recently" is measured by the wall clock of the leader.
    const bool has_gone_back =
        processes_.find(setup_.node_name(*state->leader)).has_clock_gone_back;
    for (const std::int32_t broker : state->replicas) {
        const ReplicaShadow* follower = logs.find(broker);
        const std::string name = setup_.node_name(broker);
        if (state->isr.contains(broker) || processes_.is_running(name) || !follower ||
            (follower->end < leader->high_watermark && !has_gone_back)) {
            continue;
        }
        return fmt::format(
            "{} stopped before it joined the ISR of {}, and holds the high watermark at {} until "
            "the next write",
            name, partition, leader->high_watermark);
    }
    return std::nullopt;
}

std::optional<std::string> StuckPartitions::excuse_for_low_stable_offset(std::string_view partition,
                                                                         std::int64_t next) const {
    const LossOracle::PartitionState* state = losses_.in_force(partition);
    if (!state || !state->leader) return std::nullopt;
    const auto damage = damage_at_leader(partition);
    if (damage && unread_markers_.has_led(partition, *state->leader)) {
        return *damage + ", which has read its log since, and may lack a marker";
    }
    const auto* difference = differences_.find(*losses_.logs_of(partition), *state->leader);
    if (!difference) return std::nullopt;
    // The last stable offset is the begin of that transaction, or the log start if that is higher.
    const ReplicaShadow* log = log_of_leader(partition);
    if (next > std::max(difference->end, log ? log->log_start : 0)) return std::nullopt;
    return fmt::format("{}, the leader of {}, may lack a marker: {}",
                       setup_.node_name(*state->leader), partition, to_string(difference->cause));
}

/// A leader takes the marker of its current epoch again only if the transaction is closed there.
/// Source: KIP-1228; KAFKA-19999.
std::optional<std::string> StuckPartitions::excuse_for_refused_marker(
    std::string_view partition) const {
    const auto* difference = differences_.first_in(partition);
    if (setup_.transaction_version < 2 || !difference ||
        difference->cause != UndetectedDivergence::Cause::kMissedMarker) {
        return std::nullopt;
    }
    return fmt::format("a replica of {} may refuse a repeated marker: {}", partition,
                       to_string(difference->cause));
}

/// A coordinator stores the times of assignments and of transactions by its wall clock, and acts
/// only after that time. Source: KAFKA-20266.
std::optional<std::string> StuckPartitions::excuse_for_late_coordinator(
    std::string_view log, std::string_view setting, sim::Duration late_by) const {
    const LossOracle::PartitionState* state = losses_.in_force(log);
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

const ReplicaShadow* StuckPartitions::log_of_leader(std::string_view partition) const {
    const LossOracle::PartitionState* state = losses_.in_force(partition);
    return state && state->leader ? losses_.logs_of(partition)->find(*state->leader) : nullptr;
}

std::optional<std::string> StuckPartitions::damage_at_leader(std::string_view partition) const {
    const LossOracle::PartitionState* state = losses_.in_force(partition);
    if (!state || !state->leader) return std::nullopt;
    const auto damaged = losses_.damaged_at(partition, *state->leader);
    if (!damaged) return std::nullopt;
    const std::string leader = setup_.node_name(*state->leader);
    return fmt::format("the record at {}@{} is damaged on the disk of its leader, {}", partition,
                       *damaged, leader);
}

}  // namespace assize::checkers
