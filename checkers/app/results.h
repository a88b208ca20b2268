#pragma once

// The guarantees app.result and app.check. See docs/guides/services.md.

#include <string>

#include "checkers/app/traffic.h"
#include "checkers/verdict_inputs.h"

namespace assize::checkers::app {

/// Sets OutsideEvidence::observed, and compares it with AppSetup::references. The comparison is
/// undecided unless all references agree, have the same input as this run, and are not empty.
/// Also checks AppSetup::agreements.
void check_results(const Traffic& traffic, OutsideEvidence& outside);

/// Judges the exit code of the scenario's check. It counts only if the application has finished.
void check_exit_of_check(const Traffic& traffic, OutsideEvidence& outside);

/// Says how a command has failed. `end` is null if the command has not run.
std::string failure_in_words(const std::string& command, const AppHistory::CommandEnd* end);

/// Returns the record that a line of a command stands for. Its key ends at the first tab or `|`.
ResultRecord record_of_line(const std::string& line, ResultRule::Comparison compare);

}  // namespace assize::checkers::app
