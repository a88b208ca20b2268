#include "scenarios/cli/command.h"
#include "scenarios/tools/info/info_commands.h"

namespace assize::scenarios {

void add_list(Command& command) {
    auto& options =
        command.define("list", run_list, "List the scenarios, faults, guarantees and more");
    command.footer(
        "Examples:\n"
        "  assize list scenarios\n"
        "  assize list scenarios transactions\n"
        "  assize list faults");
    command.option("what", "LIST", options.what,
                   "scenarios, faults, properties (the guarantees), caveats (the known causes of "
                   "violations), bugs (also called variants), events, probes or delays");
    command.option("group", "GROUP", options.group,
                   "List only this group of scenarios, such as replication");
}

}  // namespace assize::scenarios
