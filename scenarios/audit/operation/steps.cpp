#include "scenarios/audit/operation/steps.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/containers.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit {

namespace {

using PartitionOfCluster = ClusterState::Partition;
using ReplicaRole = Placement::Replica::Role;

std::int32_t count_ids(const BrokerIds& ids) {
    return static_cast<std::int32_t>(ids.size());
}

std::int32_t count_without(const BrokerIds& ids, const BrokerIds& others) {
    return static_cast<std::int32_t>(
        std::ranges::count_if(ids, [&](std::int32_t id) { return !sim::contains(others, id); }));
}

BrokerIds joined(BrokerIds ids, const BrokerIds& more) {
    std::ranges::copy(without(more, ids), std::back_inserter(ids));
    return ids;
}

/// Returns the voters that are left if `stopped` are down. Voters of unknown state count if
/// `unknown` is kInSync.
Risk quorum_without(const BrokerIds& stopped, const ClusterState& state,
                    ClusterState::Node::Vote unknown) {
    using enum ClusterState::Node::Vote;
    Risk risk{Risk::Kind::kQuorum, std::nullopt};
    std::int32_t voters = 0;
    for (const auto& [id, node] : state.nodes) {
        const auto vote = node.vote == kUnknown ? unknown : node.vote;
        voters += vote != kNone;
        risk.left += vote == kInSync && !sim::contains(stopped, id);
        if (vote == kOut) risk.nodes.push_back(id);
    }
    risk.needed = voters == 0 ? 0 : voters / 2 + 1;
    return risk;
}

bool stops_voter(const BrokerIds& stopped, const ClusterState& state) {
    return std::ranges::any_of(stopped, [&](std::int32_t id) {
        using enum ClusterState::Node::Vote;
        return state.nodes.at(id).vote == kInSync || state.nodes.at(id).vote == kUnknown;
    });
}

/// Returns the member of the ELR that leads if the whole ISR is among `stopped`, or null.
const std::int32_t* eligible_leader(const PartitionOfCluster& partition, const BrokerIds& stopped,
                                    const ClusterState& state) {
    return sim::find_where(partition.replicas, [&](std::int32_t id) {
        return sim::contains(partition.elr, id) && !sim::contains(stopped, id) &&
               state.nodes.at(id).is_running;
    });
}

/// Returns the risk for a partition with these replicas and this ISR if `stopped` are down.
std::optional<Risk> risk_of_stop(const BrokerIds& stopped, std::uint32_t index,
                                 const BrokerIds& replicas, const BrokerIds& isr,
                                 const ClusterState& state) {
    const PartitionOfCluster& partition = state.partitions[index];
    std::int32_t left = count_without(isr, stopped);
    const std::int32_t needed = state.min_isr_of(partition, replicas.size());
    if (left == count_ids(isr) || left >= needed) return std::nullopt;
    if (left == 0 && eligible_leader(partition, stopped, state)) left = 1;
    return Risk{left == 0 ? Risk::Kind::kOffline : Risk::Kind::kBelowMinIsr, index,
                without(replicas, isr), left, needed};
}

std::map<std::int32_t, std::vector<std::uint32_t>> partitions_by_broker(const ClusterState& state) {
    std::map<std::int32_t, std::vector<std::uint32_t>> partitions;
    for (std::uint32_t index = 0; index < state.partitions.size(); ++index) {
        for (const std::int32_t id : state.partitions[index].replicas)
            partitions[id].push_back(index);
    }
    return partitions;
}

class StepCalculator {
public:
    StepCalculator(const Operation& operation, const ClusterState& before)
        : operation_(operation), result_{.after = before}, racks_(before.count_racks()) {}

