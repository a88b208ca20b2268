// Faults of wall clocks.

#include <fmt/format.h>

#include "scenarios/faults/effect.h"
#include "scenarios/plan/quantity_text.h"
#include "sim/host.h"

namespace assize::scenarios {

namespace {

EffectResult make_effect(const fault::ClockJump& jump, const FaultTools& tools) {
    const auto names = resolve(tools.world, jump.target);
    if (!names) return sim::Failure(names.error());
    const World& world = tools.world;
    return Effect{.targets = *names,
                  .what = fmt::format("set the clock of {} {} {}", in_words(*names),
                                      jump.by < sim::Duration::zero() ? "back" : "forward",
                                      to_words(std::max(jump.by, -jump.by))),
                  .act = [&world, names = *names, by = jump.by] {
                      for (const std::string& name : names) world.host(name).jump_wall_clock(by);
                  }};
}

EffectResult make_effect(const fault::ClockDrift& drift, const FaultTools& tools) {
    const auto names = resolve(tools.world, drift.target);
    if (!names) return sim::Failure(names.error());
    const World& world = tools.world;
    const auto wrong = sim::Drift::parts_per_billion(drift.parts_per_million * 1000);
    return Effect{.targets = *names,
                  .what = fmt::format("let the clock of {} drift by {} ppm", in_words(*names),
                                      drift.parts_per_million),
                  .act =
                      [&world, names = *names, wrong] {
                          for (const std::string& name : names)
                              world.host(name).set_wall_drift(wrong);
                      },
                  .revert =
                      [&world, names = *names] {
                          for (const std::string& name : names) {
                              world.host(name).set_wall_drift(world.clock_of(name).wall_drift);
                          }
                      }};
}

}  // namespace

EffectResult effect_in_family(const fault::ClockFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
