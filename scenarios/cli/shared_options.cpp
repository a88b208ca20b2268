#include "scenarios/cli/shared_options.h"

#include <fmt/format.h>

#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/permissions.h"
#include "sim/native/os/cores.h"
#include "sim/numbers.h"

namespace assize::scenarios {
void add_limit(Command& command, const std::string& name, const char* type, const char* expected,
               const std::function<bool(const std::string&)>& take, const char* meaning) {
    const auto take_or_reject = [=](const std::string& text) {
        if (take(text)) return;
        throw CLI::ValidationError(fmt::format("{} is '{}'; expected {}", name, text, expected));
    };
    command.parser->add_option_function<std::string>(name, take_or_reject, meaning)
        ->type_name(type);
}

void add_set(Command& command, std::vector<std::string>& settings) {
    command
        .option("--set", "KEY=VALUE", settings,
                "Change a value of the scenario, such as cluster.brokers=5; repeatable")
        ->expected(1)
        ->allow_extra_args(false)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
}

void add_broker_config(Command& command, std::optional<std::string>& path) {
    command.option(
        "--broker-config", "FILE", path,
        "Apply this server.properties to all nodes. It overrides the scenario's [cluster.config]");
}

void add_plan_options(Command& command, PlanOptions& options) {
    command.option("--seed", "N", options.seed,
                   "The seed for all random choices, such as 42 or 0x2a. The same seed gives the "
                   "same run (default: the scenario's seed)");
    add_set(command, options.settings);
    add_broker_config(command, options.broker_config);
    command.option("--out", "DIR", options.out,
                   "Write or replace the run's folder in DIR (default: out)");
    command.option("--bug", "NAME", options.bug,
                   "Switch on a bug in the simulated cluster (see assize list bugs)");
    add_strict(command, options.strict);
    add_caveat_policy(command, options.caveats);
}

void add_allow_commands(Command& command) {
    command.flag(
        "--allow-commands", permissions().commands,
        "Run the commands in the scenario's [app] table, such as its setup and its services");
}

void add_strict(Command& command, bool& strict) {
    command.flag("--strict", strict,
                 "Also fail (exit code 1) if records were duplicated or reordered, and for the "
                 "effects on records that the scenario allows or expects");
}

void add_caveat_policy(Command& command, checkers::CaveatPolicy& policy,
                       const std::vector<std::string>& also_allowed) {
    const auto add = [&](const char* name, checkers::CaveatPolicy::Ids& ids, auto check,
                         const char* meaning) {
        const auto insert = [&ids](const std::vector<std::string>& given) {
            ids.insert(given.begin(), given.end());
        };
        command.parser->add_option_function<std::vector<std::string>>(name, insert, meaning)
            ->type_name("NAME[,NAME]")
            ->delimiter(',')
            ->allow_extra_args(false)
            ->check([check](const std::string& id) { return check(id).value_or(""); });
    };
    const auto check_allowed = [also_allowed](const std::string& name) {
        return sim::contains(also_allowed, name) ? std::nullopt : check_allowed_name(name);
    };
    add("--allow", policy.allowed, check_allowed,
        "Accept an effect (lost, skipped, torn, wrong or stuck) where Kafka allows it, the "
        "violations that have a known cause (an id of assize list caveats, or known-causes for "
        "all), or a run that has nothing "
        "to check (unchecked)");
    add("--deny", policy.denied, check_denied_name,
        "Fail on an effect (such as duplicated, reordered, failed-sends or outage) or on a known "
        "cause, even if it is allowed");
}

void add_all_probes(Command& command, bool& all_probes) {
    command
        .flag("--all-probes", all_probes,
              "Also fail if there is a coverage probe that no run reached")
        ->group(kHiddenOptions);
}

void add_time_limit(Command& command, const char* name, sim::Duration& limit, const char* meaning) {
    const auto take = [&limit](const std::string& text) {
        limit = format::read_duration(text).value_or(sim::Duration::zero());
        return limit > sim::Duration::zero();
    };
    add_limit(command, name, "TIME", "a duration such as 60s or 5m", take, meaning);
}

void add_limits(Command& command, Limits& limits) {
    const auto take_memory = [&limits](const std::string& text) {
        limits.memory_bytes = format::read_bytes(text).value_or(0);
        return limits.memory_bytes > 0;
    };
    const auto take_events = [&limits](const std::string& text) {
        limits.events = sim::parse_number<std::uint64_t>(text).value_or(0);
        return limits.events > 0;
    };
    add_limit(command, "--max-memory", "SIZE", "a size such as 500MB or 4GiB", take_memory,
              "Stop the run when it uses this much memory, such as 4GiB (default: half of the "
              "machine's memory)");
    add_limit(command, "--max-events", "N", "a positive number", take_events,
              "Stop the run after this many events (default: no limit)");
    add_time_limit(command, "--max-wall", limits.wall,
                   "Stop the run after this much real time, such as 5m (default: no limit)");
}

void add_metrics(Command& command, MetricsOption& option) {
    command.outputs["--metrics"] = OutputKind::kMetrics;
    command.parser
        ->add_option_function<std::string>(
            "--metrics", [&option](const std::string& file) { option.file = file; },
            "Write metrics for Prometheus to FILE (default: metrics.txt in the folder of the run)")
        ->expected(0, 1)
        ->type_name("[FILE]");
}

void add_jobs(Command& command, int& jobs, const char* meaning) {
    command.option("-j,--jobs", "N", jobs, meaning)->check(CLI::Range(1, os::kMaxWorkers));
}

}  // namespace assize::scenarios