    Steps calculate() && {
        const bool has_stops = !operation_.removed.empty() || !operation_.restarts.empty();
        has_steps_ = has_stops || !operation_.moves.empty();
        add_present();
        if (!operation_.moves.empty()) add_reassignment();
        if (has_stops) by_broker_ = partitions_by_broker(state_);
        if (!operation_.removed.empty()) add_removal();
        for (const BrokerIds& nodes : operation_.restarts)
            add_stop(OperationStep::Kind::kRestart, nodes);
        for (OperationStep& step : result_.steps) sim::stable_sort(step.risks, {}, &Risk::kind);
        for (auto& [placement, members] : groups_)
            result_.groups.push_back({placement, std::move(members)});
        sim::stable_sort(result_.groups, {},
                         [](const PlacementGroup& each) { return each.members[0].step; });
        if (has_stops && !state_.topics_without_state.empty()) {
            ask(
                fmt::format("Add the output of kafka-topics --describe for all partitions, such as "
                            "those of {}.",
                            state_.topics_without_state.front()));
        }
        return std::move(result_);
    }

private:
    OperationStep& step() { return result_.steps.back(); }
    void ask(std::string question) { result_.questions.insert(std::move(question)); }

    /// Requires: The racks of the replicas are known.
    std::int32_t count_outside_fullest_rack(const BrokerIds& replicas) const {
        const auto rack_of = [&](std::int32_t id) -> const auto& {
            return state_.nodes.at(id).rack;
        };
        std::ptrdiff_t most = 0;
        for (const std::int32_t id : replicas)
            most = std::max(most, std::ranges::count(replicas, rack_of(id), rack_of));
        return count_ids(replicas) - static_cast<std::int32_t>(most);
    }

    BrokerIds stopped_among(BrokerIds ids) const {
        std::erase_if(ids, [&](std::int32_t id) { return state_.nodes.at(id).is_running; });
        return ids;
    }

    bool has_unknown_rack(const BrokerIds& replicas) const {
        return std::ranges::any_of(replicas, [&](auto id) { return !state_.nodes.at(id).rack; });
    }

    bool is_in_one_rack(const BrokerIds& replicas) const {
        return racks_ > 1 && replicas.size() > 1 && !has_unknown_rack(replicas) &&
               count_outside_fullest_rack(replicas) == 0 && state_.nodes.at(replicas[0]).rack != "";
    }

    /// Before an operation, only the present outages count. Its steps show the other weaknesses.
    void add_present() {
        using enum Risk::Kind;
        std::vector<Risk>& risks =
            result_.steps.emplace_back(OperationStep{OperationStep::Kind::kNow}).risks;
        Risk quorum = quorum_without({}, state_, ClusterState::Node::Vote::kInSync);
        if (quorum.left < quorum.needed) risks.push_back(std::move(quorum));
        std::vector<bool> is_moved(state_.partitions.size());
        for (const Operation::Move& move : operation_.moves) is_moved[move.partition] = true;
        for (std::uint32_t index = 0; index < state_.partitions.size(); ++index) {
            const PartitionOfCluster& each = state_.partitions[index];
            const std::int32_t left = count_ids(each.isr);
            const std::int32_t needed = state_.min_isr_of(each, each.replicas.size());
            const bool is_short = left < count_ids(each.replicas) - count_ids(each.adding);
            if (left < needed || (!has_steps_ && left == needed && is_short)) {
                const auto kind = left == 0       ? kOffline
                                  : left < needed ? kBelowMinIsr
                                                  : kOneMoreFault;
                risks.push_back({kind, index, without(each.replicas, each.isr), left, needed});
            }
            if (is_short && left > 0 && !state_.topics[each.topic].min_isr) has_unknown_min_isr();
            if (!each.adding.empty() && each.leader && !is_moved[index]) {
                BrokerIds awaited = stopped_among(each.adding);
                if (!awaited.empty()) risks.push_back({kStuck, index, std::move(awaited), left});
            }
            if (!has_steps_ && is_in_one_rack(each.replicas))
                risks.push_back({kOneRack, index, each.replicas});
        }
    }

    /// Counts a partition whose ISR the step changes, and adds it to its group.
    void add_to_group(std::uint32_t index, const BrokerIds& replicas, const auto& role_of) {
        using enum Placement::Replica::Sync;
        const PartitionOfCluster& partition = state_.partitions[index];
        const ClusterState::Topic& topic = state_.topics[partition.topic];
        step().partitions += 1;
        if (!topic.min_isr) has_unknown_min_isr();
        if (!partition.leader) return;
        placement_.replicas.clear();
        for (const std::int32_t id : replicas) {
            const auto sync = sim::contains(partition.isr, id) ? kInSync
                              : state_.nodes.at(id).is_running ? kBehind
                                                               : kDown;
            placement_.replicas.push_back({sync, role_of(id)});
        }
        std::ranges::sort(placement_.replicas);
        placement_.min_isr = topic.min_isr;
        placement_.is_unclean = topic.is_unclean;
        groups_[placement_].push_back(
            {static_cast<std::uint32_t>(result_.steps.size() - 1), index});
    }

