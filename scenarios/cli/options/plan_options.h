#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/cli/command.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios {

/// The options that `run` and `serve` share.
struct PlanOptions {
    std::string path;
    std::string seed;
    std::vector<std::string> settings;
    std::string out = "out";
    std::optional<std::string> bug = std::nullopt;
    std::optional<std::string> broker_config = std::nullopt;
    bool strict = false;
    checkers::CaveatPolicy caveats = {};
};

/// Adds --set. Requires: `settings` outlives the parser.
void add_set(CLI::App& parser, std::vector<std::string>& settings);

/// Adds --broker-config. Requires: `path` outlives the parser.
void add_broker_config(CLI::App& parser, std::optional<std::string>& path);

/// Adds all of them except the path. Requires: `options` outlives the parser.
void add_plan_options(CLI::App& parser, PlanOptions& options);

/// Fails: with a message, if the seed or the planted bug is invalid.
sim::Result<PlanChoice, std::string> choice_of(const PlanOptions& options);

}  // namespace assize::scenarios
