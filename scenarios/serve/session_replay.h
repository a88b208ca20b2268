#pragma once

#include <string>

#include "scenarios/launch/live_run.h"
#include "scenarios/launch/load_plan.h"

namespace assize::scenarios {

/// Returns true if `plan_path` is the plan.toml of a run with real clients.
bool has_session(const std::string& plan_path);

/// Returns the error that is shown when a command would change the plan of a recorded session. A
/// session cannot be replayed with a changed plan.
LoadError needs_standalone_plan(const std::string& plan_path);
/// Returns the error that is shown when a plan has an [app] table, but the user has given no
/// application to run.
LoadError needs_command(const std::string& path);

/// Replays the session that is stored next to the plan. If `as_plan` is not empty, also writes a
/// standalone plan to that file, and prints whether the standalone plan fails in the same way.
/// Fails: the code is kBadInput if the session file is corrupt. It is kCannotWrite or kNothingRan
/// if `as_plan` cannot be produced.
sim::Result<LiveRun, LoadError> replay_session(const Plan& plan, const std::string& plan_path,
                                               const std::string& as_plan, LiveOptions options,
                                               const CommonOptions& common);

}  // namespace assize::scenarios
