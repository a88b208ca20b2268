#pragma once

#include "scenarios/cli/command.h"
#include "scenarios/cli/exit_code.h"
#include "scenarios/hunt/results/hunt_result.h"

namespace assize::scenarios {

/// Returns the exit code of a hunt: by its worst failure, unless it was interrupted or could not
/// write its results. kUndecided if a run exceeded its limits, or no run was decided.
ExitCode exit_code_of(const HuntResult& result);

/// Adds --all-probes to a command. Requires: `all_probes` outlives the parser.
void add_all_probes(CLI::App& parser, bool& all_probes);
/// Returns kViolated in place of kHeld if a probe was not reached, and prints the names.
ExitCode require_all_probes(const HuntResult& result, ExitCode code);

/// Prints the result as the common options say: the page or the JSON, annotations for GitHub
/// Actions, and errors. Returns the exit code.
ExitCode end_hunt(const HuntResult& result, const std::string& reproduce,
                  const CommonOptions& common);

}  // namespace assize::scenarios
