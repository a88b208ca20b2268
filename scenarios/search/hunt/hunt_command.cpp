#include "scenarios/search/hunt/hunt_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>

#include "reports/html/document_html.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/common_options.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/output.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/search/batch/differences.h"
#include "scenarios/search/batch/results/hunt_result.h"
#include "scenarios/search/batch/results/junit.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/hunt/app/app_hunt.h"
#include "scenarios/search/hunt/corpus.h"
#include "scenarios/search/hunt/fault_map.h"
#include "scenarios/search/hunt/hunt.h"
#include "scenarios/search/hunt/hunt_json.h"
#include "scenarios/search/hunt/hunt_report.h"
#include "scenarios/search/hunt/saved_hunt.h"
#include "scenarios/search/hunt/systematic_source.h"
#include "scenarios/serve/app/programs.h"
#include "scenarios/serve/session_loop.h"
#include "sim/native/os/folder_lock.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"
#include "sim/numbers.h"

namespace assize::scenarios {
namespace {

/// The result files of a hunt. They are written at the start, after each new kind of failure, and
/// at the end, so that the findings survive if the hunt is killed.
struct HuntFiles {
    std::filesystem::path folder;
    std::filesystem::path junit;  // Empty if no JUnit file should be written.
    /// The result of the hunt that this one continues, if any.
    std::optional<HuntResult> earlier = std::nullopt;
    bool lacks_earlier = false;  // True if the hunt continues one whose result is not there.
    bool has_real_time = false;  // True for an application without --virtual-time.

    os::OwnedDescriptor lock = {};

    /// Locks the folder, and removes the results of an earlier hunt, except for its corpus.
    /// Fails: Another command uses the folder, or a result would replace a file of the user.
    sim::Result<void, std::string> claim();
    /// Returns the result together with the earlier one.
    HuntResult with_earlier(const HuntResult& result) const;
    /// Writes the files, and returns an error message for each file that could not be written.
    /// `trouble` is a reason why the hunt does not pass even without failures, such as a missing
    /// shard. It may be empty.
    std::vector<std::string> write(const HuntResult& result, const std::string& trouble) const;

