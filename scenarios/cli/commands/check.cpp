#include "scenarios/cli/check/check_command.h"
#include "scenarios/cli/command.h"

namespace assize::scenarios {

void add_check(Command& command) {
    auto& options = command.define("check", run_check,
                                   "Check a client history from another tool, such as Jepsen");
    command.required("history", "HISTORY", options.history,
                     "A file in Jepsen's EDN format, or with JSON lines");
    command.option("--sub-via", "TEXT", options.sub_via,
                   "How consumers selected their partitions: assign (default) or subscribe");
    command.flag("--ww-deps", options.ww_deps,
                 "Also find cycles that depend on the order of the log");
    command.option("--contract", "FILE", options.contract,
                   "Check the guarantees of the Kafka settings in this file (key=value lines)");
}

}  // namespace assize::scenarios
