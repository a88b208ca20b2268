#include "reports/drawing/grid.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>

#include "reports/drawing/text.h"
#include "reports/timeline/breaks.h"

namespace assize::reports {

namespace {

constexpr std::int32_t kRowHeight = 21;
constexpr std::int32_t kMinRight = 560;
constexpr std::int32_t kMinGap = 76;
constexpr std::int32_t kMaxNotesWidth = 250;
constexpr std::size_t kMaxNoteLines = 3;
constexpr std::int32_t kAir = 6;  // The gap between adjacent elements.
constexpr std::int32_t kTip = kAir + 8;

// Returns the gap between two rows that are `time` apart. Above one millisecond, each doubling of
// the time adds 4 points, up to 16 points.
std::int32_t gap_for(sim::Duration time) {
    const auto ms =
        static_cast<std::uint64_t>(std::max<std::int64_t>(time.nanoseconds(), 0)) / 1'000'000;
    const auto doublings = ms == 0 ? 0 : static_cast<std::int32_t>(std::bit_width(ms)) - 1;
    return 4 * std::clamp(doublings, 0, 4);
}

}  // namespace

std::int32_t head_width(const Timeline::Lane& lane) {
    const std::int32_t text = width_of(clean(lane.name), 10, FontWeight::kBold);
    // A hexagon needs extra width, because each pointed end takes a quarter of the width. The text
    // can use a part of that space.
    const bool is_hexagon =
        lane.role == Timeline::Role::kController || lane.role == Timeline::Role::kZooKeeper;
    return is_hexagon ? (text + 6) * 4 / 3 : text + 16;
}

namespace {

// Returns the width needed for a lane's heading and the text below the heading.
std::int32_t top_width(const Timeline::Lane& lane) {
    return std::max(head_width(lane),
                    width_of(clean(lane.first), kLabelText, FontWeight::kRegular) + 4);
}

}  // namespace

Grid::Grid(const Arrangement& arrangement, std::int32_t top, const Extra& extra)
    : arrangement_(arrangement), heads_top_(top) {
    place_columns();
    break_notes();
    place_rows(extra);
}

// --- Columns.

void Grid::place_columns() {
    const Timeline& timeline = arrangement_.timeline();
    ids_right_ = kMargin + id_width();
    times_right_ = ids_right_ + 8 + time_width();
    numbers_ = times_right_ + 14;
    lanes_left_ = numbers_ + 14;
    if (timeline.lanes.empty()) {
        lanes_right_ = lanes_left_ + kMinGap;
        return;
    }
    const auto half = [&](std::size_t lane) {
        std::int32_t reach = top_width(timeline.lanes[lane]) / 2;
        for (const Arrangement::Flag& flag : arrangement_.flags()) {
            if (flag.mark->lane == lane) reach = std::max(reach, flag.width / 2);
        }
        return std::max(reach, 24) + kAir;
    };
    std::int32_t x = lanes_left_ + half(0);
    lanes_.push_back(x);
    for (const std::int32_t gap : gaps()) lanes_.push_back(x += gap);
    lanes_right_ = x + half(timeline.lanes.size() - 1);
    for (const Arrangement::Flag& caption : arrangement_.captions()) {
        lanes_right_ = std::max(lanes_right_, lanes_left_ + caption.width + 2 * kAir);
    }
}

std::int32_t Grid::id_width() const {
    std::uint64_t largest = 0;
    for (const auto& row : arrangement_.timeline().rows) {
        largest = std::max(largest, row.event.value());
    }
    return width_of(fmt::format("#{}", largest), kLabelText, FontWeight::kRegular);
}

std::int32_t Grid::time_width() const {
    std::int32_t widest = width_of("ms", kFlagText, FontWeight::kRegular);
    for (const auto& row : arrangement_.timeline().rows) {
        widest = std::max(widest, width_of(milliseconds(row.at, arrangement_.timeline().time_zero),
                                           kFlagText, FontWeight::kBold));
    }
    return widest;
}

std::vector<std::int32_t> Grid::gaps() const {
    const auto& lanes = arrangement_.timeline().lanes;
    std::vector<std::int32_t> gaps(lanes.size() - 1, kMinGap);
    const auto widen = [&](std::size_t gap, std::int32_t width) {
        gaps[gap] = std::max(gaps[gap], width);
    };
    for (std::size_t lane = 0; lane + 1 < lanes.size(); ++lane) {
        widen(lane, (top_width(lanes[lane]) + top_width(lanes[lane + 1])) / 2 + kAir);
    }
    // Make room for flags on adjacent lanes.
    const auto& flags = arrangement_.flags();
    for (const Arrangement::Flag& flag : flags) {
        const std::size_t lane = *flag.mark->lane;
        if (lane > 0) widen(lane - 1, flag.width / 2 + kAir);
        if (lane + 1 == lanes.size()) continue;
        const std::int32_t next = arrangement_.reach(flag.mark->row, lane + 1, flag.slot);
        widen(lane, flag.width / 2 + next + kAir);
    }
    // Make room for arrows. The label of a horizontal arrow must fit between the flags at the
    // arrow's two ends. A slanted arrow needs the width of its label, and enough width to show its
    // slope.
    for (const Arrangement::Wire& wire : arrangement_.wires()) {
        const Timeline::Arrow& arrow = *wire.arrow;
        const auto reach_at = [&](std::size_t row, std::size_t lane) {
            return arrangement_.reach(row, lane,
                                      wire.slot.value_or(arrangement_.slot_of(row, lane)));
        };
        const std::int32_t reaches =
            reach_at(arrow.from_row, arrow.from_lane) + reach_at(arrow.to_row, arrow.to_lane);
        const std::int32_t way =
            (wire.label_width + kTip) * 100 / percent_of_way(arrow.fate) + kAir;
        std::int32_t needed =
            wire.slot ? reaches + way : std::max(reaches + 40, wire.label_width + 2 * kAir);
        const std::size_t left = std::min(arrow.from_lane, arrow.to_lane);
        const std::size_t right = std::max(arrow.from_lane, arrow.to_lane);
        for (std::size_t gap = left; gap < right; ++gap) needed -= gaps[gap];
        const std::size_t senders = wire.rightwards() ? left : right - 1;
        if (needed > 0) gaps[senders] += needed;
    }
    return gaps;
}

// --- Rows.

void Grid::break_notes() {
    for (const auto& row : arrangement_.timeline().rows) {
        const FontWeight weight = row.violation ? FontWeight::kBold : FontWeight::kRegular;
        notes_.push_back(
            wrapped(clean(row.note), kNoteText, weight, kMaxNotesWidth, kMaxNoteLines));
        for (const std::string& line : notes_.back()) {
            notes_width_ = std::max(notes_width_, width_of(line, kNoteText, weight));
        }
    }
}

std::int32_t Grid::height_of(std::size_t row) const {
    const auto lines = static_cast<std::int32_t>(notes_[row].size());
    return std::max(
        {kRowHeight, arrangement_.slots(row) * kSlotHeight + 4, lines * kNoteHeight + kAir});
}

void Grid::place_rows(const Extra& extra) {
    const Timeline& timeline = arrangement_.timeline();
    std::int32_t y = lanes_top() + kAir;
    auto next_break = timeline.breaks.begin();
    const auto pass_break = [&](std::size_t row) {
        if (next_break == timeline.breaks.end() || next_break->before != row) return;
        const Timeline::Break& gap = *next_break++;
        if (!has_bar(gap)) return;
        bars_.push_back({&gap, {kMargin, y + 1, right() - kMargin, kBarHeight}});
        y += kBarHeight + 4;
    };
    for (std::size_t row = 0; row < timeline.rows.size(); ++row) {
        const std::int32_t before = y;
        pass_break(row);
        const std::int32_t gap =
            row > 0 ? gap_for(timeline.rows[row].at - timeline.rows[row - 1].at) : 0;
        y = std::max(y, before + gap) + extra[row];
        tops_.push_back(y);
        y += height_of(row);
    }
    pass_break(timeline.rows.size());
    tops_.push_back(y + kAir);
}

std::int32_t Grid::right() const {
    return std::max(notes_left() + notes_width_, kMinRight);
}

std::int32_t Grid::y(std::size_t row, std::int32_t slot) const {
    return tops_[row] + kRowHeight / 2 + slot * kSlotHeight;
}

std::int32_t Grid::lanes_top() const {
    const auto has_first = [](const Timeline::Lane& lane) { return !lane.first.empty(); };
    const bool has_firsts = std::ranges::any_of(arrangement_.timeline().lanes, has_first);
    return firsts_top() + (has_firsts ? kFirstHeight : 0);
}

}  // namespace assize::reports
