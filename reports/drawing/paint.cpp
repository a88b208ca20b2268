#include "reports/drawing/paint.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "reports/drawing/arrowhead.h"
#include "reports/drawing/palette.h"
#include "reports/drawing/text.h"

namespace assize::reports {

Shape text_at(Point at, Align align, Text text, Tag tag) {
    const std::int32_t width = width_of(text);
    const std::int32_t left = align == Align::kLeft    ? at.x
                              : align == Align::kRight ? at.x - width
                                                       : at.x - width / 2;
    text.align = align;
    const Box box{left, at.y - kTextHeight / 2, width, kTextHeight};
    return {.box = box, .text = std::move(text), .tag = std::move(tag)};
}

Picture Painter::paint() && {
    guides();
    lanes();
    walls();
    arrows();
    periods();
    bars();
    bands();
    bar_texts();
    heads(grid_.heads_top());
    firsts();
    if (grid_.has_feet()) heads(grid_.lanes_bottom());
    dots();
    flags();
    labels();
    rulers();
    notes();
    return std::move(picture_);
}

Tag Painter::tag_of(sim::EventId event, std::string classes, std::string tooltip) {
    const std::uint64_t id = event.value();
    Tag tag{.classes = std::move(classes), .tooltip = std::move(tooltip)};
    if (reported_.insert(id).second) tag.id = fmt::format("e{}", id);
    return tag;
}

std::int32_t Painter::end_of(std::size_t row) const {
    return row >= timeline_.rows.size() ? grid_.lanes_bottom() : grid_.y(row, 0);
}

// --- Lanes.

// Draws a horizontal line in each row, from the time in the left margin to the note at the right.
void Painter::guides() {
    std::vector<Stroke> strokes(timeline_.rows.size(), {.colour = kPaleGrey, .tenths = 6});
    for (const Arrangement::Flag& caption : arrangement_.captions()) {
        strokes[caption.mark->row] = {.colour = caption.style.border.colour, .tenths = 8};
    }
    for (std::size_t row = 0; row < timeline_.rows.size(); ++row) {
        const bool witness = timeline_.rows[row].step.has_value();
        const std::int32_t y = grid_.y(row, 0);
        picture_.lines.push_back(
            {.from = {grid_.times_right() + 4, y},
             .to = {grid_.lanes_right() + 6, y},
             .stroke = witness ? Stroke{.colour = kVermilionGuide, .tenths = 12} : strokes[row]});
    }
}

void Painter::lanes() {
    for (const Timeline::LaneState& state : timeline_.states) {
        if (!is_drawn(state)) continue;
        const std::int32_t x = grid_.x(state.lane);
        const std::int32_t from = state.from == 0 ? grid_.lanes_top() : end_of(state.from);
        picture_.lines.push_back(
            {.from = {x, from},
             .to = {x, end_of(state.to)},
             .stroke = stroke_of(state.state),
             .tag = {.classes = fmt::format("lane {}", to_string(state.state)),
                     .tooltip = fmt::format("{}: {}", clean(timeline_.lanes[state.lane].name),
                                            legend_text_of(state.state))}});
    }
}

// Draws the periods of groups, consumers and transactions as bands along their lanes. Transaction
// bands are narrower, and are drawn on top of the other bands.
void Painter::periods() {
    std::size_t which = 0;
    for (const Timeline::Period& period : timeline_.periods) {
        if (!concerns_transaction(period.kind)) paint_period(period, 13, which);
        if (period.kind == Timeline::PeriodKind::kGeneration) ++which;
    }
    for (const Timeline::Period& period : timeline_.periods) {
        if (concerns_transaction(period.kind)) paint_period(period, 9, 0);
    }
}

void Painter::paint_period(const Timeline::Period& period, std::int32_t half, std::size_t which) {
    const std::int32_t top = period.from == 0 ? grid_.lanes_top() : grid_.y(period.from, 0);
    const std::int32_t bottom = end_of(period.to);
    const std::string fate =
        concerns_transaction(period.kind) ? fmt::format(" ({})", legend_text_of(period.kind)) : "";
    picture_.shapes.push_back(
        {.box = {grid_.x(period.lane) - half, top, 2 * half, std::max(bottom - top, 2)},
         .fill = paint_of(period, which),
         .tag = {.classes = fmt::format("period {}", to_string(period.kind)),
                 .tooltip = fmt::format("{}: {}{}", clean(timeline_.lanes[period.lane].name),
                                        clean(period.text), fate)}});
}

// --- Faults that last for some time. A band is drawn on each affected lane, and a barrier (a
// "wall") is drawn where messages are blocked.

std::int32_t Painter::band_half(std::size_t band) const {
    const Timeline::Band& one = timeline_.bands[band];
    std::int32_t half = 26;
    for (std::size_t other = 0; other < band; ++other) {
        const Timeline::Band& earlier = timeline_.bands[other];
        if (earlier.from < one.to && one.from < earlier.to) half -= 5;
    }
    return std::max(half, 8);
}

void Painter::bands() {
    for (std::size_t at = 0; at < timeline_.bands.size(); ++at) {
        const Timeline::Band& band = timeline_.bands[at];
        const std::int32_t half = band_half(at);
        const std::int32_t top = grid_.y(band.from, 0);
        const std::int32_t bottom = end_of(band.to);
        for (const std::size_t lane : band.lanes) {
            picture_.shapes.push_back(
                {.box = {grid_.x(lane) - half, top, 2 * half, std::max(bottom - top, 2)},
                 .fill = {.colour = kOrange, .percent = 15},
                 .tag = {.classes = fmt::format("band {}", to_string(band.kind)),
                         .tooltip = clean(band.text)}});
        }
    }
}

void Painter::walls() {
    for (const Timeline::Band& band : timeline_.bands) {
        if (band.kind != Timeline::MarkKind::kNetworkFault) continue;
        const auto side_of = [&](std::size_t lane) {
            return sim::value_or(band.sides, timeline_.lanes[lane].process, std::size_t{0});
        };
        for (std::size_t at = 1; at < band.lanes.size(); ++at) {
            const std::size_t left = band.lanes[at - 1];
            const std::size_t right = band.lanes[at];
            if (side_of(left) == side_of(right)) continue;
            const std::int32_t x = (grid_.x(left) + grid_.x(right)) / 2;
            picture_.lines.push_back(
                {.from = {x, grid_.y(band.from, 0)},
                 .to = {x, end_of(band.to)},
                 .stroke = {.colour = kOrange, .tenths = 15, .dash = Dash::kDashed},
                 .tag = {.classes = "wall", .tooltip = clean(band.text)}});
        }
    }
}

// --- Breaks.

// Draws the bars for omitted events. The bars are translucent, so the lanes stay visible.
void Painter::bars() {
    for (const Grid::Bar& bar : grid_.bars()) {
        picture_.shapes.push_back({.box = bar.box,
                                   .fill = {.colour = kBarGrey, .percent = 85},
                                   .tag = {.classes = "break"}});
    }
}

void Painter::bar_texts() {
    for (const Grid::Bar& bar : grid_.bars()) {
        const Timeline::Break& gap = *bar.gap;
        const Box box = bar.box;
        std::string says = short_duration(gap.to - gap.from);
        says += " · " + counted(gap.events, gap.by_kind);
        if (gap.lost_messages > 0) says += fmt::format(" · {} lost", gap.lost_messages);
        says = clean(says);
        const std::int32_t room = box.right() - grid_.lanes_left() - 4;
        picture_.shapes.push_back(
            text_at({grid_.lanes_left(), box.top + box.height / 2}, Align::kLeft,
                    {.says = fitted(says, kLabelText, FontWeight::kRegular, room),
                     .size = kLabelText,
                     .colour = kGreyText},
                    {.classes = "break", .tooltip = says}));
    }
}

// --- Lane headings.

void Painter::heads(std::int32_t top) {
    for (std::size_t lane = 0; lane < timeline_.lanes.size(); ++lane) {
        const Timeline::Lane& one = timeline_.lanes[lane];
        const std::int32_t width = head_width(one);
        Outline outline = Outline::kNone;
        switch (one.role) {
            case Timeline::Role::kClient: outline = Outline::kRounded; break;
            case Timeline::Role::kController:
            case Timeline::Role::kZooKeeper: outline = Outline::kHexagon; break;
            case Timeline::Role::kBroker:
            case Timeline::Role::kPartition: outline = Outline::kRectangle; break;
            case Timeline::Role::kGroup:
            case Timeline::Role::kTransaction: outline = Outline::kRounded; break;
        }
        picture_.shapes.push_back(
            {.outline = outline,
             .box = {grid_.x(lane) - width / 2, top, width, kHeadHeight},
             .fill = {.colour = kPaleGrey},
             .border = {.colour = kGrey, .tenths = 10},
             .text = {.says = clean(one.name), .weight = FontWeight::kBold, .colour = kInk},
             .tag = {.classes = fmt::format("head {}", to_string(one.role))}});
    }
}

// Writes the first period of each lane, such as "generation 5", below the lane's heading. The first
// period is the period that is already in progress when the timeline starts.
void Painter::firsts() {
    for (std::size_t lane = 0; lane < timeline_.lanes.size(); ++lane) {
        const std::string first = clean(timeline_.lanes[lane].first);
        if (first.empty()) continue;
        const bool concerns_group =
            std::ranges::any_of(timeline_.periods, [&](const Timeline::Period& period) {
                return period.lane == lane && period.from == 0 &&
                       !concerns_transaction(period.kind);
            });
        picture_.shapes.push_back(text_at(
            {grid_.x(lane), grid_.firsts_top() + kFirstHeight / 2 + 1}, Align::kMiddle,
            {.says = first, .size = kLabelText, .colour = concerns_group ? kPurpleText : kGreyText},
            {.classes = "first"}));
    }
}

// --- Messages.

void Painter::arrows() {
    for (std::size_t at = 0; at < routes_.of_wire.size(); ++at) {
        arrow(arrangement_.wires()[at], routes_.of_wire[at]);
    }
}

void Painter::arrow(const Arrangement::Wire& wire, const Route& route) {
    const Timeline::Arrow& reported = *wire.arrow;
    std::string tooltip =
        fmt::format("{} ms {} to {}: {} ({})", milliseconds(reported.sent_at, timeline_.time_zero),
                    clean(timeline_.lanes[reported.from_lane].name),
                    clean(timeline_.lanes[reported.to_lane].name), clean(reported.label),
                    to_string(reported.fate));
    if (reported.arrived)
        tooltip += fmt::format(", {} ms", milliseconds(reported.arrived_at, timeline_.time_zero));
    picture_.lines.push_back(
        {.from = route.from,
         .to = route.to,
         .stroke = wire.style.stroke,
         .head = wire.style.head,
         .tag = tag_of(reported.sent, std::string(wire.style.classes), tooltip)});
    if (reported.fate == Timeline::Fate::kLost) cross(route.to);
    if (reported.fate == Timeline::Fate::kRepeated) {
        // A repeated message is drawn with a double line.
        const std::int32_t off = 3;
        picture_.lines.push_back({.from = {route.from.x, route.from.y + off},
                                  .to = {route.to.x, route.to.y + off},
                                  .stroke = wire.style.stroke});
    }
}

void Painter::cross(Point middle) {
    constexpr std::int32_t kHalf = 4;
    for (const std::int32_t side : {-kHalf, kHalf}) {
        picture_.lines.push_back({.from = {middle.x - kHalf, middle.y - side},
                                  .to = {middle.x + kHalf, middle.y + side},
                                  .stroke = {.colour = kVermilion, .tenths = 20}});
    }
}

// Draws a dot at the start of each arrow, unless a flag is already drawn at that point.
void Painter::dots() {
    constexpr std::int32_t kRadius = 3;
    for (std::size_t at = 0; at < routes_.of_wire.size(); ++at) {
        const Arrangement::Wire& wire = arrangement_.wires()[at];
        const Timeline::Arrow& reported = *wire.arrow;
        if (!arrangement_.flags_of(reported.from_row, reported.from_lane).empty()) continue;
        const std::int32_t x = grid_.x(reported.from_lane);
        const std::int32_t y = routes_.of_wire[at].from.y;
        picture_.shapes.push_back({.outline = Outline::kCircle,
                                   .box = {x - kRadius, y - kRadius, 2 * kRadius, 2 * kRadius},
                                   .fill = {.colour = wire.style.stroke.colour}});
    }
}

void Painter::labels() {
    for (std::size_t at = 0; at < routes_.of_wire.size(); ++at) {
        const Route& route = routes_.of_wire[at];
        const Arrangement::Wire& wire = arrangement_.wires()[at];
        if (!route.label) continue;
        picture_.shapes.push_back(
            {.box = *route.label,
             .fill = {.colour = kPaper},
             .text = {.says = route.text, .size = kLabelText, .colour = wire.style.text},
             .tag = {.classes = "label", .tooltip = clean(wire.arrow->label)}});
    }
}

// --- Marks.

void Painter::flags() {
    for (const Arrangement::Flag& each : arrangement_.captions()) {
        flag(each, grid_.lanes_left());
    }
    for (const Arrangement::Flag& each : arrangement_.flags()) {
        flag(each, grid_.x(*each.mark->lane) - each.width / 2);
    }
}

void Painter::flag(const Arrangement::Flag& flag, std::int32_t left) {
    const Timeline::Mark& mark = *flag.mark;
    const std::int32_t y = grid_.y(mark.row, flag.slot);
    Stroke border = flag.style.border;
    if (mark.step && flag.style.outline != Outline::kOctagon) {
        border = {.colour = kVermilion, .tenths = 20};
    }
    const bool octagon = flag.style.outline == Outline::kOctagon;
    const std::string where = mark.lane ? clean(timeline_.lanes[*mark.lane].name) + ": " : "";
    const std::string tooltip = fmt::format(
        "#{} {} ms {}{}", mark.event.value(),
        milliseconds(timeline_.rows[mark.row].at, timeline_.time_zero), where, clean(mark.text));
    picture_.shapes.push_back(
        {.outline = flag.style.outline,
         .box = {left, y - kFlagHeight / 2, flag.width, kFlagHeight},
         .fill = flag.style.fill,
         .border = border,
         .text = {.says = flag.text,
                  .size = kFlagText,
                  .weight = octagon ? FontWeight::kBold : FontWeight::kRegular,
                  .colour = flag.style.text},
         .tag = tag_of(mark.event,
                       fmt::format("flag {}{}", to_string(mark.kind), mark.step ? " witness" : ""),
                       tooltip)});
}

// --- The margins.

void Painter::rulers() {
    const Text unit{.says = "ms", .size = kFlagText, .colour = kGreyText};
    picture_.shapes.push_back(
        text_at({grid_.times_right(), grid_.heads_top() + kHeadHeight / 2}, Align::kRight, unit));
    for (std::size_t row = 0; row < timeline_.rows.size(); ++row) {
        const Timeline::Row& one = timeline_.rows[row];
        const std::int32_t y = grid_.y(row, 0);
        const bool same =
            row > 0 && milliseconds(one.at, timeline_.time_zero) ==
                           milliseconds(timeline_.rows[row - 1].at, timeline_.time_zero);
        const auto colour = same && !one.step ? kGrey : kInk;
        picture_.shapes.push_back(text_at(
            {grid_.ids_right(), y}, Align::kRight,
            {.says = fmt::format("#{}", one.event.value()), .size = kLabelText, .colour = kGrey},
            {.classes = "event"}));
        picture_.shapes.push_back(
            text_at({grid_.times_right(), y}, Align::kRight,
                    {.says = milliseconds(one.at, timeline_.time_zero),
                     .size = kFlagText,
                     .weight = one.step ? FontWeight::kBold : FontWeight::kRegular,
                     .colour = colour},
                    {.classes = "time"}));
        if (one.step) number(row);
    }
}

void Painter::number(std::size_t row) {
    const Timeline::Row& one = timeline_.rows[row];
    constexpr std::int32_t kSide = 16;
    const std::int32_t y = grid_.y(row, 0);
    picture_.shapes.push_back(
        {.outline = one.violation ? Outline::kOctagon : Outline::kCircle,
         .box = {grid_.numbers() - kSide / 2, y - kSide / 2, kSide, kSide},
         .fill = {.colour = one.violation ? kVermilionText : kPaper},
         .border = {.colour = one.violation ? kVermilionText : kVermilion, .tenths = 16},
         .text = {.says = fmt::format("{}", *one.step),
                  .size = kFlagText,
                  .weight = FontWeight::kBold,
                  .colour = one.violation ? kPaper : kVermilionText},
         .tag = {.classes = one.violation ? "number violation" : "number"}});
}

void Painter::notes() {
    for (std::size_t row = 0; row < timeline_.rows.size(); ++row) {
        const Timeline::Row& one = timeline_.rows[row];
        const FontWeight weight = one.violation ? FontWeight::kBold : FontWeight::kRegular;
        const auto colour = one.violation ? kVermilionText : one.step ? kInk : kGreyText;
        std::int32_t y = grid_.y(row, 0);
        for (const std::string& line : grid_.note(row)) {
            picture_.shapes.push_back(
                text_at({grid_.notes_left(), y}, Align::kLeft,
                        {.says = line, .size = kNoteText, .weight = weight, .colour = colour},
                        {.classes = one.violation ? "note violation" : "note",
                         .tooltip = clean(one.note)}));
            y += kNoteHeight;
        }
    }
}

}  // namespace assize::reports
