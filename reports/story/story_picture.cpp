#include "reports/story/story_picture.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "reports/drawing/palette.h"
#include "reports/drawing/text.h"
#include "reports/story/backlog_plot.h"
#include "reports/story/story_lanes.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

namespace {

// These sizes are in points. One point is 4/3 of a pixel.
constexpr std::int32_t kStoryWidth = 750;
constexpr std::int32_t kStoryLeft = 18;
constexpr std::int32_t kStoryRight = kStoryWidth - 18;
constexpr std::int32_t kStoryBarsLeft = 126;
constexpr std::int32_t kStoryBarHeight = 16;
constexpr std::int32_t kStoryLanePitch = 21;
constexpr std::int32_t kMarkerSize = 16;
constexpr std::int32_t kPlotHeight = 62;

struct LookStyle {
    std::string_view fill;
    std::string_view ink;
    Stroke border;
};

/// The style for each Look. The styles also differ in brightness and border, so that the picture
/// can be printed in greyscale.
constexpr LookStyle kLookStyles[] = {
    {"#F1F3F5", kGreyText, {}},
    {"#0B5C8E", kPaper, {}},
    {"#B9DCF2", kInk, {}},
    {"#D5EEE2", kInk, {}},
    {"#FBD9D5", "#9C1C14", {"#B3261E", 12}},
    {"#F9E3B0", "#5C4300", {"#C98500", 6}},
    {kPaper, kInk, {kGrey, 8, Dash::kDashed}},
};
constexpr std::string_view kToneInks[] = {kGreenText, "#B3261E", "#7A5A00"};  // Indexed by Tone.

/// Maps times to x coordinates. The scale is linear, except that one long gap between two steps may
/// be cut out of the axis. The code calls the part that is cut out the "fold".
class TimeAxis {
public:
    /// Requires: `times` is sorted, and not empty.
    TimeAxis(const std::vector<std::int64_t>& times, bool may_fold) {
        constexpr std::int64_t kMinSpan = 20'000'000;
        const std::int64_t whole = times.back() - times.front();
        std::int64_t span = std::max(whole, kMinSpan);
        for (std::size_t i = 1; may_fold && i < times.size(); ++i) {
            const std::int64_t gap = times[i] - times[i - 1];
            const std::int64_t rest = whole - gap;
            if (gap < 4 * rest || rest < 25 * kMinSpan) continue;
            fold_ = {times[i - 1] + rest / 3, times[i] - rest / 3};
            span = whole - (fold_->second - fold_->first);
        }
        from_ = times.front() - span / 10;
        span_ = span + span / 5;
    }

    std::int32_t x(std::int64_t time) const {
        const std::int32_t width = kStoryRight - kStoryBarsLeft - (fold_ ? kFoldWidth : 0);
        const std::int64_t folded =
            fold_ ? std::clamp(time, fold_->first, fold_->second) - fold_->first : 0;
        const std::int64_t linear = std::clamp<std::int64_t>(time - folded - from_, 0, span_);
        const std::int64_t in_fold =
            fold_ ? folded / ((fold_->second - fold_->first) / kFoldWidth) : 0;
        return kStoryBarsLeft + static_cast<std::int32_t>(linear / (span_ / width) + in_fold);
    }

    /// Returns the times of the axis ticks. The times are round numbers, and the ticks are at least
    /// 55 points apart. The part that is cut out of the axis (`fold_`) gets no ticks.
    std::vector<std::int64_t> ticks() const {
        std::int64_t step = 1'000'000;
        for (int i = 0; step * 10 < span_; ++i) step = i % 3 == 1 ? step * 5 / 2 : step * 2;
        std::vector<std::int64_t> all;
        const std::int64_t to = from_ + span_ + (fold_ ? fold_->second - fold_->first : 0);
        for (std::int64_t time = from_ / step * step; time < to; time += step) {
            if (fold_ && time > fold_->first && time < fold_->second)
                time = (fold_->second / step + 1) * step;
            const bool has_room = all.empty() || x(time) - x(all.back()) >= 55;
            if (time >= from_ && time < to && has_room) all.push_back(time);
        }
        return all;
    }

