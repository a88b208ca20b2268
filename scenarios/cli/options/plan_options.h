#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios {

/// Adds --set. Requires: `settings` outlives the parser.
void add_set(CLI::App& parser, std::vector<std::string>& settings);

/// Adds --broker-config. Requires: `path` outlives the parser.
void add_broker_config(CLI::App& parser, std::optional<std::string>& path);

/// Adds all of them except the path. Requires: `options` outlives the parser.
void add_plan_options(CLI::App& parser, PlanOptions& options);

}  // namespace assize::scenarios
