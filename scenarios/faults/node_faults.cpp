// Faults of processes and hosts: crashes, pauses, and wrong clocks.

#include <fmt/format.h>

#include "scenarios/faults/effect.h"
#include "scenarios/plan/quantity_text.h"
#include "sim/host.h"

namespace assize::scenarios {

namespace {

EffectResult death(const Target& target, DownCounts::Death how, std::string_view verb,
                   const FaultTools& tools) {
    const auto names = resolve(tools.world, target);
    if (!names) return sim::Failure(names.error());
    DownCounts& lives = tools.lives;
    return Effect{.targets = *names,
                  .what = fmt::format("{} {}", verb, in_words(*names)),
                  .act =
                      [&lives, names = *names, how] {
                          for (const std::string& name : names) lives.bring_down(name, how);
                      },
                  .revert =
                      [&lives, names = *names] {
                          for (const std::string& name : names) lives.bring_up(name);
                      }};
}

}  // namespace

EffectResult effect_of(const fault::Crash& crash, const FaultTools& tools) {
    return death(crash.target, DownCounts::Death::kCrash, "crash", tools);
}

EffectResult effect_of(const fault::PowerLoss& loss, const FaultTools& tools) {
    return death(loss.target, DownCounts::Death::kPowerLoss, "cut the power of", tools);
}

EffectResult effect_of(const fault::Wipe& wipe, const FaultTools& tools) {
    return death(wipe.target, DownCounts::Death::kWipe, "wipe the disk of", tools);
}

EffectResult effect_of(const fault::ShutDown& shut_down, const FaultTools& tools) {
    return death(shut_down.target, DownCounts::Death::kShutDown, "shut down", tools);
}

EffectResult effect_of(const fault::Pause& pause, const FaultTools& tools) {
    const auto names = resolve(tools.world, pause.target);
    if (!names) return sim::Failure(names.error());
    DownCounts& lives = tools.lives;
    return Effect{.targets = *names,
                  .what = fmt::format("pause {}", in_words(*names)),
                  .act =
                      [&lives, names = *names] {
                          for (const std::string& name : names) lives.freeze(name);
                      },
                  .revert =
                      [&lives, names = *names] {
                          for (const std::string& name : names) lives.thaw(name);
                      }};
}

EffectResult effect_of(const fault::ClockJump& jump, const FaultTools& tools) {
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

EffectResult effect_of(const fault::ClockDrift& drift, const FaultTools& tools) {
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

}  // namespace assize::scenarios
