#include "scenarios/tools/confirm/run_on_kafka.h"
#include "scenarios/cli/commands/run/run.h"

namespace assize::scenarios {

// The small program assize_run, which only runs simulations, does not link this file (see
// docs/adr/0020).
void add_run(Command& command) {
    add_run_with(command, prepare_real_run);
}

}  // namespace assize::scenarios
