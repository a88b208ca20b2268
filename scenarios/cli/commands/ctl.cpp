#include "scenarios/cli/command.h"
#include "scenarios/serve/ctl_command.h"

namespace assize::scenarios {

void add_ctl(Command& command) {
    auto& options = command.define(
        "ctl", run_ctl, "Inject faults into a running `assize serve`, or inspect its cluster");
    command.footer(
        "REQUEST is one of these:\n"
        "  status           Show the nodes, partitions, groups and faults\n"
        "  FAULT VALUE      Start any fault or operator action of `assize list faults`\n"
        "  restart TARGET   Shut a node down cleanly, and start it again\n"
        "  heal [ID]        End all faults, or the fault with this id\n"
        "  wait [UNTIL]     Wait until the cluster is healthy, or until a condition is met\n"
        "  verdict          Show the result so far, and exit with its exit code\n"
        "  reset            Replace the cluster with an empty one on the same ports\n\n"
        "Set ASSIZE_URL and ASSIZE_TOKEN to the values that `assize serve` prints.\n\n"
        "Examples:\n"
        "  assize ctl crash 'leader(orders-0)' --for 10s\n"
        "  assize ctl create_topic payments partitions=3\n"
        "  assize ctl wait '{ group = \"billing\", members = 3 }'");
    command.required("request", "REQUEST", options.verb, "What to do (see below)");
    command.option("value", "VALUE", options.value,
                   "A target such as broker-1, or the value of the fault as in a scenario");
    command.option("keys", "KEY=VALUE", options.keys,
                   "More settings of the fault, such as by=50ms");
    command.option("--for", "TIME", options.lasts, "End the fault after this time, such as 5s");
    command.option("--when", "EVENT", options.when,
                   "Start the fault at the next event of this kind, such as batch_appended");
    command.option("--timeout", "TIME", options.timeout,
                   "Let `wait` fail after this time (default: 30s)");
    command.option("--url", "TEXT", options.url, "The address of the session")
        ->envname("ASSIZE_URL")
        ->type_name("URL");
}

}  // namespace assize::scenarios
