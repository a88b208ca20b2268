#include "scenarios/cli/command_line.h"

// The program of the first verdict (docs/adr/0020).
int main(int argc, char** argv) {
    using namespace assize::scenarios;
    return run_command_line(argc, argv, {{"Run a scenario", {add_run_on_model}}});
}
