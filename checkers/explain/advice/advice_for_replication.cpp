#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/explain/advice/advice_row.h"
#include "checkers/explain/impact/impact_collector.h"

namespace assize::checkers::advice_rules {

// The advice for records that were lost, and for partitions that did not recover.

namespace {

/// With these values, a partition survives the loss of one broker and still accepts writes.
constexpr std::int32_t kReplicas = 3;
constexpr std::int32_t kInSync = 2;

using Brokers = LossOracle::Brokers;

void propose_replicas(Situation& run, const std::set<std::string>& topics) {
    for (const TopicSetup* topic : run.topics(topics)) {
        if (topic->replication_factor < kReplicas)
            run.propose("topic " + topic->name, topic->replication_factor, kReplicas);
    }
}

void propose_reassignment(Situation& run, std::string_view partition, const Brokers& present,
                          const Brokers& proposed) {
    run.propose(fmt::format("topic {}", topic_of(partition)),
                fmt::format("[{}]", fmt::join(present, ", ")),
                fmt::format("[{}]", fmt::join(proposed, ", ")));
}

/// Returns the losses in which faults hit every electable replica. Internal topics are left out.
std::vector<const Loss*> losses_by_faults(const Situation& run) {
    std::vector<const Loss*> found;
    for (const Loss& loss : run.state.losses().losses()) {
        if (loss.cause == Loss::Cause::kAllLost &&
            run.affected.lost.topics.contains(std::string(topic_of(loss.partition))))
            found.push_back(&loss);
    }
    return found;
}

/// Returns true if the partition had enough replicas, but faults destroyed the records on all
/// replicas at once.
bool was_lost_everywhere(const Situation& run, const std::string& partition) {
    const LossOracle& losses = run.state.losses();
    const LossOracle::PartitionState* state = losses.in_force(partition);
    const PartitionShadow* logs = losses.logs_of(partition);
    if (!state || !logs || std::ssize(state->replicas) < kReplicas) return false;
    const auto was_affected = [&](std::int32_t broker) {
        return run.state.white_box().damage().fired_at(*logs, broker) > 0;
    };
    const auto affected_all = [&](const Loss& loss) {
        return loss.is_in(partition) && loss.affected.size() >= state->replicas.size();
    };
    return std::ranges::any_of(losses.losses(), affected_all) ||
           (losses.may_be_gone_from(partition) &&
            std::ranges::all_of(state->replicas, was_affected));
}

/// Returns true if records were lost because of a Kafka bug. Such a bug has its own workaround.
bool is_lost_by_bug(const Situation& run) {
    return std::ranges::any_of(run.verdict.run_impact.impacts, [&](const ImpactTotal& each) {
        const PropertyVerdict* property = run.verdict.find(each.property);
        return each.impact == Impact::kLost && property && property->caveat &&
               property->caveat->kind == CaveatKind::kKafkaBug;
    });
}

/// Returns the topics that lost a record because too few replicas had the record.
std::set<std::string> lost_with_few_copies(const Situation& run) {
    const state::Ledger& ledger = run.state.ledger();
    std::set<std::uint32_t> partitions;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        for (std::uint32_t number = 0; number < ledger.sends().of(producer).size(); ++number) {
            if (!ledger.record_index().is_lost({producer, number})) continue;
            for (const auto& location : ledger.record_index().locations_of({producer, number})) {
                if (location.written == state::kNoNumber) continue;
                // Use the min.insync.replicas that applied at the acknowledgement, because the
                // setting may have been raised during the run.
                const sim::EventId ended = ledger.sends().at({producer, number}).ended;
                if (run.impacts.min_isr_at(ledger.partition_name(location.partition), ended) <
                    kInSync)
                    partitions.insert(location.partition);
            }
        }
    }
    std::set<std::string> topics;
    for (const std::uint32_t partition : partitions) {
        const std::string& name = ledger.partition_name(partition);
        if (!was_lost_everywhere(run, name)) topics.emplace(topic_of(name));
    }
    return topics;
}

void acks_for_lost(Situation& run) {
    for (const ProducerSetup* producer : run.producers(run.affected.lost.producers)) {
        if (producer->acks >= 0) run.propose(producer->name, producer->acks, "all");
    }
}

void unclean_election(Situation& run) {
    std::set<std::string> elected;
    for (const PartitionOutage& outage : run.verdict.run_impact.outages) {
        if (outage.unclean_elections > 0) elected.emplace(topic_of(outage.partition));
    }
    for (const TopicSetup* topic : run.topics(run.affected.lost.topics)) {
        if (topic->unclean_leader_election && elected.contains(topic->name))
            run.propose("topic " + topic->name, "true", "false");
    }
}

void replicas_in_other_racks(Situation& run) {
    for (const Loss* loss : losses_by_faults(run)) {
        const LossOracle::PartitionState* state = run.state.losses().in_force(loss->partition);
        if (!state) continue;
        std::set<std::string> racks;
        for (const NodeSetup& node : run.setup.nodes) {
            if (state->replicas.contains(node.id)) racks.insert(node.rack);
        }
        if (racks.size() != 1 || racks.contains("")) continue;
        // Keep at least one replica. Replace the others with brokers from other racks, starting
        // with the last replica.
        Brokers proposed = state->replicas, replaceable = state->replicas;
        for (const NodeSetup& node : run.setup.nodes) {
            if (!node.is_broker || replaceable.size() < 2 || !racks.insert(node.rack).second)
                continue;
            proposed.erase(replaceable.extract(*replaceable.rbegin()).value());
            proposed.insert(node.id);
        }
        if (proposed != state->replicas)
            propose_reassignment(run, loss->partition, state->replicas, proposed);
    }
}

void replicas_on_running_brokers(Situation& run) {
    const auto runs = [&](std::int32_t broker) { return run.state.is_running(broker); };
    for (const std::string& partition : run.state.partitions()) {
        const LossOracle::PartitionState* state = run.state.losses().in_force(partition);
        if (!state || std::ranges::any_of(state->replicas, runs)) continue;
        Brokers proposed;
        for (const NodeSetup& node : run.setup.nodes) {
            if (node.is_broker && runs(node.id) && proposed.size() < state->replicas.size())
                proposed.insert(node.id);
        }
        if (proposed.size() == state->replicas.size())
            propose_reassignment(run, partition, state->replicas, proposed);
    }
}

void replication_factor_for_lost(Situation& run) {
    if (!is_lost_by_bug(run)) propose_replicas(run, run.affected.lost.topics);
}

void replication_factor_for_stuck(Situation& run) {
    // An extra replica helps only if the partition has no leader and an election is possible.
    if (!run.state.has_quorum() || run.state.white_box().metadata_lost()) return;
    std::set<std::string> topics;
    for (const PartitionOutage& outage : run.verdict.run_impact.outages) {
        const LossOracle::PartitionState* state = run.state.losses().in_force(outage.partition);
        if (state && !(state->leader && run.state.is_running(*state->leader)))
            topics.emplace(topic_of(outage.partition));
    }
    propose_replicas(run, topics);
}

void min_insync_replicas(Situation& run) {
    if (is_lost_by_bug(run)) return;
    for (const TopicSetup* topic : run.topics(lost_with_few_copies(run))) {
        if (topic->min_insync_replicas < kInSync)
            run.propose("topic " + topic->name, topic->min_insync_replicas, kInSync);
    }
}

/// With ELR, a replica can still be elected if it left the ISR while the ISR was smaller than
/// min.insync.replicas (KIP-966).
void eligible_leader_replicas(Situation& run) {
    const auto concerns_election = [](const Loss& loss) {
        return loss.cause == Loss::Cause::kAllLost || loss.cause == Loss::Cause::kUncleanElection;
    };
    if (run.setup.elr || run.setup.has_zookeeper() ||
        std::ranges::none_of(run.state.losses().losses(), concerns_election))
        return;
    run.propose("cluster", "0", "1");
}

void flush_messages(Situation& run) {
    std::set<std::string> topics;
    for (const Loss* loss : losses_by_faults(run)) {
        if (run.is_by_power_loss(*loss)) topics.emplace(topic_of(loss->partition));
    }
    for (const TopicSetup* topic : run.topics(topics)) {
        const auto& count = topic->flush_messages;
        if (count != 1)
            run.propose("topic " + topic->name, count ? ValueText(*count) : "unlimited", "1");
    }
}

constexpr auto kReplicationRows = std::to_array<AdviceRow>({
    // --- Lost records: they were acknowledged but are not in any log.
    {Impact::kLost, Property::kAckedSurvives, "acks", acks_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "unclean.leader.election.enable", unclean_election},
    {Impact::kLost, Property::kAckedSurvives, "replicas", replicas_in_other_racks},
    {Impact::kLost, Property::kAckedSurvives, "replication.factor", replication_factor_for_lost},
    {Impact::kLost, Property::kAckedSurvives, "min.insync.replicas", min_insync_replicas},
    {Impact::kLost, Property::kAckedSurvives, "eligible.leader.replicas.version",
     eligible_leader_replicas},
    {Impact::kLost, Property::kAckedSurvives, "flush.messages", flush_messages},

    // --- Stuck.
    {Impact::kStuck, Property::kClusterRecovers, "replication.factor",
     replication_factor_for_stuck},
    {Impact::kStuck, Property::kClusterRecovers, "replicas", replicas_on_running_brokers},
});

}  // namespace

std::span<const AdviceRow> replication_rows() {
    return kReplicationRows;
}

}  // namespace assize::checkers::advice_rules
