#pragma once

// The options that decide which results make a command fail.

#include <CLI/CLI.hpp>

#include "checkers/verdict.h"

namespace assize::scenarios {

/// Adds --strict to a command. Requires: `strict` outlives the parser.
void add_strict(CLI::App& parser, bool& strict);
/// Adds --allow and --deny to a command. Requires: `policy` outlives the parser.
void add_caveat_policy(CLI::App& parser, checkers::CaveatPolicy& policy);
/// Adds --all-probes to a command. Requires: `all_probes` outlives the parser.
void add_all_probes(CLI::App& parser, bool& all_probes);

}  // namespace assize::scenarios
