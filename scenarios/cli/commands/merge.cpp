#include "scenarios/cli/shared_options.h"
#include "scenarios/tools/hunt/hunt_command.h"

namespace assize::scenarios {

void add_merge(Command& command) {
    auto& options =
        command.define("merge", run_merge, "Combine the results of the shards of a hunt");
    command.required("shard", "SHARD...", options.parts,
                     "The folders of the shards, such as out/hunt-1of4");
    command.option("--out", "DIR", options.out,
                   "Write the result to this folder (default: out/merged)");
    command.option("--junit", "FILE", options.junit, "Write the result as JUnit XML");
    add_all_probes(command, options.all_probes);
}

}  // namespace assize::scenarios
