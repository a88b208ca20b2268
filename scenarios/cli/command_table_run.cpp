#include "scenarios/cli/command_table.h"

namespace assize::scenarios {

std::vector<AddCommand*> command_table() {
    return {add_run};
}

}  // namespace assize::scenarios
