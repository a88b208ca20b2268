// Random plans are possible and readable, and the unmodified model keeps its promises in them.
//
// Longer searches: $ASSIZE_SEEDS and $ASSIZE_SEED are the number of plans and the first seed,
// $ASSIZE_BUG plants a bug (assize list variants) and stops at the first plan that finds it.

#include "scenarios/plan/generate/swarm/swarm.h"

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "model/planted_bug_list.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/run/run.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/shrink/shrink.h"
#include "scenarios/testing/any_plan.h"
#include "sim/native/os/input_file.h"
#include "tests/scenarios/plan/generate/swarm/planted.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

constexpr std::uint64_t kPlansToRun = 10;

std::uint64_t setting(const char* name, std::uint64_t otherwise) {
    const char* value = std::getenv(name);
    return value ? std::stoull(value) : otherwise;
}

RC_GTEST_PROP(Swarm, plans_can_be_written_and_read_again, (const Plan& plan)) {
    const std::string text = to_toml(plan);
    auto back = read_plan(text, "plan.toml");
    if (!back) RC_FAIL(to_string(back.error()) + text);
    for (FaultPlan& fault : back->faults) fault.line = 0;
    if (*back != plan) RC_FAIL(text + "\n--- came back as\n" + to_toml(*back));
}

TEST(Swarm, draws_another_plan_for_each_seed) {
    EXPECT_EQ(draw_plan(1), draw_plan(1));
    EXPECT_NE(to_toml(draw_plan(1)), to_toml(draw_plan(2)));
}

TEST(Swarm, uses_a_feature_in_the_given_share_of_its_runs) {
    const FeatureChances chances{{"transactions", sim::Chance::always()},
                                 {"old_protocols", sim::Chance::never()},
                                 {"bad_disks", sim::Chance::percent(50)}};
    int bad_disks = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const std::string title = draw_swarm(seed, {.features = chances}).title;
        EXPECT_NE(title.find("transactions"), std::string::npos);
        EXPECT_EQ(title.find("old protocols"), std::string::npos);
        bad_disks += title.find("bad disks") != std::string::npos ? 1 : 0;
    }
    EXPECT_NEAR(bad_disks, 50, 15);
}

TEST(Swarm, draws_misdirected_writes) {
    const FeatureChances chances{{"bad_disks", sim::Chance::always()},
                                 {"rare_faults", sim::Chance::always()}};
    for (std::uint64_t seed = 1; seed <= 500; ++seed) {
        for (const FaultPlan& each : draw_swarm(seed, {.features = chances}).faults) {
            const auto* disk = std::get_if<fault::Disk>(&each.action);
            if (disk && std::holds_alternative<sim::disk_fault::Misdirects>(disk->fault.effect))
                return;
        }
    }
    FAIL() << "no seed has a misdirected write";
}

TEST(Swarm, lets_all_nodes_lose_power_only_in_runs_with_excessive_faults) {
    const auto runs_with_blackout = [](sim::Chance excessive) {
        int runs = 0;
        for (std::uint64_t seed = 1; seed <= 300; ++seed) {
            const Plan plan = draw_plan(seed, {.features = {{"excessive_faults", excessive}}});
            runs += std::ranges::count(plan.faults, FaultAction(fault::PowerLoss{"nodes"}),
                                       &FaultPlan::action) > 0;
        }
        return runs;
    };
    EXPECT_GT(runs_with_blackout(sim::Chance::always()), 0);
    EXPECT_EQ(runs_with_blackout(sim::Chance::never()), 0);
}

TEST(Swarm, uses_zookeeper_in_a_fifth_of_its_runs_and_leaves_the_others_alone) {
    int with_zookeeper = 0;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const Scenario scenario = draw_swarm(seed);
        with_zookeeper += scenario.cluster.has_zookeeper() ? 1 : 0;
        EXPECT_EQ(scenario == draw_swarm(seed, {.zookeepers = 0}),
                  !scenario.cluster.has_zookeeper());
    }
    EXPECT_NEAR(with_zookeeper, 40, 15);
}

