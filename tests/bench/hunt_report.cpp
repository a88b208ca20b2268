#include <fmt/format.h>
#include <sys/resource.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <numeric>
#include <vector>

#include "scenarios/hunt/shrink/shrink.h"
#include "scenarios/os/stopwatch.h"
#include "tests/bench/reports.h"
#include "tests/bench/swarm_pace.h"
#include "tests/scenarios/hunt/swarm/planted.h"

namespace assize::bench {

namespace {

constexpr std::uint64_t kRunsOfRound = 200;
constexpr std::size_t kHuntRounds = 5;

/// Runs the same seeds of the default swarm with so many workers.
Pace pace_with(int workers) {
    std::array<std::uint64_t, kRunsOfRound> seeds{};
    std::iota(seeds.begin(), seeds.end(), 1);
    return pace_of_swarm(seeds, workers);
}

double median_of(std::array<double, kHuntRounds> values) {
    std::ranges::sort(values);
    return values[kHuntRounds / 2];
}

double rss_mib_of_largest_worker() {
    rusage usage{};
    getrusage(RUSAGE_CHILDREN, &usage);
    return static_cast<double>(usage.ru_maxrss) / 1024;
}

/// Hunts for a bug several times, and shrinks the plan of the median hunt with two workers. The
/// figures are null if most hunts do not find it.
Figures planted_figures(model::PlantedBug bug) {
    std::vector<scenarios::FoundBug> found;
    for (std::size_t round = 0; round < kHuntRounds; ++round) {
        auto one = scenarios::find_planted(bug, 1 + round * scenarios::kRunsToFindMost);
        if (one) found.push_back(std::move(*one));
    }
    Figures figures{{"variant", to_string(bug)},
                    {"median_runs_to_find", nullptr},
                    {"shrunk_faults", nullptr},
                    {"shrink_s", nullptr}};
    if (found.size() <= kHuntRounds / 2) return figures;
    std::ranges::stable_sort(found, {}, &scenarios::FoundBug::runs);
    const scenarios::FoundBug& middle = found[kHuntRounds / 2];
    const scenarios::Stopwatch stopwatch;
    const scenarios::Shrunk shrunk = shrink(middle.plan, middle.failure, {.workers = 2});
    figures["median_runs_to_find"] = middle.runs;
    figures["shrunk_faults"] = shrunk.plan.faults.size();
    figures["shrink_s"] = static_cast<double>(stopwatch.elapsed_ns() / 100'000'000) / 10;
    figures["seed"] = middle.plan.seed;
    return figures;
}

void print_planted(const Figures& planted) {
    constexpr std::string_view kRow = "{:<40}{:>14}{:>15}{:>19}\n";
    fmt::print("\n");
    fmt::print(kRow, "Planted bug (median of 5 hunts)", "runs to find", "shrunk faults",
               "seconds to shrink");
    for (const Figures& each : planted) {
        fmt::print(kRow, each["variant"].get<std::string>(), each["median_runs_to_find"].dump(),
                   each["shrunk_faults"].dump(), each["shrink_s"].dump());
    }
}

}  // namespace

std::optional<Figures> measure_hunt() {
    std::array<double, kHuntRounds> runs{};
    std::array<double, kHuntRounds> speedup{};
    std::array<double, kHuntRounds> scaling{};
    // One and two workers take turns, so that a slowdown of the machine affects both.
    for (std::size_t round = 0; round < kHuntRounds; ++round) {
        const Pace one = pace_with(1);
        const Pace two = pace_with(2);
        runs.at(round) = one.runs_per_s;
        speedup.at(round) = one.virtual_s_per_wall_s;
        scaling.at(round) = two.runs_per_s / one.runs_per_s;
    }
    Figures figures;
    figures["runs_per_s_per_core"] = median_of(runs);
    figures["virtual_s_per_wall_s"] = median_of(speedup);
    figures["rss_mib"] = rss_mib_of_largest_worker();
    figures["scaling_2"] = median_of(scaling);
    for (const model::PlantedBug bug : scenarios::kHistoricalBugs) {
        figures["planted"].push_back(planted_figures(bug));
    }
    for (const model::PlantedBug bug : scenarios::kZooKeeperBugs) {
        figures["planted"].push_back(planted_figures(bug));
    }
    return figures;
}

void print_hunt(const Figures& figures) {
    const auto line = [&](const char* what, const char* key, const char* unit) {
        fmt::print("{:<50}{:>10.1f} {}\n", what, figures[key].get<double>(), unit);
    };
    fmt::print("Random clusters, workloads and faults: assize hunt without a scenario\n\n");
    line("Runs in a second, on one core", "runs_per_s_per_core", "");
    line("Virtual seconds in a second, on one core", "virtual_s_per_wall_s", "");
    line("Memory of the largest worker", "rss_mib", "MiB");
    line("Speed of two workers compared with one", "scaling_2", "x");
    print_planted(figures["planted"]);
}

}  // namespace assize::bench
