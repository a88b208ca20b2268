#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "reports/timeline/canvas.h"
#include "reports/timeline/text.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The column positions of a text timeline. For example:
///
///     2110.420 ~12   |          |          # +@41                (2) the promise
///     time     folds lanes ...                                   notes
///
/// The "folds" column gives the number of events that were omitted before the row, here 12.
struct TextLayout {
    static constexpr std::size_t kTimeEnd = 10;
    static constexpr std::size_t kFolds = 11;
    static constexpr std::size_t kLanes = 17;

    std::size_t width;       // The width of a line.
    std::size_t lane_width;  // The distance between adjacent lanes.
    std::size_t notes;       // The first column of the notes.

    static TextLayout of(const Timeline& timeline, const TextOptions& options);
    std::size_t column(Timeline::LaneIndex lane) const { return kLanes + lane * lane_width; }
};

/// Draws the lines of rows, and of the breaks between them.
class TextRows {
public:
    TextRows(const Timeline& timeline, const TextOptions& options);

    /// Returns the names above the lanes.
    std::string heads() const;
    /// Returns the lines of a row, and of the break before it.
    std::string row(std::size_t row) const;
    /// Returns the line of the break after the last row; empty if there is none.
    std::string last_break() const;

private:
    /// Records how the arrows in a row affect the row's marks. Both vectors are indexed by lane.
    struct Reported {
        /// True if the text of the lane's event is already written inside an arrow.
        std::vector<bool> words;
        /// The number of columns by which the text of the lane's event moves to the right.
        std::vector<std::size_t> shift;
    };
    /// The texts that do not fit in a row, and are written below it.
    struct Below {
        std::vector<const Timeline::Mark*> marks = {};
        std::string margin = {};
    };
    std::string lines_below(std::size_t row, const Below& below) const;
    std::span<const Timeline::Mark> marks_of(std::size_t row) const;
    const Timeline::Break* break_before(std::size_t row) const;
    std::string break_line(const Timeline::Break& gap) const;
    std::size_t draw_bar(TextLine& line, char32_t sign, std::string_view text,
                         std::size_t limit) const;
    std::string banner(std::size_t row, std::string_view text, bool with_time) const;
    void draw_lanes(TextLine& line, std::size_t row) const;
    char32_t sign_of(Timeline::LaneStateKind state) const;
    void draw_arrow(TextLine& line, std::size_t row, const Timeline::Arrow& arrow,
                    Reported& reported) const;
    void draw_level(TextLine& line, const Timeline::Arrow& arrow, std::string_view reported) const;
    void draw_stub(TextLine& line, std::size_t row, const Timeline::Arrow& arrow,
                   Reported& reported) const;
    std::string words_within(const Timeline::Arrow& arrow, std::string_view reported,
                             std::size_t room) const;
    std::optional<std::size_t> draw_mark(TextLine& line, const Timeline::Mark& mark,
                                         const Reported& reported) const;
    std::size_t room_of(std::size_t row, Timeline::LaneIndex lane) const;
    bool is_busy(std::size_t row, Timeline::LaneIndex lane) const;
    std::string margin(std::size_t index) const;
    std::string write_margin(TextLine& line, std::size_t column, std::size_t index) const;
    std::size_t number_of(const Timeline::Arrow& arrow) const;
    std::string label_of(const Timeline::Arrow& arrow) const;
    std::string head_of(const Timeline::Lane& lane) const;

    const Timeline& timeline_;
    const TextOptions& options_;
    const Glyphs& glyphs_;
    const TextLayout layout_;
    /// The arrows of each row. An arrow is listed in both its start row and its end row.
    std::vector<std::vector<const Timeline::Arrow*>> arrows_;
    std::vector<std::vector<const Timeline::LaneState*>> states_;  // Indexed by lane.
};

}  // namespace assize::reports
