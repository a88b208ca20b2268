#include "scenarios/search/real_hunt/real_hunt.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <set>

#include "checkers/core/property_table.h"
#include "scenarios/kafka/hooks/rewritten_jars.h"
#include "scenarios/kafka/rejections.h"
#include "scenarios/launch/run_on_kafka.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/search/batch/differences.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "scenarios/search/confirm/plan_changes.h"
#include "scenarios/search/real_hunt/draw_stalls.h"
#include "scenarios/search/real_hunt/screening.h"
#include "sim/native/os/machine_state.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/supervisor/sandbox.h"

namespace assize::scenarios {
namespace {

constexpr std::int64_t kMemoryOfWorker = std::int64_t{4} << 30;  // With all its JVMs.

int most_stalls(const HuntSettings& settings) {
    constexpr int kInRandomClusters = 32;
    return settings.stalls.value_or(settings.paths.empty() && !settings.compare ? kInRandomClusters
                                                                                : 0);
}

Plan twin_with_bug(const Plan& plan, const RealParts& parts) {
    Plan twin = simulated_twin_of(plan, parts.nodes_version);
    if (parts.bug) twin.cluster.bug = parts.bug;
    return twin;
}

/// Gives each seed of the hunt the best of several plans from the ordinary source.
struct ScreenedSource {
    PlanSource source;
    RealParts parts;
    AttemptLimits limits;
    std::uint64_t files;
    std::uint64_t screened;

    /// Returns the different candidates that fit the real processes. If there is none, returns the
    /// first plan that does not fit, and sets `rejection`.
    std::vector<Plan> candidates(std::uint64_t seed, std::string& rejection) const {
        std::vector<Plan> plans;
        Plan unfit;
        for (std::uint64_t i = 0; plans.size() < screened && i < 2 * screened + 32; ++i) {
            // The seeds are far from those of other runs, and select the same scenario file.
            Plan plan = source.plan(seed + (i * files << 41U));
            plan.seed = seed;
            // The first plan decides whether the run is long. A long run is not screened, because
            // the model lacks most of the files and periodic tasks that it is about.
            const bool is_long = plan.scenario == kSwarmPath && !plan.phases.checks.empty();
            if (is_long && i > 0) continue;
            const std::string why = fit_to(parts, plan);
            if (is_long && why.empty()) return {plan};
            if (i == 0) std::tie(unfit, rejection) = std::tie(plan, why);
            if (why.empty() && !sim::contains(plans, plan)) plans.push_back(plan);
        }
        if (plans.empty()) return {unfit};
        rejection.clear();
        return plans;
    }

