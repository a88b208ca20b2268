#pragma once

#include "scenarios/cli/command_line.h"
#include "scenarios/launch/run_command.h"

namespace assize::scenarios {

/// Declares the command `run`. `prepare` implements --on, which runs the scenario on a real Kafka.
/// If `prepare` is null, the help still lists --on, but the command rejects the option.
void add_run_with(Command& command, PrepareRealRun* prepare);

}  // namespace assize::scenarios
