#include "reports/words/quoting.h"

#include <algorithm>
#include <string_view>

namespace assize::reports {

std::string for_shell(const std::string& word) {
    constexpr std::string_view kUnquoted = "+-./:=@_,";
    const bool is_plain = std::ranges::all_of(word, [&](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               kUnquoted.find(c) != std::string_view::npos;
    });
    if (is_plain && !word.empty()) return word;
    std::string quoted = "'";
    for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return quoted + "'";
}

std::string on_one_line(std::string text) {
    std::ranges::replace(text, '\n', ' ');
    return text;
}

}  // namespace assize::reports
