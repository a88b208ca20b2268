#include "reports/timeline/make_timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "reports/timeline/assembly.h"
#include "reports/timeline/breaks.h"
#include "reports/timeline/periods.h"
#include "reports/timeline/selection.h"
#include "reports/timeline/sources.h"
#include "reports/words/sentences.h"

namespace assize::reports {

namespace {

std::string title_of(const checkers::PropertyVerdict* property, const Focus& focus) {
    if (!property && !focus.name().empty()) return fmt::format("the events of {}", focus.name());
    if (!property) {
        return focus.partitions().empty() ? "the faults of the run"
                                          : fmt::format("the faults of the run, and partition {}",
                                                        focus.partitions().front());
    }
    const std::string& said = property->summary;
    return said.empty() ? fmt::format("{} {}", property->name, to_string(property->status))
                        : fmt::format("{}: {}", property->name, said);
}

/// The range of rows [first, end) that forms one page.
struct Cut {
    std::size_t first;
    std::size_t end;
    bool is_last;

    bool contains(std::size_t row) const { return first <= row && row < end; }
    std::size_t within(std::size_t row) const { return std::clamp(row, first, end) - first; }
};

void take_marks(const Timeline& whole, const Cut& cut, Timeline& page) {
    for (Timeline::Mark mark : whole.marks) {
        if (!cut.contains(mark.row)) continue;
        mark.row -= cut.first;
        page.marks.push_back(std::move(mark));
    }
    for (Timeline::Arrow arrow : whole.arrows) {
        if (!cut.contains(arrow.to_row)) continue;
        arrow.from_row = cut.within(arrow.from_row);
        arrow.to_row -= cut.first;
        page.arrows.push_back(std::move(arrow));
    }
}

void take_intervals(const Timeline& whole, const Cut& cut, Timeline& page) {
    for (Timeline::LaneState state : whole.states) {
        state.from = cut.within(state.from);
        state.to = cut.within(state.to);
        if (state.from < state.to) page.states.push_back(state);
    }
    for (Timeline::Band band : whole.bands) {
        band.from = cut.within(band.from);
        band.to = cut.within(band.to);
        if (band.from < band.to) page.bands.push_back(std::move(band));
    }
}

void take_periods(const Timeline& whole, const Cut& cut, Timeline& page) {
    if (cut.first > 0) {
        for (Timeline::Lane& lane : page.lanes) lane.first.clear();
    }
    for (Timeline::Period period : whole.periods) {
        const bool began_before = period.from < cut.first;
        period.from = cut.within(period.from);
        period.to = cut.within(period.to);
        if (period.from >= period.to) continue;
        if (began_before) page.lanes[period.lane].first = text_below_head(period);
        page.periods.push_back(std::move(period));
    }
}

// Copies the breaks of one page. The break before the page's first row is skipped, because the
// previous page ends with the same row and already shows that break.
void take_breaks(const Timeline& whole, const Cut& cut, Timeline& page) {
    for (Timeline::Break gap : whole.breaks) {
        const bool first_page = cut.first == 0;
        if (gap.before < cut.first || (gap.before == cut.first && !first_page)) continue;
        if (gap.before >= cut.end && !cut.is_last) continue;
        gap.before -= cut.first;
        page.breaks.push_back(std::move(gap));
    }
}

void count(Timeline& page) {
    for (const Timeline::Row& row : page.rows) {
        page.shown_events += 1 + static_cast<std::int64_t>(row.more.size());
    }
    page.window_events = page.shown_events;
    std::map<std::string, std::int64_t> kinds;
    for (const Timeline::Break& gap : page.breaks) {
        page.window_events += gap.events;
        for (const Timeline::CountOfKind& each : gap.by_kind) kinds[each.kind] += each.count;
    }
    page.left_out = by_frequency(kinds);
}

/// Splits a timeline into pages of at most `max_rows` rows. Each page starts with the last row of
/// the previous page, and has its own event counts.
/// Requires: `max_rows` is at least 2.
std::vector<Timeline> split_into_pages(const Timeline& timeline, std::size_t max_rows) {
    const std::size_t rows = timeline.rows.size();
    std::vector<Cut> cuts;
    for (std::size_t first = 0; cuts.empty() || first + 1 < rows; first += max_rows - 1) {
        const std::size_t end = std::min(first + max_rows, rows);
        cuts.push_back({.first = first, .end = end, .is_last = end == rows});
    }
    std::vector<Timeline> pages;
    for (const Cut& cut : cuts) {
        Timeline page;
        page.title = timeline.title;
        page.about = timeline.about;
        page.time_zero = timeline.time_zero;
        page.lanes = timeline.lanes;
        page.omitted = timeline.omitted;
        page.command = timeline.command;
        page.page = static_cast<int>(pages.size()) + 1;
        page.pages = static_cast<int>(cuts.size());
        const auto row = [&](std::size_t i) {
            return timeline.rows.begin() + static_cast<std::ptrdiff_t>(i);
        };
        page.rows.assign(row(cut.first), row(cut.end));
        take_marks(timeline, cut, page);
        take_intervals(timeline, cut, page);
        take_periods(timeline, cut, page);
        take_breaks(timeline, cut, page);
        count(page);
        pages.push_back(std::move(page));
    }
    return pages;
}

}  // namespace

std::vector<Timeline> make_timelines(const EventLog& log, const checkers::Verdict& verdict,
                                     const TimelineOptions& options) {
    const Describer describer(log);
    const checkers::Verdict none{};
    return make_timelines(
        TimelineSources(log, describer, options.only ? none : verdict, options.subjects), options);
}

std::vector<Timeline> make_timelines(const TimelineSources& sources,
                                     const TimelineOptions& options) {
    const Selection selection = Selector(sources, options).select();
    Timeline timeline = Assembly(sources, options, selection).assemble();
    timeline.title = title_of(sources.property, sources.focus);
    if (options.only) {
        timeline.about = listed(options.about);
        timeline.title = "the events of " + timeline.about;
    }
    if (!options.target.empty()) timeline.title = options.target + ": " + timeline.title;
    return split_into_pages(timeline, std::max<std::size_t>(options.max_rows, 2));
}

}  // namespace assize::reports
