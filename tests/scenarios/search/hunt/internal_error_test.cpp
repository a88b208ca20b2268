#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <string>

#include "checkers/consistency.h"
#include "checkers/core/checker_assert.h"
#include "scenarios/launch/live_run.h"
#include "scenarios/run/run.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

void run_with_failed_assertion(const std::string& trace_file) {
    // The runner for real Kafka is the only way to add an option to the run.
    set_runner_for_kafka([](const Plan& given, RunOptions options) {
        options.after_step = [](const World&) { CHECKER_ASSERT(false, "the records add up"); };
        return run(small_plan(given.seed), options);
    });
    Plan plan = small_plan(0x2a);
    plan.on = "kafka:4.4.0";
    run_live(plan,
             {.reproduce = "assize run small",
              .trace_file = trace_file,
              .nodes_folder = testing::TempDir()},
             CommonOptions());
}

void run_with_miscounted_send() {
    RunOptions options{.reproduce = "assize run small"};
    options.on_verdict = [](checkers::Verdict verdict) {
        verdict.run_impact.sent += 1;
        checkers::assert_consistent(verdict, sim::EventId(UINT64_MAX));
    };
    run(small_plan(0x2a), options);
}

TEST(InternalError, during_a_run_names_the_seed_and_leaves_no_partial_file) {
    const std::string trace_file = testing::TempDir() + "internal-" + std::to_string(getpid());
    EXPECT_EXIT(run_with_failed_assertion(trace_file), testing::ExitedWithCode(70),
                "internal error: .*internal_error_test.cpp:[0-9]+: the records add up.*"
                "seed 0x2a; reproduce: assize run small.*Please report it");
    EXPECT_FALSE(std::filesystem::exists(trace_file + ".part"));
}

TEST(InternalError, after_the_last_event_names_the_seed) {
    EXPECT_EXIT(run_with_miscounted_send(), testing::ExitedWithCode(70),
                "internal error: .*each send has one fate.*seed 0x2a; reproduce: assize run small");
}

}  // namespace
}  // namespace assize::scenarios
