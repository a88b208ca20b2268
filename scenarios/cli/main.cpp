#include "scenarios/cli/command_line.h"

int main(int argc, char** argv) {
    using namespace assize::scenarios;
    return run_command_line(
        argc, argv,
        {add_audit,  add_bench, add_check, add_confirm, add_corpus, add_ctl,      add_diff,
         add_doctor, add_hunt,  add_list,  add_log,     add_merge,  add_replay,   add_run,
         add_schema, add_serve, add_show,  add_shrink,  add_sweep,  add_timeline, add_why});
}