    void has_unknown_min_isr() {
        if (std::exchange(has_asked_for_min_isr_, true)) return;
        ask("Pass a broker's server.properties, because the descriptions of some topics do not "
            "show min.insync.replicas.");
    }

    void add_reassignment() {
        result_.steps.push_back({OperationStep::Kind::kReassign});
        for (const Operation::Move& move : operation_.moves)
            add_move(move.partition, move.replicas);
        if (!operation_.throttle || step().unknown_sizes > 0) return;
        std::int64_t most = 0;
        for (const auto& [id, bytes] : step().traffic)
            most = std::max({most, bytes.sent, bytes.received});
        step().seconds = most / *operation_.throttle + (most % *operation_.throttle > 0);
    }

    void add_move(std::uint32_t index, const BrokerIds& target) {
        PartitionOfCluster& partition = state_.partitions[index];
        const BrokerIds original = without(partition.replicas, partition.adding);
        const BrokerIds joining = without(without(target, original), partition.isr);
        const BrokerIds leaving = without(partition.replicas, target);
        if (joining.empty() && leaving.empty()) {
            partition.replicas = target;
            return;
        }
        add_risks_of_target(index, original, target);
        const BrokerIds stopped = stopped_among(joining);
        // With ZooKeeper, Kafka rejects such a move. Source: KafkaController.validateReplicas.
        if (state_.has_zookeeper && !stopped.empty()) {
            add_stuck_move(index, stopped);
            return;
        }
        const BrokerIds during = joined(target, leaving);
        add_to_group(index, during, [&](std::int32_t id) {
            return sim::contains(joining, id)   ? ReplicaRole::kJoins
                   : sim::contains(leaving, id) ? ReplicaRole::kLeaves
                                                : ReplicaRole::kStays;
        });
        const bool is_stuck = add_risk_of_waiting(index, target, joining, leaving, stopped);
        BrokerIds isr = partition.isr;
        for (const std::int32_t id : joining) {
            if (!partition.leader || !state_.nodes.at(id).is_running) continue;
            isr.push_back(id);
            step().unknown_sizes += !partition.bytes;
            step().traffic[*partition.leader].sent += partition.bytes.value_or(0);
            step().traffic[id].received += partition.bytes.value_or(0);
        }
        if (!is_stuck) isr = without(isr, leaving);
        add_risk_of_small_isr(index, during, is_stuck ? during : target, isr);
        if (!is_stuck) add_bugs_of_removal(index, leaving, isr, target);
        partition.adding = is_stuck ? without(joining, isr) : BrokerIds();
        partition.removing.clear();  // A move that is stuck removes no replica in a later step.
        partition.replicas = is_stuck ? during : target;
        set_isr(partition, std::move(isr));
    }

    void set_isr(PartitionOfCluster& partition, BrokerIds isr) const {
        partition.isr = std::move(isr);
        partition.leader = partition.isr.empty() ? std::nullopt : std::optional(partition.isr[0]);
        if (count_ids(partition.isr) >= state_.min_isr_of(partition, partition.replicas.size()))
            partition.elr.clear();
    }

    void add_risks_of_target(std::uint32_t index, const BrokerIds& original,
                             const BrokerIds& target) {
        if (target.size() < original.size()) {
            step().risks.push_back({Risk::Kind::kFewerReplicas, index, target, count_ids(target),
                                    count_ids(original)});
        }
        if (is_in_one_rack(target)) {
            step().risks.push_back({Risk::Kind::kOneRack, index, target});
        } else if (!has_unknown_rack(target) && !has_unknown_rack(original)) {
            const std::int32_t left = count_outside_fullest_rack(target);
            const std::int32_t needed = state_.min_isr_of(state_.partitions[index], target.size());
            if (left < needed && count_outside_fullest_rack(original) >= needed)
                step().risks.push_back({Risk::Kind::kFewerRacks, index, target, left, needed});
        } else if (target.size() > 1) {
            ask("Give the rack of each broker with --racks, or pass the output of kafka-cluster "
                "list-endpoints.");
        }
    }

