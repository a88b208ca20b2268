#pragma once

#include <cstdint>
#include <string>

#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/shrink/candidates.h"

namespace assize::scenarios {

struct PlanCheckOptions {
    /// A guarantee that must hold, even if the configuration does not promise it. If empty, the
    /// plan fails whenever `assize run` would.
    std::string property = {};
    std::string folder;   // The folder to which the plan and the report of a failure are written.
    std::string program;  // The path of `assize`, which writes the report.
    Fixed fixed = Fixed::kNothing;
    checkers::CaveatPolicy caveats = {};  // Like --allow and --deny.
};

/// The result of a plan in a test.
struct PlanCheck {
    enum class Result : std::uint8_t { kHeld, kUndecided, kFailed };
    Result result;
    std::string message = {};  // The text includes `report` and `reproduce`.
    std::string report = {};   // The path of report.html. Empty if no report was written.
    /// The shell command that repeats the failure. Empty if no plan was written.
    std::string reproduce = {};
};

/// Runs a plan in a forked process, so that a crash becomes an ordinary test failure. A failing
/// plan is shrunk, and is written to the folder together with its report. Invalid input also counts
/// as a failure.
PlanCheck check_plan(const Plan& plan, const PlanCheckOptions& options);

/// Like check_plan(), for a plan file or a scenario file. A scenario runs with its own seed.
PlanCheck check_plan_file(const std::string& path, const PlanCheckOptions& options);

/// Runs the cases of `assize hunt PATH --systematic --depth DEPTH` with the file's own seed, and
/// reports the first case that fails as check_plan() does. The result is undecided if a case was
/// not tried or not decided.
PlanCheck check_every_step(const std::string& path, int depth, const PlanCheckOptions& options);

}  // namespace assize::scenarios
