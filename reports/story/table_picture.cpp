#include "reports/story/table_picture.h"

#include <algorithm>
#include <numeric>

#include "reports/drawing/palette.h"
#include "reports/drawing/text.h"

namespace assize::reports {

namespace {

constexpr std::int32_t kTableMargin = 12;
constexpr std::int32_t kCellPadding = 6;
constexpr std::int32_t kCellHeight = 20;
constexpr std::int32_t kTableLineHeight = 14;
constexpr std::int32_t kTableFontSize = 10;
constexpr std::int32_t kNarrowestColumn = 72;
constexpr std::size_t kLinesOfHeading = 3;

Text text_of_cell(const Document::Cell& cell) {
    return {clean(cell.text), kTableFontSize, cell.tone ? FontWeight::kBold : FontWeight::kRegular,
            kInk};
}

Shape shape_of_cell(const Document::Cell& cell, Box box) {
    const Paint fill = !cell.tone                ? Paint{kPaper}
                       : cell.tone == Tone::kBad ? Paint{kVermilion, 40}
                                                 : Paint{kOrange, 20};
    return {Outline::kRectangle,
            box,
            fill,
            {kLightGrey, 5},
            text_of_cell(cell),
            {.tooltip = clean(cell.command)}};
}

/// Adds wrapped text, and returns the position below its last line.
std::int32_t add_wrapped_text(Picture& picture, Text text, Box first_line, std::size_t max_lines) {
    for (const std::string& line :
         wrapped(clean(text.says), text.size, text.weight, first_line.width, max_lines)) {
        text.says = line;
        picture.shapes.push_back({.box = first_line, .text = text});
        first_line.top += first_line.height;
    }
    return first_line.top;
}

}  // namespace

Picture table_picture(const std::string& title, const Document::Row& headings,
                      const std::vector<Document::Row>& rows,
                      const std::vector<std::string>& notes) {
    constexpr std::size_t kLinesOfNote = 6;
    std::vector<std::int32_t> widths(headings.size(), kNarrowestColumn + 2 * kCellPadding);
    for (const Document::Row& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], width_of(text_of_cell(row[i])) + 2 * kCellPadding);
    }
    const std::int32_t width = std::accumulate(widths.begin(), widths.end(), 0);
    Picture picture{.title = clean(title), .width = width + 2 * kTableMargin};
    const std::int32_t top_of_headings =
        add_wrapped_text(picture, {title, 13, FontWeight::kBold, kInk, Align::kLeft},
                         {kTableMargin, kTableMargin, width, kCellHeight}, 2) +
        kCellPadding;
    std::int32_t top = top_of_headings;
    std::int32_t left = kTableMargin;
    for (std::size_t i = 0; i < headings.size(); left += widths[i++]) {
        const Text text{headings[i].text, kTableFontSize, FontWeight::kBold, kInk,
                        i == 0 ? Align::kLeft : Align::kMiddle};
        top = std::max(top, add_wrapped_text(picture, text,
                                             {left, top_of_headings, widths[i], kTableLineHeight},
                                             kLinesOfHeading) +
                                kCellPadding);
    }
    for (const Document::Row& row : rows) {
        Text name = text_of_cell(row.front());
        name.align = Align::kLeft;
        picture.shapes.push_back(
            {.box = {kTableMargin, top, widths[0], kCellHeight}, .text = name});
        left = kTableMargin + widths[0];
        for (std::size_t i = 1; i < row.size(); left += widths[i++])
            picture.shapes.push_back(shape_of_cell(row[i], {left, top, widths[i], kCellHeight}));
        top += kCellHeight;
    }
    top += kCellPadding;
    for (const std::string& note : notes) {
        top = add_wrapped_text(
            picture, {note, kTableFontSize, FontWeight::kRegular, kGreyText, Align::kLeft},
            {kTableMargin, top, width, kTableLineHeight}, kLinesOfNote);
    }
    picture.height = top + kTableMargin;
    return picture;
}

}  // namespace assize::reports