    Plan plan(std::uint64_t seed) const {
        std::string rejection;
        const std::vector<Plan> plans = candidates(seed, rejection);
        const auto twin = [&](std::uint64_t i) { return twin_with_bug(plans[i], parts); };
        // The model runs in another process, because it may crash. The limit on events ends a long
        // run. A limit in real time would let the load of the machine choose the plan.
        constexpr int kNeverReached = 86'400;
        std::vector<Outcome> outcomes(plans.size());
        run_plans(plans.size(), twin, {.limits = limits, .wall_seconds = kNeverReached},
                  [&](std::size_t i, const Outcome& outcome) {
                      outcomes[i] = outcome;
                      return plans.size();
                  });
        const std::size_t best = most_promising(plans, outcomes);
        Plan chosen = plans[best];
        if (chosen.on && outcomes[best].has_verdict() &&
            !real::rejections_of(chosen, "", supervisor::Clock::kVirtual).empty()) {
            chosen.faults = confirm::with_visible_triggers(twin(best)).plan.faults;
            std::ranges::copy_if(plans[best].faults, std::back_inserter(chosen.faults),
                                 needs_kafka);
        }
        return chosen;
    }
};

/// Returns limits under which every violation is a failure, whatever its cause.
AttemptLimits with_all_violations() {
    return {.judged = Judged::kAll, .caveats = {}};
}

/// The checkers cannot see inside real nodes, so they miss most known causes. Says what they find
/// on the model. That is no evidence about the real run, so it never changes the result.
std::string opinion_of_model(const Plan& twin, const Failure& failure) {
    constexpr std::size_t kSeeds = 8;
    if (!checkers::find_property(failure.property)) return {};
    std::size_t violated = 0;
    std::set<std::string> causes;
    const auto with_seed = [&](std::uint64_t offset) {
        Plan plan = twin;
        plan.seed += offset;
        return plan;
    };
    run_plans(kSeeds, with_seed, {.limits = with_all_violations()},
              [&](std::size_t, const Outcome& outcome) {
                  for (const Failure& each : outcome.failures) {
                      if (each.property != failure.property) continue;
                      ++violated;
                      causes.insert(each.caveat.empty() ? "no known cause" : each.caveat);
                  }
                  return kSeeds;
              });
    const std::string count = fmt::format("On the model, this plan violates {} with {} of {} seeds",
                                          failure.property, violated, kSeeds);
    if (violated == 0) return count + ".";
    return fmt::format("{} ({}). The real run may have another cause.", count,
                       fmt::join(causes, ", "));
}

/// Shrinks the plan on the model, if the model violates the same guarantee. A bisection with real
/// runs then finds a late step of that search which still has the real failure.
Shrunk shrink_on_model(const Plan& plan, const Failure& failure, const ShrinkOptions& real,
                       const RealParts& parts) {
    std::vector<Plan> steps;
    ShrinkOptions on_model = real;
    on_model.limits = with_all_violations();
    on_model.wall_seconds = std::min(real.wall_seconds / 4, 60);
    on_model.keeps = [&](const Outcome& outcome) {
        return std::ranges::count(outcome.failures, failure.property, &Failure::property) > 0;
    };
    on_model.on_progress = [&](const Shrunk& so_far) {
        Plan& step = steps.emplace_back(so_far.plan);
        step.on = plan.on;
        step.clients = plan.clients;
        step.kafka.jvms = plan.kafka.jvms;
        step.kafka.jars = plan.kafka.jars;
        step.cluster.bug = plan.cluster.bug;
        step.cluster.features = plan.cluster.features;
    };
    if (checkers::find_property(failure.property))
        shrink(twin_with_bug(plan, parts), failure, on_model);
    Shrunk best{.plan = plan, .failure = failure};
    for (std::size_t low = 0, high = steps.size(); low < high && !real.interrupted();) {
        const std::size_t middle = (low + high) / 2;
        const Outcome outcome =
            run_in_worker(steps[middle], {.limits = real.limits, .interrupted = real.interrupted});
        ++best.tries;
        const auto* same = sim::find_by(outcome.failures, failure.signature, &Failure::signature);
        if (!same) {
            high = middle;
            continue;
        }
        best = {steps[middle], *same, {}, best.tries, outcome.stats.events};
        low = middle + 1;
    }
    return best;
}

/// Removes the stalls whose places the run does not reach. They do not change the run, and the
/// shrinker would need several runs to find that out.
Plan without_idle_stalls(Plan plan, const ShrinkOptions& options) {
    if (std::ranges::count_if(plan.faults, stalls_thread) < 2) return plan;
    Plan required = plan;
    for (FaultPlan& each : required.faults) {
        if (stalls_thread(each)) each.drawn = each.optional = false;
    }
    const Outcome outcome =
        run_in_worker(required, {.limits = options.limits, .interrupted = options.interrupted});
    for (auto index = std::ssize(plan.faults); index-- > 0;) {
        const auto fault = plan.faults.begin() + index;
        if (stalls_thread(*fault) && sim::contains(outcome.idle_faults, index))
            plan.faults.erase(fault);
    }
    return plan;
}

Shrunk shrink_real_plan(const Plan& plan, const Failure& failure, ShrinkOptions options,
                        const RealParts& parts) {
    const os::Stopwatch stopwatch;
    const auto seconds_left = [&, all = options.wall_seconds] {
        return all - static_cast<int>(stopwatch.elapsed_ns() / 1'000'000'000);
    };
    options.interrupted = [&, given = options.interrupted] {
        return seconds_left() <= 0 || (given && given());
    };
    options.limits.compares = failure.property == kDifferenceProperty;
    const Shrunk start =
        shrink_on_model(without_idle_stalls(plan, options), failure, options, parts);
    options.wall_seconds = seconds_left();
    Shrunk shrunk = shrink(start.plan, start.failure, options);
    shrunk.tries += start.tries;
    if (shrunk.events == 0) shrunk.events = start.events;
    // A fault that was not tried for lack of time would be listed as needed.
    if (options.interrupted()) shrunk.needed.clear();
    return shrunk;
}

/// Finds the releases. A plan file may name them instead of the options.
sim::Result<RealParts, LoadError> find_releases(const HuntSettings& settings, const Plan& first,
                                                const CommonOptions& common) {
    RealParts parts{settings.on ? settings.on : first.on,
                    settings.clients ? settings.clients : first.clients};
    if (parts.on == "model") parts.on.reset();
    if (parts.clients == "model") parts.clients.reset();
    if (!parts.on && !parts.clients)
        return sim::Failure(bad_usage("expected --on kafka:VERSION or --clients java:VERSION"));
    if (settings.compare && most_stalls(settings) > 0)
        return sim::Failure(
            bad_usage("--compare does not work with --stalls, which the model lacks"));
    if (parts.on && settings.all_probes)
        return sim::Failure(bad_usage("--all-probes is only for simulated nodes"));
    if (parts.on && !settings.bug.empty()) parts.bug = first.cluster.bug;
    if (parts.on) parts.nodes_version = TRY(find_kafka(*parts.on, {}, common)).version;
    if (parts.clients)
        parts.clients_version = TRY(find_kafka(*parts.clients, {}, common, true)).version;
    if (const auto obstacle = supervisor::find_obstacle()) {
        return sim::Failure(LoadError{ExitCode::kUnavailable,
                                      "this hunt needs virtual time, but Assize " + *obstacle});
    }
    // The warm-up must not count against the time limit of the first runs.
    Plan smallest{.scenario = "",
                  .on = parts.on,
                  .clients = parts.clients,
                  .cluster = model::ClusterConfig::combined(1)};
    if (most_stalls(settings) > 0) parts.jars = std::max(jars_of(first), Jars::kStalls);
    if (settings.coverage) parts.jars = Jars::kCoverage;
    smallest.kafka.jvms = first.kafka.jvms;
    smallest.kafka.jars = parts.jars.value_or(jars_of(first));
    TRY(prepare_jvms(smallest, common));
    parts.jvms = smallest.kafka.jvms;
    return parts;
}

/// Requires: find_releases() has prepared the JVMs.
sim::Result<StallPlaces, std::string> places_for(const RealParts& parts) {
    StallPlaces all;
    for (const bool of_clients : {false, true}) {
        const std::optional<std::string>& name = of_clients ? parts.clients : parts.on;
        if (!name) continue;
        const real::KafkaChoice choice = TRY(real::parse_kafka_choice(*name, of_clients));
        const real::Distribution original = TRY(real::find_distribution(choice, {}));
        const real::Distribution release = TRY(with_jars(original, *parts.jars));
        real::PeriodsWithVisits visits;
        if (parts.jvms == Jvms::kWarm) visits = real::visits_in_warm_up(TRY(warm_jvm(release, {})));
        all.add(places_of(release), visits, of_clients);
    }
    return all;
}

sim::Result<std::string, std::string> report_coverage(const RealParts& parts,
                                                      const std::filesystem::path& folder,
                                                      const std::string& probes) {
    const auto choice =
        TRY(real::parse_kafka_choice(parts.on ? *parts.on : *parts.clients, !parts.on));
    const real::Distribution kafka = TRY(real::find_distribution(choice, {}));
    const auto jars = TRY(write_coverage_report(kafka, probes, folder));
    std::int64_t executed = 0, all = 0;
    for (const real::CoveredLines& each : jars) {
        executed += each.executed;
        all += each.all;
    }
    return fmt::format("the runs have executed {} of the {} lines of Kafka {}: see {}", executed,
                       all, kafka.version, (folder / "index.html").string());
}

/// Returns the settings with other defaults for random clusters. The user's settings follow them,
/// and so take precedence.
HuntSettings with_real_swarm(HuntSettings settings, const RealParts& parts) {
    if (!settings.paths.empty()) return settings;
    // The start of the JVMs is the largest cost, so a run has time for more episodes than usual.
    std::vector<std::string> first{"phases.faults=30s", "features.security=0%"};
    // Without the nodes' events, a run in which a topic is created again is never decided.
    if (parts.on) first.emplace_back("features.recreation=0%");
    // Long runs then take about half of the time. A user who shapes the runs gets short ones.
    const auto shapes_runs = [](const std::string& each) {
        return each.starts_with("phases.") || each.starts_with("features.");
    };
    if (parts.on && !settings.compare && std::ranges::none_of(settings.settings, shapes_runs))
        first.emplace_back("features.long_run=30%");
    if (is_release_at_least(parts.nodes_version, 4, 0))
        first.insert(first.end(), {"cluster.zookeepers=0", "features.rare_paths=100%"});
    if (is_release_at_least(parts.nodes_version, 4, 1))
        first.insert(first.end(), {"features.share_groups=15%", "features.quorum_changes=10%",
                                   "features.tiered_storage=15%"});
    if (parts.nodes_version.starts_with("3.9")) first.emplace_back("features.migration=20%");
    if (parts.on == "kafka:4.4.0") first.emplace_back("features.upgrade=5%");
    settings.settings.insert(settings.settings.begin(), first.begin(), first.end());
    return settings;
}

}  // namespace

sim::Result<HuntOptions, LoadError> real_hunt_options(const HuntSettings& settings,
                                                      const CommonOptions& common) {
    HuntOptions options = TRY(hunt_options(settings));
    const RealParts parts = TRY(find_releases(settings, options.source.plan(0), common));
    const ScreenedSource screened{
        TRY(hunt_options(with_real_swarm(settings, parts))).source, parts, options.of_run,
        std::max<std::size_t>(settings.paths.size(), 1),
        settings.systematic ? 1 : static_cast<std::uint64_t>(settings.screen)};
    for (std::uint64_t seed = 0; seed < screened.files; ++seed) {
        std::string rejection;
        const std::vector<Plan> plans = screened.candidates(seed, rejection);
        const std::string file = options.source.file(seed);
        if (!rejection.empty())
            return sim::Failure(bad_input(file.empty() ? rejection : file + ": " + rejection));
        TRY(check_places(plans.front(), file, common));
    }
    StallPlaces places;
    if (most_stalls(settings) > 0) {
        places = TRY(places_for(parts).map_error(
            [](const std::string& why) { return LoadError{ExitCode::kUnavailable, why}; }));
    }
    // The hunt asks for the plan of a failed run more than once.
    options.source.plan = [screened, places, most = most_stalls(settings),
                           last = std::make_shared<std::optional<Plan>>()](std::uint64_t seed) {
        if (*last && (*last)->seed == seed) return **last;
        places.add_stalls(last->emplace(screened.plan(seed)), most);
        return **last;
    };
    if (settings.coverage) {
        const std::filesystem::path folder = settings.folder(options.shard) / "coverage";
        if (!real::may_replace_with_report(folder)) {
            return sim::Failure(LoadError{
                ExitCode::kCannotWrite,
                folder.string() + " has other files than a report of Assize; use another --out"});
        }
        options.write_coverage = std::bind_front(report_coverage, parts, folder);
    }
    if (!settings.systematic) options.source.reproduce = hunts_of_one_run(options);
    options.has_real_processes = true;
    if (settings.workers.empty()) {
        options.workers = static_cast<int>(std::clamp<std::int64_t>(
            os::available_memory_bytes() / kMemoryOfWorker, 1, options.workers));
    }
    options.of_run.compares = settings.compare;
    options.wall_seconds_of_run += settings.screen;
    const std::string version = parts.nodes_version;
    options.hint = [version](const Plan& plan, const Failure& failure) {
        return opinion_of_model(simulated_twin_of(plan, version), failure);
    };
    if (options.shrink) {
        options.shrink = [parts](const Plan& plan, const Failure& failure,
                                 const ShrinkOptions& how) {
            return shrink_real_plan(plan, failure, how, parts);
        };
    }
    // A failure in the corpus says nothing about another release.
    std::erase_if(options.corpus, [&](const CorpusEntry& each) {
        return each.plan.on != parts.on || each.plan.clients != parts.clients;
    });
    for (CorpusEntry& each : options.corpus) fit_to(parts, each.plan);
    return options;
}

}  // namespace assize::scenarios
