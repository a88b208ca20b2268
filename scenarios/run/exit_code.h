#pragma once

#include <initializer_list>

namespace assize::scenarios {

/// Exit codes for scripts and CI. The meaning of a number never changes.
enum class ExitCode : int {
    kHeld = 0,            // The records were checked and are safe, or the command succeeded.
    kViolated = 1,        // The run failed. See checkers::objections_to().
    kUndecided = 2,       // The run neither passed nor failed.
    kNonDeterminism = 3,  // Two runs of the same plan differ.
    kNothingRan = 4,      // The run had nothing to check.
    kCrashed = 5,         // The code under test crashed. The message names the seed.
    kUsage = 64,          // Invalid command line.
    kBadInput = 65,       // Invalid scenario, plan or history file.
    kUnavailable = 69,    // A program or a permission that Assize needs is missing.
    kInternal = 70,       // A bug in Assize.
    kCannotWrite = 74,    // A file could not be written. The message names the file.
    kInterrupted = 130,   // Stopped by the user. Partial results are written.
};

/// A reason for an exit code, and whether that reason applies.
struct ExitReason {
    bool applies;
    ExitCode code;
};

/// Returns the exit code of a command. This is the only order of precedence, for all commands.
constexpr ExitCode exit_code_for(std::initializer_list<ExitReason> reasons) {
    using enum ExitCode;
    for (const ExitCode code :
         {kInternal, kNonDeterminism, kCrashed, kViolated, kInterrupted, kCannotWrite, kUnavailable,
          kBadInput, kUsage, kNothingRan, kUndecided}) {
        for (const ExitReason& each : reasons) {
            if (each.applies && each.code == code) return code;
        }
    }
    return kHeld;
}

constexpr ExitCode worse_of(ExitCode one, ExitCode other) {
    return exit_code_for({{true, one}, {true, other}});
}

}  // namespace assize::scenarios
