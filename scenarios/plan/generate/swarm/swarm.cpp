#include "scenarios/plan/generate/swarm/swarm.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/generate/swarm/long_run.h"
#include "scenarios/plan/generate/swarm/tolerable_faults.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

// The number of simulation steps that a typical run takes until its faults phase ends.
constexpr std::int32_t kMaxSteps = 200'000;

SchedulePlan draw_schedule(Draws draws) {
    using enum sim::kernel::ReadyOrder;
    SchedulePlan schedule{.order = draws.one_of({kFifo, kFifo, kRandom, kPriority})};
    if (schedule.order != kPriority) return schedule;
    schedule.changes.resize(static_cast<std::size_t>(draws.number(0, 8)));
    for (std::uint64_t& step : schedule.changes) {
        step = static_cast<std::uint64_t>(draws.number(0, kMaxSteps));
    }
    std::ranges::sort(schedule.changes);
    return schedule;
}

std::int32_t draw_zookeepers(const SwarmSettings& settings, Draws draws, const Features& features) {
    if (settings.zookeepers) return *settings.zookeepers;
    const bool is_drawn = draws.percent(20) && !features.long_run;
    const ModeNeed need = settings.bug ? need_of(*settings.bug) : ModeNeed::kNone;
    if (need == ModeNeed::kNone ? !is_drawn : need == ModeNeed::kKraft) return 0;
    return draws.one_of({1, 1, 1, 3, 3, 3, 3, 5});
}

/// Returns random faults of some of the given kinds. In half of the runs, the faults start at
/// protocol steps such as elections.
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

Features features_of_run(std::uint64_t seed, const SwarmSettings& settings, const Draws& source) {
    Features features = draw_features(settings.features, source.split("features"));
    features.zookeepers = draw_zookeepers(settings, source.split("zookeeper"), features);
    if (features.long_run && !features.has_zookeeper())
        return features_of_long_run(features, settings.features, source.split("subject"));
    features.long_run = false;
    prepare_rare_path(seed, settings.features, features);
    return without_conflicts(features);
}

Scenario draw_with_features(const Features& features, std::uint64_t seed,
                            const SwarmSettings& settings, const Draws& source) {
    const std::string words = to_words(features);
    Scenario scenario{
        .name = "swarm",
        .title = words.empty() ? "A random plan" : "A random plan with " + words,
        .seed = seed,
        .bug = settings.bug,
        .cluster = {.first_broker_id = settings.first_broker_id},
    };
    // The swarm tests Kafka, so it accepts what Kafka allows with the unsafe settings that it
    // draws.
    for (const std::string_view effect : checkers::kUnsafeEffects)
        scenario.policy.allowed.emplace(effect);
    scenario.policy.allowed.emplace(checkers::effect::kFailedSends);
    if (features.long_run) {
        draw_long_run(features, std::max(settings.faults, kLengthOfLongRun), source, scenario);
        return scenario;
    }
    draw_cluster(features, source.split("cluster"), scenario.cluster);
    draw_workload(features, source.split("workload"), scenario);
    if (features.small_limits) draw_limits(features, source.split("limits"), scenario);
    if (features.rolling_restart) {
        draw_rolling_restart(features, settings.faults, source.split("rolling restart"), scenario);
    } else if (features.default_timeouts) {
        draw_ordinary_faults(features, settings.faults, source.split("ordinary faults"), scenario);
    } else {
        draw_faults(features, settings.faults, source.split("faults"), scenario);
    }
    if (features.rare_settings) {
        draw_rare_settings(features, source.split("rare settings"), scenario);
    }
    if (features.rare_faults) draw_rare_faults(features, source.split("rare faults"), scenario);
    if (features.security) draw_security(features, source.split("security"), scenario);
    if (features.defaults) draw_defaults(source.split("defaults"), scenario);
    if (features.recreation) draw_recreation(source.split("recreation"), scenario);
    if (features.delays) draw_delays(features, source.split("delays"), scenario);
    if (features.lasting_faults) draw_lasting_faults(source.split("lasting faults"), scenario);
    if (features.operations) draw_operations(features, source.split("operations"), scenario);
    draw_kafka_features(features, source.split("kafka"), scenario);
    if (features.rare_paths) draw_rare_path(source.split("rare path"), scenario);
    if (features.default_timeouts || features.rolling_restart) use_default_timeouts(scenario);
    scenario.cluster.refuses_early_fetches = source.split("early fetches").one_of({false, true});
    scenario.schedule = draw_schedule(source.split("schedule"));
    return scenario;
}

}  // namespace

Scenario draw_swarm(std::uint64_t seed, const SwarmSettings& settings) {
    return draw_swarm(seed, settings, Draws(sim::Random(seed).split("swarm")));
}

Scenario draw_swarm(std::uint64_t seed, const SwarmSettings& settings, const Draws& source) {
    return draw_with_features(features_of_run(seed, settings, source), seed, settings, source);
}

Scenario draw_workload_for(const ClusterScenario& cluster, const Draws& source) {
    Features features = draw_features({}, source.split("features"));
    features.zookeepers = cluster.zookeepers;
    // Transactions and groups need three brokers, because internal topics have three replicas.
    // Groups also need a cluster that allows the short session timeouts of the generated members.
    const auto* session = sim::lookup(cluster.config, "group.min.session.timeout.ms");
    if (cluster.brokers < 3) features.transactions = false;
    if (cluster.brokers < 3 || !session || std::stoll(*session) > 500) {
        features.groups = features.pipeline = false;
    }
    Scenario scenario{.name = "workload", .cluster = cluster};
    draw_workload(features, source.split("workload"), scenario);
    for (TopicPlan& topic : scenario.topics) {
        if (topic.replication_factor <= cluster.brokers) continue;
        topic.replication_factor = static_cast<std::int16_t>(cluster.brokers);
        topic.config["min.insync.replicas"] = std::to_string(cluster.brokers);
    }
    return scenario;
}

Plan draw_plan(std::uint64_t seed, const SwarmSettings& settings) {
    const Draws source(sim::Random(seed).split("swarm"));
    const Features features = features_of_run(seed, settings, source);
    Plan plan = plan_of(draw_with_features(features, seed, settings, source), seed);
    // Only the plan has the individual faults of the streams.
    // A long run may sync each record. It has no wipe, and a power loss then takes no record.
    const bool syncs =
        features.long_run && plan.cluster.settings.contains("log.flush.interval.messages");
    if (!features.excessive_faults && !syncs) keep_faults_tolerable(plan);
    return plan;
}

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
