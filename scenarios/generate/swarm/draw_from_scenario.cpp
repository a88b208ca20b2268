#include <fmt/format.h>

#include <utility>

#include "scenarios/generate/plan_of.h"
#include "scenarios/generate/swarm/features.h"
#include "scenarios/generate/swarm/swarm.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// Returns random faults of some of these types. Half of the runs have them at moments of a
/// protocol.
RandomFaults added_faults(const std::vector<std::string>& kinds, Draws draws) {
    RandomFaults faults{.every = draws.duration(300_ms, 2500_ms),
                        .kinds = draws.some_of(kinds, 50),
                        .targets = {"random broker", "controller"},
                        .lasts = {50_ms, draws.duration(500_ms, 4_s)},
                        .at_once = draws.one_of({1, 2, 3})};
    if (draws.percent(50)) {
        faults.moments = draws.some_of<std::string>(
            {"election", "isr_change", "append", "truncation", "recovery"}, 40);
    }
    return faults;
}

}  // namespace

std::vector<std::string> draw_settings(const Scenario& scenario, std::uint64_t seed) {
    std::vector<std::string> settings;
    if (!scenario.hunt) return settings;
    const sim::Random random = sim::Random(seed).split("hunt");
    for (const auto& [key, values] : scenario.hunt->vary) {
        sim::Random own = random.split(key);
        settings.push_back(fmt::format("{}={}", key, values[own.below(values.size())]));
    }
    return settings;
}

Plan draw_plan(const Scenario& scenario, std::uint64_t seed) {
    return draw_plan(scenario, seed, Draws(sim::Random(seed).split("hunt")));
}

Plan draw_plan(const Scenario& scenario, std::uint64_t seed, const Draws& source) {
    if (!scenario.hunt) return plan_of(scenario, seed);
    Scenario hunted = scenario;
    if (!hunted.hunt->faults.empty()) {
        hunted.random_faults.push_back(added_faults(hunted.hunt->faults, source.split("faults")));
    }
    if (hunted.hunt->schedule && !hunted.schedule) {
        hunted.schedule = draw_schedule(source.split("schedule"));
    }
    return plan_of(hunted, seed);
}

Plan plan_of_single_run(const Scenario& scenario, std::uint64_t seed) {
    const bool is_hunted = scenario.hunt && scenario.hunt->in_runs;
    return is_hunted ? draw_plan(scenario, seed) : plan_of(scenario, seed);
}

}  // namespace assize::scenarios
