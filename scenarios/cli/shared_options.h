#pragma once

// These functions add options that several commands share. The variable that receives the value of
// an option must live as long as the command.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/launch/live_run.h"
#include "scenarios/launch/load_plan.h"

namespace assize::scenarios {

/// Adds an option whose value is parsed and stored by `take`. If `take` returns false, the value is
/// rejected with an error message that includes `expected`.
void add_limit(Command& command, const std::string& name, const char* type, const char* expected,
               const std::function<bool(const std::string&)>& take, const char* meaning);

/// Adds --set.
void add_set(Command& command, std::vector<std::string>& settings);

/// Adds --broker-config.
void add_broker_config(Command& command, std::optional<std::string>& path);

/// Adds an option for each member of `options` except the path.
void add_plan_options(Command& command, PlanOptions& options);

/// Adds --allow-commands, which sets Permissions::commands.
void add_allow_commands(Command& command);
/// Adds --strict.
void add_strict(Command& command, bool& strict);
/// Adds --allow and --deny. --allow also accepts the names in `also_allowed`.
void add_caveat_policy(Command& command, checkers::CaveatPolicy& policy,
                       const std::vector<std::string>& also_allowed = {});
/// Adds --all-probes.
void add_all_probes(Command& command, bool& all_probes);

/// Adds an option that takes a positive duration.
void add_time_limit(Command& command, const char* name, sim::Duration& limit, const char* meaning);

/// Adds --max-memory, --max-events and --max-wall.
void add_limits(Command& command, Limits& limits);

/// Adds --metrics.
void add_metrics(Command& command, MetricsOption& option);

/// Adds -j and --jobs.
void add_jobs(Command& command, int& jobs, const char* meaning);

}  // namespace assize::scenarios
