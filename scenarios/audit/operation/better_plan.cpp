#include "scenarios/audit/operation/better_plan.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "sim/containers.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit {

namespace {

/// Chooses new replicas for one partition after another, and keeps the brokers balanced.
class ReplicaChooser {
public:
    ReplicaChooser(const Operation& operation, const ClusterState& before,
                   const ClusterState& after)
        : before_(before), removed_(operation.removed) {
        for (const auto& [id, node] : before.nodes) {
            if (node.is_broker && node.is_running && !sim::contains(operation.removed, id))
                loads_[id] = 0;
        }
        for (const ClusterState::Partition& partition : after.partitions) {
            for (const std::int32_t id : partition.replicas) count(id, 1);
        }
    }

    /// Returns `planned` with the fewest changes that remove these risks.
    BrokerIds correct(std::uint32_t index, const BrokerIds& planned,
                      const std::set<Risk::Kind>& risks) {
        using enum Risk::Kind;
        const ClusterState::Partition& partition = before_.partitions[index];
        const bool avoids_lag = risks.contains(kStuck) || risks.contains(kBelowMinIsr);
        unwanted_ = avoids_lag
                        ? without(without(partition.replicas, partition.adding), partition.isr)
                        : BrokerIds();
        // A move that only takes back a running move never ends.
        if (!partition.adding.empty())
            std::ranges::copy(without(partition.removing, planned), std::back_inserter(unwanted_));
        BrokerIds replicas = planned;
        if (risks.contains(kFewerReplicas))
            replicas.resize(partition.replicas.size() - partition.adding.size(), kOpenPlace);
        for (std::int32_t& id : replicas) {
            if (!is_usable(id) && (avoids_lag || !is_kept_while_down(id, partition)))
                id = kOpenPlace;
        }
        if (risks.contains(kOneRack) || risks.contains(kFewerRacks))
            open_places_for_racks(partition, replicas);
        for (std::int32_t& id : replicas) {
            if (id == kOpenPlace) id = best_broker(partition, replicas);
        }
        if (sim::contains(replicas, kOpenPlace)) return planned;
        for (const std::int32_t id : planned) count(id, -1);
        for (const std::int32_t id : replicas) count(id, 1);
        return replicas;
    }

private:
    static constexpr std::int32_t kOpenPlace = -1;

    void count(std::int32_t broker, std::int64_t replicas) {
        if (auto* load = sim::lookup(loads_, broker)) *load += replicas;
    }
    bool is_usable(std::int32_t broker) const {
        return loads_.contains(broker) && !sim::contains(unwanted_, broker);
    }
    bool is_kept_while_down(std::int32_t broker, const ClusterState::Partition& partition) const {
        return sim::contains(partition.replicas, broker) && !sim::contains(removed_, broker);
    }

    /// Takes replicas out of shared racks, until there is an open place for each unused rack.
    void open_places_for_racks(const ClusterState::Partition& partition,
                               BrokerIds& replicas) const {
        const auto rack_of = [&](std::int32_t id) { return before_.nodes.at(id).rack; };
        BrokerIds placed = without(replicas, {kOpenPlace});
        std::set<std::optional<std::string>> unused, seen;
        for (const auto& [id, load] : loads_) {
            if (is_usable(id) && rack_of(id)) unused.insert(rack_of(id));
        }
        for (const std::int32_t id : placed) unused.erase(rack_of(id));
        // A new replica has no data yet, so replacing it costs nothing.
        sim::stable_sort(placed, {},
                         [&](auto id) { return !sim::contains(partition.replicas, id); });
        for (const std::int32_t id : placed) {
            if (!seen.insert(rack_of(id)).second &&
                std::ranges::count(replicas, kOpenPlace) < std::ssize(unused))
                *std::ranges::find(replicas, id) = kOpenPlace;
        }
    }

    /// Prefers a rack without a replica, then a broker that has the data, and then an idle broker.
    std::int32_t best_broker(const ClusterState::Partition& partition,
                             const BrokerIds& replicas) const {
        std::vector<std::string_view> racks;
        for (const std::int32_t id : replicas) {
            if (id != kOpenPlace && before_.nodes.at(id).rack)
                racks.emplace_back(*before_.nodes.at(id).rack);
        }
        std::tuple<std::int64_t, bool, std::int64_t, std::int32_t> best{INT64_MAX, true, 0,
                                                                        kOpenPlace};
        for (const auto& [id, load] : loads_) {
            if (sim::contains(replicas, id) || !is_usable(id)) continue;
            const auto& rack = before_.nodes.at(id).rack;
            best = std::min(best, {rack ? std::ranges::count(racks, *rack) : std::ssize(racks),
                                   !sim::contains(partition.isr, id), load, id});
        }
        return std::get<3>(best);
    }