TEST(Swarm, uses_security_in_a_tenth_of_its_runs_and_leaves_the_others_alone) {
    int secured = 0;
    for (std::uint64_t seed = 1; seed <= 400; ++seed) {
        const Scenario scenario = draw_swarm(seed);
        secured += scenario.security.empty() ? 0 : 1;
        EXPECT_EQ(scenario == draw_swarm(seed, {.features = {{"security", sim::Chance::never()}}}),
                  scenario.security.empty());
    }
    EXPECT_NEAR(secured, 40, 15);
}

FeatureChances always(std::initializer_list<std::string> names) {
    FeatureChances chances;
    for (const std::string& name : names) chances.emplace(name, sim::Chance::always());
    return chances;
}

TEST(Swarm, a_share_group_has_a_small_topic_of_offsets) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const Plan plan = draw_plan(seed, {.features = always({"share_groups"})});
        if (!plan.title.contains("a share group")) continue;
        EXPECT_TRUE(plan.cluster.settings.contains("offsets.topic.num.partitions")) << seed;
    }
}

TEST(Swarm, a_plan_has_each_operation_of_real_kafka_that_its_title_names) {
    for (const auto& [feature, words, action] :
         {std::tuple("tiered_storage", "tiered storage", "\nremote_store = "),
          std::tuple("quorum_changes", "changes of the quorum", "\nchange_quorum = "),
          std::tuple("share_groups", "a share group", "[[share_consumer]]"),
          std::tuple("upgrade", "an upgrade", "\nset_feature = "),
          std::tuple("migration", "a migration", "\nmigrate = ")}) {
        int named = 0;
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            const Plan plan = draw_plan(seed, {.features = always({feature, "compaction"})});
            const bool is_named = plan.title.find(words) != std::string::npos;
            EXPECT_EQ(to_toml(plan).find(action) != std::string::npos, is_named)
                << feature << ", seed " << seed;
            named += is_named;
        }
        EXPECT_GT(named, 0) << feature;
    }
}

TEST(Swarm, each_rare_path_gives_a_valid_plan_whatever_the_high_bits_of_the_seed_are) {
    std::set<std::string> paths;
    for (std::uint64_t seed = 0; seed < 18; ++seed) {
        std::set<std::string> of_seed;
        for (std::uint64_t high = 0; high < 6; ++high) {
            const Plan plan = draw_plan(seed + (high << 41U), {.features = always({"rare_paths"})});
            const auto read = read_plan(to_toml(plan), "");
            EXPECT_TRUE(read) << to_string(read.error());
            if (const std::size_t at = plan.title.find('('); at != std::string::npos)
                of_seed.insert(plan.title.substr(at));
        }
        EXPECT_EQ(of_seed.size(), seed % 2 == 0 ? 1U : 0U) << seed;
        paths.merge(of_seed);
    }
    EXPECT_EQ(paths.size(), 9U);
}

TEST(Swarm, draws_the_same_clients_with_and_without_a_topic_that_is_created_again) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        // A race can change the settings of a producer, and the topic allows more races.
        FeatureChances chances{{"recreation", sim::Chance::always()},
                               {"races", sim::Chance::never()}};
        const Scenario with = draw_swarm(seed, {.features = chances});
        chances.at("recreation") = sim::Chance::never();
        const Scenario without = draw_swarm(seed, {.features = chances});
        EXPECT_EQ(with.producers, without.producers);
        const auto created = std::ranges::find_if(with.faults, [](const FaultPlan& fault) {
            return name_of(fault.action) == "create_topic";
        });
        ASSERT_NE(created, with.faults.end());
        EXPECT_EQ(std::get<fault::CreateTopic>(created->action).topic.config,
                  with.topics.front().config);
    }
}

// Lasting faults choose among the APIs of the run, to which the topic adds two.
TEST(Swarm, draws_the_same_short_random_faults_with_and_without_a_topic_that_is_created_again) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        const auto random_faults = [seed](sim::Chance recreation) {
            const FeatureChances chances{{"recreation", recreation},
                                         {"lasting_faults", sim::Chance::never()}};
            return draw_swarm(seed, {.features = chances}).random_faults;
        };
        EXPECT_EQ(random_faults(sim::Chance::always()), random_faults(sim::Chance::never()));
    }
}

