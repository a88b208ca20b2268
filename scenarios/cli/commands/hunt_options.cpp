#include "scenarios/cli/commands/hunt_options.h"

#include <fmt/format.h>

#include <optional>
#include <set>
#include <utility>

#include "scenarios/cli/options/failure_options.h"
#include "scenarios/cli/options/plan_options.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/print_error.h"
#include "scenarios/format/units.h"
#include "scenarios/os/cores.h"
#include "scenarios/os/stopwatch.h"
#include "scenarios/os/subprocess.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/tools/hunt/hunt_output.h"
#include "scenarios/tools/hunt/hunt_plans.h"
#include "scenarios/tools/run/bug_name.h"
#include "scenarios/tools/run/exit_status.h"
#include "scenarios/tools/run/load_plan.h"
#include "scenarios/tools/run/scenario_library.h"
#include "scenarios/tools/run/seed.h"
#include "sim/running_hash.h"

namespace assize::scenarios {

namespace {

/// A hunt without --runs and --budget ends after this time.
constexpr std::int64_t kDefaultBudgetSeconds = 300;

/// Sessions mostly wait. Their default number is limited by the memory of applications.
constexpr std::int64_t kSessionsOfCore = 5;
constexpr std::int64_t kSessionsUsual = 20;

LoadError invalid_option(std::string why) {
    return {ExitCode::kUsage, std::move(why)};
}

/// Returns the revision that is checked out here, or that of this program.
std::string revision_here() {
    const auto git = run_and_capture({"git", "rev-parse", "HEAD"}, StandardError::kDropped);
    const bool is_known = git && git->exit_status == 0 && !git->standard_output.empty();
    return is_known ? git->standard_output : std::string(build_info().git_revision);
}

std::uint64_t seed_of_revision(const std::string& revision) {
    sim::RunningHash hash;
    hash.add(std::string_view(revision));
    return hash.value() >> 24U;  // Ten hex digits.
}

/// Sets `into` to a number of at least `least`. Does nothing if the option is empty.
template <class Number>
std::optional<LoadError> take_number(std::string_view option, const std::string& text,
                                     std::uint64_t least, Number& into) {
    if (text.empty()) return std::nullopt;
    constexpr std::uint64_t kMost = 1'000'000'000'000;
    const auto number = parse_seed(text);
    if (!number || *number < least || *number > kMost) {
        return invalid_option(
            fmt::format("{} is '{}'; it is a number from {}", option, text, least));
    }
    into = static_cast<std::int64_t>(*number);
    return std::nullopt;
}

std::optional<LoadError> take_seed(const std::string& text, std::uint64_t& seed) {
    if (text == "commit") {
        seed = seed_of_revision(revision_here());
    } else if (const auto number = parse_seed(text)) {
        seed = *number;
    } else if (text.empty()) {
        seed = seed_of_now();
    } else {
        return invalid_option(fmt::format(
            "--seed is '{}'; it is 'commit' or a number of at most 64 bits, such as 42 or 0x2a",
            text));
    }
    return std::nullopt;
}

std::optional<LoadError> take_budget(const HuntSettings& settings, HuntLimits& limits) {
    if (settings.budget.empty()) {
        if (!limits.runs) limits.budget_seconds = kDefaultBudgetSeconds;
        return std::nullopt;
    }
    const auto budget = format::read_duration(settings.budget);
    if (!budget || *budget < sim::Duration::seconds(1)) {
        return invalid_option(fmt::format(
            "--budget is '{}'; it is a duration such as 90s, 5m or 1h", settings.budget));
    }
    limits.budget_seconds = *budget / sim::Duration::seconds(1);
    return std::nullopt;
}

std::optional<LoadError> take_shard(const std::string& text, Shard& shard) {
    const auto given = text.empty() ? shard_of_environment() : parse_shard(text);
    if (given) shard = *given;
    if (given || text.empty()) return std::nullopt;
    return invalid_option(fmt::format("--shard is '{}'; it is a part such as 2/4", text));
}

std::string command_without_limits(const HuntSettings& settings, std::uint64_t seed) {
    std::string command = "assize hunt";
    for (const std::string& path : settings.paths) command += " " + for_shell(path);
    command += " --seed " + seed_text(seed);
    command += set_options({.path = settings.paths.empty() ? kSwarmPath : settings.paths.front(),
                            .settings = settings.settings});
    if (settings.broker_config) command += " --broker-config " + for_shell(*settings.broker_config);
    if (!settings.bug.empty()) command += " --bug " + settings.bug;
    if (!settings.speed.empty()) command += " --speed " + for_shell(settings.speed);
    // The lengths of the faults of an application depend on it.
    if (!settings.command.empty() && !settings.budget.empty())
        command += " --budget " + for_shell(settings.budget);
    return command + policy_options(settings.caveats, settings.strict) +
           application_words(settings);
}

/// Removes the plans that other kinds of hunts have kept: with --strict, --deny or a planted bug
/// that this one does not have, or of another application. Prints the errors of stale plans.
void select_from_corpus(const HuntSettings& settings, HuntOptions& options) {
    std::set<std::optional<model::PlantedBug>> bugs{std::nullopt};
    std::set<std::string> expected_to_hold;
    for (std::uint64_t seed = 0; seed <= settings.paths.size(); ++seed) {
        const Plan plan = options.source.plan(seed);
        bugs.insert(plan.cluster.bug);
        for (const auto& [property, status] : plan.expect) {
            if (status == checkers::Status::kHeld) expected_to_hold.insert(property);
        }
    }
    for (const CorpusEntry& corpus_entry : options.corpus) {
        if (!corpus_entry.error.empty()) print_error_lines(ExitCode::kBadInput, corpus_entry.error);
    }
    const Plan own = options.source.plan(0);
    std::erase_if(options.corpus, [&](const CorpusEntry& corpus_entry) {
        const Plan& kept = corpus_entry.plan;
        const bool is_of_same =
            kept.app && kept.scenario == own.scenario && kept.title == own.title;
        if (settings.command.empty() ? kept.app.has_value() : !is_of_same) return true;
        if (!bugs.contains(corpus_entry.plan.cluster.bug)) return true;
        if (expected_to_hold.contains(corpus_entry.failure.property)) return false;
        const std::string& caveat = corpus_entry.failure.caveat;
        if (caveat.empty()) return corpus_entry.judged() == Judged::kAll && !settings.strict;
        return options.of_run.caveats.choice_for(caveat) == checkers::CaveatChoice::kAllowed;
    });
}

/// Reads the library's plans of failures that are known, but not understood.
std::optional<LoadError> take_open_plans(const HuntChoice& choice, HuntOptions& options) {
    if (library_folder().empty()) return std::nullopt;
    const auto plans = read_corpus((library_folder() / kOpenSubject).string());
    if (!plans) return LoadError{ExitCode::kBadInput, plans.error()};
    for (const CorpusEntry& each : *plans) {
        // A failure of a planted bug is no known one, even if it has the same signature.
        if (each.plan.cluster.bug != choice.bug) continue;
        options.open_plans.emplace(each.failure.signature, std::filesystem::path(each.path).stem());
    }
    return std::nullopt;
}

}  // namespace

std::optional<LoadError> take_limits(const HuntSettings& settings, HuntOptions& options) {
    HuntLimits& limits = options.limits;
    std::int64_t workers = number_of_cores();
    if (!settings.command.empty()) workers = std::min(workers * kSessionsOfCore, kSessionsUsual);
    if (auto wrong = take_number("--runs", settings.runs, 0, limits.runs)) return wrong;
    if (auto wrong = take_number("--max-fail", settings.max_fail, 1, limits.kinds)) return wrong;
    if (auto wrong = take_number("-j", settings.workers, 1, workers)) return wrong;
    if (workers > kWorkersMost) {
        return invalid_option(fmt::format("-j is {}; it is at most {}", workers, kWorkersMost));
    }
    options.workers = static_cast<int>(workers);
    if (auto wrong = take_budget(settings, limits)) return wrong;
    if (auto wrong = take_shard(settings.shard, options.shard)) return wrong;
    return take_seed(settings.seed, options.seed);
}

std::string application_words(const HuntSettings& settings) {
    std::string words = settings.command.empty() ? "" : " --";
    for (const std::string& each : settings.command) words += " " + for_shell(each);
    return words;
}

std::filesystem::path HuntSettings::folder(const Shard& part) const {
    if (!out.empty()) return out;
    return part.count == 1 ? "out/hunt" : "out/hunt-" + to_string(part);
}

void add_hunt_settings(CLI::App& parser, HuntSettings& settings) {
    const auto add = [&](const char* name, std::string& value, const char* meaning,
                         const char* type) {
        parser.add_option(name, value, meaning)->type_name(type)->take_last();
    };
    parser
        .add_option("scenario", settings.paths,
                    "Scenarios or plans to run with new seeds (default: random clusters)")
        ->type_name("SCENARIO...");
    add("--budget", settings.budget,
        "Stop after this real time, including shrinking (default without --runs: 5m)", "TIME");
    add("--runs", settings.runs, "Stop after N runs", "N");
    add("--max-fail", settings.max_fail, "Stop after N new kinds of failure", "N");
    add("--seed", settings.seed,
        "The first seed; 'commit' derives it from the git revision (default: random)", "N");
    add("-j,--jobs", settings.workers,
        "Parallel runs (default: one per core, or five per core with COMMAND)", "N");
    add("--shard", settings.shard,
        "Run one shard, such as 2/4 (default: read from the CI's environment variables)", "I/N");
    add("--out", settings.out, "Write the results to this folder (default: out/hunt)", "DIR");
    add("--corpus", settings.corpus,
        "Run the plans in DIR first, and save new failures in it (default: OUT/corpus)", "DIR");
    add("--new-to", settings.new_to, "Save new failures in this folder instead of the corpus",
        "DIR");
    add("--junit", settings.junit, "Write the result as JUnit XML", "FILE");
    add("--bug,--variant", settings.bug, "Plant a historical Kafka bug (see assize list variants)",
        "NAME");
    add("--speed", settings.speed, "With COMMAND, simulate N seconds per real second (default: 1)",
        "N");
    add_set(parser, settings.settings);
    // The default swarm takes only a few keys.
    parser.get_option("--set")->description(
        "Override a value, such as phases.faults=20s; may be repeated");
    add_broker_config(parser, settings.broker_config);
    parser.add_flag("--no-shrink", settings.no_shrink,
                    "Do not reduce failures to their smallest example");
    add_strict(parser, settings.strict);
    add_caveat_policy(parser, settings.caveats);
    add_all_probes(parser, settings.all_probes);
}

sim::Result<HuntOptions, LoadError> hunt_options(const HuntSettings& settings) {
    HuntOptions options;
    HuntChoice choice{.paths = settings.paths,
                      .settings = settings.settings,
                      .broker_config = settings.broker_config,
                      .caveats = settings.caveats,
                      .strict = settings.strict};
    if (auto wrong = take_limits(settings, options)) return sim::Failure(std::move(*wrong));
    if (!settings.bug.empty()) {
        const auto bug = parse_bug(settings.bug);
        if (!bug) return sim::Failure(invalid_option(bug.error()));
        choice.bug = *bug;
    }
    auto source = TRY(settings.command.empty() ? plan_source(choice) : application_source(choice));
    options.source = std::move(source);
    options.command = command_without_limits(settings, options.seed);
    options.git = build_info().git_revision;
    if (!settings.no_shrink) options.shrink = shrink;
    options.of_run.judged = Judged::kAsRun;
    options.of_run.strict = settings.strict;
    options.of_run.caveats = settings.caveats;
    options.of_run.caveats.allows_all = !settings.strict;
    if (auto wrong = take_open_plans(choice, options)) return sim::Failure(std::move(*wrong));

    const std::string corpus = settings.corpus.empty()
                                   ? (settings.folder(options.shard) / "corpus").string()
                                   : settings.corpus;
    auto corpus_entry = read_corpus(corpus);
    if (!corpus_entry)
        return sim::Failure(LoadError{ExitCode::kBadInput, std::move(corpus_entry.error())});
    options.corpus = std::move(*corpus_entry);
    select_from_corpus(settings, options);
    options.keep_in = settings.new_to.empty() ? corpus : settings.new_to;
    return options;
}

}  // namespace assize::scenarios
