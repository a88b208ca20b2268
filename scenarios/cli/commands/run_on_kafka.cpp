#include "scenarios/launch/run_on_kafka.h"
#include "scenarios/cli/commands/run/run.h"

namespace assize::scenarios {

// Declares `run` with support for a real Kafka. The function has its own file, so that the small
// program assize-run, which only simulates, need not link that support (see
// docs/internals/building.md#assize-run).
void add_run(Command& command) {
    add_run_with(command, prepare_real_run);
}

}  // namespace assize::scenarios