TEST(Swarm, draws_plans_in_which_features_meet_and_that_a_file_can_hold) {
    const FeatureChances chances = always({"transactions", "pipeline", "groups", "compaction",
                                           "retention", "recreation", "small_limits"});
    std::set<std::string> seen;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        const Plan plan = draw_plan(seed, {.features = chances});
        const auto back = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(back) << seed << ": " << to_string(back.error());
        EXPECT_EQ(back->producers, plan.producers);
        EXPECT_EQ(back->cluster.first_producer_epoch, plan.cluster.first_producer_epoch);
        EXPECT_EQ(plan.topics.front().config.at("cleanup.policy"), "compact,delete");
        seen.insert(format::has_consumer_protocol(plan.pipelines.front().consumer_config)
                        ? "consumer"
                        : "classic");
        if (plan.cluster.first_producer_epoch > 0) seen.insert("epoch");
        if (std::ranges::count(plan.producers.front().sends, kTombstone, &SendPlan::value_bytes) >
            0)
            seen.insert("tombstone");
    }
    EXPECT_EQ(seen, (std::set<std::string>{"classic", "consumer", "epoch", "tombstone"}));
}

TEST(Swarm, draws_message_faults_only_for_the_protocols_of_the_run) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        const Scenario scenario = draw_swarm(seed);
        const std::vector<std::string> apis = format::apis_of(scenario);
        const auto has = [&](const char* api) { return std::ranges::count(apis, api) > 0; };
        EXPECT_EQ(has("LeaderAndIsr"), scenario.cluster.has_zookeeper());
        EXPECT_EQ(has("BrokerRegistration"), !scenario.cluster.has_zookeeper());
        EXPECT_EQ(has("TxnOffsetCommit"), !scenario.pipelines.empty());
        for (const std::string& api : apis)
            EXPECT_EQ(std::ranges::count(fault::api_names(), api), 1) << api;
    }
}

TEST(Swarm, draws_secure_plans_that_a_file_can_hold) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const Plan plan = draw_plan(seed, {.features = {{"security", sim::Chance::always()}}});
        const auto back = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(back) << seed << ": " << to_string(back.error());
        EXPECT_EQ(back->security, plan.security);
    }
}

TEST(Swarm, draws_rare_settings_and_faults_that_a_file_can_hold) {
    const FeatureChances chances{
        {"rare_settings", sim::Chance::always()},  {"rare_faults", sim::Chance::always()},
        {"lasting_faults", sim::Chance::always()}, {"defaults", sim::Chance::always()},
        {"groups", sim::Chance::percent(70)},      {"bad_disks", sim::Chance::percent(30)}};
    std::set<std::string_view> kinds;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        const Plan plan = draw_plan(seed, {.features = chances});
        const auto back = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(back) << seed << ": " << to_string(back.error());
        for (const FaultPlan& fault : plan.faults) kinds.insert(name_of(fault.action));
    }
    for (const std::string_view kind : {"alter_brokers", "corrupt", "read_offsets", "ring"}) {
        EXPECT_TRUE(kinds.contains(kind)) << kind;
    }
}

TEST(Swarm, shortens_the_wait_of_followers_exactly_if_they_wait_for_more_bytes) {
    int shortened = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const auto config =
            draw_swarm(seed, {.features = {{"rare_settings", sim::Chance::always()}}})
                .cluster.config;
        const bool is_short = config.at("replica.fetch.wait.max.ms") == "25";
        EXPECT_EQ(is_short, config.contains("replica.fetch.min.bytes")) << seed;
        shortened += is_short;
    }
    EXPECT_GT(shortened, 0);
}

TEST(Swarm, keeps_its_guarantees_with_a_broker_zero) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const Plan plan = draw_plan(seed, {.faults = sim::Duration::seconds(5),
                                           .zookeepers = seed % 2 == 0 ? 3 : 0,
                                           .first_broker_id = 0});
        ASSERT_EQ(plan.cluster.nodes.front().name(), "broker-0");
        const auto back = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(back) << seed << ": " << to_string(back.error());
        if (seed > kPlansToRun) continue;
        const Outcome outcome = attempt(plan);
        EXPECT_TRUE(outcome.ending == Outcome::Ending::kHeld ||
                    outcome.ending == Outcome::Ending::kUndecided)
            << seed << ": " << to_string(outcome.ending) << " " << outcome.why;
    }
}

