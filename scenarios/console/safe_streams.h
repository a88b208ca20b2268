#pragma once

#include <string>
#include <string_view>

#include "reports/document/document.h"

// Our output contains names that come from clients and input files, such as groups, topics and keys
// of settings. A control character in such a name could rewrite the screen or the title of a
// terminal. This file filters standard output and standard error, so that no command has to.

namespace assize::scenarios {

/// Returns the text with unsafe characters escaped. A control character other than newline and tab
/// is written like "\u001b". A byte that is not valid UTF-8 is written like "\xff". Escaping does
/// not change the meaning of a JSON document. With Color::kYes, the colour sequences of
/// reports/document/colors.h are not escaped.
std::string with_controls_escaped(std::string_view text,
                                  reports::Color color = reports::Color::kNo);

/// Replaces `stdout` and `stderr` with unbuffered streams that apply with_controls_escaped().
/// Writing to these streams never fails, so a command still writes its files if its output is lost.
/// The streams have no fileno(), so use STDOUT_FILENO and STDERR_FILENO instead.
void install_safe_streams();

/// Sets whether `stdout` lets colour sequences through. By default, they are escaped.
void set_color_of_stdout(reports::Color color);

/// Returns true if some text could not be written to `stdout`.
bool has_stdout_failed();

}  // namespace assize::scenarios
