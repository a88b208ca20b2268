#include "scenarios/cli/command.h"
#include "scenarios/cli/info/info_commands.h"

namespace assize::scenarios {

void add_doctor(Command& command) {
    command.parser = command.line.add_subcommand(
        "doctor", "Check the installation; with -v, list the versions of all libraries");
    command.run = run_doctor;
}

}  // namespace assize::scenarios
