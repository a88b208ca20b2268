#include "scenarios/testing/plan_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "reports/words/quoting.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/plan/property_names.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/search/batch/results/hunt_result.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/batch/shrink/shrink.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios {

namespace {

PlanCheck failed_check(std::string message) {
    return {.result = PlanCheck::Result::kFailed, .message = std::move(message)};
}

/// Runs `assize run` on a plan file. The program writes its report to the folder `latest` next to
/// the file. Returns the explanation that the program prints, or an empty string if the run has no
/// result.
std::string explain_by_program(const std::filesystem::path& plan, const PlanCheckOptions& options) {
    std::error_code ignored;
    std::filesystem::remove(plan.parent_path() / "latest", ignored);
    std::vector<std::string> command{options.program, "run",   plan.string(),
                                     "--color=never", "--out", plan.parent_path().string()};
    if (!options.property.empty()) command.emplace_back("--strict");
    for (const std::string& id : options.caveats.allowed) command.push_back("--allow=" + id);
    for (const std::string& id : options.caveats.denied) command.push_back("--deny=" + id);
    const auto finished = os::run_and_capture(command, os::StandardError::kDropped);
    if (!finished) return "";
    // Drop the last section, which lists paths and commands. The test's message lists them again
    // with the program's full path.
    const std::size_t end = finished->standard_output.rfind("\n\n");
    return end == std::string::npos ? "" : finished->standard_output.substr(0, end + 2);
}

PlanCheck keep_for_test(const Shrunk& shrunk, const std::string& note,
                        const PlanCheckOptions& options) {
    const std::string text = commented_plan(shrunk.plan, shrunk.failure, note);
    const auto path = std::filesystem::absolute(options.folder) / "failure.toml";
    if (const auto written = os::write_whole_file(path, text); !written) {
        return failed_check(fmt::format("{}\n{}", text, written.error()));
    }
    const std::string story = explain_by_program(path, options);
    PlanCheck check =
        failed_check(story.empty() ? comment_at_top(text)
                                   : story + sentence_about(shrunk.failure) + "\n" + note);
    std::error_code ignored;
    check.report = std::filesystem::canonical(path.parent_path() / "latest/report.html", ignored);
    check.reproduce = fmt::format("{} replay {}{}", reports::for_shell(options.program),
                                  reports::for_shell(path.string()),
                                  policy_options(options.caveats, !options.property.empty()));
    if (!check.report.empty()) check.message += fmt::format("Report:     {}\n", check.report);
    check.message += fmt::format("Reproduce:  {}\n", check.reproduce);
    return check;
}

PlanCheck check_without_failure(const Outcome& outcome) {
    using enum Outcome::Ending;
    if (outcome.ending == kNoVerdict) return failed_check("the plan cannot run: " + outcome.why);
    // If the test names one guarantee, violations of other guarantees do not count.
    if (outcome.ending == kHeld || outcome.ending == kViolated)
        return {.result = PlanCheck::Result::kHeld};
    return {.result = PlanCheck::Result::kUndecided, .message = "undecided: " + outcome.why};
}

}  // namespace

PlanCheck check_plan(const Plan& plan, const PlanCheckOptions& options) {
    const std::string& wanted = options.property;
    if (!wanted.empty() && !sim::contains(format::property_names(), wanted)) {
        return failed_check(unknown_word("guarantee", wanted, format::property_names()));
    }
    for (const auto* ids : {&options.caveats.allowed, &options.caveats.denied}) {
        for (const std::string& id : *ids) {
            if (const auto wrong = check_caveat_id(id)) return failed_check(*wrong);
        }
    }
    const Judged judged = wanted.empty() ? Judged::kAsRun : Judged::kAll;
    const AttemptLimits limits{.judged = judged, .caveats = options.caveats};
    const Outcome outcome = run_in_worker(plan, {.limits = limits});
    const auto failure = std::ranges::find_if(outcome.failures, [&](const Failure& each) {
        return wanted.empty() || each.property == wanted || ends_process(each);
    });
    if (failure == outcome.failures.end()) return check_without_failure(outcome);
    // If the plan failed only because an expected violation did not occur, do not shrink the plan.
    // Shrinking would remove everything, because an empty plan also lacks the violation.
    if (failure->signature.ends_with(kNotAsExpected)) {
        return keep_for_test({.plan = plan, .failure = *failure}, "", options);
    }
    const Shrunk shrunk =
        shrink(plan, *failure, {.limits = limits, .judged = judged, .fixed = options.fixed});
    return keep_for_test(shrunk, note_of(shrunk, plan), options);
}

PlanCheck check_plan_file(const std::string& path, const PlanCheckOptions& options) {
    const auto text = os::read_whole_file(path);
    if (!text) return failed_check(text.error());
    const auto plan = is_plan(*text) ? read_plan(*text, path)
                                     : read_scenario(*text, path).map([](const Scenario& scenario) {
                                           return plan_of_single_run(scenario, scenario.seed);
                                       });
    return plan ? check_plan(*plan, options) : failed_check(to_string(plan.error()));
}

}  // namespace assize::scenarios
