#pragma once

#include <string>
#include <vector>

#include "scenarios/tools/hunt/hunt_settings.h"

namespace assize::scenarios {

/// Runs `assize hunt`, and writes and prints its result.
ExitCode run_hunt(HuntSettings settings, const CommonOptions& common);

/// The options of `assize merge`.
struct MergeOptions {
    std::vector<std::string> parts;
    std::string out = "out/merged";
    std::string junit;
    bool all_probes = false;
};

/// Combines the results of shards, and writes and prints them like the result of a hunt.
ExitCode run_merge(const MergeOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
