#include "reports/timeline/canvas.h"

#include <algorithm>

#include "sim/unicode.h"

namespace assize::reports {

namespace {

/// Decodes UTF-8 text into characters. Each invalid byte counts as one character.
std::u32string characters(std::string_view text) {
    std::u32string characters;
    while (!text.empty()) {
        const sim::Utf8Character next = sim::first_character(text);
        characters += std::max(next.code, U' ');
        text.remove_prefix(next.bytes);
    }
    return characters;
}

// Returns the end of the first word. A space between digits does not end a word, so a number such
// as "4 118" is not split across lines.
std::size_t end_of_word(std::string_view text) {
    const auto is_digit = [&](std::size_t at) {
        return at < text.size() && text[at] >= '0' && text[at] <= '9';
    };
    std::size_t end = text.find(' ');
    while (end != text.npos && end > 0 && is_digit(end - 1) && is_digit(end + 1)) {
        end = text.find(' ', end + 1);
    }
    return std::min(end, text.size());
}

}  // namespace

const Glyphs& Glyphs::unicode() {
    static constexpr Glyphs kGlyphs{.leader = U'┃',
                                    .in_sync = U'│',
                                    .out_of_sync = U'┊',
                                    .up = U'│',
                                    .active = U'║',
                                    .rebalance = U'▒',
                                    .paused = U'░',
                                    .down = U' ',
                                    .crash = U'✖',
                                    .restart = U'◉',
                                    .pause = U'‖',
                                    .resume = U'▷',
                                    .sent = U'●',
                                    .right = U'▶',
                                    .left = U'◀',
                                    .line = U'─',
                                    .dashed = U'╌',
                                    .doubled = U'═',
                                    .lost = U'✕',
                                    .fold = U'≈',
                                    .banner = U'═',
                                    .cut_short = U'…'};
    return kGlyphs;
}

const Glyphs& Glyphs::ascii() {
    static constexpr Glyphs kGlyphs{.leader = U'#',
                                    .in_sync = U'|',
                                    .out_of_sync = U':',
                                    .up = U'|',
                                    .active = U'%',
                                    .rebalance = U'&',
                                    .paused = U'z',
                                    .down = U' ',
                                    .crash = U'X',
                                    .restart = U'O',
                                    .pause = U'"',
                                    .resume = U'>',
                                    .sent = U'*',
                                    .right = U'>',
                                    .left = U'<',
                                    .line = U'-',
                                    .dashed = U'.',
                                    .doubled = U'=',
                                    .lost = U'x',
                                    .fold = U'~',
                                    .banner = U'=',
                                    .cut_short = U'~'};
    return kGlyphs;
}

std::size_t columns(std::string_view text) {
    return characters(text).size();
}

std::vector<std::string> wrapped(std::string_view text, std::size_t width) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const std::size_t end = end_of_word(text);
        const std::string_view word = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        if (lines.empty() || columns(lines.back()) + 1 + columns(word) > width) {
            lines.emplace_back(word);
        } else {
            lines.back() += ' ';
            lines.back() += word;
        }
    }
    return lines;
}

std::size_t TextLine::put(std::size_t column, char32_t sign) {
    if (column < cells_.size()) cells_[column] = sign;
    return column + 1;
}

void TextLine::fill(std::size_t begin, std::size_t end, char32_t sign) {
    for (std::size_t column = begin; column < end; ++column) put(column, sign);
}

std::size_t TextLine::write(std::size_t column, std::string_view text, std::size_t end,
                            char32_t cut) {
    std::u32string all = characters(text);
    end = std::min(end, cells_.size());
    if (column >= end) return column;
    const std::size_t room = end - column;
    if (all.size() > room) {
        all.resize(room);
        all.back() = cut;
    }
    for (const char32_t character : all) put(column++, character);
    return column;
}

std::string TextLine::text(bool ascii) const {
    const std::size_t last = cells_.find_last_not_of(U' ');
    std::string text;
    for (std::size_t i = 0; last != std::u32string::npos && i <= last; ++i) {
        sim::append_utf8(text, ascii && cells_[i] >= 0x80 ? U'?' : cells_[i]);
    }
    return text;
}

}  // namespace assize::reports
