#pragma once

#include <filesystem>

#include "scenarios/plan/plan.h"
#include "scenarios/real/nodes/distribution.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::real {

/// Beside the logs: "0.000 ms is 2026-01-31 12:00:00.250 UTC", and such a line after each time that
/// the clock of the run has left out.
inline constexpr const char* kClockFile = "clock.txt";

/// Runs a plan like scenarios::run(), but on real nodes, and in step with the wall clock: see
/// docs/adr/0022. The settings and logs of the nodes stay in `folder`, which is created. No node
/// runs after the call. The result has an error, with the end of its log, if a node does not start.
/// Requires: the plan has nothing that real processes cannot be given (refusals.h), and no other
/// simulation exists in this thread.
RunResult run_on(const Plan& plan, const Distribution& distribution,
                 const std::filesystem::path& folder, RunOptions options = {});

}  // namespace assize::scenarios::real
