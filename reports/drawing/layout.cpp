#include "reports/drawing/layout.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reports/drawing/arrangement.h"
#include "reports/drawing/grid.h"
#include "reports/drawing/paint.h"
#include "reports/drawing/palette.h"
#include "reports/drawing/routes.h"
#include "reports/drawing/text.h"

namespace assize::reports {

namespace {

constexpr std::int32_t kSample = 22;
constexpr std::int32_t kLineHeight = 15;
constexpr std::int32_t kTextSize = 8;

struct Entry {
    Stroke stroke;
    Head head = Head::kNone;
    std::string_view says;
    std::optional<FlagStyle> flag = std::nullopt;
};

std::string_view legend_text_of(Timeline::Fate fate) {
    using Fate = Timeline::Fate;
    switch (fate) {
        case Fate::kArrived: return "message";
        case Fate::kLost: return "lost message";
        case Fate::kDelayed: return "delayed message";
        case Fate::kRepeated: return "retry";
    }
    return "?";
}

std::vector<Entry> entries_of(const Timeline& timeline) {
    using State = Timeline::LaneStateKind;
    using Fate = Timeline::Fate;
    std::vector<Entry> entries;
    for (const State state : {State::kLeader, State::kInSync, State::kOutOfSync, State::kActive,
                              State::kOwner, State::kPaused, State::kDown}) {
        const auto is = [&](const auto& each) { return each.state == state && is_drawn(each); };
        if (!std::ranges::any_of(timeline.states, is)) continue;
        entries.push_back({.stroke = stroke_of(state), .says = legend_text_of(state)});
    }
    for (const Fate fate : {Fate::kArrived, Fate::kLost, Fate::kDelayed, Fate::kRepeated}) {
        const auto is = [&](const auto& each) { return each.fate == fate; };
        if (!std::ranges::any_of(timeline.arrows, is)) continue;
        const ArrowStyle style = style_of(fate);
        entries.push_back(
            {.stroke = style.stroke, .head = style.head, .says = legend_text_of(fate)});
    }
    const auto has = [&](Timeline::MarkKind kind) {
        return std::ranges::any_of(timeline.marks,
                                   [&](const auto& each) { return each.kind == kind; });
    };
    if (has(Timeline::MarkKind::kPromise)) {
        entries.push_back({.stroke = {},
                           .says = "acknowledged to the application",
                           .flag = style_of(Timeline::MarkKind::kPromise)});
    }
    const auto is_witness = [](const Timeline::Row& row) { return row.step.has_value(); };
    if (std::ranges::any_of(timeline.rows, is_witness)) {
        FlagStyle style = style_of(Timeline::MarkKind::kAppend);
        style.border = {.colour = kVermilion, .tenths = 20};
        entries.push_back({.stroke = {}, .says = "evidence for the violation", .flag = style});
    }
    using enum Timeline::PeriodKind;
    for (const Timeline::PeriodKind kind : {kController, kGeneration, kRebalance, kPartitions,
                                            kCommitted, kCommitting, kAborted, kAborting, kOpen}) {
        const auto period = std::ranges::find(timeline.periods, kind, &Timeline::Period::kind);
        if (period == timeline.periods.end()) continue;
        FlagStyle style;
        style.fill = paint_of(*period, 0);
        entries.push_back({.stroke = {}, .says = legend_text_of(kind), .flag = style});
    }
    if (!timeline.bands.empty()) {
        FlagStyle style;
        style.fill = {.colour = kOrange, .percent = 25};
        entries.push_back({.stroke = {}, .says = "a fault is active", .flag = style});
    }
    return entries;
}

void paint_sample(const Entry& entry, Point at, Picture& picture) {
    if (entry.flag) {
        picture.shapes.push_back({.outline = entry.flag->outline,
                                  .box = {at.x, at.y - 5, kSample, 10},
                                  .fill = entry.flag->fill,
                                  .border = entry.flag->border});
        return;
    }
    picture.lines.push_back(
        {.from = at, .to = {at.x + kSample, at.y}, .stroke = entry.stroke, .head = entry.head});
    if (entry.says == legend_text_of(Timeline::Fate::kLost)) {
        for (const std::int32_t side : {-3, 3}) {
            picture.lines.push_back({.from = {at.x + kSample - 3, at.y - side},
                                     .to = {at.x + kSample + 3, at.y + side},
                                     .stroke = {.colour = kVermilion, .tenths = 16}});
        }
    }
}

/// Draws the legend for all symbols that the timeline uses. The legend starts at `at` and is
/// wrapped at `width`. Returns the height of the legend.
std::int32_t paint_legend(const Timeline& timeline, Point at, std::int32_t width,
                          Picture& picture) {
    const std::vector<Entry> entries = entries_of(timeline);
    if (entries.empty()) return 0;
    Point next{at.x, at.y + kLineHeight / 2};
    for (const Entry& entry : entries) {
        const Text text{.says = std::string(entry.says), .size = kTextSize, .colour = kGreyText};
        const std::int32_t needed = kSample + 6 + width_of(text);
        if (next.x > at.x && next.x + needed > at.x + width) {
            next = {at.x, next.y + kLineHeight};
        }
        paint_sample(entry, next, picture);
        picture.shapes.push_back(
            text_at({next.x + kSample + 6, next.y}, Align::kLeft, text, {.classes = "legend"}));
        next.x += needed + 16;
    }
    return next.y + kLineHeight / 2 + 1 - at.y;
}

constexpr std::int32_t kTitleText = 13;
constexpr std::int32_t kFooterText = 8;
constexpr std::int32_t kRoomForLabel = 13;

// Adds lines of text, one below the other. Returns their height.
std::int32_t paint_lines(const std::vector<std::string>& lines, Point at, const Text& style,
                         std::string_view classes, Picture& picture) {
    const std::int32_t pitch = style.size + 5;
    std::int32_t y = at.y + pitch / 2;
    for (const std::string& line : lines) {
        Text text = style;
        text.says = line;
        picture.shapes.push_back(
            text_at({at.x, y}, Align::kLeft, std::move(text), {.classes = std::string(classes)}));
        y += pitch;
    }
    return y - pitch / 2 - at.y;
}

// Draws the title, the subject and the legend. Returns their total height.
std::int32_t paint_header(const Timeline& timeline, std::int32_t width, Picture& picture) {
    const std::int32_t room = width - 2 * kMargin;
    std::int32_t y = kMargin;
    y += paint_lines(
        wrapped(clean(timeline.title), kTitleText, FontWeight::kBold, room, 3), {kMargin, y},
        {.size = kTitleText, .weight = FontWeight::kBold, .colour = kInk}, "title", picture);
    std::string about = timeline.about.empty() ? "" : "Events about " + timeline.about + ". ";
    about += fmt::format("Times count from the start of the {}. @41 means offset 41.",
                         timeline.time_zero == sim::Instant::origin() ? "run" : "faults phase");
    if (timeline.pages > 1) about += fmt::format(" Page {} of {}.", timeline.page, timeline.pages);
    y += paint_lines(wrapped(clean(about), kNoteText, FontWeight::kRegular, room, 2), {kMargin, y},
                     {.size = kNoteText, .colour = kGreyText}, "about", picture);
    y += 4;
    y += paint_legend(timeline, {kMargin, y}, room, picture);
    return y + 10;
}

std::vector<std::string> footer_of(const Timeline& timeline, std::size_t labels_left_out) {
    std::vector<std::string> says;
    const std::int64_t left_out = timeline.window_events - timeline.shown_events;
    says.push_back(fmt::format("{} of {} events are shown.", grouped(timeline.shown_events),
                               grouped(timeline.window_events)));
    if (left_out > 0) {
        says.back() += " Left out: " + counted(left_out, timeline.left_out, 6) + ".";
    }
    for (const std::string& what : timeline.omitted) says.push_back("Left out " + what + ".");
    if (labels_left_out > 0) {
        says.push_back(
            fmt::format("{} labels do not fit, and are only in the tooltips.", labels_left_out));
    }
    if (!timeline.command.empty()) says.push_back("To see all events: " + timeline.command);
    return says;
}

// Draws the footer, and returns the y coordinate of its lower edge.
std::int32_t paint_footer(const Timeline& timeline, std::size_t labels_left_out, std::int32_t top,
                          std::int32_t width, Picture& picture) {
    std::int32_t y = top;
    for (const std::string& each : footer_of(timeline, labels_left_out)) {
        y += paint_lines(
            wrapped(clean(each), kFooterText, FontWeight::kRegular, width - 2 * kMargin, 3),
            {kMargin, y}, {.size = kFooterText, .colour = kGreyText}, "footer", picture);
    }
    return y;
}

// The positions of the rows, lanes and arrows, as computed by place(). If an arrow's label has no
// room, place() moves the rows further apart and starts again. Moving the rows can make other
// labels collide, so place() may need several attempts.
struct Placed {
    Grid grid;
    Routes routes;
};

Placed place(const Arrangement& arrangement, std::int32_t top) {
    const Timeline& timeline = arrangement.timeline();
    const int max_rounds = timeline.rows.size() > 1000 ? 3 : 8;
    Grid::Extra extra(timeline.rows.size() + 1, 0);
    for (int round = 1;; ++round) {
        Grid grid(arrangement, top, extra);
        Routes routes = find_routes(arrangement, grid);
        if (routes.without_room.empty() || round == max_rounds) return {grid, routes};
        for (const std::size_t wire : routes.without_room) {
            extra[arrangement.wires()[wire].arrow->from_row + 1] += kRoomForLabel;
        }
    }
}

void append(Picture part, Picture& picture) {
    std::ranges::move(part.lines, std::back_inserter(picture.lines));
    std::ranges::move(part.shapes, std::back_inserter(picture.shapes));
}

}  // namespace

Picture lay_out(const Timeline& timeline) {
    const Arrangement arrangement(timeline);
    const Grid::Extra none(timeline.rows.size() + 1, 0);
    const std::int32_t width = Grid(arrangement, 0, none).right() + kMargin;

    Picture picture{.title = clean(timeline.title), .width = width};
    const std::int32_t top = paint_header(timeline, width, picture);
    const Placed placed = place(arrangement, top);
    append(Painter(arrangement, placed.grid, placed.routes).paint(), picture);
    const std::int32_t bottom =
        paint_footer(timeline, placed.routes.without_room.size(),
                     placed.grid.feet_bottom() + kMargin / 2, width, picture);
    picture.height = bottom + kMargin;
    return picture;
}

}  // namespace assize::reports
