#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string_view>

namespace assize::sim {

/// Returns the number that the whole text spells. Returns nothing if the text is empty, contains
/// anything else (such as a space or a plus sign), or does not fit into `Number`.
template <std::integral Number>
std::optional<Number> parse_number(std::string_view text, int base = 10) {
    Number number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return number;
}

}  // namespace assize::sim
