#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace assize::reports {

/// Returns the width of UTF-8 text, counting one column for each character.
std::size_t columns_of(std::string_view text);
/// Returns the text, padded with spaces to a width of `columns`.
std::string padded(std::string_view text, std::size_t columns);
/// Wraps the text into lines of at most `columns` columns. A word that is too long for a whole line
/// is truncated, and ends with "...". The result has at least one line.
std::vector<std::string> wrapped_lines(std::string_view text, std::size_t columns);

}  // namespace assize::reports
