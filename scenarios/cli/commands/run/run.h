#pragma once

#include "scenarios/cli/command_line.h"
#include "scenarios/tools/run/run_command.h"

namespace assize::scenarios {

/// Declares the command `run`. If `prepare` is null, the command has the same help but rejects
/// --on.
void add_run_with(Command& command, PrepareRealRun* prepare);

}  // namespace assize::scenarios