    const std::optional<std::pair<std::int64_t, std::int64_t>>& fold() const { return fold_; }

private:
    static constexpr std::int32_t kFoldWidth = 10;
    std::int64_t from_;
    // The length of time that the axis covers, without the part that is cut out (`fold_`).
    std::int64_t span_;
    std::optional<std::pair<std::int64_t, std::int64_t>> fold_;
};

/// Draws the parts of the picture from top to bottom.
class StoryPainter {
public:
    StoryPainter(const RunSummary& run, const EventLog& log)
        : run_(run), events_(log, run.verdict), story_(make_story(run, events_)) {}

    Picture paint() {
        picture_.title = clean(story_.headline.line());
        const std::string_view ink = kToneInks[static_cast<std::size_t>(story_.headline.tone)];
        paragraph(kStoryLeft, {story_.headline.line(), 15, FontWeight::kBold, ink}, 3);
        for (const std::string& each : story_.reasons)
            paragraph(kStoryLeft, {each, 10, FontWeight::kRegular, kGreyText}, 4);
        y_ += 8;
        paint_lanes();
        paint_steps();
        paint_panel(state_panel_of(story_, run_.verdict, events_));
        y_ += 6;
        paragraph(kStoryLeft, {story_.dependences.title, 10, FontWeight::kBold, kInk}, 2);
        for (const std::string& each : story_.dependences.sentences)
            paragraph(kStoryLeft, {each, 9, FontWeight::kRegular, kInk}, 5);
        if (!story_.dependences.sentences.empty()) y_ += 6;
        for (std::size_t i = 0; i < std::min<std::size_t>(story_.advice.size(), 3); ++i) {
            const AdviceText& advice = story_.advice[i];
            if (i > 0) y_ += 4;
            const char* lead = i == 0 && !advice.result.empty() ? "To prevent it: " : "";
            paragraph(kStoryLeft, {lead + advice.change, 9, FontWeight::kBold, kInk}, 5);
            paragraph(kStoryLeft, {advice.result, 9, FontWeight::kRegular, kInk}, 3);
        }
        paragraph(kStoryLeft, {run_.reproduce, 8, FontWeight::kRegular, kGreyText}, 2);
        picture_.width = kStoryWidth;
        picture_.height = y_ + 10;
        return std::move(picture_);
    }

private:
    /// Writes one line, and shortens it if it is wider than its box.
    void label(Box box, Text text) {
        text.says = fitted(clean(text.says), text.size, text.weight, box.width);
        // Shrink the box to fit the text, because Graphviz always centres bold text when it renders
        // PNG and PDF.
        const std::int32_t spare = box.width - width_of(text);
        if (text.align == Align::kRight) box.left += spare;
        if (text.align != Align::kMiddle) box.width -= spare;
        if (!text.says.empty()) picture_.shapes.push_back({.box = box, .text = std::move(text)});
    }

    /// Writes wrapped text at (left, y_), and advances y_ past the text.
    void paragraph(std::int32_t left, const Text& text, std::size_t max_lines,
                   std::int32_t right = kStoryRight) {
        const std::int32_t height = text.size * 14 / 10;
        if (text.says.empty()) return;
        for (std::string& line :
             wrapped(clean(text.says), text.size, text.weight, right - left, max_lines)) {
            label({left, y_, right - left, height},
                  {std::move(line), text.size, text.weight, text.colour, Align::kLeft});
            y_ += height;
        }
    }

    void bar(const Box& box, Look look, const std::string& tooltip) {
        const LookStyle& style = kLookStyles[static_cast<std::size_t>(look)];
        picture_.shapes.push_back({.outline = Outline::kRectangle,
                                   .box = box,
                                   .fill = {style.fill},
                                   .border = style.border,
                                   .tag = {.tooltip = clean(tooltip)}});
    }

    static std::string_view ink_of(Look look) {
        return kLookStyles[static_cast<std::size_t>(look)].ink;
    }

