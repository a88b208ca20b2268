#include "scenarios/cli/command_line.h"

// A small program that has only the command `run`. It builds quickly, so that a new user gets a
// first result sooner (see docs/internals/building.md#assize-run).
int main(int argc, char** argv) {
    using namespace assize::scenarios;
    return run_command_line(argc, argv, {{"Run a scenario", {add_run_on_model}}});
}
