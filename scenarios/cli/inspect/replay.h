#pragma once

#include <string>

#include "scenarios/launch/live_run.h"

namespace assize::scenarios {

/// The options of `assize replay`.
struct ReplayOptions {
    std::string path;
    std::string as_plan;
    std::string history;
    bool strict = false;
    Limits limits = {};
    checkers::CaveatPolicy caveats = {};
    MetricsOption metrics = {};
};

/// Runs a saved plan or session again, and compares its events with those of the saved run.
ExitCode run_replay(const ReplayOptions& options, const CommonOptions& common);

}  // namespace assize::scenarios
