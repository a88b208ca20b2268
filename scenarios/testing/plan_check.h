#pragma once

#include <cstdint>
#include <string>

#include "scenarios/batch/shrink/candidates.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

struct PlanCheckOptions {
    /// A guarantee that must hold, even if the configuration does not promise it. Empty: all
    /// promised guarantees, and the expectations of the plan.
    std::string property = {};
    std::string folder;   // For the plan and the report of a failure.
    std::string program;  // The path of `assize`, which writes the report.
    Fixed fixed = Fixed::kNothing;
    checkers::CaveatPolicy caveats = {};
};

/// The result of a plan in a test.
struct PlanCheck {
    enum class Result : std::uint8_t { kHeld, kUndecided, kFailed };
    Result result;
    std::string message = {};    // Includes the next two.
    std::string report = {};     // The path of report.html. Empty if there is none.
    std::string reproduce = {};  // A shell command. Empty if no plan was written.
};

/// Runs a plan in a forked process, so that a crash is an ordinary failure. A plan that fails is
/// shrunk, and written to the folder with its report. Invalid input is a failure, too.
PlanCheck check_plan(const Plan& plan, const PlanCheckOptions& options);

/// Does the same for a scenario file with its own seed, or a plan file.
PlanCheck check_plan_file(const std::string& path, const PlanCheckOptions& options);

}  // namespace assize::scenarios
