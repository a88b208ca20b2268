#pragma once

#include <span>
#include <string>
#include <string_view>

// Names come from clients and from files. These functions keep such a name from becoming a command.

namespace assize::sim {

/// Quotes a word for the shell. A word that needs no quoting is returned unchanged. A word with
/// control characters or invalid UTF-8 is written as $'...', so that it can be printed and pasted.
std::string for_shell(std::string_view word);

/// Returns the text with unsafe characters escaped. A control character other than newline and tab
/// is written like "\u001b". A byte that is not valid UTF-8 is written like "\xff". Escaping does
/// not change the meaning of a JSON document. The sequences in `kept` are not escaped.
std::string with_controls_escaped(std::string_view text,
                                  std::span<const std::string_view> kept = {});

}  // namespace assize::sim
