#include "scenarios/cli/shared_options.h"
#include "scenarios/search/sweep/sweep_command.h"

namespace assize::scenarios {

void add_sweep(Command& command) {
    auto& options = command.define(
        "sweep", run_sweep_command,
        "Compare throughput, latency and outages of a scenario with different settings");
    command.required("scenario", "SCENARIO", options.path,
                     "A scenario from the library, a scenario file, or a plan file");
    command
        .option(
            "--vary", "KEY=A,B,C", options.varied,
            "A key, as in --set, and the values to try. Repeat the option to run all combinations")
        ->expected(1)
        ->allow_extra_args(false)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll)
        ->required();
    add_plan_options(command, options);
    add_jobs(command, options.workers, "The number of parallel runs (default: one for each core)");
    command.option("--max-wall", "TIME", options.max_wall,
                   "Stop a run after this much real time (default: 1h)");
}

}  // namespace assize::scenarios
