#pragma once

#include "reports/document/document.h"

// Our output contains names that come from clients and input files, such as groups, topics and keys
// of settings. A control character in such a name could rewrite the screen or the title of a
// terminal. This file filters standard output and standard error, so that no command has to.

namespace assize::scenarios {

/// Replaces `stdout` and `stderr` with unbuffered streams that apply sim::with_controls_escaped().
/// Writing to these streams never fails, so a command still writes its files if its output is lost.
/// The streams have no fileno(), so use STDOUT_FILENO and STDERR_FILENO instead.
void install_safe_streams();

/// Sets whether `stdout` lets colour sequences through. By default, they are escaped.
void set_color_of_stdout(reports::Color color);

/// Returns true if some text could not be written to `stdout`.
bool has_stdout_failed();

}  // namespace assize::scenarios