    std::filesystem::path page() const { return folder / "hunt.html"; }
};

namespace fs = std::filesystem;

sim::Result<void, std::string> HuntFiles::claim() {
    lock = TRY(os::lock_folder(folder));
    TRY(check_output(folder / kHuntFile, OutputKind::kResult));
    TRY(check_output(page(), OutputKind::kPage));
    if (earlier || lacks_earlier) return {};
    remove_output(folder / kFaultMapFile, OutputKind::kTimeline);
    std::error_code ignored;
    for (const fs::path& each :
         std::vector<fs::path>(fs::directory_iterator(folder, ignored), {})) {
        const std::string name = each.filename();
        if (name.starts_with("failure-") && sim::parse_number<int>(name.substr(name.find('-') + 1)))
            remove_runs(each);
    }
    return {};
}

HuntResult HuntFiles::with_earlier(const HuntResult& result) const {
    if (!earlier) return result;
    HuntResult all = *earlier;
    merge(all, result);
    // An application in real time can have fewer steps than it had before.
    if (has_real_time && result.systematic && !result.systematic->lacks_second_faults)
        all.systematic->cases.resize(result.systematic->cases.size());
    return all;
}

std::vector<std::string> HuntFiles::write(const HuntResult& result,
                                          const std::string& trouble) const {
    const std::string git(build_info().git_revision);
    std::vector<std::string> errors;
    const auto write = [&](const fs::path& path, OutputKind kind, const std::string& content) {
        if (auto written = write_output(path, kind, content); !written)
            errors.push_back(written.error());
    };
    write(folder / kHuntFile, OutputKind::kResult, to_hunt_json(result, git));
    write(page(), OutputKind::kPage,
          reports::to_html(
              hunt_document(result, {.trouble = trouble, .folder = folder, .junit = junit}),
              "assize hunt"));
    if (result.systematic)
        write(folder / kFaultMapFile, OutputKind::kTimeline, fault_map_svg(*result.systematic));
    if (junit.empty()) return errors;
    const std::vector<std::string>& unwritten = errors.empty() ? result.errors : errors;
    write(junit, OutputKind::kJunit,
          to_junit(result, git, unwritten.empty() ? trouble : unwritten.front()));
    return errors;
}

/// The conditions for a hunt to pass, besides having no failure.
struct HuntRequirements {
    bool all_probes = false;
    bool all_parts = false;  // If true, every shard must be present and finished.
    bool has_cases = false;  // If true, the hunt must have listed the cases of a systematic search.
};

bool has_kind(const HuntResult& result, const char* property) {
    return std::ranges::any_of(
        result.kinds, [&](const FailureKind& kind) { return kind.failure.property == property; });
}

std::int64_t runs_that_ended(const HuntResult& result, Outcome::Ending ending) {
    return sim::value_or(result.endings, std::string(to_string(ending)), 0);
}

/// A reason why a hunt does not pass, other than a failure that it found.
struct HuntError {
    ExitCode code = ExitCode::kHeld;
    std::string why = {};
};

HuntError trouble_of(const HuntResult& result, const HuntRequirements& demands, bool lacks_first) {
    using enum Outcome::Ending;
    if (result.interrupted) {
        return {ExitCode::kInterrupted, "the hunt was interrupted"};
    }
    if (std::string gaps = demands.all_parts ? gaps_in(result.parts) : ""; !gaps.empty()) {
        return {ExitCode::kUndecided, std::move(gaps)};
    }
    if (result.runs + result.replayed == 0) return {ExitCode::kNothingRan, "nothing ran"};
    if (result.runs > 0 && runs_that_ended(result, kNoVerdict) == result.runs) {
        return {ExitCode::kBadInput, "no run has a verdict"};
    }
    const auto missing = sim::collect<std::string_view>(missing_probes(result), &Probe::name);
    if (demands.all_probes && !missing.empty()) {
        return {ExitCode::kViolated, fmt::format("no run reached {}", fmt::join(missing, ", "))};
    }
    // Check each scenario separately. If no run of one scenario tested anything, the passing runs
    // of other scenarios must not hide this problem.
    for (const auto& [scenario, best] : result.best_exit_codes) {
        const auto code = static_cast<ExitCode>(best);
        if (code <= ExitCode::kViolated || code == ExitCode::kCrashed ||
            code == ExitCode::kInternal)
            continue;
        const bool is_only = result.best_exit_codes.size() == 1;
        return {code, fmt::format("no run{} was decided", is_only ? "" : " of " + scenario)};
    }
    if (runs_that_ended(result, kOverLimit) > 0) {
        return {ExitCode::kUndecided, "a run exceeded its limits"};
    }
    if (const auto& search = result.systematic; search && search->is_required) {
        const std::int64_t left = search->count(CaseState::kRemains) +
                                  (demands.all_parts ? search->count(CaseState::kElsewhere) : 0);
        if (left > 0 && lacks_first)
            return {ExitCode::kUndecided,
                    "the cases before --from-case have no result for the present scenario"};
        if (left > 0 || search->tried() == 0 || search->lacks_second_faults)
            return {ExitCode::kUndecided, "the search has not tried all its cases"};
    }
    if (!result.kinds.empty()) return {};
    if (demands.has_cases && !result.systematic)
        return {ExitCode::kUndecided, "the search could not start"};
    for (const CorpusStatus each : {CorpusStatus::kStale, CorpusStatus::kUndecided}) {
        const std::string status(to_string(each));
        if (!result.corpus.contains(status)) continue;
        const std::string* path = sim::lookup(result.corpus_examples, status);
        return {ExitCode::kUndecided,
                fmt::format("a plan of the corpus is {}{}", status, path ? ": " + *path : "")};
    }
    const std::string why = why_untested(result, demands.all_parts);
    return {why.empty() ? ExitCode::kHeld : ExitCode::kUndecided, why};
}

ExitCode exit_code_of_hunt(const HuntResult& result, const HuntError& trouble) {
    using enum ExitCode;
    const bool has_result = !result.interrupted && result.errors.empty();
    return exit_code_for({{has_kind(result, kInternalErrorProperty), kInternal},
                          {!result.errors.empty(), kCannotWrite},
                          {has_result && has_kind(result, kDeterminismProperty), kNonDeterminism},
                          {has_result && has_kind(result, kCrashProperty), kCrashed},
                          {has_result && !result.kinds.empty(), kViolated},
                          {true, trouble.code}});
}

/// The time limit for explaining failures. After this time, no more example runs are started.
constexpr std::int64_t kExplainingNs = 10'000'000'000;

/// Runs a plan in a child process, because the run may crash. Returns the run folder, or an empty
/// path if no folder was written. A failure with a hint has real processes, and gets more time.
std::filesystem::path run_example(const FailureKind& kind, const std::filesystem::path& out) {
    std::error_code error;
    if (fs::is_symlink(out / "latest", error)) fs::remove(out / "latest", error);
    std::vector<std::string> command{std::filesystem::read_symlink("/proc/self/exe", error),
                                     "run",
                                     "--quiet",
                                     kind.hint.empty() ? "--max-wall=10s" : "--max-wall=300s",
                                     "--out=" + out.string(),
                                     kind.plan_file};
    for (const std::string& each : permission_arguments()) command.push_back(each);
    os::run_and_capture(command, os::StandardError::kDropped);
    return latest_run_in(out);
}

void add_story(FailureKind& kind, const std::filesystem::path& folder) {
    const auto run = read_saved_run(folder.string());
    if (!run || run->summary.stopped_early) return;
    reports::Story story = reports::make_story(run->summary, run->log);
    const checkers::PropertyVerdict* about = story.headline.about;
    if (!about || about->name != kind.failure.property) {
        // The run's explanation (`story`) is not about the failure that the hunt found. Discard the
        // explanation if it describes a different known cause, because the hunt does not count that
        // cause as a failure.
        if (about && about->caveat && about->caveat->id != kind.failure.caveat) return;
        if (story.headline.tone == reports::Tone::kGood) return;
        if (!story.headline.limit) story.reasons.push_back(sentence_about(kind.failure));
    }
    story.headline = {story.headline.tone, story.headline.label, story.headline.sentence};
    kind.story = std::move(story);
    kind.story_folder = folder.string();
}

/// Adds an explanation to each failure. The explanation comes from the failure's saved run folder.
/// If there is no such folder, the plan is run again, but only if it is small enough to be cheap.
void add_stories(HuntResult& result, const std::filesystem::path& folder) {
    const os::Stopwatch stopwatch;
    for (std::size_t i = 0; i < result.kinds.size(); ++i) {
        if (result.interrupted || InterruptGuard::is_interrupt_requested()) return;
        FailureKind& kind = result.kinds[i];
        if (ends_process(kind.failure) || kind.failure.property == kDeterminismProperty) continue;
        if (kind.failure.property == kDifferenceProperty) continue;
        std::filesystem::path run = kind.run_folder;
        const bool is_small = !kind.plan_file.empty() && (kind.shrink_runs > 0 || kind.was_known);
        if (run.empty() && is_small && stopwatch.elapsed_ns() < kExplainingNs)
            run = run_example(kind, folder / fmt::format("failure-{}", i + 1));
        if (!run.empty()) add_story(kind, run);
    }
}

/// Finishes a hunt. Explains the shrunk failures and writes the result files. Then prints the
/// report or the JSON, the annotations for GitHub Actions, and the errors, as `common` specifies.
///
/// Normally returns the exit code of the worst failure. An interrupt or an error in writing the
/// results takes precedence. Without a failure, trouble_of() decides.
ExitCode end_hunt(HuntResult result, const HuntRequirements& demands, const HuntFiles& files,
                  const CommonOptions& common) {
    result = files.with_earlier(result);
    const HuntError trouble = trouble_of(result, demands, files.lacks_earlier);
    add_stories(result, files.folder);
    const std::vector<std::string> unwritten = files.write(result, trouble.why);
    result.errors.insert(result.errors.end(), unwritten.begin(), unwritten.end());
    const ExitCode code = exit_code_of_hunt(result, trouble);
    if (common.json) fmt::print("{}", to_hunt_json(result, std::string(build_info().git_revision)));
    CommonOptions output = common;
    output.quiet = common.quiet && result.kinds.empty();  // Failures are shown even with --quiet.
    const std::string page = unwritten.empty() ? files.page().string() : "";
    print_document(hunt_document(result, {trouble.why, code, page, {}, files.folder, files.junit}),
                   output);
    std::fflush(stdout);
    if (std::getenv("GITHUB_ACTIONS")) fmt::print(stderr, "{}", github_annotations(result));
    for (const std::string& error : result.errors) print_error(code, error);
    if (!trouble.why.empty()) print_error(code, trouble.why);
    return code;
}

constexpr const char* kHuntNotEnded = "the hunt has not ended";

/// Prints the first seed at the start of the hunt, so that the user has it even if the hunt
/// crashes. The line goes to standard error, because standard output must start with the result.
void print_head(const HuntSettings& settings, const HuntOptions& options,
                const CommonOptions& common) {
    if (common.quiet) return;
    const bool has_command = settings.has_sessions;
    fmt::print(stderr, "assize: hunting in {} from seed {}{}, with {} at a time{}\n",
               settings.paths.empty() ? (has_command ? "the default cluster" : "random clusters")
                                      : reports::listed(settings.paths),
               seed_text(options.seed),
               options.shard.count == 1 ? "" : ", shard " + to_string(options.shard),
               reports::count_of(options.workers, has_command ? "session" : "run"),
               options.ranks ? fmt::format(" on each of {} ranks", options.ranks->count()) : "");
}

HuntResult result_without_runs(const HuntSettings& settings, const HuntOptions& options) {
    HuntResult result{
        .seed = options.seed,
        .parts = {{with_hunt_options(options.command, options.corpus_option), options.shard}}};
    if (settings.has_sessions) result.sessions.emplace();
    return result;
}

/// Returns the files of a hunt. With --from-case, they include the result that the same search has
/// left in the folder.
HuntFiles files_of_hunt(const HuntSettings& settings, const HuntOptions& options) {
    HuntFiles files{settings.folder(options.shard), settings.junit};
    if (!options.systematic || options.systematic->skipped == 0) return files;
    files.has_real_time = settings.has_sessions && !settings.virtual_time;
    auto earlier = read_part(files.folder);
    files.lacks_earlier = !earlier || !earlier->systematic ||
                          earlier->systematic->identity() != options.systematic->cases.identity();
    if (files.lacks_earlier) return files;
    const std::uint64_t skipped = options.systematic->skipped;
    std::vector<CaseResult>& cases = earlier->systematic->cases;
    // If the user repeats cases, for example after a fix, their new results count.
    if (skipped < cases.size() && cases[skipped].effect.state != CaseState::kRemains) {
        for (CaseResult& each : cases | std::views::drop(skipped))
            each.effect = {std::min(each.effect.state, CaseState::kRemains)};
        std::erase_if(earlier->kinds, [&](const FailureKind& each) {
            return each.seeds.empty() || each.seeds.front() - options.seed >= skipped;
        });
    }
    for (HuntPart& each : earlier->parts) each.has_ended = true;
    earlier->interrupted = false;
    earlier->errors.clear();
    earlier->systematic->is_required = options.systematic->cases.is_required;
    files.earlier = std::move(*earlier);
    return files;
}

/// Writes the initial result files. Installs the callbacks that update these files, show progress,
/// and react to Ctrl-C.
void begin_hunt(const HuntSettings& settings, HuntOptions& options, const HuntFiles& files,
                ProgressLine& progress, const CommonOptions& common) {
    // By GoogleTest's convention, a program creates this file to show that it supports sharding.
    const char* status_file = std::getenv("GTEST_SHARD_STATUS_FILE");
    if (status_file && settings.shard == kAutoShard) std::ofstream touched(status_file);
    options.interrupted = InterruptGuard::is_interrupt_requested;
    options.on_new_kind = [&](const HuntResult& so_far) {
        files.write(files.with_earlier(so_far), kHuntNotEnded);
    };
    options.on_progress = [&](const HuntResult& so_far) {
        progress.show([&] { return hunt_progress(so_far); });
    };
    options.on_new_kind(result_without_runs(settings, options));
    print_head(settings, options, common);
}

/// Reports bad input. Removes the results of an earlier hunt, because a CI job could mistake them
/// for new results.
ExitCode reject_input(const LoadError& error, const HuntSettings& settings) {
    remove_output(settings.junit, OutputKind::kJunit);
    const HuntFiles files{settings.folder({}), {}};
    const bool is_whole = settings.from_case.empty() && settings.only_case.empty() &&
                          (settings.shard.empty() || !settings.out.empty());
    if (std::error_code ignored;
        is_whole && fs::exists(files.folder, ignored) && os::lock_folder(files.folder)) {
        remove_output(files.folder / kHuntFile, OutputKind::kResult);
        remove_output(files.page(), OutputKind::kPage);
    }
    return print_error(error);
}

ExitCode lead_hunt(const HuntSettings& settings, HuntOptions options, const CommonOptions& common) {
    HuntFiles files = files_of_hunt(settings, options);
    if (const auto claimed = files.claim(); !claimed)
        return print_error(ExitCode::kCannotWrite, claimed.error());
    const InterruptGuard interrupt_guard;
    std::optional<ProgressLine> progress(std::in_place, common, "hunting");
    begin_hunt(settings, options, files, *progress, common);
    HuntResult result = hunt(options);
    progress.reset();
    if (options.write_coverage) {
        const auto written = options.write_coverage(result.coverage);
        if (!written) result.errors.push_back(written.error());
        if (written && !common.quiet) fmt::print(stderr, "assize: {}\n", *written);
    }
    return end_hunt(std::move(result),
                    {.all_probes = settings.all_probes, .has_cases = settings.systematic}, files,
                    common);
}

/// Returns the start of a command line of this program that judges a run as the hunt does.
std::vector<std::string> own_command(const char* name, const HuntSettings& settings) {
    std::error_code ignored;
    std::vector<std::string> words{fs::read_symlink("/proc/self/exe", ignored), name};
    for (const std::string& each : permission_arguments()) words.push_back(each);
    if (settings.strict) words.emplace_back("--strict");
    for (const std::string& id : settings.caveats.allowed) words.push_back("--allow=" + id);
    for (const std::string& id : settings.caveats.denied) words.push_back("--deny=" + id);
    return words;
}

/// Saves the plan of the case that --case names, and replaces this process by the command `words`,
/// which runs that plan.
ExitCode run_one_case(const Plan& plan, std::uint64_t first_seed, std::vector<std::string> words,
                      const HuntSettings& settings, const CommonOptions& common) {
    if (plan.seed != first_seed) {
        fmt::print(stderr,
                   "assize: the search has fewer than {} cases, so this number selects one of "
                   "the runs with random faults that follow them\n",
                   settings.only_case);
    }
    const fs::path folder = settings.folder({});
    const auto file = save_plan(folder / fmt::format("case-{}.toml", settings.only_case),
                                to_toml(plan, Defaults::kOmitted));
    if (!file) return print_error(ExitCode::kCannotWrite, file.error());
    words.insert(words.end(), {*file, "--out=" + folder.string(), "--color=" + common.color});
    if (common.json) words.emplace_back("--json");
    if (common.quiet) words.emplace_back("--quiet");
    if (common.verbose) words.emplace_back("--verbose");
    if (settings.has_sessions) words.insert(words.end(), {"--port=0", "--"});
    words.insert(words.end(), settings.command.begin(), settings.command.end());
    auto arguments = sim::collect<char*>(
        words, [](const std::string& each) { return const_cast<char*>(each.c_str()); });
    arguments.push_back(nullptr);
    execv(arguments.front(), arguments.data());
    return print_error(ExitCode::kInternal, "cannot start " + words.front());
}

AppHuntOptions application_options(const HuntSettings& settings, HuntOptions hunt) {
    std::vector<std::string> words = own_command("serve", settings);
    std::string rest = policy_options(settings.caveats, settings.strict) + permission_options();
    std::vector<std::string> clock;
    if (permissions().commands) rest += " " + words.emplace_back("--allow-commands");
    if (!settings.speed.empty()) {
        clock.push_back("--speed=" + settings.speed);
        rest += " --speed " + reports::for_shell(settings.speed);
    }
    if (settings.virtual_time) rest += " " + clock.emplace_back("--virtual-time");
    words.insert(words.end(), clock.begin(), clock.end());
    if (!settings.virtual_time && serve::has_fixed_port(*hunt.source.plan(0).app)) hunt.workers = 1;
    SessionRunner::Options sessions{
        .serve = std::move(words),
        .command = settings.command,
        .folder =
            settings.folder(hunt.shard) /
            fmt::format("sessions-{:x}", hunt.seed + hunt.systematic->skipped + hunt.shard.index),
        .size = hunt.workers,
        .has_virtual_time = settings.virtual_time};
    return {std::move(hunt), std::move(sessions), rest + application_words(settings),
            std::move(clock)};
}

ExitCode print_rejection(const NoHunt& rejection) {
    fmt::print(stderr, "{}", without_secrets(rejection.output, TextKind::kMessage));
    return print_error(static_cast<ExitCode>(rejection.exit_status),
                       "the hunt cannot start: " + rejection.why);
}

ExitCode run_application_hunt(const HuntSettings& settings, const CommonOptions& common) {
    if (settings.all_probes) {
        return print_error(ExitCode::kUsage, "--all-probes does not work with -- COMMAND");
    }
    auto given = hunt_options(settings);
    if (!given) return reject_input(given.error(), settings);
    if (const auto checked = serve::check_programs(given->source.plan(0).app); !checked)
        return print_error_lines(checked.error().code, checked.error().why);
    if (!settings.virtual_time && !common.quiet)
        serve::warn_of_inherited_urls(given->source.plan(0).app);
    AppHuntOptions options = application_options(settings, std::move(*given));
    if (!settings.only_case.empty()) {
        const auto plan = plan_of_application_case(options);
        if (plan)
            return run_one_case(*plan, options.hunt.seed, options.sessions.serve, settings, common);
        return print_rejection(plan.error());
    }
    HuntFiles files = files_of_hunt(settings, options.hunt);
    if (const auto claimed = files.claim(); !claimed)
        return print_error(ExitCode::kCannotWrite, claimed.error());
    const InterruptGuard interrupt_guard;
    std::optional<ProgressLine> progress(std::in_place, common, "hunting");
    begin_hunt(settings, options.hunt, files, *progress, common);
    auto result = hunt_application(options);
    progress.reset();
    if (result) return end_hunt(std::move(*result), {}, files, common);
    const NoHunt& rejection = result.error();
    const HuntResult nothing = result_without_runs(settings, options.hunt);
    files.write(files.with_earlier(nothing), rejection.why);
    if (common.json)
        fmt::print("{}", to_hunt_json(nothing, std::string(build_info().git_revision)));
    const CommonOptions only_summary{.quiet = true, .summary = common.summary};
    print_document(hunt_document(nothing, {.trouble = rejection.why}), only_summary);
    return print_rejection(rejection);
}

bool has_same_seeds(const HuntResult& one, const HuntResult& other) {
    return std::ranges::find_first_of(one.parts, other.parts, &HuntPart::has_seeds_of) !=
           one.parts.end();
}

}  // namespace

ExitCode run_hunt(HuntSettings settings, const CommonOptions& common) {
    settings.command = common.client_command;
    if (settings.merges) return run_merge(std::move(settings), common);
    settings.has_sessions =
        !settings.command.empty() || (settings.virtual_time && !settings.is_real()) ||
        (settings.paths.size() == 1 && needs_no_command({.path = settings.paths.front(),
                                                         .settings = settings.settings,
                                                         .broker_config = settings.broker_config}));
    if (settings.is_real() && settings.has_sessions)
        return print_error(ExitCode::kUsage,
                           "--on, --clients and --compare do not work with -- COMMAND");
    if (!settings.is_real() && settings.screen != HuntSettings::kUsualScreen)
        return print_error(ExitCode::kUsage, "--screen needs --on or --clients");
    if (!settings.is_real() && (settings.stalls || settings.coverage))
        return print_error(ExitCode::kUsage, "--stalls and --coverage need --on or --clients");
    if (settings.has_sessions) return run_application_hunt(settings, common);
    if (!settings.speed.empty()) return print_error(ExitCode::kUsage, "--speed needs -- COMMAND");
    if (settings.virtual_time)
        return print_error(ExitCode::kUsage, "--virtual-time needs -- COMMAND");
    const std::unique_ptr<Ranks> ranks = settings.join_ranks();
    // The ranks of MPI share all seeds, and mpirun starts one rank for each core.
    if (ranks && settings.shard == kAutoShard) settings.shard.clear();
    if (ranks && settings.workers.empty()) settings.workers = "1";
    auto options =
        settings.is_real() ? settings.real_options(settings, common) : hunt_options(settings);
    if (options && settings.systematic) {
        ProgressLine progress(common, "listing the steps");
        options = with_systematic_source(std::move(*options), [&] {
            progress.show([] { return "waiting for the runs that show them"; });
        });
    }
    if (!options) return reject_input(options.error(), settings);
    if (!settings.only_case.empty()) {
        return run_one_case(options->source.plan(options->seed + options->systematic->skipped),
                            options->seed, own_command("run", settings), settings, common);
    }
    options->ranks = ranks.get();
    if (!ranks || ranks->own() == 0) return lead_hunt(settings, std::move(*options), common);
    // Catch the SIGTERM that mpirun sends, so that this process keeps running. If this process
    // exited, mpirun would kill the main process (rank 0) before it has written its report.
    const InterruptGuard interrupt_guard;
    if (assist_hunt(*options)) return ExitCode::kHeld;
    return print_error(ExitCode::kInternal, "rank 0 does not respond");
}

ExitCode run_merge(HuntSettings options, const CommonOptions& common) {
    if (options.paths.empty() || !options.command.empty())
        return print_error(ExitCode::kUsage,
                           "--merge takes only the folders of shards, such as out/hunt-1of4");
    if (options.out.empty()) options.out = "out/merged";
    std::optional<HuntResult> merged;
    std::set<std::string> searches;
    bool needs_all_cases = false;
    for (const std::string& path : options.paths) {
        auto part = read_part(path);
        if (!part) return print_error(part.error());
        if (merged && has_same_seeds(*merged, *part)) {
            return print_error(ExitCode::kBadInput,
                               fmt::format("{} has the same seeds as an earlier shard", path));
        }
        searches.insert(part->systematic ? part->systematic->identity() : "");
        needs_all_cases |= part->systematic && part->systematic->is_required;
        if (merged) {
            merge(*merged, *part);
        } else {
            merged = std::move(*part);
        }
    }
    // Different searches have no common coverage, so their cases count as ordinary runs.
    if (searches.size() > 1) merged->systematic.reset();
    if (searches.size() > 1 && needs_all_cases && merged->kinds.empty())
        return print_error(ExitCode::kBadInput,
                           "the folders are not parts of the same systematic hunt");
    HuntFiles files{options.out, options.junit};
    if (const auto claimed = files.claim(); !claimed)
        return print_error(ExitCode::kCannotWrite, claimed.error());
    for (FailureKind& kind : merged->kinds) {
        auto error = take_plan(kind, fs::path(options.out) / "corpus");
        if (error) merged->errors.push_back(std::move(*error));
    }
    return end_hunt(std::move(*merged), {.all_probes = options.all_probes, .all_parts = true},
                    files, common);
}

}  // namespace assize::scenarios
