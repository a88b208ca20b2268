// The action reassign, which moves partitions to other brokers.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <memory>
#include <set>

#include "reports/words/sentences.h"
#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

namespace {

using Reassignments = model::client::Admin::Reassignments;

constexpr FaultWords kOneMoveWords{"move $1 to {$2}", "operator",
                                   "the operator reassigns $1 to the brokers $2"};
constexpr FaultWords kManyMovesWords{"move $2", "operator", "the operator reassigns $2"};

/// The first argument lists the partitions, and reports look for the ends of their moves.
FaultDescription description_of_moves(const std::vector<fault::Move>& moves) {
    if (moves.size() == 1) {
        return described(kOneMoveWords, moves[0].partition,
                         fmt::to_string(fmt::join(moves[0].replicas, " ")));
    }
    const auto names = sim::collect<std::string>(moves, &fault::Move::partition);
    return described(kManyMovesWords, fmt::to_string(fmt::join(names, " ")),
                     reports::count_of(std::ssize(moves), "partition"));
}

std::set<std::string> racks_of_replicas(const World& world,
                                        const std::vector<model::BrokerId>& replicas) {
    std::set<std::string> racks;
    for (const model::BrokerId id : replicas)
        racks.insert(world.rack_of(world.name_of(id)).value_or(""));
    return racks;
}

/// Returns a sentence for each partition that gets fewer replicas, or ends in a single rack.
std::vector<std::string> weakened_partitions(const World& world, const Reassignments& moves) {
    std::vector<std::string> sentences;
    for (const auto& [partition, after] : moves) {
        const auto* state = world.registration(partition);
        if (!state) continue;
        const auto before = model::metadata::without(state->replicas, state->adding);
        const std::set<std::string> racks = racks_of_replicas(world, *after);
        const std::string start = "the reassignment leaves " + to_string(partition) + " weaker";
        if (after->size() < before.size()) {
            sentences.push_back(fmt::format("{}, with {} instead of {}", start,
                                            reports::count_of(std::ssize(*after), "replica"),
                                            before.size()));
        } else if (racks.size() == 1 && !racks.contains("") &&
                   racks_of_replicas(world, before).size() > 1) {
            sentences.push_back(
                fmt::format("{}, with all its replicas in rack {}", start, *racks.begin()));
        }
    }
    return sentences;
}

/// The moves that a fault waits for.
struct AwaitedMoves {
    const World& world;
    Reassignments left;
    std::map<std::string, std::string> held_up_by = {};  // See Effect::held_up_by.

    bool are_done() {
        held_up_by.clear();
        std::erase_if(left, [&](const auto& move) {
            const auto* state = world.registration(move.first);
            if (!state) return false;
            for (const model::BrokerId id : model::metadata::without(state->adding, state->isr)) {
                held_up_by.try_emplace(world.name_of(id),
                                       fmt::format("{} waits for its new replica on {}",
                                                   to_string(move.first), world.name_of(id)));
            }
            return !state->is_reassigning() && state->replicas == move.second;
        });
        return left.empty();
    }
};

}  // namespace

EffectResult effect_of_reassignment(const fault::Reassign& plan, const FaultTools& tools) {
    Reassignments moves;
    for (const fault::Move& each : plan.all_moves()) {
        const auto partition = TRY(partition_named(each.partition));
        auto& replicas = moves[partition].emplace();
        for (const std::int32_t id : each.replicas) replicas.emplace_back(id);
    }
    Effect effect{
        .what = description_of_moves(plan.all_moves()),
        .ask =
            [&by = tools.by_operator, moves](sim::Fiber& fiber, model::client::Admin& admin) {
                const auto alone = by.moves().lock(fiber);
                return response_of(admin.reassign_anew(fiber, moves));
            },
        .remarks = weakened_partitions(tools.world, moves)};
    if (effect.remarks.empty() && moves.size() > 1)
        effect.remarks = {
            "the reassignment leaves no partition with fewer replicas or in one rack"};
    if (!plan.wait) return effect;
    const auto awaited = std::make_shared<AwaitedMoves>(AwaitedMoves{tools.world, moves});
    effect.is_done = [awaited] { return awaited->are_done(); };
    effect.held_up_by = [awaited] { return awaited->held_up_by; };
    effect.left_undone = [awaited] {
        if (awaited->left.empty()) return std::string();
        return fmt::format("the faults phase ended before the move of {} was done",
                           to_string(awaited->left.begin()->first));
    };
    return effect;
}

}  // namespace assize::scenarios
