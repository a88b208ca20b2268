#pragma once

#include <filesystem>

#include "scenarios/plan/plan.h"
#include "scenarios/real/nodes/distribution.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::real {

/// The file next to the logs that maps virtual time to real time. It has lines such as "0.000 ms is
/// 2026-01-31 12:00:00.250 UTC". A new line is added whenever the run's clock has skipped some real
/// time.
inline constexpr const char* kClockFile = "clock.txt";

/// Runs a plan like scenarios::run(), but on real nodes and in real time (see docs/adr/0022). The
/// function creates `folder`, and leaves the settings and logs of the nodes in it. All nodes are
/// stopped before the function returns. If a node does not start, the result contains an error with
/// the end of that node's log.
/// Requires: Real nodes support everything in the plan (see refusals.h), and no other simulation
/// exists in this thread.
RunResult run_on(const Plan& plan, const Distribution& distribution,
                 const std::filesystem::path& folder, RunOptions options = {});

}  // namespace assize::scenarios::real
