#pragma once

#include <string>
#include <vector>

#include "scenarios/search/hunt/hunt_settings.h"

namespace assize::scenarios {

/// Runs `assize hunt`, and writes and prints its result.
ExitCode run_hunt(HuntSettings settings, const CommonOptions& common);

/// Combines the results of shards, and writes and prints them like the result of a hunt.
ExitCode run_merge(HuntSettings options, const CommonOptions& common);

}  // namespace assize::scenarios
