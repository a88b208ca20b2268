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
/// Truncates the text to at most `columns` columns. Truncated text ends with "...".
std::string clipped(std::string_view text, std::size_t columns);

/// Builds lines of text with a maximum width. A phrase that does not fit continues on the next
/// line, which is indented.
class TextWrapper {
public:
    explicit TextWrapper(std::size_t columns) : columns_(columns) {}

    /// Writes one line, and clips it if it does not fit.
    void line(std::string_view text) { lines_.push_back(clipped(text, columns_)); }
    /// Writes `head`, followed by the phrases separated by `gap`. A phrase is split between words
    /// only if it is too long for a whole line.
    void phrases(std::string_view head, const std::vector<std::string>& phrases,
                 std::string_view gap, std::size_t indent);
    /// Writes `head`, followed by word-wrapped text. Continuation lines are indented by the width
    /// of `head`.
    void text(std::string_view head, std::string_view text);

    const std::vector<std::string>& lines() const { return lines_; }

private:
    std::size_t columns_;
    std::vector<std::string> lines_;
};

}  // namespace assize::reports
