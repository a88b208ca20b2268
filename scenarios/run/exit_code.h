#pragma once

#include <initializer_list>

namespace assize::scenarios {

/// Exit codes for scripts and CI. The meaning of a number never changes.
enum class ExitCode : int {
    kHeld = 0,            // All promised guarantees held, or the command succeeded.
    kViolated = 1,        // A promised guarantee was violated, or an expectation was not met.
    kUndecided = 2,       // The run neither passed nor failed.
    kNonDeterminism = 3,  // Two runs of the same plan differ.
    kNothingRan = 4,      // The run had nothing to check.
    kCrashed = 5,         // The code under test crashed. The message names the seed.
    kUsage = 64,          // Invalid command line.
    kBadInput = 65,       // Invalid scenario, plan or history file.
    kInternal = 70,       // Internal error, or a missing program.
    kCannotWrite = 74,    // A file could not be written. The message names the file.
    kInterrupted = 130,   // Stopped by the user. Partial results are written.
};

/// Returns the code that takes precedence if both apply.
constexpr ExitCode worse_of(ExitCode one, ExitCode other) {
    using enum ExitCode;
    for (const ExitCode each : {kInternal, kNonDeterminism, kCrashed, kViolated}) {
        if (one == each || other == each) return each;
    }
    return one > other ? one : other;
}

}  // namespace assize::scenarios
