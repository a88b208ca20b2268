#include "checkers/properties/liveness/cluster_recovers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "checkers/caveats/stuck_partitions.h"
#include "checkers/core/witness.h"
#include "checkers/properties/loss_witness.h"

namespace assize::checkers {

namespace {

bool is_down(std::int32_t id, const Contract& contract) {
    return !contract.processes().is_running(contract.setup().node_name(id));
}

/// Returns a text such as "orders-0 has no leader: both members of ISR and ELR are down (...)".
std::optional<std::string> excuse_of(const std::string& partition,
                                     const LossOracle::PartitionState& state,
                                     const Contract& contract) {
    std::vector<std::string> names;
    for (const std::int32_t broker : state.eligible()) {
        if (!is_down(broker, contract)) return std::nullopt;
        names.push_back(contract.setup().node_name(broker));
    }
    if (names.empty()) return fmt::format("{} has no leader: ISR and ELR are empty", partition);
    const std::string who = names.size() == 1   ? "the only member of ISR and ELR is"
                            : names.size() == 2 ? "both members of ISR and ELR are"
                                                : "all members of ISR and ELR are";
    return fmt::format("{} has no leader: {} down ({})", partition, who, fmt::join(names, " "));
}

}  // namespace

void ClusterRecovers::on_event(const Events& event) {
    if (event.as<model::FaultBegan>()) {
        faults_ += 1;
        last_fault_ = event.id;
    } else if (const auto* phase = event.as<model::PhaseBegan>()) {
        if (phase->phase == model::Phase::kHealing) {
            healing_ = Healing{.began_at = event.id, .began = event.at};
        }
    } else if (const auto* ended = event.as<model::HealingEnded>()) {
        if (!healing_) healing_ = Healing{.began_at = event.id, .began = event.at};
        healing_->ended_at = event.id;
        healing_->ended = event.at;
        healing_->whole = ended->whole;
        healing_->lacks = ended->lacks;
        const std::vector<LeaderlessPartition> unled = this->unled(contract_);
        for (const LeaderlessPartition& each : unled) healing_->unled.insert(each.partition);
        if (ended->whole) return;
        healing_->excuse = leaderless_excuse(unled, contract_);
        if (!healing_->excuse) healing_->excuse = lagging_excuse(contract_);
    } else {
        stuck_.on_event(event);
    }
}

/// Returns the partitions without a running leader, according to the metadata.
std::vector<ClusterRecovers::LeaderlessPartition> ClusterRecovers::unled(
    const Contract& contract) const {
    std::vector<LeaderlessPartition> unled;
    for (const TopicSetup& topic : contract.setup().topics) {
        for (std::string& name : contract.setup().partitions_of(topic.name)) {
            const LossOracle::PartitionState* state = contract.losses().in_force(name);
            if (!state || (state->leader && !is_down(*state->leader, contract))) continue;
            unled.push_back({std::move(name), state});
        }
    }
    return unled;
}

/// Returns the reason why the cluster cannot recover, or nothing if any missing part has none.
std::optional<std::string> ClusterRecovers::excuse(const std::vector<LeaderlessPartition>& unled,
                                                   const Contract& contract) const {
    const auto& nodes = contract.setup().nodes;
    const auto voters = std::ranges::count(nodes, true, &NodeSetup::is_voter);
    const auto down = std::ranges::count_if(
        nodes, [&](const NodeSetup& node) { return node.is_voter && is_down(node.id, contract); });
    if (voters > 0 && (voters - down) * 2 <= voters) {
        return fmt::format("no majority of controllers: {} of {} are down", down, voters);
    }
    auto why = unled.empty() ? healing_->excuse : leaderless_excuse(unled, contract);
    return why ? why : stuck_.excuse(contract);
}

/// Returns the reason why partitions have no leader, if each has one.
std::optional<std::string> ClusterRecovers::leaderless_excuse(
    const std::vector<LeaderlessPartition>& unled, const Contract& contract) const {
    std::optional<std::string> first;
    const sim::Duration waited = healing_->ended - healing_->began;
    for (const LeaderlessPartition& each : unled) {
        auto excuse = excuse_of(each.partition, *each.state, contract);
        if (!excuse)
            excuse = contract.stuck_partitions().excuse_for_missing_leader(each.partition, waited);
        if (!excuse) return std::nullopt;
        if (!first) first = excuse;
    }
    return first;
}

/// Returns the reason why running replicas are not in sync, if each such partition has one, or why
/// a reassignment does not end.
std::optional<std::string> ClusterRecovers::lagging_excuse(const Contract& contract) {
    std::optional<std::string> first;
    for (const TopicSetup& topic : contract.setup().topics) {
        for (const std::string& name : contract.setup().partitions_of(topic.name)) {
            const LossOracle::PartitionState* state = contract.losses().in_force(name);
            const bool is_whole =
                !state || std::ranges::all_of(state->replicas, [&](std::int32_t replica) {
                    return state->isr.contains(replica) || is_down(replica, contract);
                });
            auto excuse = is_whole
                              ? contract.stuck_partitions().excuse_for_endless_reassignment(name)
                              : contract.stuck_partitions().excuse_for_lagging_replicas(name);
            if (!excuse && !is_whole) return std::nullopt;
            if (!first) first = std::move(excuse);
        }
    }
    return first;
}

/// Describes the missing parts. Lists the partitions if they have no leader.
void ClusterRecovers::blame(const std::vector<LeaderlessPartition>& unled,
                            PropertyVerdict& verdict) const {
    std::vector<std::string> names;
    for (const LeaderlessPartition& each : unled) {
        names.push_back(each.partition);
        const std::int32_t epoch = each.state->leader_epoch;
        if (verdict.witness.size() + 3 < kMaxWitness) {
            verdict.witness.push_back(
                {each.state->decided_at, "the last decision on " + each.partition});
        }
        verdict.subjects.push_back({"leader_epoch", each.partition, epoch, epoch + 1});
    }
    std::string lacks = healing_->lacks;
    if (lacks.empty() && !names.empty()) {
        lacks = fmt::format("there is no leader of {}", fmt::join(names, ", "));
    }
    verdict.cases = std::max<std::int64_t>(1, static_cast<std::int64_t>(unled.size()));
    verdict.summary = "the cluster did not recover: " + lacks;
    verdict.expected = fmt::format("a recovery of the cluster after {}, when healing began",
                                   in_ms(healing_->began));
    verdict.observed = fmt::format("at {}: {}", in_ms(healing_->ended), lacks);
    verdict.witness.push_back({last_fault_, "the last fault"});
    verdict.witness.push_back({healing_->began_at, "the healing begins"});
    verdict.witness.push_back({*healing_->ended_at, "violated here"});
    keep_few(verdict.witness);
}

PropertyVerdict ClusterRecovers::finish(const Contract& contract) {
    const Guarantee guarantee = contract.of(Property::kClusterRecovers);
    PropertyVerdict verdict{.name = std::string(to_string(Property::kClusterRecovers)),
                            .promise = guarantee.promise,
                            .reason = guarantee.reason,
                            .status = Status::kVacuous};
    verdict.exposure = {{"faults", faults_}};
    if (!healing_) return verdict;
    if (!healing_->ended_at) {
        verdict.status = Status::kUndecided;
        verdict.summary = "the run ended before the cluster could recover";
        verdict.expected = "the end of healing";
        verdict.observed = "none";
        return verdict;
    }
    std::vector<LeaderlessPartition> unled = this->unled(contract);
    // A broker that stays down can be elected later, until its session has expired.
    std::erase_if(unled, [&](const LeaderlessPartition& each) {
        return each.state->leader && !healing_->unled.contains(each.partition);
    });
    if (healing_->whole && unled.empty()) {
        if (faults_ > 0) verdict.status = Status::kHeld;
        return verdict;
    }
    blame(unled, verdict);
    verdict.status = Status::kViolated;
    if (auto excuse = this->excuse(unled, contract)) {
        verdict.status = Status::kUndecided;
        verdict.promise = Promise::kNone;
        verdict.reason = std::move(*excuse);
        verdict.witness.back().role = "not recovered";
    }
    return verdict;
}

}  // namespace assize::checkers
