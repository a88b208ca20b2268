#include "sim/quoting.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

#include "sim/unicode.h"

namespace assize::sim {

std::string for_shell(std::string_view word) {
    const bool is_plain = std::ranges::all_of(word, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               std::string_view("+-./:=@_,").contains(c);
    });
    if (is_plain && !word.empty()) return std::string(word);
    const bool is_printable = with_controls_escaped(word) == word;
    std::string quoted = is_printable ? "'" : "$'";
    for (const char c : word) {
        if (!is_printable && (c < ' ' || c > '~' || c == '\\' || c == '\'')) {
            quoted += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
        } else {
            quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
        }
    }
    return quoted + "'";
}

std::string with_controls_escaped(std::string_view text, std::span<const std::string_view> kept) {
    const auto begins_text = [&](std::string_view code) { return text.starts_with(code); };
    std::string safe;
    while (!text.empty()) {
        const auto [code, bytes, is_valid] = first_character(text);
        const bool is_control = code < 0x20 || (code >= 0x7f && code < 0xa0);
        if (!is_valid) {
            safe += fmt::format("\\x{:02x}", std::uint32_t{code});
        } else if (!is_control || code == '\n' || code == '\t' ||
                   std::ranges::any_of(kept, begins_text)) {
            safe += text.substr(0, bytes);
        } else {
            safe += fmt::format("\\u{:04x}", std::uint32_t{code});
        }
        text.remove_prefix(bytes);
    }
    return safe;
}

}  // namespace assize::sim