TEST(Swarm, has_the_mode_that_its_planted_bug_needs) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        EXPECT_GT(draw_swarm(seed, {.bug = kZooKeeperBugs.front()}).cluster.zookeepers, 0);
        EXPECT_EQ(draw_swarm(seed, {.bug = kHistoricalBugs.back()}).cluster.zookeepers, 0);
    }
}

TEST(Swarm, has_faults_in_the_second_half_of_its_twenty_seconds) {
    int late = 0;
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const Plan plan = draw_plan(seed, {.features = {{"early_end", sim::Chance::never()}}});
        EXPECT_GE(plan.phases.faults, sim::Duration::seconds(20));
        late += std::ranges::any_of(plan.faults, [](const FaultPlan& fault) {
            const auto* time = std::get_if<AtTime>(&fault.begins);
            const sim::Duration at = time ? time->at : std::get<AtEvent>(fault.begins).since;
            return at + fault.lasts.value_or(sim::Duration::zero()) > sim::Duration::seconds(10);
        });
    }
    EXPECT_GE(late, 90);
}

Scenario read(const std::string& text, const std::vector<std::string>& settings = {}) {
    const auto scenario = read_scenario(text, "x.toml", settings);
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return scenario.value_or(Scenario{});
}

constexpr auto kTopicAndProducer = R"(
[[topic]]
name = "orders"
[[producer]]
topic = "orders"
rate = 10
)";

TEST(HuntOfAScenario, draws_only_its_random_parts_if_it_has_no_bounds) {
    const Scenario scenario = read(kTopicAndProducer);
    EXPECT_TRUE(draw_settings(scenario, 1).empty());
    EXPECT_EQ(draw_plan(scenario, 1), plan_of(scenario, 1));
}

TEST(HuntOfAScenario, draws_faults_and_settings_within_its_bounds) {
    const std::string text = std::string(kTopicAndProducer) + R"(
[hunt]
faults = ["crash", "pause"]
vary = { "cluster.brokers" = [3, 5], "topic.0.partitions" = [2] }
)";
    std::set<std::string> kinds;
    std::set<std::size_t> nodes;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const std::vector<std::string> settings = draw_settings(read(text), seed);
        const Plan plan = draw_plan(read(text, settings), seed);
        EXPECT_EQ(plan.topics.front().partitions, 2);
        nodes.insert(plan.cluster.nodes.size());
        for (const FaultPlan& fault : plan.faults) kinds.emplace(name_of(fault.action));
    }
    EXPECT_EQ(nodes, (std::set<std::size_t>{6, 8}));
    EXPECT_EQ(kinds, (std::set<std::string>{"crash", "pause"}));
}

std::string describe(std::uint64_t seed, const Plan& plan, const Outcome& outcome) {
    auto text = fmt::format(
        "seed {}: {}, {:.0f} ms, {} events, {:.1f} virtual s, {} records, {} of {} "
        "faults ({} idle): {}\n",
        seed, to_string(outcome.ending), static_cast<double>(outcome.stats.wall_ns) / 1e6,
        outcome.stats.events, static_cast<double>(outcome.stats.virtual_time.nanoseconds()) / 1e9,
        outcome.stats.records_acked, outcome.stats.faults, plan.faults.size(),
        outcome.stats.faults_idle, plan.title);
    if (!outcome.why.empty()) text += "    " + outcome.why + "\n";
    for (const Failure& each : outcome.failures) {
        text += fmt::format("    {}: {}; expected {}; observed {}\n", each.signature, each.summary,
                            each.expected, each.observed);
    }
    return text;
}

TEST(Swarm, the_unmodified_model_keeps_its_guarantees) {
    const std::uint64_t first = setting("ASSIZE_SEED", 1);
    const std::uint64_t count = setting("ASSIZE_SEEDS", kPlansToRun);
    const bool verbose = std::getenv("ASSIZE_SEEDS") != nullptr;
    const char* bug = std::getenv("ASSIZE_BUG");
    std::map<std::string_view, int> endings;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const Plan plan = draw_plan(seed, {.bug = model::planted_bug_of(bug ? bug : "")});
        const Outcome outcome = attempt(plan);
        const std::string text = describe(seed, plan, outcome);
        if (verbose) fmt::print("{}", text);
        endings[to_string(outcome.ending)] += 1;
        EXPECT_NE(outcome.ending, Outcome::Ending::kNoVerdict) << text;
        EXPECT_TRUE(outcome.failures.empty()) << text;
        if (bug && !outcome.failures.empty()) break;
    }
    for (const auto& [ending, number] : endings) fmt::print("{}: {}\n", ending, number);
}

