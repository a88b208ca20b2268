#include "scenarios/tools/inspect/why.h"
#include "scenarios/cli/shared_options.h"

namespace assize::scenarios {

void add_why(Command& command) {
    auto& options = command.define(
        "why", run_why, "Explain which faults a failure needs, and when it became certain");
    command.required("run", "RUN", options.run, "The folder of a run, a plan or a scenario");
    command
        .option("--futures", "N", options.futures,
                "Continue the run N times from each step with other random delays (default: 8, or "
                "0 on a real Kafka)")
        ->check(CLI::Range(0, 1'000));
    add_jobs(command, options.workers, "Parallel runs (default: one per core)");
}

}  // namespace assize::scenarios
