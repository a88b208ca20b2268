#include "scenarios/tools/inspect/diff.h"
#include "scenarios/cli/command.h"

namespace assize::scenarios {

void add_diff(Command& command) {
    auto& options =
        command.define("diff", run_diff, "Show where two runs start to differ, and what follows");
    command.footer(
        "Examples:\n"
        "  assize diff out/latest\n"
        "  assize diff out/leader_crash-1 out/leader_crash-2");
    command.required("first", "RUN", options.one, "The folder of a run, a plan or a scenario");
    command.option("second", "RUN", options.other,
                   "The run to compare with. By default, Assize leaves out one fault of the first "
                   "run, so that its failure does not happen");
    command
        .option("--rows", "N", options.rows,
                "Show at most this many events of each run (default: 24)")
        ->check(CLI::Range(2, 10'000));
}

}  // namespace assize::scenarios
