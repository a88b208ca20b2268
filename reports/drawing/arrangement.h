#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "reports/drawing/palette.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Decides the vertical order of a timeline picture's labels and arrows, before they get
/// coordinates. Each row consists of one or more horizontal strips, which are called slots.
/// Elements that would overlap are put into different slots.
/// Requires: the timeline outlives this object.
class Arrangement {
public:
    /// The label that shows a mark. It is drawn on the mark's lane. If the mark has no lane, the
    /// label is a caption across all lanes.
    struct Flag {
        const Timeline::Mark* mark;
        FlagStyle style;
        std::string text;
        std::int32_t width;
        std::int32_t slot;
    };

    /// One drawn arrow, which can represent several identical messages. An arrow that starts and
    /// ends in the same row is horizontal (the code says "level"). All other arrows are slanted.
    struct Wire {
        const Timeline::Arrow* arrow;
        std::int64_t count;
        ArrowStyle style;
        std::string label;
        std::int32_t label_width;
        std::optional<std::int32_t> slot;  // Set only for a horizontal arrow.

        bool rightwards() const { return arrow->from_lane < arrow->to_lane; }
    };

    explicit Arrangement(const Timeline& timeline);

    const Timeline& timeline() const { return timeline_; }
    /// Returns the captions, sorted by row.
    const std::vector<Flag>& captions() const { return captions_; }
    /// Returns the flags, sorted by row and then by lane.
    const std::vector<Flag>& flags() const { return flags_; }
    /// Returns the wires in timeline order.
    const std::vector<Wire>& wires() const { return wires_; }
    std::int32_t slots(std::size_t row) const { return slots_[row]; }

    std::span<const Flag> flags_of(std::size_t row, std::size_t lane) const;
    /// Returns the slot (a horizontal strip of the row) in which slanted arrows touch the lane. If
    /// the lane has a label in this row, the arrows touch the lane in the label's slot.
    std::int32_t slot_of(std::size_t row, std::size_t lane) const;
    /// Returns how far the drawing in this slot extends to the left and to the right of the lane's
    /// centre. If the slot has a label on this lane, the distance is half of the label's width.
    std::int32_t reach(std::size_t row, std::size_t lane, std::int32_t slot) const;

private:
    void take_marks();
    void take_arrows();
    Wire* wire_like(const Timeline::Arrow& arrow);
    void place_row(std::span<Flag> captions, std::span<Flag> flags, std::span<Wire* const> level);

    const Timeline& timeline_;
    std::vector<Flag> captions_;
    std::vector<Flag> flags_;
    std::vector<Wire> wires_;
    std::vector<std::int32_t> slots_;  // The number of slots in each row. It is at least 1.
    /// For each row, the number of slots at the top of the row that hold captions. A caption is a
    /// label across all lanes.
    std::vector<std::int32_t> captions_of_;
};

/// Returns the length of an arrow as a percentage of the distance to the receiver. The arrow of a
/// lost message stops early.
constexpr std::int32_t percent_of_way(Timeline::Fate fate) {
    return fate == Timeline::Fate::kLost ? 62 : 100;
}

constexpr std::int32_t kFlagText = 9;
constexpr std::int32_t kLabelText = 8;
constexpr std::int32_t kFlagHeight = 14;
constexpr std::int32_t kLabelHeight = 11;
constexpr std::int32_t kMaxFlagWidth = 200;
constexpr std::int32_t kMaxLabelWidth = 200;

}  // namespace assize::reports
