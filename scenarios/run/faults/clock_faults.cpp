// Faults that affect wall clocks.

#include <fmt/format.h>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

namespace {

constexpr FaultWords kClockJumpWords{"set the clock of $1 $2 $3", "clock jump",
                                     "the clock of $1 jumps $2 by $3"};

EffectResult make_effect(const fault::ClockJump& jump, const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, jump.target));
    const World& world = tools.world;
    const auto set = [&world, by = jump.by](const auto& name) {
        world.host(name).jump_wall_clock(by);
    };
    return Effect{.targets = names,
                  .what = described(kClockJumpWords, in_words(names),
                                    jump.by < sim::Duration::zero() ? "back" : "forward",
                                    to_words(std::max(jump.by, -jump.by))),
                  .act = for_each_of(names, set)};
}

constexpr FaultWords kClockDriftWords{"let the clock of $1 drift by $2 ppm", "clock drift",
                                      "the clock of $1 starts to drift by $2 ppm"};

EffectResult make_effect(const fault::ClockDrift& drift, const FaultTools& tools) {
    const auto names = TRY(resolve(tools.world, drift.target));
    const World& world = tools.world;
    const auto wrong = sim::Drift::parts_per_billion(drift.parts_per_million * 1000);
    const auto spoil = [&world, wrong](const auto& name) {
        world.host(name).set_wall_drift(wrong);
    };
    const auto repair = [&world](const auto& name) {
        world.host(name).set_wall_drift(world.clock_of(name).wall_drift);
    };
    return Effect{.targets = names,
                  .what = described(kClockDriftWords, in_words(names), drift.parts_per_million),
                  .act = for_each_of(names, spoil),
                  .revert = for_each_of(names, repair)};
}

}  // namespace

EffectResult effect_in_family(const fault::ClockFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
