#pragma once

#include <vector>

// Only declared, because main.cpp is compiled alone, and CLI11 takes seconds to compile.
namespace CLI {
class App;
}

namespace assize::scenarios {

struct Command;
struct CommonOptions;

/// Adds a command to `line`. Parsing fills `common`, which outlives the command.
using AddCommand = Command(CLI::App& line, const CommonOptions& common);

AddCommand add_audit;
AddCommand add_bench;
AddCommand add_check;
AddCommand add_confirm;
AddCommand add_corpus;
AddCommand add_ctl;
AddCommand add_diff;
AddCommand add_doctor;
AddCommand add_hunt;
AddCommand add_init;
AddCommand add_list;
AddCommand add_log;
AddCommand add_merge;
AddCommand add_replay;
AddCommand add_run;
AddCommand add_run_on_model;  // The same without a real Kafka: see run_on_kafka.h.
AddCommand add_schema;
AddCommand add_serve;
AddCommand add_show;
AddCommand add_shrink;
AddCommand add_sweep;
AddCommand add_timeline;
AddCommand add_why;

/// The commands that --help lists under one heading.
struct CommandGroup {
    const char* heading;
    std::vector<AddCommand*> commands;
};

/// Parses the command line, runs its command, and returns the exit code. Errors in the command line
/// are reported with one line on standard error. `table` has the commands in the order of --help.
int run_command_line(int argc, const char* const* argv, const std::vector<CommandGroup>& table);

}  // namespace assize::scenarios
