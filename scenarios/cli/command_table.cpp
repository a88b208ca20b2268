#include "scenarios/cli/command_table.h"

namespace assize::scenarios {

std::vector<AddCommand*> command_table() {
    return {
        add_audit, add_bench, add_check,  add_corpus, add_ctl,      add_diff, add_doctor,
        add_hunt,  add_list,  add_log,    add_merge,  add_replay,   add_run,  add_schema,
        add_serve, add_show,  add_shrink, add_sweep,  add_timeline, add_why,
    };
}

}  // namespace assize::scenarios
