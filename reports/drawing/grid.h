#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "reports/drawing/arrangement.h"
#include "reports/drawing/picture.h"

namespace assize::reports {

constexpr std::int32_t kMargin = 16;
constexpr std::int32_t kHeadHeight = 22;
constexpr std::int32_t kFirstHeight = 13;
constexpr std::int32_t kSlotHeight = 17;
constexpr std::int32_t kBarHeight = 12;
constexpr std::int32_t kNoteText = 9;
constexpr std::int32_t kNoteHeight = 12;
constexpr std::size_t kRowsWithoutFeet = 20;

/// The positions of lanes and rows, from the upper left corner of the timeline. Their distances
/// depend on the parts on and between them.
class Grid {
public:
    /// A break of the timeline that is drawn.
    struct Bar {
        const Timeline::Break* gap;
        Box box;
    };
    /// Additional room above a row, by row.
    using Extra = std::vector<std::int32_t>;

    /// `top` is the upper end of the heads of the lanes.
    Grid(const Arrangement& arrangement, std::int32_t top, const Extra& extra);

    // Columns: ids of events, times, numbers of the witness steps, lanes, and notes.

    std::int32_t ids_right() const { return ids_right_; }
    std::int32_t times_right() const { return times_right_; }
    std::int32_t numbers() const { return numbers_; }  // The middle.
    std::int32_t x(std::size_t lane) const { return lanes_[lane]; }
    std::int32_t lanes_left() const { return lanes_left_; }
    std::int32_t lanes_right() const { return lanes_right_; }
    std::int32_t notes_left() const { return lanes_right_ + 10; }
    std::int32_t right()
        const;  // The right end. The picture is at least as wide as its title needs.
    std::int32_t gap(std::size_t lane) const { return lanes_[lane + 1] - lanes_[lane]; }

    // Rows: the middle of a slot, and the ends of parts that last for several rows.

    std::int32_t y(std::size_t row, std::int32_t slot) const;
    std::int32_t heads_top() const { return heads_top_; }
    /// The top of the row with the names of the lanes' first periods, below the heads.
    std::int32_t firsts_top() const { return heads_top_ + kHeadHeight; }
    std::int32_t lanes_top() const;
    std::int32_t lanes_bottom() const { return tops_.back(); }
    /// A timeline with many rows has the heads of its lanes at the lower end, too.
    bool has_feet() const { return tops_.size() > kRowsWithoutFeet; }
    std::int32_t feet_bottom() const { return lanes_bottom() + (has_feet() ? kHeadHeight : 0); }
    const std::vector<Bar>& bars() const { return bars_; }
    const std::vector<std::string>& note(std::size_t row) const { return notes_[row]; }

private:
    void place_columns();
    std::int32_t id_width() const;
    std::int32_t time_width() const;
    std::vector<std::int32_t> gaps() const;
    void break_notes();
    void place_rows(const Extra& extra);
    std::int32_t height_of(std::size_t row) const;

    const Arrangement& arrangement_;
    std::int32_t heads_top_;
    std::int32_t ids_right_ = 0;
    std::int32_t times_right_ = 0;
    std::int32_t numbers_ = 0;
    std::int32_t lanes_left_ = 0;
    std::int32_t lanes_right_ = 0;
    std::int32_t notes_width_ = 0;
    std::vector<std::int32_t> lanes_;
    std::vector<std::int32_t> tops_;  // Of each row, and then the end.
    std::vector<Bar> bars_;
    std::vector<std::vector<std::string>> notes_;
};

/// Returns the width of the head of a lane.
std::int32_t head_width(const Timeline::Lane& lane);

}  // namespace assize::reports
