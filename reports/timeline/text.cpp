#include "reports/timeline/text.h"

#include <fmt/format.h>

#include <algorithm>

#include "reports/timeline/text_rows.h"
#include "reports/words/quoting.h"

namespace assize::reports {

namespace {

constexpr std::string_view kUnicodeLegend =
    "┃ leader   │ in sync, client   ┊ out of ISR   ║ active controller   ░ paused   (blank: down)\n"
    "● sent   ▶ arrived   ═▶ sent again   ╌✕ lost   ✖ down   ◉ up again   ‖ paused   ▷ resumed\n"
    "≈12: 12 events are left out before this row   ═══ a fault or phase   @41: offset 41\n"
    "(1): evidence for the violation   #3: the other end of a slow message\n";
constexpr std::string_view kAsciiLegend =
    "# leader   | in sync, client   : out of ISR   % active controller   z paused   (blank: down)\n"
    "* sent   > arrived   => sent again   .x lost   X down   O up again   \" paused   > resumed\n"
    "~12: 12 events are left out before this row   === a fault or phase   @41: offset 41\n"
    "(1): evidence for the violation   #3: the other end of a slow message\n";

constexpr std::string_view kUnicodeGroupLegend =
    "┃ has the partition for its group   ▒ rebalance   (blank: the group has no coordinator)\n";
constexpr std::string_view kAsciiGroupLegend =
    "# has the partition for its group   & rebalance   (blank: the group has no coordinator)\n";

// Wraps text into lines, and indents every line except the first.
std::string paragraph(std::string_view text, std::size_t width) {
    std::string lines;
    for (const std::string& line : wrapped(text, width - 4)) {
        lines += fmt::format("{}{}\n", lines.empty() ? "" : "    ", line);
    }
    return lines;
}

std::string footer(const Timeline& timeline, std::size_t width) {
    std::string shown = fmt::format("shown {} of {} events", grouped(timeline.shown_events),
                                    grouped(timeline.window_events));
    if (!timeline.rows.empty()) {
        shown += fmt::format(" from {} to {} ms",
                             milliseconds(timeline.rows.front().at, timeline.time_zero),
                             milliseconds(timeline.rows.back().at, timeline.time_zero));
    }
    const std::int64_t left = timeline.window_events - timeline.shown_events;
    if (left > 0) shown += fmt::format("; left out {}", counted(left, timeline.left_out, 4));
    std::string text = paragraph(shown, width);
    for (const std::string& what : timeline.omitted) {
        text += paragraph(fmt::format("left out {}", what), width);
    }
    if (left > 0 && !timeline.command.empty()) {
        text += fmt::format("To see all events: {}\n", timeline.command);
    }
    return text;
}

}  // namespace

std::string to_text(const Timeline& timeline, const TextOptions& options) {
    const TextRows rows(timeline, options);
    std::string title = on_one_line(timeline.title);
    if (timeline.pages > 1) {
        title = fmt::format("page {} of {}: {}", timeline.page, timeline.pages, title);
    }
    std::string text = paragraph(title, options.width) + '\n' + rows.heads();
    for (std::size_t row = 0; row < timeline.rows.size(); ++row) text += rows.row(row);
    text += rows.last_break();
    text += '\n' + footer(timeline, options.width);
    if (options.legend) text += fmt::format("\n{}", options.ascii ? kAsciiLegend : kUnicodeLegend);
    const auto concerns_group = [](const auto& period) {
        return !concerns_transaction(period.kind) &&
               period.kind != Timeline::PeriodKind::kController;
    };
    if (options.legend && std::ranges::any_of(timeline.periods, concerns_group)) {
        text += options.ascii ? kAsciiGroupLegend : kUnicodeGroupLegend;
    }
    return text;
}

}  // namespace assize::reports
