#pragma once

#include "scenarios/batch/results/hunt_result.h"
#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/tools/hunt/hunt_files.h"

namespace assize::scenarios {

/// The conditions for a hunt to pass, besides having no failure.
struct HuntRequirements {
    bool all_probes = false;
    bool all_parts = false;  // All shards are in it, and have ended.
};

/// Explains the shrunk failures, writes the files, and prints the result as the common options say:
/// the report or the JSON, annotations for GitHub Actions, and errors.
///
/// Returns the exit code: that of the worst failure, unless the hunt was interrupted or could not
/// write its results. kUndecided if a run exceeded its limits, no run was decided, or a part is
/// missing.
ExitCode end_hunt(HuntResult result, const HuntRequirements& demands, const HuntFiles& files,
                  const CommonOptions& common);

}  // namespace assize::scenarios
