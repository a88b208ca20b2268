#include "scenarios/search/hunt/shrink_command.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/output.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/batch/saved_plan.h"
#include "scenarios/search/batch/shrink/shrink.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "scenarios/search/hunt/corpus.h"
#include "scenarios/serve/session_replay.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"
#include "sim/stable_sort.h"

namespace assize::scenarios {
namespace {

sim::Result<Plan, LoadError> read_only_plan(const std::string& path) {
    if (has_session(path)) return sim::Failure(needs_standalone_plan(path));
    const auto text = TRY(read_scenario_text(path));
    if (!is_plan(text)) {
        return sim::Failure(
            bad_input(fmt::format("{} is not a plan. Run a scenario first, then give the folder "
                                  "of its run: assize run {}",
                                  path, reports::for_shell(path))));
    }
    return load_plan({.path = path});
}

Outcome run_once(const Plan& plan, const AttemptLimits& limits) {
    const InterruptGuard interrupt_guard;
    return run_in_worker(plan,
                         {.limits = limits, .interrupted = InterruptGuard::is_interrupt_requested});
}

/// Returns an error that explains why the run does not have the requested failure.
LoadError no_failure(const std::string& path, const std::string& property, const Outcome& outcome) {
    if (InterruptGuard::is_interrupt_requested()) return {ExitCode::kInterrupted, "interrupted"};
    if (outcome.ending == Outcome::Ending::kNoVerdict) {
        return {ExitCode::kBadInput, fmt::format("{}: {}", path, outcome.why)};
    }
    if (outcome.failures.empty() && !outcome.caveats.empty()) {
        return {ExitCode::kNothingRan,
                fmt::format("{}: every violation in this run has a known cause that is accepted. "
                            "Add --deny {} to treat it as a failure",
                            path, outcome.caveats.front())};
    }
    if (outcome.failures.empty()) {
        return {ExitCode::kNothingRan,
                fmt::format("{}: this run does not fail (result: {}). Add --strict to include "
                            "duplicated and reordered records",
                            path, to_string(outcome.ending))};
    }
    return {ExitCode::kNothingRan, fmt::format("{}: this run does not violate {}. It violates {}",
                                               path, property, outcome.failures.front().property)};
}

/// Returns the default path for the shrunk plan: shrunk.toml in a run folder, or x-shrunk.toml next
/// to a plan x.toml.
std::string default_output(const FailingPlan& failing) {
    const std::filesystem::path path = failing.path;
    const std::string stem = path.stem().string();
    // A second file in a corpus would count as a second failure.
    if (failing.path.ends_with(place_in_corpus(failing.failure)))
        return "out/" + stem + "-shrunk.toml";
    return path.parent_path() / (stem == "plan" ? std::string(kShrunkFile) : stem + "-shrunk.toml");
}

std::string how_far(const Plan& original, const Shrunk& so_far) {
    return fmt::format("{} of {} faults left, {} of {} events, {} runs", so_far.plan.faults.size(),
                       original.faults.size(), so_far.events, so_far.events_at_first, so_far.tries);
}

Shrunk shrink_live(const FailingPlan& failing, const ShrinkCommandOptions& options,
                   const std::function<void(const Shrunk&)>& write, const CommonOptions& common) {
    ProgressLine progress(common, "shrinking");
    Shrunk so_far{.plan = failing.plan, .failure = failing.failure};
    ShrinkOptions how{.workers = options.workers,
                      .limits = options.limits,
                      .wall_seconds = options.seconds.value_or(60 * slowness_of(failing.plan))};
    how.interrupted = [&] {
        progress.show([&] { return how_far(failing.plan, so_far); });
        return InterruptGuard::is_interrupt_requested();
    };
    how.on_progress = [&](const Shrunk& smaller) {
        so_far = smaller;
        write(smaller);
    };
    return shrink(failing.plan, failing.failure, how);
}

using Json = nlohmann::ordered_json;

void print_shrunk_json(const Shrunk& shrunk, const Plan& original, const std::string& out,
                       std::int64_t wall_ns) {
    Json needed = Json::array();
    for (const NeededFault& each : shrunk.needed) {
        needed.push_back({{"fault", each.fault},
                          {"earliest_ns", each.earliest.nanoseconds()},
                          {"latest_ns", each.latest.nanoseconds()}});
    }
    const Json json{{"plan", out},
                    {"property", shrunk.failure.property},
                    {"signature", shrunk.failure.signature},
                    {"caveat", shrunk.failure.caveat},
                    {"summary", shrunk.failure.summary},
                    {"runs", shrunk.tries},
                    {"wall_ns", wall_ns},
                    {"faults", {original.faults.size(), shrunk.plan.faults.size()}},
                    {"events", {shrunk.events_at_first, shrunk.events}},
                    {"needed", needed}};
    print_json(json);
}

reports::Document shrunk_document(const Shrunk& shrunk, const Plan& original,
                                  const std::string& out) {
    reports::Document document(
        reports::Tone::kBad, "SHRUNK",
        fmt::format("the failure still occurs with {} of {}", shrunk.plan.faults.size(),
                    reports::count_of(std::ssize(original.faults), "fault")));
    document.paragraph(sentence_about(shrunk.failure));
    if (!shrunk.failure.caveat.empty())
        document.paragraph(fmt::format("It has the known cause {}.", shrunk.failure.caveat));
    document.paragraph(reduction_of(shrunk, original));
    document.footer();
    if (!shrunk.needed.empty())
        document.code("The failure needs these faults", needed_faults_of(shrunk));
    if (out.empty()) return document;
    document.footer();
    document.code("Plan", out);
    document.code("Reproduce", "assize run " + reports::for_shell(out) + permission_options());
    return document;
}

}  // namespace

sim::Result<FailingPlan, LoadError> find_failing_plan(const std::string& run_or_plan,
                                                      const std::string& property,
                                                      const AttemptLimits& limits) {
    TRY(confine_run_folder(run_or_plan).map_error(bad_input));
    if (auto real = reject_unrepeatable_run(run_or_plan)) return sim::Failure(std::move(*real));
    const std::string path = plan_path_of(run_or_plan);
    auto plan = TRY(read_only_plan(path));
    const Plan given = plan;
    drop_expected_violations(plan);
    Outcome outcome = run_once(plan, limits);
    // Prefer a failure that the file is about.
    sim::stable_partition(outcome.failures, [&](const Failure& failure) {
        return given.expect.contains(failure.property) ||
               sim::contains(given.expected_caveats, failure.caveat) ||
               limits.caveats.denied.contains(failure.caveat);
    });
    const auto found = std::ranges::find_if(outcome.failures, [&](const Failure& failure) {
        return property.empty() || failure.property == property;
    });
    if (found == outcome.failures.end()) {
        return sim::Failure(no_failure(path, property, outcome));
    }
    return FailingPlan{path, plan_to_save(std::move(plan), limits, outcome), *found};
}

ExitCode run_shrink(const ShrinkCommandOptions& options, const CommonOptions& common) {
    const os::Stopwatch stopwatch;
    const auto failing = find_failing_plan(options.path, options.property, options.limits);
    if (!failing) return print_error(failing.error());
    const std::string out =
        options.out.empty() ? free_name_of_plan(default_output(*failing)).string() : options.out;
    if (std::error_code ignored; options.out.empty()) {
        std::filesystem::create_directories(std::filesystem::path(out).parent_path(), ignored);
        const auto allowed = confine_path(out, {std::filesystem::path(out).parent_path()});
        if (!allowed) return print_error(ExitCode::kBadInput, allowed.error());
    }
    if (const auto file = create_output(out, OutputKind::kPlan);
        !file && !os::is_out_of_space(file.error())) {
        return print_error(ExitCode::kCannotWrite, file.error());
    }
    if (!common.quiet && is_own_output(out, OutputKind::kPlan))
        fmt::print(stderr, "assize: the saved failure {} is replaced\n", out);
    const InterruptGuard interrupt_guard;
    // Always write the smallest plan so far to disk, so that an interrupted search can be resumed.
    sim::Result<void, std::string> written;
    const auto write = [&](const Shrunk& so_far) {
        const std::string note = note_of(so_far, failing->plan);
        written =
            write_output(out, OutputKind::kPlan, commented_plan(so_far.plan, so_far.failure, note));
    };
    const Shrunk shrunk = shrink_live(*failing, options, write, common);
    write(shrunk);

    const std::string saved = written ? out : "";
    if (common.json) print_shrunk_json(shrunk, failing->plan, saved, stopwatch.elapsed_ns());
    print_document(shrunk_document(shrunk, failing->plan, saved), common);
    if (!written) return print_error(ExitCode::kCannotWrite, written.error());
    if (!InterruptGuard::is_interrupt_requested()) return ExitCode::kHeld;
    return print_error(ExitCode::kInterrupted,
                       fmt::format("interrupted. To continue, run: assize shrink {}{}",
                                   reports::for_shell(out), permission_options()));
}

}  // namespace assize::scenarios
