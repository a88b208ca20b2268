#pragma once

#include <vector>

namespace assize::scenarios {

// Command is only declared here, so that main() does not include CLI11, which compiles slowly.
struct Command;

/// A function that declares the name, the options and the help of a command.
using AddCommand = void(Command& command);

AddCommand add_audit;
AddCommand add_check;
AddCommand add_confirm;
AddCommand add_corpus;
AddCommand add_ctl;
AddCommand add_doctor;
AddCommand add_hunt;
AddCommand add_init;
AddCommand add_list;
AddCommand add_log;
AddCommand add_replay;
AddCommand add_run;
/// A variant of add_run that can only simulate. It rejects --on, which selects a real Kafka.
AddCommand add_run_on_model;
AddCommand add_serve;
AddCommand add_shrink;
AddCommand add_sweep;
AddCommand add_timeline;

/// The commands that --help lists under one heading.
struct CommandGroup {
    const char* heading;
    std::vector<AddCommand*> commands;
};

/// Parses the command line, runs the chosen command, and returns the exit code. An invalid command
/// line is reported in one line on standard error. `table` lists the commands in the order in which
/// --help shows them.
int run_command_line(int argc, const char* const* argv, const std::vector<CommandGroup>& table);

}  // namespace assize::scenarios