class HistoricalBug : public ::testing::TestWithParam<model::PlantedBug> {};

/// Returns words of the witness step that shows the bug. Some bugs are the violation itself.
std::string_view cause_of(model::PlantedBug bug) {
    using enum model::PlantedBug;
    switch (bug) {
        case kTruncateToHighWatermark: return "truncates to its own high watermark";
        case kEpochEndWithoutEpoch: return "the logs differ";
        case kFetchNotFenced: return "fetch";
        case kAlterPartitionWithoutBrokerEpoch: return "has restarted";
        case kShrinkBeforeConfirmed: return "not confirmed";
        case kNoEligibleLeaderReplicas: return "elected with that log";
        case kProduceNotVerified: return "has to refuse the batch";
        case kEndTxnNotFenced: return "accepted in epoch";
        case kOwnedPartitionsWithoutGeneration: return "outdated";
        case kMetadataNotFlushed: return "has not synced";
        default: return "violated here";
    }
}

TEST_P(HistoricalBug, is_found_by_the_swarm) {
    EXPECT_TRUE(find_planted(GetParam(), 1));
}

TEST_P(HistoricalBug, has_its_cause_in_each_witness_of_its_plan_in_the_museum) {
    const std::string path =
        fmt::format("{}/{}.toml", source_path("docs/findings/museum"), to_string(GetParam()));
    const auto text = os::read_whole_file(path);
    ASSERT_TRUE(text) << text.error();
    auto plan = read_plan(*text, path);
    ASSERT_TRUE(plan) << to_string(plan.error());
    plan->expect.clear();
    const RunResult result = run(*plan);
    ASSERT_EQ(result.verdict.result, checkers::Result::kViolated);
    for (const checkers::PropertyVerdict& each : result.verdict.properties) {
        if (each.status != checkers::Status::kViolated) continue;
        if (each.guaranteed != checkers::Guaranteed::kYes) continue;
        std::string roles;
        for (const checkers::WitnessStep& step : each.witness) roles += step.role + "; ";
        EXPECT_NE(roles.find(cause_of(GetParam())), std::string::npos)
            << each.name << ": " << roles;
    }
}

INSTANTIATE_TEST_SUITE_P(Each, HistoricalBug, ::testing::ValuesIn(kHistoricalBugs),
                         [](const auto& each) { return std::string(to_string(each.param)); });

class BugWithZooKeeper : public ::testing::TestWithParam<model::PlantedBug> {};

TEST_P(BugWithZooKeeper, is_found_by_the_swarm_and_shrunk_to_at_most_six_faults) {
    const auto found = find_planted(GetParam(), 1);
    ASSERT_TRUE(found);
    EXPECT_LE(shrink(found->plan, found->failure, {.wall_seconds = 600}).plan.faults.size(), 6u);
}

INSTANTIATE_TEST_SUITE_P(Each, BugWithZooKeeper, ::testing::ValuesIn(kZooKeeperBugs),
                         [](const auto& each) { return std::string(to_string(each.param)); });

class BugOfSecurity : public ::testing::TestWithParam<model::PlantedBug> {};

TEST_P(BugOfSecurity, is_found_by_the_default_swarm) {
    EXPECT_TRUE(find_planted(GetParam(), 1));
}

INSTANTIATE_TEST_SUITE_P(Each, BugOfSecurity, ::testing::ValuesIn(kSecurityBugs),
                         [](const auto& each) { return std::string(to_string(each.param)); });

TEST(BugOfTheAuthorizer, is_shrunk_to_the_acls_that_it_needs) {
    const auto found = find_planted(model::PlantedBug::kPrefixScanStopsEarly, 1);
    ASSERT_TRUE(found);
    const Plan small = shrink(found->plan, found->failure, {.wall_seconds = 600}).plan;
    EXPECT_LE(small.security.acls.size() + small.faults.size(), 3u) << to_toml(small);
    EXPECT_TRUE(small.security.quotas.empty());
}

}  // namespace
}  // namespace assize::scenarios
