#include "tests/scenarios/run/trials/trial.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <numeric>

#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/run/run.h"
#include "scenarios/run/target/world.h"
#include "sim/random.h"
#include "tests/scenarios/run/only_guarantees.h"
#include "tests/scenarios/run/trials/index_check.h"

namespace assize::scenarios {

namespace {

using Texts = std::vector<std::string>;

constexpr std::uint64_t kSweepSeeds = 16;

constexpr const char* kClusterAndClients = R"(
[cluster]
timeouts = "short"

[[topic]]
name = "orders"
partitions = 3
config = { "min.insync.replicas" = 2 }

[[producer]]
count = 2
topic = "orders"
rate = 40

[producer.config]
acks = "all"
"enable.idempotence" = false
"request.timeout.ms" = 3000
"delivery.timeout.ms" = 20000
"max.block.ms" = 5000
"linger.ms" = <0|5>
"compression.type" = "<none|gzip|snappy|lz4|zstd>"

[[consumer]]
count = 2
topics = ["orders"]

# After a rebootstrap, Kafka's clients accept the stale metadata of a former leader, and a consumer
# may then reset its position (Metadata.updateLatestMetadata).
[consumer.config]
"metadata.recovery.strategy" = "none"
"request.timeout.ms" = 3000
"fetch.max.wait.ms" = 200
)";

std::uint64_t number_in_environment(const char* name, std::uint64_t otherwise) {
    const char* value = std::getenv(name);
    return value ? std::stoull(value) : otherwise;
}

/// Draws a number for "1..6", or an alternative for "crash|pause".
std::string draw_choice(const std::string& choice, sim::Random& random) {
    if (const std::size_t dots = choice.find(".."); dots != std::string::npos) {
        const std::int64_t least = std::stoll(choice);
        const std::int64_t most = std::stoll(choice.substr(dots + 2));
        return std::to_string(random.between(least, most));
    }
    Texts alternatives(1);
    for (const char letter : choice) {
        if (letter == '|') {
            alternatives.emplace_back();
        } else {
            alternatives.back() += letter;
        }
    }
    return alternatives[random.below(alternatives.size())];
}

std::string scenario_text_of(const Trial& trial, std::uint64_t seed) {
    sim::Random random(seed);
    std::string text = trial.faults + kClusterAndClients;
    for (std::size_t open = text.find('<'); open != std::string::npos; open = text.find('<')) {
        const std::size_t length = text.find('>', open) - open + 1;
        text.replace(open, length, draw_choice(text.substr(open + 1, length - 2), random));
    }
    return text;
}

Texts trial_settings_of(const Trial& trial) {
    Texts settings = {
        "cluster.config.replica.fetch.backoff.ms=200",
        "cluster.config.log.flush.offset.checkpoint.interval.ms=2000",
        "cluster.config.replica.high.watermark.checkpoint.interval.ms=1000",
        "cluster.config.leader.imbalance.check.interval.seconds=5",
    };
    if (trial.has_default_timeouts) settings = Texts{"cluster.timeouts=default"};
    settings.push_back(fmt::format("phases.faults={}ms", trial.lasts / 1_ms));
    settings.insert(settings.end(), trial.settings.begin(), trial.settings.end());
    return settings;
}

void expect_right_indexes(const World& world) {
    for (const std::string& broker : world.brokers()) {
        for (const std::string& directory : world.model_cluster().config_of(broker).log_dirs) {
            EXPECT_EQ(model::check_indexes(world.host(broker).disk(), directory), Texts{})
                << broker;
        }
    }
}

RunResult run_and_check_indexes(const Plan& plan) {
    const World* seen = nullptr;
    RunOptions options = only_guarantees();
    options.after_step = [&](const World& world) { seen = &world; };
    options.on_last_event = [&] {
        ASSERT_TRUE(seen);
        expect_right_indexes(*seen);
    };
    return run(plan, options);
}

void expect_passed(const Trial& trial, const RunResult& result) {
    ASSERT_FALSE(result.crash) << *result.crash;
    ASSERT_TRUE(result.errors.empty()) << result.errors.front().what;
    const checkers::PropertyVerdict* worst = result.verdict.leading();
    ASSERT_EQ(exit_code_of(result), ExitCode::kHeld)
        << (worst ? worst->name + ": " + worst->summary : why_undecided(result.verdict));

    EXPECT_GE(result.stats.records_acked, 20);
    EXPECT_GE(result.stats.records_delivered, 20);
    if (!trial.faults.empty()) {
        EXPECT_GT(result.stats.faults, result.stats.faults_idle);
    }
    if (!trial.may_lose_records) {
        const auto* durability = result.verdict.find("durability.acked-survives");
        ASSERT_TRUE(durability);
        EXPECT_EQ(durability->status, checkers::Status::kHeld) << durability->summary;
    }
}

}  // namespace

std::string repeated(int times, sim::Duration every, std::string_view keys) {
    std::string text = "fault = [\n";
    for (int i = 0; i < times; ++i) {
        text += fmt::format("{{ at = \"{}ms\", {} }},\n", i * (every / 1_ms), keys);
    }
    return text + "]\n";
}

Seeds sweep_seeds() {
    Seeds seeds(number_in_environment("ASSIZE_SEEDS", kSweepSeeds));
    std::iota(seeds.begin(), seeds.end(), number_in_environment("ASSIZE_SEED", 1));
    return seeds;
}

void try_seeds(const Seeds& seeds, const Trial& trial) {
    const Texts settings = trial_settings_of(trial);
    for (const std::uint64_t seed : seeds) {
        const std::string text = scenario_text_of(trial, seed);
        SCOPED_TRACE(fmt::format("assize run trial.toml --seed {} --set {}\ntrial.toml:\n{}", seed,
                                 fmt::join(settings, " --set "), text));
        const auto scenario = read_scenario(text, "trial.toml", settings);
        ASSERT_TRUE(scenario) << to_string(scenario.error());
        const Plan plan = plan_of(*scenario, seed);
        const RunResult result = run_and_check_indexes(plan);
        expect_passed(trial, result);
        if (seed == seeds.front()) {
            EXPECT_EQ(run(plan).trace_hash, result.trace_hash);
        }
    }
}

}  // namespace assize::scenarios
