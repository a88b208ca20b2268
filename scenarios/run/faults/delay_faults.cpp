// Faults that add delays inside a node.

#include <fmt/format.h>

#include <memory>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/faults/effect.h"
#include "sim/delay_rule.h"

namespace assize::scenarios {

constexpr FaultWords kDelayWords{"delay $1 in $2 by $3", "slow thread",
                                 "a fault delays $1 in $2 by $3"};

EffectResult effect_in_family(const fault::DelayFault& action, const FaultTools& tools) {
    const auto& delay = std::get<fault::Delay>(action);
    const World& world = tools.world;
    const bool is_in_client = delay.point == model::DelayPoint::kRebalanceCallback;
    const auto has_point = [&](const std::string& name) {
        return is_in_client ? world.user_of(name) != nullptr
                            : format::parse_node_name(name).has_value();
    };
    const auto names = TRY(resolve_such(
        world, delay.target, is_in_client ? "is no simulated client" : "is no broker or controller",
        has_point));
    const auto rule = std::make_shared<sim::DelayRule>();
    rule->point = static_cast<std::uint8_t>(delay.point);
    rule->by = delay.by;
    rule->count = delay.count;
    Effect effect{.targets = names,
                  .what = described(kDelayWords, info_of(delay.point).work, in_words(names),
                                    to_words(delay.by))};
    if (delay.count)
        effect.what.arguments.back() +=
            *delay.count == 1 ? ", once" : fmt::format(", {} times", *delay.count);
    if (delay.chance) {
        effect.what.arguments.back() += ", with a chance of " + to_words(*delay.chance);
        const sim::Simulation& simulation = world.simulation();
        const auto now = static_cast<std::uint64_t>(simulation.now().since_origin().nanoseconds());
        rule->lets_pass = [random =
                               simulation.random("faults.delay").split(effect.what.line(), now),
                           chance = *delay.chance]() mutable { return !random.happens(chance); };
    }
    effect.act = [&world, names, rule] {
        for (const std::string& name : names) world.process(name).delay_rules().push_back(rule);
    };
    effect.revert = [&world, names, rule] {
        for (const std::string& name : names) std::erase(world.process(name).delay_rules(), rule);
        rule->removed.notify_all();
    };
    effect.hits = [rule] { return rule->hits; };
    effect.when_used_up = [rule, by = delay.by, &simulation = world.simulation()](const auto& end) {
        rule->on_last_hit = [&simulation, by, end] { simulation.at(simulation.now() + by, end); };
    };
    return effect;
}

}  // namespace assize::scenarios
