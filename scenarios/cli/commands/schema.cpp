#include "scenarios/cli/command.h"
#include "scenarios/tools/info/info_commands.h"

namespace assize::scenarios {

void add_schema(Command& command) {
    auto& options = command.define("schema", run_schema,
                                   "Print the JSON Schema of scenario files, for your editor");
    command.footer("Example:\n  assize schema > scenario.schema.json");
    command.flag("--plan", options.of_plan, "Print the schema of plan files (plan.toml) instead");
}

}  // namespace assize::scenarios
