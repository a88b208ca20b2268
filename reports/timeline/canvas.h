#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace assize::reports {

/// The symbols with which a timeline is drawn as text.
struct Glyphs {
    char32_t leader, in_sync, out_of_sync, up, active, rebalance, paused, down;
    char32_t crash, restart, pause, resume;
    char32_t sent, right, left, line, dashed, doubled, lost;
    char32_t fold, banner, cut_short;

    static const Glyphs& unicode();
    static const Glyphs& ascii();
};

/// Returns the text in lines of at most `width` columns, broken at spaces.
std::vector<std::string> wrapped(std::string_view text, std::size_t width);

/// Returns the width of UTF-8 text, counting one column for each character.
std::size_t columns(std::string_view text);

/// A fixed-width line of text whose columns can be written in any order. Columns are numbered from
/// 0. Text beyond the width is discarded.
class TextLine {
public:
    explicit TextLine(std::size_t width) : cells_(width, U' ') {}

    /// Writes one character, and returns the next column.
    std::size_t put(std::size_t column, char32_t sign);
    void fill(std::size_t begin, std::size_t end, char32_t sign);
    /// Writes text starting at `column`, and returns the next column. If the text does not fit
    /// before `end`, it is truncated and ends with the character `cut`.
    std::size_t write(std::size_t column, std::string_view text, std::size_t end, char32_t cut);
    /// Returns the line as UTF-8, without trailing spaces. If `ascii` is true, non-ASCII characters
    /// become '?'.
    std::string text(bool ascii) const;

private:
    std::u32string cells_;
};

}  // namespace assize::reports
