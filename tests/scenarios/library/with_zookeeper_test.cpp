// Each scenario of the library that was written for KRaft also runs with ZooKeeper, or is refused
// with the reason. Its [expect] table is about KRaft, and does not apply.

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <stdexcept>
#include <string>
#include <vector>

#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/search/batch/attempt.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

std::vector<std::string> scenarios_of_kraft() {
    std::vector<std::string> names;
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(source_path("scenarios/library"))) {
        const auto subject = entry.path().parent_path().filename();
        if (subject == "zookeeper" || subject == "open" || subject == "on_kafka") continue;
        if (entry.path().extension() == ".toml") names.push_back(entry.path().stem());
    }
    std::ranges::sort(names);
    return names;
}

class WithZooKeeper : public testing::TestWithParam<std::string> {};

TEST_P(WithZooKeeper, has_no_unexplained_violation_or_is_rejected_with_the_reason) {
    Scenario scenario;
    try {
        scenario = read_library_file(GetParam(), std::vector<std::string>{"cluster.zookeepers=3"});
    } catch (const std::invalid_argument& rejection) {
        const std::string reason = rejection.what();
        EXPECT_NE(reason.find(GetParam() + ".toml:"), std::string::npos) << reason;
        EXPECT_NE(reason.find("KRaft"), std::string::npos) << reason;
        return;
    }
    scenario.expect.clear();
    scenario.expected_caveats.clear();
    scenario.limits.clear();
    scenario.policy = {.allowed = {checkers::kEffectNames.begin(), checkers::kEffectNames.end()}};
    const Outcome outcome = attempt(plan_of(scenario, scenario.seed));
    using enum Outcome::Ending;
    // A fault can wait for an event that only KRaft has.
    EXPECT_TRUE(outcome.ending == kHeld || outcome.ending == kUndecided ||
                outcome.ending == kIdleFault)
        << to_string(outcome.ending) << ": " << outcome.why
        << (outcome.failures.empty() ? "" : outcome.failures.front().summary);
}

INSTANTIATE_TEST_SUITE_P(Scenarios, WithZooKeeper, testing::ValuesIn(scenarios_of_kraft()),
                         [](const auto& test) { return test.param; });

}  // namespace
}  // namespace assize::scenarios