    /// Returns true if the move never ends. `awaited` has the joining brokers that are stopped.
    /// Source: PartitionReassignmentReplicas.maybeCompleteReassignment;
    /// KafkaController.isReassignmentComplete.
    bool add_risk_of_waiting(std::uint32_t index, const BrokerIds& target, const BrokerIds& joining,
                             const BrokerIds& leaving, BrokerIds awaited) {
        const PartitionOfCluster& partition = state_.partitions[index];
        const BrokerIds behind = without(without(target, joining), partition.isr);
        const auto& release = state_.release;
        const bool has_old_rule = release >= KafkaVersion{3, 8} && release < KafkaVersion{4, 3};
        const bool awaits_all = state_.has_zookeeper || target.size() < partition.replicas.size();
        if (awaits_all || has_old_rule) awaited = joined(awaited, behind);
        if (!behind.empty() && !awaits_all && (has_old_rule || !release))
            result_.bugs[kMoveWaitsForKeptReplica].push_back(index);
        if (!behind.empty() && !awaits_all && !release) {
            ask("Use --bootstrap-server or a file that names your release, because a move keeps a "
                "replica that is not in sync.");
        }
        const bool is_endless = !state_.has_zookeeper &&
                                count_without(target, partition.replicas) == 0 &&
                                count_without(partition.adding, target) > 0;
        if (is_endless) result_.bugs["endless-reassignment"].push_back(index);
        const BrokerIds dropped = without(partition.adding, target);
        if (state_.has_zookeeper && partition.leader && count_without(partition.isr, dropped) == 0)
            result_.bugs["reassignment-drops-isr"].push_back(index);
        const bool keeps_isr = !joining.empty() || count_without(partition.isr, leaving) > 0;
        if (awaited.empty() && partition.leader && keeps_isr && !is_endless) return false;
        add_stuck_move(index, awaited);
        return true;
    }

    void add_stuck_move(std::uint32_t index, const BrokerIds& awaited) {
        step().risks.push_back(
            {Risk::Kind::kStuck, index, awaited, count_ids(state_.partitions[index].isr)});
    }

    /// New replicas raise the minimum ISR before they are in sync, if there were fewer replicas
    /// than min.insync.replicas.
    void add_risk_of_small_isr(std::uint32_t index, const BrokerIds& during, const BrokerIds& after,
                               const BrokerIds& isr_after) {
        const PartitionOfCluster& partition = state_.partitions[index];
        const std::int32_t before = count_ids(partition.isr);
        const std::int32_t needed_during = state_.min_isr_of(partition, during.size());
        const std::int32_t needed_after = state_.min_isr_of(partition, after.size());
        const bool was_writable = before >= state_.min_isr_of(partition, partition.replicas.size());
        step().without_margin += before == needed_during;
        if (count_ids(isr_after) < needed_after &&
            (was_writable || count_ids(isr_after) < before)) {
            step().risks.push_back({Risk::Kind::kBelowMinIsr, index, without(after, isr_after),
                                    count_ids(isr_after), needed_after});
        } else if (was_writable && before < needed_during) {
            step().risks.push_back({Risk::Kind::kBelowMinIsr, index,
                                    without(partition.replicas, partition.isr), before,
                                    needed_during, true});
        }
    }

    void add_bugs_of_removal(std::uint32_t index, const BrokerIds& leaving, const BrokerIds& isr,
                             const BrokerIds& target) {
        const PartitionOfCluster& partition = state_.partitions[index];
        if (count_without(leaving, joined(partition.isr, partition.elr)) == count_ids(leaving))
            return;
        if (state_.has_zookeeper) result_.bugs["removed-replica-stays-in-isr"].push_back(index);
        if (state_.has_eligible_leaders &&
            count_ids(isr) < state_.min_isr_of(partition, target.size()))
            result_.bugs["removed-replica-stays-eligible"].push_back(index);
    }

