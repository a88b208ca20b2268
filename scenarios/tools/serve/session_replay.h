#pragma once

#include <string>

#include "scenarios/tools/run/live_run.h"
#include "scenarios/tools/run/load_plan.h"

namespace assize::scenarios {

/// Returns true if this is the plan.toml of a run with real clients.
bool has_session(const std::string& plan_path);

/// Returns the error of commands that change a plan, which a session does not survive.
LoadError needs_standalone_plan(const std::string& plan_path);
/// Returns the error of a command that cannot run a plan with [app].
LoadError needs_command(const std::string& path);

/// Runs a plan with the session beside it. If `as_plan` is not empty, also writes a plan that
/// needs no session to that file, and prints whether it fails in the same way.
/// Fails: kBadInput for a damaged session; kCannotWrite and kNothingRan for `as_plan`.
sim::Result<LiveRun, LoadError> replay_session(const Plan& plan, const std::string& plan_path,
                                               const std::string& as_plan, LiveOptions options,
                                               const CommonOptions& common);

}  // namespace assize::scenarios