    void marker(std::int32_t left, std::int32_t top, std::size_t step) {
        picture_.shapes.push_back({.outline = Outline::kCircle,
                                   .box = {left, top, kMarkerSize, kMarkerSize},
                                   .fill = {kInk},
                                   .border = {kPaper, 12},
                                   .text = {std::to_string(step + 1), 9, FontWeight::kBold, kPaper},
                                   .tag = {.tooltip = clean(story_.steps[step].sentence)}});
    }

    void row_name(const std::string& name, std::int32_t height) {
        label({kStoryLeft, y_, kStoryBarsLeft - kStoryLeft - 5, height},
              {name, 9, FontWeight::kBold, kInk, Align::kLeft});
    }

    std::vector<std::int64_t> key_times() const {
        std::vector<std::int64_t> times;
        for (const StoryStep& step : story_.steps) {
            times.push_back(step.at_ns);
            for (const sim::EventId id : step.events)
                times.push_back(events_.time(*events_.log.find(id)) - story_.origin_ns);
        }
        if (events_.outage)
            times.push_back(events_.outage->span.from.since_origin().nanoseconds() -
                            story_.origin_ns);
        if (checkers::lead_of(run_.verdict).kind == checkers::Lead::Kind::kLag) times.clear();
        if (times.size() < 2)
            times.insert(times.end(), {0, events_.time(events_.log.size() - 1) - story_.origin_ns});
        std::ranges::sort(times);
        return times;
    }

    /// The length of a wait is the point of its picture, so no part of it is cut out.
    TimeAxis time_axis() const { return {key_times(), plot_.points.empty() && !events_.outage}; }

    /// Draws the value at each column of the axis, and the legend above it.
    void paint_plot(const TimeAxis& axis) {
        std::map<std::int32_t, std::int64_t> columns;
        std::int64_t most = 1;
        for (std::size_t i = 0; i < plot_.points.size(); ++i) {
            const auto [time, count] = plot_.points[i];
            const std::int64_t until =
                i + 1 < plot_.points.size()
                    ? plot_.points[i + 1].first
                    : events_.time(events_.log.size() - 1) - story_.origin_ns;
            const std::int32_t end = std::min(axis.x(until), kStoryRight);
            for (std::int32_t x = axis.x(time); x < end; ++x) columns[x] = count;
            if (kStoryBarsLeft < end && axis.x(time) < kStoryRight) most = std::max(most, count);
        }
        label({kStoryBarsLeft, y_, kStoryRight - kStoryBarsLeft, 12},
              {plot_.legend, 8, FontWeight::kBold, kInk, Align::kLeft});
        const std::int32_t height = kPlotHeight - 20, base = y_ + kPlotHeight - 6;
        const auto y_of = [&](std::int64_t count) {
            return base - static_cast<std::int32_t>(count * height / most);
        };
        for (const std::int64_t count : {std::int64_t{0}, most}) {
            label({kStoryLeft, y_of(count) - 6, kStoryBarsLeft - kStoryLeft - 5, 12},
                  {grouped(count), 8, FontWeight::kRegular, kGreyText, Align::kRight});
        }
        for (auto first = columns.begin(); first != columns.end();) {
            const std::int32_t top = y_of(first->second);
            const auto end = std::find_if(
                first, columns.end(), [&](const auto& each) { return y_of(each.second) != top; });
            bar({first->first, top, std::prev(end)->first + 1 - first->first, base - top + 1},
                Look::kLeader, "");
            first = end;
        }
    }

