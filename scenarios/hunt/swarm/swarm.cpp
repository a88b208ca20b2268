#include "scenarios/hunt/swarm/swarm.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string_view>
#include <vector>

#include "scenarios/file/plan_of.h"
#include "scenarios/hunt/swarm/features.h"

namespace assize::scenarios {

Features draw_features(Draws draws) {
    Features features{.groups = draws.percent(35),
                      .transactions = draws.percent(25),
                      .pipeline = draws.percent(12),
                      .compaction = draws.percent(10),
                      .retention = draws.percent(12),
                      .unsafe_clients = draws.percent(15),
                      .unsafe_cluster = draws.percent(15),
                      .old_protocols = draws.percent(15),
                      .bad_disks = draws.percent(8),
                      .bad_clocks = draws.percent(5)};
    // Retention would delete the inputs of a pipeline, and compaction its state.
    if (features.pipeline) features.compaction = features.retention = false;
    if (features.compaction) features.retention = false;
    // Transactions have three versions of their protocol.
    if (features.transactions && draws.percent(35)) features.old_protocols = true;
    return features;
}

std::string to_words(const Features& features) {
    std::vector<std::string_view> words;
    const auto add = [&](bool used, std::string_view word) {
        if (used) words.push_back(word);
    };
    add(features.groups, "groups");
    add(features.transactions, "transactions");
    add(features.pipeline, "a pipeline");
    add(features.compaction, "compaction");
    add(features.retention, "retention");
    add(features.unsafe_clients, "unsafe clients");
    add(features.unsafe_cluster, "an unsafe cluster");
    add(features.old_protocols, "old protocols");
    add(features.bad_disks, "bad disks");
    add(features.bad_clocks, "bad clocks");
    return fmt::format("{}", fmt::join(words, ", "));
}

Scenario draw_swarm(std::uint64_t seed, sim::Duration faults) {
    const sim::Random random = sim::Random(seed).split("swarm");
    const Features features = draw_features(Draws(random.split("features")));
    const std::string words = to_words(features);
    Scenario scenario{
        .name = "swarm",
        .title = words.empty() ? "A random plan" : "A random plan with " + words,
        .seed = seed,
    };
    draw_cluster(features, Draws(random.split("cluster")), scenario.cluster);
    draw_workload(features, random.split("workload"), scenario);
    draw_faults(features, faults, random.split("faults"), scenario);
    scenario.schedule = draw_schedule(Draws(random.split("schedule")));
    return scenario;
}

Plan draw_plan(std::uint64_t seed, sim::Duration faults) {
    return plan_of(draw_swarm(seed, faults), seed);
}

}  // namespace assize::scenarios
