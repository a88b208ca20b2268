// Random faults of every kind raise no false alarm: in the unmodified model each promise holds, and
// an undecided run has a reason. docs/internals/swarm.md#scenarios-with-random-faults has the
// commands.
//
// $ASSIZE_SEEDS: the number of seeds for each scenario of scenarios/library/random.
// $ASSIZE_SEED: the first one.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "sim/random.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

constexpr std::uint64_t kRandomSeeds = 2;
const std::string kRandomFolder = source_path("scenarios/library/random");

/// Settings of clusters and topics that change what is promised, and one of them at most is drawn.
using Choice = std::array<std::string_view, 3>;
constexpr Choice kChoices[]{
    {"cluster.brokers=3", "cluster.brokers=5", "phases.heal=random core"},
    {"cluster.controllers=1", "cluster.controllers=5", "cluster.roles=combined"},
    {"cluster.defaults=\"3.9\"", "cluster.features.eligible.leader.replicas.version=0",
     "cluster.config.unclean.leader.election.enable=true"},
    {"topic.0.config.min.insync.replicas=1", "topic.0.config.min.insync.replicas=3",
     "topic.0.replication_factor=2"},
};

std::vector<std::string> settings_for(const std::string& scenario, std::uint64_t seed) {
    sim::Random random = sim::Random(seed).split(scenario);
    std::vector<std::string> settings;
    for (const Choice& choice : kChoices) {
        if (random.happens(sim::Chance::percent(70))) continue;
        settings.emplace_back(choice[random.below(choice.size())]);
    }
    return settings;
}

/// Returns the command that makes the same run again.
std::string command_for(const std::string& scenario, std::uint64_t seed,
                        const std::vector<std::string>& settings) {
    auto command = fmt::format("assize run {} --seed {}", scenario, seed);
    for (const std::string& setting : settings) command += fmt::format(" --set '{}'", setting);
    return command;
}

std::vector<std::string> random_scenarios() {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(kRandomFolder)) {
        names.push_back(entry.path().stem());
    }
    std::ranges::sort(names);
    return names;
}

std::uint64_t environment(const char* name, std::uint64_t otherwise) {
    const char* value = std::getenv(name);
    return value ? std::stoull(value) : otherwise;
}

/// Returns the violations of a run that no caveat explains, a line each.
std::string alarms_of(const RunResult& result) {
    std::string alarms;
    const auto add = [&](const std::string& alarm) { alarms += "  " + alarm + "\n"; };
    if (result.crash) add("crash: " + *result.crash);
    for (const RunError& error : result.errors) add("error: " + error.what);
    for (const checkers::PropertyVerdict& each : result.verdict.properties) {
        if (each.guaranteed != checkers::Guaranteed::kYes || each.caveat) continue;
        if (each.status == checkers::Status::kViolated ||
            (each.status == checkers::Status::kUndecided && each.summary.empty())) {
            add(fmt::format("{} {}: {}; expected {}; observed {}", to_string(each.status),
                            each.name, each.summary, each.expected, each.observed));
        }
    }
    return alarms;
}

class RandomFaultsOf : public testing::TestWithParam<std::string> {};

TEST_P(RandomFaultsOf, raise_no_false_alarm) {
    const std::uint64_t first = environment("ASSIZE_SEED", 1);
    const std::uint64_t count = environment("ASSIZE_SEEDS", first == 1 ? kRandomSeeds : 1);
    std::uint64_t undecided = 0;
    std::int64_t faults = 0;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const std::vector<std::string> settings = settings_for(GetParam(), seed);
        const Scenario scenario = read_library_file(GetParam(), settings);
        const RunResult result = run(plan_of(scenario, seed));
        const std::string alarms = alarms_of(result);
        if (!alarms.empty()) {
            ADD_FAILURE() << command_for(GetParam(), seed, settings) << "\n" << alarms;
        }
        if (result.verdict.result == checkers::Result::kUndecided) ++undecided;
        faults += result.stats.faults;
    }
    EXPECT_GT(faults, 0);
    fmt::print("{}: {} runs, {} faults, {} undecided\n", GetParam(), count, faults, undecided);
}

INSTANTIATE_TEST_SUITE_P(Scenarios, RandomFaultsOf, testing::ValuesIn(random_scenarios()),
                         [](const auto& test) { return test.param; });

}  // namespace
}  // namespace assize::scenarios
