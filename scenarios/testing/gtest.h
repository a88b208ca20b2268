#pragma once

// Assertions about plans, for GoogleTest and RapidCheck (see
// docs/guides/cpp.md#tests-with-googletest-and-rapidcheck).

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdlib>
#include <string>
#include <string_view>
#include <utility>

#include "scenarios/testing/any_plan.h"
#include "scenarios/testing/plan_check.h"

// The CMake target assize::gtest defines the path of the installed program.
#ifndef ASSIZE_PROGRAM
#define ASSIZE_PROGRAM "assize"
#endif

namespace assize {

using checkers::CaveatPolicy;
using scenarios::Plan;
namespace gen = scenarios::gen;

namespace scenarios::gtest {

/// Resets the state of the generators before each test. GoogleTest owns the listener.
inline const bool kResetsCase = [] {
    struct Reset : ::testing::EmptyTestEventListener {
        void OnTestStart(const ::testing::TestInfo&) override { current_case = {}; }
    };
    ::testing::UnitTest::GetInstance()->listeners().Append(new Reset);
    return true;
}();

inline const ::testing::TestInfo& current_test() {
    return *::testing::UnitTest::GetInstance()->current_test_info();
}

/// Returns the options for the current test. Each failure of a test gets its own folder.
inline PlanCheckOptions options_for(CaveatPolicy caveats = {}, std::string property = {}) {
    const char* out = std::getenv("ASSIZE_OUT");
    const ::testing::TestInfo& test = current_test();
    return {.property = std::move(property),
            .folder = std::string(out ? out : "out/tests") + "/" + test.test_suite_name() + "." +
                      test.name() + "-" + std::to_string(test.result()->total_part_count() + 1),
            .program = ASSIZE_PROGRAM,
            .caveats = std::move(caveats)};
}

inline void expect_held(const PlanCheck& check, const char* file, int line) {
    if (check.result == PlanCheck::Result::kHeld) return;
    ::testing::Test::RecordProperty("report", check.report);
    ::testing::Test::RecordProperty("reproduce", check.reproduce);
    ADD_FAILURE_AT(file, line) << check.message;
}

inline bool has_reported_failure() {
    const ::testing::TestResult& result = *current_test().result();
    for (int i = 0; i < result.test_property_count(); ++i) {
        if (std::string_view(result.GetTestProperty(i).key()) == "reproduce") return true;
    }
    return false;
}

inline void assert_in_property(const char* file, int line, const Plan& plan, std::string property,
                               CaveatPolicy caveats = {}) {
    // Discard this test case if a failure has already been reported. After a failure, RapidCheck
    // calls the property many times to shrink its arguments. If these calls were not discarded,
    // each of them would run Assize's shrinker again.
    current_case.is_reported = has_reported_failure();
    if (current_case.is_reported) RC_DISCARD("See the failure above.");
    if (::testing::Test::HasFailure()) {
        RC_FAIL("An EXPECT or ASSERT failed. RapidCheck does not see those: use RC_ASSERT.");
    }
    PlanCheckOptions options = options_for(std::move(caveats), std::move(property));
    options.fixed = current_case.fixed;
    const PlanCheck check = check_plan(plan, options);
    if (check.result == PlanCheck::Result::kUndecided) RC_DISCARD(check.message);
    expect_held(check, file, line);
    current_case.is_reported = !check.reproduce.empty();
    if (check.result == PlanCheck::Result::kFailed) RC_FAIL("See the failure above.");
}

inline void assert_in_property(const char* file, int line, const Plan& plan, CaveatPolicy caveats) {
    assert_in_property(file, line, plan, std::string(), std::move(caveats));
}

/// Judges the plan as a hunt does, so known causes are accepted only with a generated workload.
inline void assert_in_property(const char* file, int line, const Plan& plan) {
    const bool is_generated = plan.scenario == "swarm" || plan.scenario == "workload";
    assert_in_property(file, line, plan, CaveatPolicy{.allows_all = is_generated});
}

}  // namespace scenarios::gtest

}  // namespace assize

/// Asserts inside a RapidCheck property that a plan passes, as in a hunt. An optional
/// second argument names a single guarantee to check instead. An optional last argument is a
/// CaveatPolicy. An undecided run is discarded.
#define ASSIZE_RC_ASSERT_HOLDS(...) \
    ::assize::scenarios::gtest::assert_in_property(__FILE__, __LINE__, __VA_ARGS__)

/// Defines a test that runs a scenario file or a plan file. A fourth argument may be a
/// CaveatPolicy. An undecided run fails.
#define ASSIZE_SCENARIO_TEST(Suite, Name, path, ...)                                      \
    TEST(Suite, Name) {                                                                   \
        namespace ours = ::assize::scenarios;                                             \
        ours::gtest::expect_held(                                                         \
            ours::check_plan_file(path, ours::gtest::options_for(__VA_ARGS__)), __FILE__, \
            __LINE__);                                                                    \
    }

/// Defines a test that injects one fault at each step of a scenario file or plan file, as
/// `assize hunt PATH --systematic --depth DEPTH` does. A fifth argument may be a CaveatPolicy. A
/// case that is undecided fails the test.
#define ASSIZE_SYSTEMATIC_TEST(Suite, Name, path, depth, ...)                                     \
    TEST(Suite, Name) {                                                                           \
        namespace ours = ::assize::scenarios;                                                     \
        ours::gtest::expect_held(                                                                 \
            ours::check_every_step(path, depth, ours::gtest::options_for(__VA_ARGS__)), __FILE__, \
            __LINE__);                                                                            \
    }
