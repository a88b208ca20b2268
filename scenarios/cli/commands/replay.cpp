#include "scenarios/cli/inspect/replay.h"
#include "scenarios/cli/shared_options.h"

namespace assize::scenarios {

void add_replay(Command& command) {
    auto& options =
        command.define("replay", run_replay,
                       "Repeat an earlier run exactly, and verify that every event is the same");
    command.footer("Example:\n  assize replay out/latest");
    command.outputs["--as-plan"] = OutputKind::kPlan;
    command.option("--as-plan", "FILE", options.as_plan,
                   "For a session of assize serve, also write a plan in which simulated clients "
                   "replace the real ones");
    command.outputs["--history"] = OutputKind::kHistory;
    command.option("--history", "FILE", options.history,
                   "Write the operations of the clients to FILE, in the format of history.jsonl "
                   "and without a size limit");
    add_metrics(command, options.metrics);
    add_strict(command, options.strict);
    add_caveat_policy(command, options.caveats);
    add_limits(command, options.limits);
    command.required("run", "RUN|PLAN", options.path,
                     "The folder of a run, such as out/latest, or a plan file");
}

}  // namespace assize::scenarios
