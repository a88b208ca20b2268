#include "scenarios/generate/swarm/swarm.h"

#include "scenarios/generate/plan_of.h"

namespace assize::scenarios {

Scenario draw_swarm(std::uint64_t seed, const SwarmSettings& settings) {
    const sim::Random random = sim::Random(seed).split("swarm");
    const Features features = draw_features(settings.features, random.split("features"));
    const std::string words = to_words(features);
    Scenario scenario{
        .name = "swarm",
        .title = words.empty() ? "A random plan" : "A random plan with " + words,
        .seed = seed,
    };
    draw_cluster(features, Draws(random.split("cluster")), scenario.cluster);
    draw_workload(features, random.split("workload"), scenario);
    draw_faults(features, settings.faults, random.split("faults"), scenario);
    scenario.schedule = draw_schedule(Draws(random.split("schedule")));
    return scenario;
}

Plan draw_plan(std::uint64_t seed, const SwarmSettings& settings) {
    return plan_of(draw_swarm(seed, settings), seed);
}

}  // namespace assize::scenarios