    /// Returns the partitions that have a replica on the nodes.
    std::vector<std::uint32_t> add_stop(OperationStep::Kind kind, const BrokerIds& nodes) {
        std::vector<std::uint32_t> partitions;
        for (const std::int32_t id : nodes)
            std::ranges::copy(sim::value_or_empty(by_broker_, id), std::back_inserter(partitions));
        std::ranges::sort(partitions);
        partitions.erase(std::ranges::unique(partitions).begin(), partitions.end());
        result_.steps.push_back({kind, nodes, risks_of_restart(nodes, partitions, state_)});
        const auto role =
            kind == OperationStep::Kind::kRemove ? ReplicaRole::kStops : ReplicaRole::kRestarts;
        for (const std::uint32_t index : partitions) {
            PartitionOfCluster& each = state_.partitions[index];
            const std::int32_t left = count_without(each.isr, nodes);
            if (left == count_ids(each.isr)) continue;
            step().without_margin += left == state_.min_isr_of(each, each.replicas.size());
            add_to_group(index, each.replicas, [&](std::int32_t id) {
                return sim::contains(nodes, id) ? role : ReplicaRole::kStays;
            });
            if (const auto* leader = left == 0 ? eligible_leader(each, nodes, state_) : nullptr)
                set_isr(each, joined({*leader}, each.isr));
        }
        const Risk worst = quorum_without(nodes, state_, ClusterState::Node::Vote::kOut);
        if (!state_.knows_voters || (stops_voter(nodes, state_) && worst.left < worst.needed &&
                                     !sim::find_by(step().risks, Risk::Kind::kQuorum, &Risk::kind)))
            ask("Pass the output of kafka-metadata-quorum describe --replication, or the "
                "server.properties of a broker that uses ZooKeeper.");
        return partitions;
    }

    void add_removal() {
        const BrokerIds& removed = operation_.removed;
        for (const std::uint32_t index : add_stop(OperationStep::Kind::kRemove, removed)) {
            PartitionOfCluster& each = state_.partitions[index];
            step().risks.push_back({Risk::Kind::kLeftOnRemovedBroker, index,
                                    without(each.replicas, without(each.replicas, removed))});
            set_isr(each, without(each.isr, removed));
        }
        for (const std::int32_t id : removed) {
            ClusterState::Node& node = state_.nodes.at(id);
            node.is_running = false;
            if (node.vote != ClusterState::Node::Vote::kNone)
                node.vote = ClusterState::Node::Vote::kOut;
        }
    }

    const Operation& operation_;
    Steps result_;
    ClusterState& state_ = result_.after;
    const std::size_t racks_;
    bool has_steps_ = false;
    bool has_asked_for_min_isr_ = false;
    std::map<std::int32_t, std::vector<std::uint32_t>> by_broker_;
    std::map<Placement, std::vector<PlacementGroup::Member>> groups_;
    Placement placement_{};  // Reused, so that most partitions need no allocation.
};

}  // namespace

std::int64_t OperationStep::bytes() const {
    std::int64_t sum = 0;
    for (const auto& [id, each] : traffic) sum += each.sent;
    return sum;
}

Steps steps_of(const Operation& operation, const ClusterState& before) {
    return StepCalculator(operation, before).calculate();
}

std::vector<Risk> risks_of_restart(const BrokerIds& nodes,
                                   const std::vector<std::uint32_t>& partitions,
                                   const ClusterState& state) {
    std::vector<Risk> risks;
    Risk quorum = quorum_without(nodes, state, ClusterState::Node::Vote::kInSync);
    if (stops_voter(nodes, state) && quorum.left < quorum.needed)
        risks.push_back(std::move(quorum));
    for (const std::uint32_t index : partitions) {
        const PartitionOfCluster& each = state.partitions[index];
        auto risk = risk_of_stop(nodes, index, each.replicas, each.isr, state);
        // A reassignment that is running can end just before the step.
        if (!risk && each.leader && !each.removing.empty()) {
            risk = risk_of_stop(nodes, index, without(each.replicas, each.removing),
                                without(joined(each.isr, each.adding), each.removing), state);
        }
        if (risk) risks.push_back(std::move(*risk));
    }
    return risks;
}

}  // namespace assize::scenarios::audit