    const ClusterState& before_;
    const BrokerIds& removed_;
    std::map<std::int32_t, std::int64_t> loads_;  // The replicas of each broker that may get more.
    BrokerIds unwanted_;
};

Operation::Move with_replicas(const Operation::Move& move, BrokerIds replicas) {
    Operation::Move changed{move.partition, std::move(replicas)};
    for (std::size_t i = 0; !move.log_dirs.empty() && i < changed.replicas.size(); ++i) {
        const bool is_kept = i < move.replicas.size() && move.replicas[i] == changed.replicas[i];
        changed.log_dirs.push_back(is_kept ? move.log_dirs[i] : "any");
    }
    return changed;
}

/// What the partitions mean for the restart of one broker.
struct BrokerTies {
    std::vector<bool> shares_partition;  // By the position of the other broker among all nodes.
    std::vector<std::uint32_t> fragile;  // The partitions that may not survive its restart.
};

std::size_t position_in(const BrokerIds& sorted, std::int32_t id) {
    return static_cast<std::size_t>(std::ranges::lower_bound(sorted, id) - sorted.begin());
}

/// Returns the ties of each node. `ids` are the sorted ids of all nodes.
std::vector<BrokerTies> ties_of(const BrokerIds& ids, const ClusterState& state) {
    std::vector<BrokerTies> ties(ids.size(), {std::vector<bool>(ids.size()), {}});
    std::vector<std::size_t> positions;
    for (std::uint32_t index = 0; index < state.partitions.size(); ++index) {
        const ClusterState::Partition& each = state.partitions[index];
        const bool is_fragile =
            !each.removing.empty() ||
            std::ssize(each.isr) <= state.min_isr_of(each, each.replicas.size());
        positions.clear();
        for (const std::int32_t id : each.replicas) positions.push_back(position_in(ids, id));
        for (const std::size_t own : positions) {
            if (is_fragile) ties[own].fragile.push_back(index);
            for (const std::size_t other : positions) ties[own].shares_partition[other] = true;
        }
    }
    return ties;
}

}  // namespace

RestartOrder restart_order_of(const Operation& operation, const Steps& answer) {
    const ClusterState& state = answer.after;
    RestartOrder order;
    if (operation.restarts.empty()) return order;
    std::set<std::int32_t> all;
    for (const BrokerIds& each : operation.restarts) all.insert(each.begin(), each.end());
    // A restart may repair a node that is down, and each restart of the active controller costs an
    // election. The nodes of one rack usually share no partition.
    BrokerIds nodes(all.begin(), all.end());
    sim::stable_sort(nodes, {}, [&](std::int32_t id) {
        return std::tuple(state.nodes.at(id).is_running, state.nodes.at(id).rack);
    });
    const BrokerIds ids = sim::keys_of(state.nodes);
    const std::vector<BrokerTies> ties = ties_of(ids, state);
    const auto votes = [&](std::int32_t id) {
        return state.nodes.at(id).vote != ClusterState::Node::Vote::kNone;
    };
    for (const std::int32_t id : nodes) {
        const BrokerTies& own = ties[position_in(ids, id)];
        if (const auto risks = risks_of_restart({id}, own.fragile, state); !risks.empty()) {
            order.blocked.emplace_back(id, std::ranges::min(risks, {}, &Risk::kind));
            continue;
        }
        auto* round = sim::find_where(order.rounds, [&](const BrokerIds& others) {
            return std::ranges::none_of(others, [&](std::int32_t other) {
                return own.shares_partition[position_in(ids, other)] || (votes(id) && votes(other));
            });
        });
        (round ? *round : order.rounds.emplace_back()).push_back(id);
    }
    sim::stable_sort(order.blocked, {}, [](const auto& each) { return each.first; });
    if (!answer.questions.empty()) order.rounds.clear();
    for (BrokerIds& round : order.rounds) std::ranges::sort(round);
    sim::stable_sort(order.rounds, {}, [&](const BrokerIds& round) {
        return sim::contains(round, state.active_controller);
    });
    return order;
}

std::optional<CorrectedMoves> corrected_moves(const Operation& operation, const Steps& answer,
                                              const ClusterState& before,
                                              const std::set<Risk::Kind>& accepted) {
    std::map<std::uint32_t, std::set<Risk::Kind>> flawed;
    for (const OperationStep& step : answer.steps) {
        for (const Risk& risk : step.risks) {
            const bool is_of_moves = step.kind == OperationStep::Kind::kReassign ||
                                     risk.kind == Risk::Kind::kLeftOnRemovedBroker;
            if (is_of_moves && !accepted.contains(risk.kind))
                flawed[*risk.partition].insert(risk.kind);
        }
    }
    if (flawed.empty()) return std::nullopt;
    ReplicaChooser chooser(operation, before, answer.after);
    CorrectedMoves corrected{operation.moves};
    for (Operation::Move& move : corrected.moves) {
        const auto risks = flawed.extract(move.partition);
        if (!risks) continue;
        BrokerIds replicas = chooser.correct(move.partition, move.replicas, risks.mapped());
        corrected.changed += replicas != move.replicas;
        corrected.undone +=
            replicas != move.replicas &&
            std::ranges::is_permutation(replicas, before.partitions[move.partition].replicas);
        move = with_replicas(move, std::move(replicas));
    }
    for (const auto& [index, risks] : flawed) {
        const ClusterState::Partition& partition = before.partitions[index];
        const BrokerIds planned = without(partition.replicas, partition.removing);
        BrokerIds replicas = chooser.correct(index, planned, risks);
        if (replicas == planned) continue;
        corrected.changed += 1;
        corrected.moves.push_back({index, std::move(replicas)});
    }
    if (corrected.changed == 0) return std::nullopt;
    return corrected;
}

}  // namespace assize::scenarios::audit
