#include "scenarios/search/hunt/hunt_settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "model/planted_bug.h"
#include "reports/words/quoting.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/scenario_library.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/search/batch/saved_plan.h"
#include "scenarios/search/batch/systematic/list_cases.h"
#include "scenarios/serve/session_loop.h"
#include "scenarios/serve/session_replay.h"
#include "sim/native/os/cores.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"
#include "sim/running_hash.h"

namespace assize::scenarios {
namespace {

/// An input file of the hunt. It is a scenario, or a plan in which only the seed varies.
struct HuntedFile {
    std::string path;
    std::string text;
    std::vector<std::string> settings;
    BrokerFile broker_file;
    std::variant<Scenario, Plan> content = Plan{};
};

/// Returns the settings of a run. These are the user's settings, plus random values from the [hunt]
/// table for the keys that the user did not set.
std::vector<std::string> settings_for(const HuntedFile& file, std::uint64_t seed) {
    std::vector<std::string> settings = file.settings;
    const auto* scenario = std::get_if<Scenario>(&file.content);
    if (!scenario || !scenario->hunt) return settings;
    for (std::string& drawn : draw_settings(*scenario, seed)) {
        const std::string key = drawn.substr(0, drawn.find('=') + 1);
        const auto has_key = [&](const std::string& own) { return own.starts_with(key); };
        if (std::ranges::none_of(file.settings, has_key)) settings.push_back(std::move(drawn));
    }
    // If the random values make the scenario invalid, drop them and use only the user's settings.
    if (!read_scenario(file.text, file.path, settings, file.broker_file)) settings = file.settings;
    settings.emplace_back("hunt.in_runs=true");
    return settings;
}

Plan plan_with_seed(const HuntedFile& file, std::uint64_t seed) {
    if (const auto* scenario = std::get_if<Scenario>(&file.content)) {
        if (!scenario->hunt) return plan_of(*scenario, seed);
        return draw_plan(
            *read_scenario(file.text, file.path, settings_for(file, seed), file.broker_file), seed);
    }
    Plan plan = std::get<Plan>(file.content);
    plan.seed = seed;
    return plan;
}

template <class Read>
sim::Result<void, LoadError> take_content(HuntedFile& file, Read read) {
    if (!read) return sim::Failure(bad_input(to_string(read.error())));
    file.content = std::move(*read);
    return {};
}

sim::Result<HuntedFile, LoadError> read_hunted(const std::string& path, const PlanChoice& choice) {
    if (has_session(path)) return sim::Failure(needs_standalone_plan(path));
    auto text = TRY(read_scenario_text(path));
    auto brokers = TRY(read_broker_file(choice.broker_config));
    HuntedFile file{path, std::move(text), choice.settings, std::move(brokers)};
    TRY(is_plan(file.text)
            ? take_content(file, read_plan(file.text, path, file.settings, file.broker_file))
            : take_content(file, read_scenario(file.text, path, file.settings, file.broker_file)));
    const auto* scenario = std::get_if<Scenario>(&file.content);
    if (!scenario || !scenario->hunt) return file;
    const auto errors =
        check_varied_values(*scenario->hunt, file.text, path, choice.settings, file.broker_file);
    if (!errors.empty()) return sim::Failure(bad_input(to_string(errors)));
    return file;
}

PlanSource swarm_source(const PlanChoice& swarm) {
    const auto plan_for = [swarm](std::uint64_t seed) {
        PlanChoice choice = swarm;
        choice.seed = seed;
        Plan plan = *draw_chosen(choice);
        plan.policy.allowed.emplace(kKnownCauses);  // The swarm searches for unknown causes.
        return plan;
    };
    return {.plan = plan_for,
            .reproduce = [swarm](std::uint64_t seed) { return command_for(swarm, seed); },
            .file = [](std::uint64_t) { return std::string(); }};
}

/// Returns a source of plans that uses the given files. The seed of a run selects one of the files,
/// and `choice` applies to every file. If there is none, the plans use random clusters.
sim::Result<PlanSource, LoadError> plan_source(const HuntSettings& settings,
                                               const PlanChoice& choice, std::uint64_t first_seed) {
    const std::vector<std::string>& paths = settings.paths;
    if (paths.empty()) {
        TRY(draw_chosen(choice));
        return swarm_source(choice);
    }
    const auto files = std::make_shared<std::vector<HuntedFile>>();
    for (const std::string& path : paths) {
        auto file = TRY(read_hunted(path, choice));
        // A systematic hunt starts from the plan that `assize run` has.
        if (auto* scenario = std::get_if<Scenario>(&file.content);
            settings.systematic && scenario && scenario->hunt && !scenario->hunt->in_runs)
            scenario->hunt.reset();
        const auto plan = TRY(with_bug(plan_with_seed(file, 1), choice.bug));
        if (plan.app) return sim::Failure(needs_command(path));
        files->push_back(std::move(file));
    }
    const auto plan_for = [files, bug = choice.bug](std::uint64_t seed) {
        Plan plan = plan_with_seed((*files)[seed % files->size()], seed);
        if (bug) plan.cluster.bug = bug;
        return plan;
    };
    const auto reproduce = [files, choice](std::uint64_t seed) {
        const HuntedFile& file = (*files)[seed % files->size()];
        PlanChoice of_run = choice;
        of_run.path = file.path;
        of_run.settings = settings_for(file, seed);
        return command_for(of_run, seed);
    };
    const auto file_of = [paths](std::uint64_t seed) { return paths[seed % paths.size()]; };
    const auto* first = std::get_if<Scenario>(&files->front().content);
    const bool needs_producers = settings.systematic && first && !first->hunt;
    return PlanSource{
        plan_for, reproduce, file_of,
        needs_producers ? endless_producers(*first, first_seed) : std::vector<ProducerPlan>()};
}

/// Returns a source of plans for the sessions of an application. Every plan has `app`. If `paths`
/// is empty, the plans use the default cluster of `assize serve`.
/// Fails: the error is kUsage if there are several paths, or if the path asks for random clusters
/// (kSwarmPath).
sim::Result<PlanSource, LoadError> application_source(const HuntSettings& settings,
                                                      const PlanChoice& choice) {
    const std::vector<std::string>& paths = settings.paths;
    ServeOptions served;
    served.command = settings.command;
    const std::string path = paths.empty() ? "" : paths.front();
    if (paths.size() > 1 || path == kSwarmPath) {
        return sim::Failure(bad_usage("with COMMAND, a hunt takes one scenario or plan, or none"));
    }
    const auto load = [path, choice, served](std::uint64_t seed) {
        Secrets unused;
        PlanChoice of_session = choice;
        of_session.path = path;
        of_session.seed = seed;
        return load_served_plan(of_session, served, unused);
    };
    const Plan first = TRY(load(1));
    if (!first.app && settings.command.empty())
        return sim::Failure(bad_usage("--virtual-time needs -- COMMAND"));
    if (const auto wrong = check_command(first, settings.command))
        return sim::Failure(bad_usage(*wrong));
    const auto plan_for = [load, first](std::uint64_t seed) {
        // Fall back to the plan that was loaded first, in case the file was deleted during the
        // hunt.
        Plan plan = load(seed).value_or(first);
        plan.seed = seed;
        if (plan.app) return plan;
        // The application replaces the simulated clients, as in `assize serve`.
        plan.producers.clear();
        plan.consumers.clear();
        plan.pipelines.clear();
        plan.app = AppPlan{.until = AppUntil::kExit};
        plan.policy.allowed.emplace(checkers::kNothingDeclared);
        return plan;
    };
    return PlanSource{
        .plan = plan_for, .reproduce = {}, .file = [path](std::uint64_t) { return path; }};
}

/// A hunt without --runs, --budget and a COMMAND ends after this time.
constexpr std::int64_t kDefaultBudgetSeconds = 300;

/// Sessions spend most of their time waiting, so many of them can share one core. SessionRunner
/// starts fewer if they need too much processor time or memory.
constexpr std::int64_t kSessionsOfCore = 20;
constexpr std::int64_t kSessionsUsual = 64;

/// Returns the git revision of the working directory. Outside a repository, returns the revision
/// from which this program was built.
std::string revision_here() {
    const auto git = os::run_and_capture({"git", "rev-parse", "HEAD"}, os::StandardError::kDropped);
    const bool is_known = git && git->exit_status == 0 && !git->standard_output.empty();
    return is_known ? git->standard_output : std::string(build_info().git_revision);
}

std::uint64_t seed_of_revision(const std::string& revision) {
    sim::RunningHash hash;
    hash.add(std::string_view(revision));
    // Shorten the 64-bit hash to 40 bits, so that the seed has at most ten hex digits.
    return hash.value() >> 24U;
}

/// Parses an option into `into`. Returns an error unless the text is a number of at least `least`.
/// Does nothing if the text is empty.
template <class Number>
std::optional<LoadError> take_number(std::string_view option, const std::string& text,
                                     std::uint64_t least, Number& into) {
    if (text.empty()) return std::nullopt;
    constexpr std::uint64_t kMax = 1'000'000'000'000;
    const auto number = parse_seed(text);
    if (!number || *number < least || *number > kMax) {
        return bad_usage(fmt::format("{} is '{}'; it is a number from {}", option, text, least));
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
        seed = os::seed_of_now();
    } else {
        return bad_usage(fmt::format(
            "--seed is '{}'; it is 'commit' or a number of at most 64 bits, such as 42 or 0x2a",
            text));
    }
    return std::nullopt;
}

std::optional<LoadError> take_budget(const HuntSettings& settings, HuntLimits& limits) {
    if (settings.budget.empty()) {
        if (!limits.runs && !settings.has_sessions) limits.budget_seconds = kDefaultBudgetSeconds;
        return std::nullopt;
    }
    const auto budget = format::read_duration(settings.budget);
    if (!budget || *budget < sim::Duration::seconds(1)) {
        return bad_usage(fmt::format("--budget is '{}'; it is a duration such as 90s, 5m or 1h",
                                     settings.budget));
    }
    limits.budget_seconds = *budget / sim::Duration::seconds(1);
    return std::nullopt;
}

std::optional<LoadError> take_shard(const std::string& text, Shard& shard) {
    const auto given = text == kAutoShard ? shard_of_environment() : parse_shard(text);
    if (given) shard = *given;
    if (given || text.empty() || text == kAutoShard) return std::nullopt;
    return bad_usage(fmt::format("--shard is '{}'; it is a part such as 2/4, or auto", text));
}

std::string command_without_limits(const HuntSettings& settings, std::uint64_t seed) {
    std::string command = "assize hunt";
    for (const std::string& path : settings.paths) command += " " + reports::for_shell(path);
    if (settings.systematic) command += " --systematic";
    if (!settings.depth.empty()) command += " --depth " + settings.depth;
    command += " --seed " + seed_text(seed);
    command += set_options({.path = settings.paths.empty() ? kSwarmPath : settings.paths.front(),
                            .settings = settings.settings});
    if (settings.broker_config)
        command += " --broker-config " + reports::for_shell(*settings.broker_config);
    if (!settings.bug.empty()) command += " --bug " + settings.bug;
    if (settings.on) command += " --on " + reports::for_shell(*settings.on);
    if (settings.clients) command += " --clients " + reports::for_shell(*settings.clients);
    if (settings.compare) command += " --compare";
    if (settings.stalls) command += fmt::format(" --stalls {}", *settings.stalls);
    if (settings.coverage) command += " --coverage";
    if (settings.screen != HuntSettings::kUsualScreen)
        command += fmt::format(" --screen {}", settings.screen);
    if (!settings.speed.empty()) command += " --speed " + reports::for_shell(settings.speed);
    if (settings.virtual_time) command += " --virtual-time";
    if (permissions().commands) command += " --allow-commands";
    // When hunting in a real application, include --budget in the command. The budget determines
    // the durations of the faults, so the same seed with another budget gives different plans.
    if (settings.has_sessions && !settings.budget.empty())
        command += " --budget " + reports::for_shell(settings.budget);
    // Some applications cannot run twice at the same time.
    if (settings.has_sessions && settings.workers == "1") command += " -j1";
    return command + policy_options(settings.caveats, settings.strict) +
           given_permission_options() + application_words(settings);
}

/// Requires: `options.command` is set.
std::optional<LoadError> take_systematic(const HuntSettings& settings, HuntOptions& options) {
    const std::string& first_case =
        settings.only_case.empty() ? settings.from_case : settings.only_case;
    if (!settings.is_systematic()) {
        if (settings.depth.empty() && first_case.empty()) return std::nullopt;
        return bad_usage("--depth, --from-case and --case need --systematic or -- COMMAND");
    }
    if (!settings.has_sessions && (settings.paths.size() != 1 || settings.paths[0] == kSwarmPath))
        return bad_usage("--systematic takes exactly one scenario or plan");
    if (!settings.depth.empty() && settings.depth != "1" && settings.depth != "2")
        return bad_usage(fmt::format("--depth is '{}'; it is 1 or 2", settings.depth));
    if (!settings.only_case.empty() && !settings.junit.empty())
        return bad_usage("--junit does not work with --case, which makes a single run");
    std::int64_t first = 1;
    if (auto wrong = take_number(settings.only_case.empty() ? "--from-case" : "--case", first_case,
                                 1, first))
        return wrong;
    const bool has_limit = !settings.budget.empty() || !settings.runs.empty();
    options.systematic = {.cases = {.depth = settings.depth == "2" ? 2 : 1,
                                    .command = options.command,
                                    .is_required = settings.systematic || !has_limit},
                          .skipped = static_cast<std::uint64_t>(first - 1),
                          .goes_on = has_limit,
                          .is_one_case = !settings.only_case.empty()};
    if (first > 1)
        options.command = with_hunt_options(options.command, fmt::format(" --from-case {}", first));
    return std::nullopt;
}

/// Returns the plan that the scenario of a saved failure has now, or std::nullopt if the hunt does
/// not have that scenario. If [hunt] varies the settings, prefers a plan with the failure's
/// settings.
std::optional<Plan> present_plan(const Plan& saved, const PlanSource& source, std::uint64_t files) {
    constexpr std::uint64_t kVariations = 32;
    std::optional<Plan> first;
    // The seeds descend, because shrinking may have raised the seed of the failure.
    for (std::uint64_t i = 0; i < files * (first ? kVariations : 1); ++i) {
        Plan plan = source.plan(i <= saved.seed ? saved.seed - i : i);
        if (plan.scenario != saved.scenario || (plan.app && plan.title != saved.title)) continue;
        if (plan.scenario == kSwarmPath ||
            keeps_fixed_parts(saved, plan, Fixed::kClusterAndClients))
            return plan;
        if (!first) first = std::move(plan);
    }
    return first;
}

/// Returns true if two actions differ at most in the values of the settings that they contain.
bool has_same_subject(const FaultAction& saved, const FaultAction& present) {
    if (saved.index() != present.index()) return false;
    if (const auto* poison = std::get_if<fault::Poison>(&saved)) {
        const auto& other = std::get<fault::Poison>(present);
        return poison->group == other.group && poison->partition == other.partition;
    }
    if (const auto* quota = std::get_if<fault::SetQuota>(&saved)) {
        const QuotaPlan& other = std::get<fault::SetQuota>(present).table;
        return quota->table.user == other.user && quota->table.client_id == other.client_id;
    }
    const auto* alter = std::get_if<fault::AlterTopic>(&saved);
    const auto* other = std::get_if<fault::AlterTopic>(&present);
    return alter && alter->topic == other->topic &&
           std::ranges::all_of(
               alter->config, [&](const auto& each) { return other->config.contains(each.first); });
}

/// Gives each saved fault the settings that it has in the present scenario, such as a quota or the
/// reaction to a poison record. A fault stays as it is if its origin is not clear.
void take_settings_of_faults(std::vector<FaultPlan>& saved, const std::vector<FaultPlan>& present) {
    const std::vector<FaultPlan> before = saved;
    for (FaultPlan& each : saved) {
        std::vector<FaultPlan> origins = present;
        std::erase_if(origins, [&](const FaultPlan& other) {
            return !has_same_subject(each.action, other.action);
        });
        const FaultPlan* origin = sim::find_by(origins, each.begins, &FaultPlan::begins);
        // Shrinking may have moved the fault. A fault that is saved unchanged is not its origin.
        if (!origin && origins.size() == 1 &&
            !sim::find_by(before, origins.front().action, &FaultPlan::action))
            origin = &origins.front();
        if (origin && !origin->drawn && !each.drawn &&
            !sim::find_by(origins, each.action, &FaultPlan::action))
            each.action = origin->action;
    }
}

/// Returns a plan with the faults of `saved`, and the settings and requirements of `present`. If
/// the settings are the same, it also has the saved traffic, and so repeats the failure exactly.
Plan with_present_settings(Plan saved, Plan present) {
    if (drop_expected_violations(present) || expected_sends(saved.producers) == 0)
        present.policy.allowed.merge(saved.policy.allowed);
    if (saved.scenario != kSwarmPath) {
        take_settings_of_faults(saved.faults, present.faults);
        saved.phases.healing.within = present.phases.healing.within;
        if (!keeps_fixed_parts(saved, present, Fixed::kClusterAndClients)) {
            std::tie(present.on, present.clients, present.kafka, present.seed, present.faults) =
                std::tie(saved.on, saved.clients, saved.kafka, saved.seed, saved.faults);
            present.phases.faults = std::max(present.phases.faults, saved.phases.faults);
            present.phases.after_recovery = saved.phases.after_recovery;
            present.phases.checks = saved.phases.checks;
            return present;
        }
    }
    std::tie(saved.expect, saved.policy, saved.limits, saved.app) =
        std::tie(present.expect, present.policy, present.limits, present.app);
    return saved;
}

/// Returns the saved failures that apply to this hunt. A failure does not apply if it is for
/// another application, or if it needs --compare or a planted bug that this hunt does not have.
/// Prints an error for each plan that cannot be run.
std::vector<CorpusEntry> select_from_corpus(std::vector<CorpusEntry> corpus,
                                            const HuntSettings& settings,
                                            const PlanSource& source) {
    const std::uint64_t files = std::max<std::size_t>(settings.paths.size(), 1);
    std::set<std::optional<model::PlantedBug>> bugs{std::nullopt};
    for (std::uint64_t seed = 0; seed < files; ++seed) bugs.insert(source.plan(seed).cluster.bug);
    std::vector<CorpusEntry> selected;
    for (CorpusEntry& each : corpus) {
        if (!each.error.empty()) print_error_lines(ExitCode::kBadInput, each.error);
        if (each.plan.app.has_value() != settings.has_sessions ||
            (each.needs_comparison() && !settings.compare) || !bugs.contains(each.plan.cluster.bug))
            continue;
        if (auto present = present_plan(each.plan, source, files)) {
            each.plan = with_present_settings(std::move(each.plan), std::move(*present));
            if (const auto read = read_plan(to_toml(each.plan), each.path); !read) {
                each.error = fmt::format("{}: its faults do not fit the present scenario: {}",
                                         each.path, read.error().front().message);
                print_error(ExitCode::kBadInput, each.error);
                if (!each.plan.app) each.plan = {};
            }
        } else if (each.plan.app) {
            continue;  // The user has allowed only the commands of the scenario.
        }
        selected.push_back(std::move(each));
    }
    return selected;
}

/// Reads the plans in the scenario library that reproduce failures whose cause is still unknown.
/// Stores their names in `options.open_plans`.
std::optional<LoadError> take_open_plans(const PlanChoice& choice, HuntOptions& options) {
    if (library_folder().empty()) return std::nullopt;
    const auto plans = read_corpus((library_folder() / kOpenSubject).string());
    if (!plans) return bad_input(plans.error());
    for (const CorpusEntry& each : *plans) {
        // Skip a plan whose planted bug (--bug) differs from the bug of this hunt, because two
        // different bugs can produce the same failure signature.
        if (each.plan.cluster.bug != choice.bug) continue;
        options.open_plans.emplace(each.failure.signature, std::filesystem::path(each.path).stem());
    }
    return std::nullopt;
}

}  // namespace

std::optional<LoadError> take_limits(const HuntSettings& settings, HuntOptions& options) {
    HuntLimits& limits = options.limits;
    std::int64_t workers = os::number_of_cores();
    // Sessions in real time mostly wait, so several of them can share a core.
    if (settings.has_sessions && !settings.virtual_time)
        workers = std::min(workers * kSessionsOfCore, kSessionsUsual);
    if (auto wrong = take_number("--runs", settings.runs, 0, limits.runs)) return wrong;
    if (auto wrong = take_number("--max-fail", settings.max_fail, 1, limits.kinds)) return wrong;
    if (auto wrong = take_number("-j", settings.workers, 1, workers)) return wrong;
    if (workers > os::kMaxWorkers) {
        return bad_usage(fmt::format("-j is {}; it is at most {}", workers, os::kMaxWorkers));
    }
    options.workers = static_cast<int>(workers);
    if (auto wrong = take_budget(settings, limits)) return wrong;
    if (auto wrong = take_shard(settings.shard, options.shard)) return wrong;
    // All shards and ranks of a systematic hunt must list the same cases.
    return take_seed(settings.systematic && settings.seed.empty() ? "1" : settings.seed,
                     options.seed);
}

std::string application_words(const HuntSettings& settings) {
    if (settings.command.empty()) return "";
    return " -- " + command_without_secrets(settings.command, TextKind::kShell);
}

std::filesystem::path HuntSettings::folder(const Shard& part) const {
    if (!out.empty()) return out;
    const std::string name = is_real() ? "out/hunt-real" : "out/hunt";
    return part.count == 1 ? name : name + "-" + to_string(part);
}

std::function<std::string(std::uint64_t seed)> hunts_of_one_run(const HuntOptions& options) {
    return [command = options.command, first = options.seed](std::uint64_t seed) {
        const std::string option = " --seed " + seed_text(first);
        return std::string(command).replace(command.find(option), option.size(),
                                            " --seed " + seed_text(seed) + " --runs 1");
    };
}

sim::Result<HuntOptions, LoadError> hunt_options(const HuntSettings& settings) {
    HuntOptions options;
    PlanChoice choice{.path = kSwarmPath,
                      .settings = settings.settings,
                      .broker_config = settings.broker_config,
                      .caveats = settings.caveats,
                      .strict = settings.strict};
    if (auto wrong = take_limits(settings, options)) return sim::Failure(std::move(*wrong));
    if (!settings.bug.empty()) choice.bug = TRY(parse_bug(settings.bug).map_error(bad_usage));

    if (settings.systematic && settings.seed.empty() && settings.paths.size() == 1 &&
        settings.paths[0] != kSwarmPath) {
        options.seed = std::visit([](const auto& each) { return each.seed; },
                                  TRY(read_hunted(settings.paths[0], choice)).content);
    }
    options.command = command_without_limits(settings, options.seed);
    if (auto wrong = take_systematic(settings, options)) return sim::Failure(std::move(*wrong));
    options.source = TRY(settings.has_sessions ? application_source(settings, choice)
                                               : plan_source(settings, choice, options.seed));
    if (options.limits.runs != 0) options.scenarios = settings.paths;
    std::erase(options.scenarios, kSwarmPath);
    if (options.systematic) {
        sim::RunningHash hash;
        hash.add(std::string_view(to_toml(options.source.plan(options.seed), Defaults::kOmitted)));
        options.systematic->cases.plan_hash = fmt::format("{:016x}", hash.value());
    }
    options.git = build_info().git_revision;
    if (!settings.no_shrink) options.shrink = shrink;
    options.of_run.strict = settings.strict;
    options.of_run.caveats = settings.caveats;
    if (auto wrong = take_open_plans(choice, options)) return sim::Failure(std::move(*wrong));

    options.keep_in = (settings.folder(options.shard) / "corpus").string();
    if (!settings.corpus.empty()) {
        auto corpus = TRY(read_corpus(settings.corpus).map_error(bad_input));
        options.corpus = select_from_corpus(std::move(corpus), settings, options.source);
        // The plans of a corpus can fail a hunt, so the command that repeats the hunt must name it.
        options.corpus_option = " --corpus " + reports::for_shell(settings.corpus);
        options.keep_in = settings.corpus;
    }
    if (!settings.new_to.empty()) options.keep_in = settings.new_to;
    return options;
}

}  // namespace assize::scenarios
