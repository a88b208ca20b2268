#include "reports/document/text_wrapper.h"

#include <algorithm>

#include "reports/words/quoting.h"
#include "sim/unicode.h"

namespace assize::reports {

namespace {

std::vector<std::string> words_of(std::string_view text) {
    std::vector<std::string> words;
    while (!text.empty()) {
        const std::size_t begin = text.find_first_not_of(" \n");
        if (begin == text.npos) break;
        const std::size_t end = std::min(text.find_first_of(" \n", begin), text.size());
        words.emplace_back(text.substr(begin, end - begin));
        text.remove_prefix(end);
    }
    return words;
}

// Truncates the text to at most `columns` columns. Truncated text ends with "...".
std::string clipped(std::string_view text, std::size_t columns) {
    if (columns_of(text) <= columns) return on_one_line(std::string(text));
    std::string kept;
    std::size_t characters = 0;
    for (const char byte : text) {
        if (sim::begins_character(byte) && ++characters > columns - 3) break;
        kept += byte;
    }
    return on_one_line(kept) + "...";
}

}  // namespace

std::size_t columns_of(std::string_view text) {
    return static_cast<std::size_t>(std::ranges::count_if(text, sim::begins_character));
}

std::string padded(std::string_view text, std::size_t columns) {
    const std::size_t taken = columns_of(text);
    return std::string(text) + std::string(columns > taken ? columns - taken : 0, ' ');
}

std::vector<std::string> wrapped_lines(std::string_view text, std::size_t columns) {
    if (columns_of(text) <= columns) return {clipped(text, columns)};
    std::vector<std::string> lines;
    for (const std::string& word : words_of(text)) {
        if (lines.empty() || columns_of(lines.back()) + 1 + columns_of(word) > columns) {
            lines.push_back(clipped(word, columns));
        } else {
            lines.back() += " " + word;
        }
    }
    if (lines.empty()) lines.emplace_back();
    return lines;
}

}  // namespace assize::reports
