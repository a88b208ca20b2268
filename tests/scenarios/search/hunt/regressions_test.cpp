// Shrunk plans of failures that hunts have found. Each must still reach its cause, and break no
// promise for another one: see "Kept plans" in docs/internals/swarm.md.

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/run/run.h"
#include "scenarios/search/batch/observers/probes/probes.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "sim/native/os/input_file.h"
#include "tests/scenarios/run/only_guarantees.h"
#include "tests/source_path.h"

namespace assize::scenarios {
namespace {

using KeptNames = std::set<std::string, std::less<>>;

/// Records the kinds of the events of a run, and the probes that it reaches.
class ReachedNames final : public sim::TraceSubscriber {
public:
    /// Requires: both outlive this. `names` is complete when this is destroyed.
    ReachedNames(sim::Trace& trace, KeptNames& names) : trace_(trace), names_(names) {
        trace_.subscribe(*this);
    }
    ~ReachedNames() override {
        trace_.unsubscribe(*this);
        for (const std::string& probe : probes_.reached()) names_.insert(probe);
    }
    void on_event(const sim::Event& event) override {
        if (!names_.contains(event.kind.name)) names_.emplace(event.kind.name);
    }

private:
    sim::Trace& trace_;
    KeptNames& names_;
    ProbeRecorder probes_{trace_};
};

/// Returns the names in the lines "# reaches NAME ..." at the top of a file.
std::vector<std::string> names_to_reach(const std::string& text) {
    std::vector<std::string> names;
    std::istringstream lines(comment_at_top(text));
    for (std::string line; std::getline(lines, line);) {
        if (!line.starts_with("# reaches ")) continue;
        std::istringstream words(line.substr(line.find(' ', 2)));
        for (std::string name; words >> name;) names.push_back(name);
    }
    return names;
}

/// Returns their paths within the folder, without extension.
std::vector<std::string> kept_plans() {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(
             source_path("tests/scenarios/regressions"))) {
        if (entry.path().extension() != ".toml") continue;
        names.push_back(entry.path()
                            .lexically_relative(source_path("tests/scenarios/regressions"))
                            .replace_extension());
    }
    std::ranges::sort(names);
    return names;
}

class KeptPlan : public testing::TestWithParam<std::string> {};

TEST_P(KeptPlan, reaches_its_cause_and_no_other) {
    const std::string path = source_path("tests/scenarios/regressions/") + GetParam() + ".toml";
    const auto text = os::read_whole_file(path);
    ASSERT_TRUE(text) << text.error();
    const auto plan = read_plan(*text, path);
    ASSERT_TRUE(plan) << to_string(plan.error());
    const std::vector<std::string> to_reach = names_to_reach(*text);
    EXPECT_FALSE(to_reach.empty() && plan->expected_caveats.empty())
        << "it does not say what it must reach";

    KeptNames reached;
    RunOptions options = only_guarantees();
    options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<ReachedNames>(trace, reached); });
    const RunResult result = run(*plan, options);
    ASSERT_FALSE(result.crash) << *result.crash;
    ASSERT_FALSE(result.lacks_verdict() || result.stopped_early);
    for (const std::string& name : to_reach) EXPECT_TRUE(reached.contains(name)) << name;

    KeptNames caveats;
    for (const checkers::CaveatInfo* each : result.verdict.caveats()) caveats.emplace(each->id);
    EXPECT_EQ(caveats, KeptNames(plan->expected_caveats.begin(), plan->expected_caveats.end()));
    for (const checkers::Expectation& each : result.verdict.expectations) {
        EXPECT_TRUE(each.met) << each.property << each.caveat;
    }
    const checkers::PropertyVerdict* leading = result.verdict.leading();
    EXPECT_NE(result.verdict.result, checkers::Result::kViolated)
        << (leading ? leading->summary : "");
}

INSTANTIATE_TEST_SUITE_P(Regressions, KeptPlan, testing::ValuesIn(kept_plans()),
                         [](const auto& one) {
                             std::string name = one.param;
                             std::ranges::replace(name, '/', '_');
                             return name;
                         });

}  // namespace
}  // namespace assize::scenarios
