#include "scenarios/search/hunt/hunt.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <stdexcept>
#include <string>

#include "scenarios/search/hunt/findings.h"
#include "scenarios/search/hunt/hunt_report.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

namespace fs = std::filesystem;

/// A cluster that does almost nothing: a run takes a few milliseconds.
Plan short_plan(std::uint64_t seed) {
    Plan plan = small_plan(seed);
    plan.phases.warm_up = sim::Duration::milliseconds(100);
    plan.phases.faults = sim::Duration::milliseconds(100);
    for (ProducerPlan& each : plan.producers) each.sends.resize(2, each.sends.front());
    return plan;
}

/// Crashes in workers with each fifth seed.
Plan plan_that_crashes(std::uint64_t seed, pid_t hunter) {
    if (seed % 5 == 0 && getpid() != hunter) {
        throw std::runtime_error("no replica " + std::to_string(seed));
    }
    return short_plan(seed);
}

class HuntTest : public testing::Test {
protected:
    HuntTest() {
        const auto* test = testing::UnitTest::GetInstance()->current_test_info();
        folder_ = fs::temp_directory_path() /
                  ("assize-hunt-" + std::to_string(getpid()) + "-" + test->name());
        options_ = {
            .source = {.plan = [hunter = getpid()](
                                   std::uint64_t seed) { return plan_that_crashes(seed, hunter); },
                       .reproduce =
                           [](std::uint64_t seed) {
                               return "assize run x --seed " + std::to_string(seed);
                           },
                       .file = [](std::uint64_t) { return std::string("x.toml"); }},
            .seed = 1,
            .limits = {.runs = 20},
            .workers = 2,
            .keep_in = folder_.string()};
    }
    ~HuntTest() override { fs::remove_all(folder_); }

    fs::path folder_;
    HuntOptions options_;
};

TEST_F(HuntTest, counts_the_seeds_of_each_kind_of_failure) {
    const HuntResult result = hunt(options_);
    EXPECT_EQ(result.runs, 20);
    EXPECT_EQ(result.endings, (std::map<std::string, std::int64_t>{{"crashed", 4}, {"held", 16}}));
    ASSERT_EQ(result.kinds.size(), 1U);
    const FailureKind& kind = result.kinds[0];
    EXPECT_EQ(kind.failure.property, kCrashProperty);
    EXPECT_EQ(kind.runs, 4);
    EXPECT_EQ(kind.seeds, (std::vector<std::uint64_t>{5, 10, 15, 20}));
    EXPECT_EQ(kind.scenario, "x.toml");
    EXPECT_TRUE(fs::exists(kind.plan_file)) << kind.plan_file;
    EXPECT_EQ(result.repeated, 5) << "the failures, and the first of the others";
}

TEST_F(HuntTest, keeps_a_failure_before_and_after_it_is_shrunk) {
    options_.limits.kinds = 1;
    options_.shrink = [&](const Plan& plan, const Failure& failure, const ShrinkOptions&) {
        const auto kept = read_corpus(folder_.string());
        EXPECT_TRUE(kept && kept->size() == 1);
        Plan smaller = plan;
        smaller.consumers.clear();
        return Shrunk{.plan = smaller, .failure = failure, .tries = 7};
    };
    const HuntResult result = hunt(options_);
    EXPECT_EQ(result.kinds.at(0).shrink_runs, 7);
    const auto kept = read_corpus(folder_.string());
    ASSERT_TRUE(kept) << kept.error();
    ASSERT_EQ(kept->size(), 1U);
    EXPECT_TRUE(kept->front().plan.consumers.empty());
}

TEST_F(HuntTest, runs_the_corpus_first) {
    hunt(options_);
    options_.corpus = read_corpus(folder_.string()).value();
    options_.limits.runs = 0;
    const HuntResult again = hunt(options_);
    EXPECT_EQ(again.runs, 0);
    EXPECT_EQ(again.replayed, 1);
}

TEST_F(HuntTest, of_all_shards_is_the_whole_hunt) {
    const HuntResult whole = hunt(options_);
    HuntResult merged;
    for (std::uint64_t index = 0; index < 3; ++index) {
        options_.shard = {.index = index, .count = 3};
        merge(merged, hunt(options_));
    }
    EXPECT_EQ(merged.runs, whole.runs);
    EXPECT_EQ(merged.trace_hash, whole.trace_hash);
    EXPECT_EQ(merged.endings, whole.endings);
    ASSERT_EQ(merged.kinds.size(), 1U);
    EXPECT_EQ(merged.kinds[0].seeds, whole.kinds.at(0).seeds);
}

TEST_F(HuntTest, notices_a_run_that_is_different_the_second_time) {
    options_.workers = 1;
    options_.limits.runs = 1;
    options_.source.plan = [calls = std::uint64_t{0}](std::uint64_t) mutable {
        return short_plan(++calls);
    };
    const HuntResult result = hunt(options_);
    ASSERT_EQ(result.kinds.size(), 1U);
    EXPECT_EQ(result.kinds[0].failure.property, kDeterminismProperty);
}

TEST_F(HuntTest, has_its_failures_even_if_no_file_can_be_written) {
    options_.keep_in = "/dev/null/corpus";
    const HuntResult result = hunt(options_);
    ASSERT_EQ(result.kinds.size(), 1U);
    EXPECT_EQ(result.kinds[0].plan_file, "");
    EXPECT_EQ(result.kinds[0].reproduce.substr(0, 20), "assize run x --seed ");
    EXPECT_FALSE(result.errors.empty());
}

TEST_F(HuntTest, lists_each_unusual_error_with_its_first_run) {
    Findings findings(options_);
    Outcome outcome = attempt(short_plan(1));
    outcome.unusual_errors = {"NullPointerException in kafka.a.B.c"};
    for (const std::uint64_t seed : {7U, 3U}) findings.add_fresh(seed, outcome);
    HuntResult merged;
    merge(merged, findings.result());
    EXPECT_THAT(to_text(hunt_document(merged, {})),
                testing::ContainsRegex("2 runs: NullPointerException in kafka.a.B.c.\n"
                                       ".*assize run x --seed 3"));
}

TEST_F(HuntTest, ends_with_its_budget_or_when_interrupted) {
    options_.limits = {.budget_seconds = 1};
    const HuntResult in_time = hunt(options_);
    EXPECT_GT(in_time.runs, 0);
    EXPECT_LT(in_time.wall_ns, 3'000'000'000);
    EXPECT_FALSE(in_time.interrupted);

    options_.limits = {};
    int looks = 0;
    options_.interrupted = [&] { return ++looks > 10; };
    EXPECT_TRUE(hunt(options_).interrupted);
}

}  // namespace
}  // namespace assize::scenarios