    void paint_lanes() {
        const std::vector<StoryLane> lanes = lanes_of(story_, run_.verdict, events_);
        if (lanes.empty()) return;
        const TimeAxis axis = time_axis();
        const std::int32_t top = y_;
        const std::int32_t bottom = top +
                                    static_cast<std::int32_t>(lanes.size()) * kStoryLanePitch +
                                    (plot_.points.empty() ? 0 : kPlotHeight);
        for (const std::int64_t time : axis.ticks()) {
            picture_.lines.push_back(
                {{axis.x(time), top - 2}, {axis.x(time), bottom}, {"#DADDE1", 6}});
            label({std::min(axis.x(time) - 27, kStoryWidth - 54), bottom, 54, 12},
                  {fmt::format("{:g} s", static_cast<double>(time) / 1e9), 8, FontWeight::kRegular,
                   kGreyText});
        }
        if (!events_.partition.empty()) {
            label({kStoryLeft, bottom, kStoryBarsLeft - kStoryLeft - 28, 12},
                  {events_.partition, 8, FontWeight::kRegular, kGreyText, Align::kLeft});
        }
        for (const StoryLane& lane : lanes) paint_lane(lane, axis);
        if (!plot_.points.empty()) paint_plot(axis);
        y_ = bottom + 12;
        if (const auto& fold = axis.fold()) {
            const std::int32_t left = axis.x(fold->first);
            bar({left + 2, top - 3, 6, bottom - top + 1}, Look::kDown, "");
            const auto length = sim::Duration::nanoseconds(fold->second - fold->first);
            label({std::min(left - 55, kStoryWidth - 120), y_, 120, 10},
                  {short_duration(length) + " not shown", 8, FontWeight::kRegular, kGreyText});
            y_ += 10;
        }
        y_ += 6;
    }

    void paint_lane(const StoryLane& lane, const TimeAxis& axis) {
        row_name(lane.name, kStoryBarHeight);
        // Compute the left edge of each step's number. Shift the numbers to the right so that they
        // do not overlap, and then back to the left if they would leave the picture.
        std::vector<std::int32_t> markers;
        for (const std::size_t step : lane.steps) {
            const std::int32_t wanted = axis.x(story_.steps[step].at_ns) - kMarkerSize / 2;
            markers.push_back(markers.empty() ? wanted
                                              : std::max(wanted, markers.back() + kMarkerSize));
        }
        for (std::int32_t i = static_cast<std::int32_t>(markers.size()), limit = kStoryRight;
             i-- > 0;) {
            std::int32_t& left = markers[static_cast<std::size_t>(i)];
            limit = left = std::min(left, limit - kMarkerSize);
        }
        std::vector<std::int32_t> obstacles = markers;
        if (axis.fold()) obstacles.push_back(axis.x(axis.fold()->first) - 3);
        std::ranges::sort(obstacles);
        for (const StoryLane::Span& span : lane.spans) {
            const std::int32_t left = axis.x(span.from);
            const std::int32_t right = std::min(axis.x(span.to), kStoryRight);
            if (right <= left) continue;
            bar({left, y_, std::max(right - left - 1, 1), kStoryBarHeight}, span.look, span.text);
            span_label(span, left, right, obstacles);
        }
        for (std::size_t i = 0; i < markers.size(); ++i) marker(markers[i], y_, lane.steps[i]);
        y_ += kStoryLanePitch;
    }

    /// Writes the span's text in the widest part of the span that has no marker, if the text fits.
    void span_label(const StoryLane::Span& span, std::int32_t left, std::int32_t right,
                    std::vector<std::int32_t> obstacles) {
        obstacles.push_back(right);
        Box widest{left, y_, 0, kStoryBarHeight};
        for (const std::int32_t each : obstacles) {
            const std::int32_t width = std::min(each, right) - left;
            if (width > widest.width) widest = {left, y_, width, kStoryBarHeight};
            left = std::max(left, each + kMarkerSize);
        }
        const std::string whole = clean(span.text);
        for (const std::string& text : {whole, whole.substr(0, whole.find(','))}) {
            if (width_of(text, 8, FontWeight::kRegular) + 4 > widest.width) continue;
            return label(widest, {text, 8, FontWeight::kRegular, ink_of(span.look)});
        }
    }

