#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/drawing/picture.h"

namespace assize::reports {

/// The font of all pictures. If this font is not installed, an SVG viewer uses Verdana, whose
/// characters have the same width.
constexpr std::string_view kFontName = "DejaVu Sans";

/// Returns the width of a text in points, rounded up. The character widths come from a built-in
/// table, so the layout does not depend on the installed fonts. A character that is not in the
/// table is assumed to be as wide as it is high.
/// Requires: `text` has been passed through clean().
std::int32_t width_of(std::string_view text, std::int32_t size, FontWeight weight);

inline std::int32_t width_of(const Text& text) {
    return width_of(text.says, text.size, text.weight);
}

/// Makes text safe for a picture. The result is valid UTF-8 without control characters. Invalid
/// bytes, and characters that XML does not allow, become U+FFFD. Line breaks and tabs become
/// spaces.
std::string clean(std::string_view text);

/// Returns the text, truncated with an ellipsis if it is wider than `width`.
std::string fitted(std::string_view text, std::int32_t size, FontWeight weight, std::int32_t width);

/// Wraps the text between words into lines that are no wider than `width`. If the text needs more
/// than `max_lines` lines, the last line is truncated.
std::vector<std::string> wrapped(std::string_view text, std::int32_t size, FontWeight weight,
                                 std::int32_t width, std::size_t max_lines);

}  // namespace assize::reports
