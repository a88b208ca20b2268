#include "scenarios/cli/command.h"
#include "scenarios/cli/info/info_commands.h"

namespace assize::scenarios {

void add_list(Command& command) {
    auto& options =
        command.define("list", run_list, "List the scenarios, faults, guarantees and more");
    command.footer(
        "Examples:\n"
        "  assize list scenarios\n"
        "  assize list scenarios transactions\n"
        "  assize list faults\n"
        "  assize list schema > scenario.schema.json");
    command.option("what", "LIST", options.what,
                   "scenarios, faults, guarantees (or properties), caveats (the known causes of "
                   "violations), bugs (also called variants), events, probes, delays, or schema "
                   "(the JSON Schema of scenario files, for your editor)");
    command.option("group", "GROUP", options.group,
                   "List only this group of scenarios, such as replication");
    command.flag("--plan", options.of_plan, "Print the schema of plan files (plan.toml) instead");
}

}  // namespace assize::scenarios
