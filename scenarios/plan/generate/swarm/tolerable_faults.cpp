#include "scenarios/plan/generate/swarm/tolerable_faults.h"

#include <algorithm>
#include <vector>

#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// With the swarm's short timeouts, a replica is back in the ISR this long after its fault ended.
constexpr sim::Duration kTimeToRejoin = 2500_ms;

/// The processes that a target can select.
struct Victims {
    std::int32_t brokers = 0;  // 0, 1, or 2 for several.
    bool has_voter = false;
};

Victims victims_of(const Target& target, const Plan& plan) {
    using enum format::TargetText::Kind;
    const auto is_combined = [](const auto& node) {
        return node.is_broker() && node.is_controller();
    };
    const bool combines = std::ranges::any_of(plan.cluster.nodes, is_combined);
    const bool has_zookeeper = plan.cluster.zookeepers > 0;
    const auto text = format::parse_target(target);
    switch (text ? text->kind : kNodes) {
        case kName:
            if (const auto node = format::parse_node_name(target))
                return {node->is_broker ? 1 : 0, combines || !node->is_broker};
            return {0, format::parse_zookeeper_name(target).has_value()};
        case kController: return {combines || has_zookeeper ? 1 : 0, !has_zookeeper};
        case kControllers: return {combines ? 2 : 0, true};
        case kZooKeepers:
        case kZooKeeperLeader:
        case kZooKeeperFollowers: return {0, true};
        case kLeader:
        case kNthLeader:
        case kFollower:
        case kCoordinator: return {1, combines};
        case kBrokers:
        case kFollowers:
        case kIsr: return {2, combines};
        case kNodes:
        case kRack: return {2, true};
        default: return {};
    }
}

sim::Duration earliest_start(const FaultPlan& fault) {
    const auto* time = std::get_if<AtTime>(&fault.begins);
    return time ? time->at : std::get<AtEvent>(fault.begins).since;
}

/// Returns true if the fault can keep a replica out of the ISR at some time in [from, to].
bool is_felt_between(const FaultPlan& fault, sim::Duration from, sim::Duration to) {
    const sim::Duration start = earliest_start(fault);
    return start <= to && (!fault.lasts || from <= start + *fault.lasts + kTimeToRejoin);
}

/// Returns true if a replica that leaves a small ISR stays eligible for an election (KIP-966).
bool keeps_second_candidate(const Plan& plan) {
    const auto& features = plan.cluster.features;
    const auto elr = features.find(model::metadata::kEligibleLeaderReplicasVersion);
    const auto needs_one = [](const model::config::Settings& config) {
        const auto minimum = config.find("min.insync.replicas");
        return minimum != config.end() && minimum->second == "1";
    };
    return plan.cluster.zookeepers == 0 && (elr == features.end() || elr->second > 0) &&
           !needs_one(plan.cluster.settings) &&
           std::ranges::none_of(plan.topics, needs_one, &TopicPlan::config);
}

/// Returns the target of a power loss or a wipe. Returns null for any other fault.
const Target* target_that_loses_data(const FaultAction& action) {
    if (const auto* wipe = std::get_if<fault::Wipe>(&action)) return &wipe->target;
    const auto* loss = std::get_if<fault::PowerLoss>(&action);
    return loss ? &loss->target : nullptr;
}

/// Returns how many replicas of a partition may lose their right to be elected through this fault.
/// An unclean shutdown always has that effect. Without an ELR, so has any absence from the ISR.
std::int32_t candidates_lost(FaultAction action, const Plan& plan) {
    const bool is_unclean =
        target_that_loses_data(action) || std::holds_alternative<fault::Crash>(action);
    const bool is_absence = kind_of(action).silences == model::Silences::kYes;
    if (!is_unclean && (!is_absence || keeps_second_candidate(plan))) return 0;
    std::int32_t lost = 0;
    for (const Target* target : references_of(action).all_targets())
        lost += victims_of(*target, plan).brokers;
    return lost;
}

/// Returns true if another copy probably survives the power loss or wipe of `target` in `fault`.
bool leaves_a_copy(const FaultPlan& fault, const Target& target, const Plan& plan) {
    const Victims victims = victims_of(target, plan);
    // Voters sync before they acknowledge, so only a wipe takes data from them. A majority of
    // voters has each record, but that majority may have only one other member.
    if (victims.has_voter && std::holds_alternative<fault::Wipe>(fault.action)) return false;
    // A lone KRaft controller is an exception, because it commits before it syncs.
    const auto is_controller = [](const auto& node) { return node.is_controller(); };
    if (victims.has_voter && std::ranges::count_if(plan.cluster.nodes, is_controller) == 1)
        return false;
    if (victims.brokers == 0) return true;
    std::int32_t replicas = 3;  // The internal topics have this many.
    for (const TopicPlan& topic : plan.topics)
        replicas = std::min<std::int32_t>(replicas, topic.replication_factor);
    std::int32_t lost = victims.brokers > 1 ? replicas : 1;
    const sim::Duration start = earliest_start(fault);
    // A fault without an end lasts until healing, when the brokers can return in any order.
    const sim::Duration end = fault.lasts ? start + *fault.lasts : plan.phases.faults;
    for (const FaultPlan& other : plan.faults) {
        if (&other != &fault && is_felt_between(other, start, end))
            lost += candidates_lost(other.action, plan);
    }
    return lost < replicas;
}

}  // namespace

void keep_faults_tolerable(Plan& plan) {
    std::vector<FaultPlan> restarts;
    for (FaultPlan& fault : plan.faults) {
        if (const Target* target = target_that_loses_data(fault.action)) {
            if (!leaves_a_copy(fault, *target, plan)) fault.action = fault::Crash{*target};
        } else if (auto* corrupt = std::get_if<fault::Corrupt>(&fault.action)) {
            // Nodes trust each other's messages, whereas a client can harm only its own records.
            corrupt->to = {"clients"};
        } else if (const auto* rot = std::get_if<fault::RotLog>(&fault.action)) {
            if (victims_of(rot->target, plan).brokers == 0) continue;
            // Nobody can read past a damaged record on a leader. Kafka removes such a record only
            // when it recovers the log after an unclean shutdown.
            restarts.push_back({.action = fault::Crash{rot->target},
                                .begins = AtTime{earliest_start(fault) + 300_ms},
                                .lasts = 100_ms,
                                .drawn = true});
        }
    }
    plan.faults.insert(plan.faults.end(), restarts.begin(), restarts.end());
}

}  // namespace assize::scenarios