    void paint_steps() {
        constexpr std::int32_t kTextLeft = 100;
        for (std::size_t i = 0; i < story_.steps.size(); ++i) {
            marker(kStoryLeft, y_ - 1, i);
            label({kStoryLeft + kMarkerSize + 2, y_, kTextLeft - kStoryLeft - kMarkerSize - 9, 14},
                  {story_time(story_.steps[i].at_ns), 9, FontWeight::kRegular, kGreyText,
                   Align::kRight});
            paragraph(kTextLeft, {story_.steps[i].sentence, 10, FontWeight::kRegular, kInk}, 12);
            y_ += 4;
        }
        paragraph(kTextLeft, {story_.about_steps, 9, FontWeight::kRegular, kGreyText}, 2);
        // If the story has no steps, show what the clients saw instead.
        for (std::size_t i = 0; story_.steps.empty() && i < story_.clients.size() && i < 6; ++i)
            paragraph(kStoryLeft, {story_.clients[i], 10, FontWeight::kRegular, kInk}, 3);
    }

    void paint_panel(const StatePanel& panel) {
        if (panel.rows.empty()) return;
        picture_.lines.push_back({{kStoryLeft, y_ + 3}, {kStoryRight, y_ + 3}, {kLightGrey, 6}});
        y_ += 8;
        paragraph(kStoryLeft, {panel.title, 10, FontWeight::kBold, kInk}, 1);
        const std::int32_t pitch =
            (kStoryRight - kStoryBarsLeft + 8) / static_cast<std::int32_t>(panel.moments.size());
        for (std::int32_t left = kStoryBarsLeft; const std::string& caption : panel.moments) {
            label({left, y_, pitch - 8, 13},
                  {caption, 9, FontWeight::kRegular, kGreyText, Align::kLeft});
            left += pitch;
        }
        y_ += panel.moments.front().empty() ? 3 : 15;
        for (const StatePanel::Row& row : panel.rows) {
            const std::int32_t top = y_;
            std::int32_t bottom = top + kStoryLanePitch;
            row_name(row.name, kStoryLanePitch);
            if (row.period) paint_period(*row.period);
            for (std::int32_t left = kStoryBarsLeft; const StatePanel::Cell& cell : row.cells) {
                y_ = top;
                paint_cell(cell, left, pitch - 8);
                bottom = std::max(bottom, y_);
                left += pitch;
            }
            y_ = bottom + 3;
        }
    }

    void paint_period(checkers::TimeSpan period) {
        const TimeAxis axis = time_axis();
        const auto x_of = [&](sim::Instant at) {
            return std::min(axis.x((at - run_.verdict.time_zero).nanoseconds()), kStoryRight);
        };
        bar({x_of(period.from), y_ + 6, std::max(x_of(period.to) - x_of(period.from), 1), 12},
            Look::kWaiting, short_duration(period.length()));
    }

    void paint_cell(const StatePanel::Cell& cell, std::int32_t left, std::int32_t room) {
        constexpr std::int32_t kHeight = 22;
        const auto needed = [](const StatePanel::Chip& chip) {
            return 8 + std::max(width_of(clean(chip.text), 8, FontWeight::kBold),
                                width_of(clean(chip.detail), 7, FontWeight::kRegular));
        };
        std::int32_t x = left;
        for (const StatePanel::Chip& chip : cell.chips) {
            const std::int32_t width = std::min(needed(chip), room);
            if (x + width > left + room) {
                x = left;
                y_ += kHeight + 2;
            }
            bar({x, y_, width, kHeight}, chip.look, "");
            label({x, y_ + 1, width, chip.detail.empty() ? kHeight - 2 : 11},
                  {chip.text, 8, FontWeight::kBold, ink_of(chip.look)});
            label({x, y_ + 12, width, 9},
                  {chip.detail, 7, FontWeight::kRegular, ink_of(chip.look)});
            x += width + 2;
        }
        y_ += kHeight + 1;
        paragraph(left, {cell.note, 8, FontWeight::kRegular, kGreyText}, 3, left + room);
    }

    const RunSummary& run_;
    const StoryEvents events_;
    const Story story_;
    const BacklogPlot plot_ = backlog_plot_of(run_.verdict, events_);
    Picture picture_;
    std::int32_t y_ = 14;
};

}  // namespace

Picture story_picture(const RunSummary& run, const EventLog& log) {
    return StoryPainter(run, log).paint();
}

}  // namespace assize::reports
