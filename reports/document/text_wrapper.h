#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace assize::reports {

/// Returns the number of columns of UTF-8 text: one for each character.
std::size_t columns_of(std::string_view text);
/// Returns the text, filled with spaces up to `columns`.
std::string padded(std::string_view text, std::size_t columns);
/// Returns at most `columns` of the text, with "..." at the end if it is longer.
std::string clipped(std::string_view text, std::size_t columns);

/// Lines of text, no wider than a page. Phrases that do not fit continue on the next line,
/// indented.
class TextWrapper {
public:
    explicit TextWrapper(std::size_t columns) : columns_(columns) {}

    /// Writes one line, and clips it if it does not fit.
    void line(std::string_view text) { lines_.push_back(clipped(text, columns_)); }
    void blank() { lines_.emplace_back(); }
    /// Writes `head`, then phrases with `gap` between them. A phrase is broken between words only
    /// if it does not fit on a line of its own.
    void phrases(std::string_view head, const std::vector<std::string>& phrases,
                 std::string_view gap, std::size_t indent);
    /// Writes `head`, then text that is broken between words and indented as far as `head`.
    void text(std::string_view head, std::string_view text);

    std::size_t columns() const { return columns_; }
    std::vector<std::string>& lines() { return lines_; }
    const std::vector<std::string>& lines() const { return lines_; }

private:
    std::size_t columns_;
    std::vector<std::string> lines_;
};

}  // namespace assize::reports
