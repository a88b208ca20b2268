#include "scenarios/cli/command_line.h"
#include "scenarios/kafka/real_run.h"

int main(int argc, char** argv) {
    using namespace assize::scenarios;
    set_runner_for_kafka(real::run_on_kafka);
    return run_command_line(
        argc, argv,
        {{"Run a scenario", {add_init, add_run, add_list, add_sweep}},
         {"Test your configuration or your application", {add_audit, add_serve, add_ctl}},
         {"Search for failures", {add_hunt, add_shrink, add_corpus}},
         {"Understand a run", {add_timeline, add_replay, add_log}},
         {"Check a real Kafka", {add_confirm, add_check}},
         {"Other commands", {add_doctor}}});
}
