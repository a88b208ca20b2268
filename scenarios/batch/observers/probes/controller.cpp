#include <algorithm>
#include <utility>

#include "model/facts.h"
#include "scenarios/batch/observers/probes/rule.h"

namespace assize::scenarios::probes {

namespace {

bool has(const std::vector<std::int32_t>& brokers, std::int32_t broker) {
    return std::ranges::find(brokers, broker) != brokers.end();
}

bool is_elected_from_elr(const model::PartitionChanged& fact, const sim::Event& event,
                         const ProbeState& probe_state) {
    const auto name = subject_of(event, "leader_epoch");
    if (!fact.leader_elected || fact.unclean || !fact.leader || !name) return false;
    const ProbeState::Partition& before = probe_state.partitions.at(*name);
    return has(before.elr, *fact.leader) && !has(before.isr, *fact.leader);
}

constexpr Rule kControllerRules[]{
    rule<model::PartitionChanged>(
        "controller.isr-of-one", "the ISR of a replicated partition had only one member",
        [](const auto& fact) { return fact.isr.size() == 1 && fact.replicas.size() > 1; }),
    rule<model::PartitionChanged>("controller.no-leader", "a partition had no leader",
                                  [](const auto& fact) { return !fact.leader; }),
    rule<model::PartitionChanged>("controller.unclean-election",
                                  "a replica was elected that was neither in sync nor eligible",
                                  [](const auto& fact) { return fact.unclean; }),
    rule<model::PartitionChanged>(
        "controller.election-from-elr",
        "a leader was elected from the eligible leader replicas, outside of the ISR (KIP-966)",
        [](const auto& fact, const sim::Event& event, const ProbeState& probe_state) {
            return is_elected_from_elr(fact, event, probe_state);
        }),
    rule<model::PartitionChanged>(
        "controller.unclean-shutdown",
        "a broker that returned after an unclean shutdown was removed from an ISR (KIP-966)",
        [](const auto& fact) { return fact.reason == "unclean_shutdown"; }),
    rule<model::PartitionChanged>(
        "controller.preferred-leader-restored",
        "the controller moved a leadership back to the preferred replica",
        [](const auto& fact) { return fact.leader_elected && fact.reason == "leader_imbalance"; }),
    rule<model::ControllerActivated>(
        "controller.two-active",
        "a controller became active while another one did not know that it was replaced",
        [](const auto&, const sim::Event&, const ProbeState& probe_state) {
            return !probe_state.active_controllers.empty();
        }),
    rule<model::ControllerResigned>(
        "controller.decisions-reverted",
        "a controller resigned with decisions that were not committed",
        [](const auto& fact) { return fact.committed_end < fact.decided_end; }),
    rule<model::KraftElectionWon>(
        "controller.epoch-without-leader", "an epoch of the metadata quorum ended without a leader",
        [](const auto& fact, const sim::Event&, const ProbeState& probe_state) {
            return !fact.pre_vote && fact.epoch > probe_state.metadata_epoch + 1;
        }),
    rule<model::KraftStateChanged>(
        "controller.quorum-unreachable",
        "the leader of the metadata quorum resigned, because no majority fetched from it",
        [](const auto& fact) { return fact.reason == model::KraftReason::kQuorumUnreachable; }),
    rule<model::KraftVoteAnswered>(
        "controller.vote-rejected-for-log",
        "a voter rejected a candidate whose log ended before its own",
        [](const auto& fact) {
            return !fact.granted && std::pair(fact.candidate_last_epoch, fact.candidate_log_end) <
                                        std::pair(fact.own_last_epoch, fact.own_log_end);
        }),
    rule<model::KraftSnapshotCreated>("controller.snapshot-fetched",
                                      "a node fetched a snapshot of the metadata",
                                      [](const auto& fact) { return fact.fetched; }),
};

}  // namespace

std::span<const Rule> controller_rules() {
    return kControllerRules;
}

}  // namespace assize::scenarios::probes
