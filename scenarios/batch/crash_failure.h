#pragma once

#include <string>
#include <string_view>

#include "scenarios/batch/outcome.h"

namespace assize::scenarios {

/// Returns the failure of a run in which the code under test crashed. `message` is the text that it
/// left: the first line is the summary, and the rest, such as a backtrace, is `observed`.
///
/// Crashes with the same first line are of one kind, whatever numbers it contains. Context after
/// "; " does not count.
Failure crash_failure(std::string_view message);

}  // namespace assize::scenarios
