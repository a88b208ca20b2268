#pragma once

#include "scenarios/cli/command.h"
#include "scenarios/tools/run/limits.h"

namespace assize::scenarios {

/// Adds --max-memory, --max-events and --max-wall. Requires: `limits` outlives the parser.
void add_limits(CLI::App& parser, Limits& limits);

}  // namespace assize::scenarios
