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

/// The coordinates of lanes and rows, measured from the upper left corner of the timeline. The
/// spacing depends on the sizes of the labels and arrows.
class Grid {
public:
    /// The bar that represents a break (a range of omitted events).
    struct Bar {
        const Timeline::Break* gap;
        Box box;
    };
    /// The additional space above each row.
    using Extra = std::vector<std::int32_t>;

    /// `top` is the y coordinate of the upper edge of the lane headings.
    Grid(const Arrangement& arrangement, std::int32_t top, const Extra& extra);

    // These functions return x coordinates. From left to right, the columns are event ids, times,
    // witness step numbers, lanes and notes.

    std::int32_t ids_right() const { return ids_right_; }
    std::int32_t times_right() const { return times_right_; }
    /// Returns the centre of the column of step numbers.
    std::int32_t numbers() const { return numbers_; }
    std::int32_t x(std::size_t lane) const { return lanes_[lane]; }
    std::int32_t lanes_left() const { return lanes_left_; }
    std::int32_t lanes_right() const { return lanes_right_; }
    std::int32_t notes_left() const { return lanes_right_ + 10; }
    /// Returns the right edge. The picture can be wider if its title needs more room.
    std::int32_t right() const;
    std::int32_t gap(std::size_t lane) const { return lanes_[lane + 1] - lanes_[lane]; }

    // These functions return y coordinates. y() returns the middle of a slot.

    std::int32_t y(std::size_t row, std::int32_t slot) const;
    std::int32_t heads_top() const { return heads_top_; }
    /// Returns the top of the line of text below the lane headings. This text names the period,
    /// such as "generation 5", that each lane is in when the timeline starts.
    std::int32_t firsts_top() const { return heads_top_ + kHeadHeight; }
    std::int32_t lanes_top() const;
    std::int32_t lanes_bottom() const { return tops_.back(); }
    /// Returns true if the lane headings are repeated at the bottom, as they are in long timelines.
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
    /// The top of each row, followed by the bottom of the last row.
    std::vector<std::int32_t> tops_;
    std::vector<Bar> bars_;
    std::vector<std::vector<std::string>> notes_;
};

/// Returns the width of a lane's heading.
std::int32_t head_width(const Timeline::Lane& lane);

}  // namespace assize::reports
