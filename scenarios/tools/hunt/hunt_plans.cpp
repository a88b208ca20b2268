#include "scenarios/tools/hunt/hunt_plans.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "scenarios/format/plan_file.h"
#include "scenarios/format/read_scenario.h"
#include "scenarios/format/varied_values.h"
#include "scenarios/generate/plan_of.h"
#include "scenarios/generate/swarm/swarm.h"
#include "scenarios/tools/serve/saved_session.h"
#include "scenarios/tools/serve/served_session.h"

namespace assize::scenarios {

namespace {

/// A file of the hunt: a scenario, or a plan of which only the seed is changed.
struct HuntedFile {
    std::string path;
    std::string text;
    std::vector<std::string> settings;
    BrokerFile broker_file;
    std::variant<Scenario, Plan> content = Plan{};
};

/// Returns the settings of a run: those of the user, and those drawn from [hunt] for other keys.
std::vector<std::string> settings_for(const HuntedFile& file, std::uint64_t seed) {
    std::vector<std::string> settings = file.settings;
    const auto* scenario = std::get_if<Scenario>(&file.content);
    if (!scenario || !scenario->hunt) return settings;
    for (std::string& drawn : draw_settings(*scenario, seed)) {
        const std::string key = drawn.substr(0, drawn.find('=') + 1);
        const auto has_key = [&](const std::string& own) { return own.starts_with(key); };
        if (std::ranges::none_of(file.settings, has_key)) settings.push_back(std::move(drawn));
    }
    // Not every combination is possible.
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
std::optional<LoadError> take(HuntedFile& file, Read read) {
    if (!read) return LoadError{ExitCode::kBadInput, to_string(read.error())};
    file.content = std::move(*read);
    return std::nullopt;
}

sim::Result<HuntedFile, LoadError> read_hunted(const std::string& path, const HuntChoice& choice) {
    if (has_session(path)) return sim::Failure(needs_standalone_plan(path));
    auto text = TRY(read_scenario_text(path));
    auto brokers = TRY(read_broker_file(choice.broker_config));
    HuntedFile file{.path = path,
                    .text = std::move(text),
                    .settings = choice.settings,
                    .broker_file = std::move(brokers)};
    const auto error =
        is_plan(file.text)
            ? take(file, read_plan(file.text, path, choice.settings, file.broker_file))
            : take(file, read_scenario(file.text, path, choice.settings, file.broker_file));
    if (error) return sim::Failure(*error);
    const auto* scenario = std::get_if<Scenario>(&file.content);
    if (!scenario || !scenario->hunt) return file;
    const auto errors =
        check_varied_values(*scenario->hunt, file.text, path, choice.settings, file.broker_file);
    if (!errors.empty()) return sim::Failure(LoadError{ExitCode::kBadInput, to_string(errors)});
    return file;
}

PlanSource swarm_source(const PlanChoice& swarm) {
    return {.plan =
                [swarm](std::uint64_t seed) {
                    PlanChoice choice = swarm;
                    choice.seed = seed;
                    return *draw_chosen(choice);
                },
            .reproduce = [swarm](std::uint64_t seed) { return command_for(swarm, seed); },
            .file = [](std::uint64_t) { return std::string(); }};
}

}  // namespace

sim::Result<PlanSource, LoadError> plan_source(const HuntChoice& choice) {
    if (choice.paths.empty()) {
        const PlanChoice swarm{.path = kSwarmPath,
                               .settings = choice.settings,
                               .bug = choice.bug,
                               .broker_config = choice.broker_config,
                               .caveats = choice.caveats,
                               .strict = choice.strict};
        TRY(draw_chosen(swarm));
        return swarm_source(swarm);
    }
    const auto files = std::make_shared<std::vector<HuntedFile>>();
    for (const std::string& path : choice.paths) {
        auto file = TRY(read_hunted(path, choice));
        const auto plan = TRY(with_bug(plan_with_seed(file, 1), choice.bug));
        if (plan.app) return sim::Failure(needs_command(path));
        files->push_back(std::move(file));
    }
    const auto file_of = [paths = choice.paths](std::uint64_t seed) {
        return paths[seed % paths.size()];
    };
    return PlanSource{.plan =
                          [files, bug = choice.bug](std::uint64_t seed) {
                              Plan plan = plan_with_seed((*files)[seed % files->size()], seed);
                              if (bug) plan.cluster.bug = bug;
                              return plan;
                          },
                      .reproduce =
                          [files, choice](std::uint64_t seed) {
                              const HuntedFile& file = (*files)[seed % files->size()];
                              return command_for({.path = file.path,
                                                  .settings = settings_for(file, seed),
                                                  .bug = choice.bug,
                                                  .broker_config = choice.broker_config,
                                                  .caveats = choice.caveats,
                                                  .strict = choice.strict},
                                                 seed);
                          },
                      .file = file_of};
}

sim::Result<PlanSource, LoadError> application_source(const HuntChoice& choice) {
    const std::string path = choice.paths.empty() ? "" : choice.paths.front();
    if (choice.paths.size() > 1 || path == kSwarmPath) {
        return sim::Failure(LoadError{ExitCode::kUsage,
                                      "with COMMAND, a hunt takes one scenario or plan, or none"});
    }
    const auto load = [path, choice](std::uint64_t seed) {
        Secrets unused;
        return load_served_plan({.path = path,
                                 .seed = seed,
                                 .settings = choice.settings,
                                 .bug = choice.bug,
                                 .broker_config = choice.broker_config},
                                {}, unused);
    };
    const auto first = load(1);
    if (!first) return sim::Failure(first.error());
    const auto plan_for = [load, first = *first](std::uint64_t seed) {
        Plan plan = load(seed).value_or(first);  // The file may be gone.
        plan.seed = seed;
        if (plan.app) return plan;
        // The application takes the place of the clients, as in `assize serve`.
        plan.producers.clear();
        plan.consumers.clear();
        plan.pipelines.clear();
        plan.app = AppPlan{.until = AppUntil::kExit};
        return plan;
    };
    return PlanSource{
        .plan = plan_for, .reproduce = {}, .file = [path](std::uint64_t) { return path; }};
}

}  // namespace assize::scenarios
