#include "scenarios/testing/plan_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>

#include "reports/words/quoting.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/plan/property_names.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/run/output.h"
#include "scenarios/search/batch/results/hunt_result.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/batch/saved_plan.h"
#include "scenarios/search/batch/shrink/shrink.h"
#include "scenarios/search/batch/systematic/list_cases.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/native/os/cores.h"
#include "sim/native/os/input_file.h"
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
    const std::filesystem::path latest = plan.parent_path() / "latest";
    if (std::filesystem::is_symlink(latest, ignored)) std::filesystem::remove(latest, ignored);
    std::vector<std::string> command{options.program, "run",   plan.string(),
                                     "--color=never", "--out", plan.parent_path().string()};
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
    const auto saved = save_plan(std::filesystem::absolute(options.folder) / "failure.toml", text);
    if (!saved) return failed_check(fmt::format("{}\n{}", text, saved.error()));
    const std::filesystem::path path = *saved;
    const std::string story = explain_by_program(path, options);
    PlanCheck check =
        failed_check(story.empty() ? comment_at_top(text)
                                   : story + sentence_about(shrunk.failure) + "\n" + note);
    std::error_code ignored;
    check.report = std::filesystem::canonical(path.parent_path() / "latest/report.html", ignored);
    check.reproduce = fmt::format("{} replay {}", reports::for_shell(options.program),
                                  reports::for_shell(path.string()));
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

/// Returns an error if the options name an unknown guarantee, effect or caveat.
std::optional<std::string> check_names(const PlanCheckOptions& options) {
    const std::string& wanted = options.property;
    if (!wanted.empty() && !sim::contains(format::property_names(), wanted))
        return unknown_word("guarantee", wanted, format::property_names());
    for (const std::string& name : options.caveats.allowed) {
        if (auto wrong = check_allowed_name(name)) return wrong;
    }
    for (const std::string& name : options.caveats.denied) {
        if (auto wrong = check_denied_name(name)) return wrong;
    }
    return std::nullopt;
}

AttemptLimits limits_of_check(const PlanCheckOptions& options) {
    return {.judged = options.property.empty() ? Judged::kAsRun : Judged::kAll,
            .caveats = options.caveats};
}

const Failure* failure_to_report(const Outcome& outcome, const PlanCheckOptions& options) {
    return sim::find_where(outcome.failures, [&](const Failure& each) {
        return options.property.empty() || each.property == options.property || ends_process(each);
    });
}

struct TestedFile {
    Plan plan;
    std::vector<ProducerPlan> endless_producers = {};
};

sim::Result<TestedFile, std::string> read_tested_file(const std::string& path) {
    const auto in_words = [](const auto& errors) { return to_string(errors); };
    const std::string text = TRY(os::read_text_file(path));
    if (is_plan(text)) return TestedFile{TRY(read_plan(text, path).map_error(in_words))};
    const Scenario scenario = TRY(read_scenario(text, path).map_error(in_words));
    return TestedFile{plan_of_single_run(scenario, scenario.seed),
                      endless_producers(scenario, scenario.seed)};
}

}  // namespace

PlanCheck check_plan(const Plan& plan, const PlanCheckOptions& options) {
    if (auto wrong = check_names(options)) return failed_check(std::move(*wrong));
    const AttemptLimits limits = limits_of_check(options);
    const Outcome outcome = run_in_worker(plan, {.limits = limits});
    const Failure* failure = failure_to_report(outcome, options);
    if (!failure) return check_without_failure(outcome);
    // If the plan failed only because an expected violation did not occur, do not shrink the plan.
    // Shrinking would remove everything, because an empty plan also lacks the violation.
    if (failure->signature.ends_with(kNotAsExpected)) {
        return keep_for_test({.plan = plan, .failure = *failure}, "", options);
    }
    Shrunk shrunk = shrink(plan_to_save(plan, limits, outcome), *failure,
                           {.limits = limits, .fixed = options.fixed});
    if (!options.property.empty()) shrunk.plan.expect[options.property] = checkers::Status::kHeld;
    return keep_for_test(shrunk, note_of(shrunk, plan), options);
}

PlanCheck check_plan_file(const std::string& path, const PlanCheckOptions& options) {
    const auto file = read_tested_file(path);
    return file ? check_plan(file->plan, options) : failed_check(file.error());
}

PlanCheck check_every_step(const std::string& path, int depth, const PlanCheckOptions& options) {
    if (depth != 1 && depth != 2)
        return failed_check(fmt::format("the depth is {}; it is 1 or 2", depth));
    if (auto wrong = check_names(options)) return failed_check(std::move(*wrong));
    const auto file = read_tested_file(path);
    if (!file) return failed_check(file.error());
    if (auto why = why_not_systematic(file->plan)) return failed_check(std::move(*why));
    RunPlansOptions workers{.workers = os::number_of_cores(), .limits = limits_of_check(options)};
    const auto listed = list_cases(file->plan, file->endless_producers, depth, workers);
    const Outcome& first = listed ? listed->without_faults : listed.error();
    if (!listed || failure_to_report(first, options)) {
        const PlanCheck check = check_plan(file->plan, options);
        return check.result == PlanCheck::Result::kHeld
                   ? failed_check("the search cannot start: " +
                                  (first.failures.empty() ? first.why : first.failures[0].summary))
                   : check;
    }
    const FaultCases& cases = listed->cases;
    const std::size_t all = cases.all().size();
    if (all == 0) return failed_check("the faults phase has no step");
    std::size_t first_failed = all;
    std::map<std::size_t, std::string> undecided;
    workers.start = RunStart::kLastFault;
    run_plans(
        all, [&](std::uint64_t index) { return cases.plan(index); }, workers,
        [&](std::size_t index, const Outcome& outcome) {
            if (failure_to_report(outcome, options)) {
                first_failed = std::min(first_failed, index);
            } else if (const PlanCheck check = check_without_failure(outcome);
                       check.result != PlanCheck::Result::kHeld) {
                undecided[index] = check.message;
            }
            return first_failed;
        });
    const auto in_words = [&](std::size_t index) {
        const FaultCase& one = cases.all()[index];
        return fmt::format("Case {} of {} ({} at {})", index + 1, all, one.fault.name,
                           to_words(one.step));
    };
    if (first_failed < all) {
        PlanCheck check = check_plan(cases.plan(first_failed), options);
        check.message = fmt::format("{} failed.\n\n{}", in_words(first_failed), check.message);
        check.result = PlanCheck::Result::kFailed;
        return check;
    }
    if (undecided.empty()) return {.result = PlanCheck::Result::kHeld};
    const auto& [index, why] = *undecided.begin();
    return {.result = PlanCheck::Result::kUndecided,
            .message = fmt::format("{} is {}\nUndecided cases: {}\nReproduce:  {} hunt {} "
                                   "--systematic --depth {} --seed {} --case {}\n",
                                   in_words(index), why, undecided.size(),
                                   reports::for_shell(options.program), reports::for_shell(path),
                                   depth, file->plan.seed, index + 1)};
}

}  // namespace assize::scenarios
