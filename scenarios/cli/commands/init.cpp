#include "scenarios/cli/command.h"
#include "scenarios/cli/info/info_commands.h"

namespace assize::scenarios {

void add_init(Command& command) {
    auto& options =
        command.define("init", run_init, "Write a commented scenario file to start from");
    command.option("file", "FILE", options.path,
                   "The file to create (default: scenario.toml). It must not exist yet");
    command.flag("--app", options.is_for_app,
                 "Write a scenario that tests your own service with a database");
}

}  // namespace assize::scenarios
