#include "scenarios/cli/shared_options.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/search/hunt/shrink_command.h"

namespace assize::scenarios {

void add_shrink(Command& command) {
    auto& options = command.define("shrink", run_shrink,
                                   "Reduce a failing run to the smallest plan that still fails");
    command.required("run", "RUN|PLAN", options.path,
                     "The folder of a run, such as out/latest, or a plan");
    command.outputs["--out"] = OutputKind::kPlan;
    command.option("-o,--out", "FILE", options.out,
                   "Write the plan to this file (default: beside the original)");
    add_jobs(command, options.workers, "Parallel runs (default: one per core)");
    command.option("--property", "NAME", options.property,
                   "Keep the violation of this guarantee (default: the main violation)");
    add_limit(
        command, "--budget", "TIME", "a duration from 1s to 24h",
        [&options](const std::string& text) {
            const std::int64_t seconds =
                format::read_duration(text).value_or(sim::Duration::zero()) /
                sim::Duration::seconds(1);
            options.seconds = static_cast<int>(seconds);
            return 1 <= seconds && seconds <= 86'400;
        },
        "Stop after this real time (default: 60s, or 30m on a real Kafka)");
    add_strict(command, options.limits.strict);
    add_caveat_policy(command, options.limits.caveats);
}

}  // namespace assize::scenarios
