#include "reports/timeline/text.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

#include "reports/timeline/canvas.h"
#include "reports/timeline/make_timeline.h"
#include "tests/reports/drawing/sample_timeline.h"
#include "tests/reports/golden.h"
#include "tests/reports/sample_events.h"
#include "tests/reports/sample_run.h"

namespace assize::reports {

namespace {

constexpr std::size_t kWidths[] = {40, 60, 80, 100, 140, 200};

Timeline losing_in_text() {
    return make_timelines(losing_events(), losing_run().verdict,
                          {.command = "assize timeline out/rolling_crash-41 --all"})
        .front();
}

std::vector<std::string> lines_of(const std::string& text) {
    std::istringstream stream(text);
    std::vector<std::string> lines;
    for (std::string line; std::getline(stream, line);) lines.push_back(line);
    return lines;
}

TEST(TimelineText, of_a_lost_record_tells_how_it_was_lost) {
    expect_golden("timeline/golden/losing.txt", to_text(losing_in_text(), {.legend = true}));
}

TEST(TimelineText, in_ascii_tells_the_same_story_as_in_unicode) {
    const std::string text = to_text(losing_in_text(), {.ascii = true, .legend = true});
    expect_golden("timeline/golden/losing_ascii.txt", text);
    EXPECT_TRUE(
        std::ranges::all_of(text, [](char c) { return c == '\n' || (c >= ' ' && c < 127); }));
}

TEST(TimelineText, in_little_room_abbreviates) {
    expect_golden("timeline/golden/losing_narrow.txt", to_text(losing_in_text(), {.width = 60}));
}

TEST(TimelineText, of_a_run_that_held_tells_of_its_faults) {
    expect_golden("timeline/golden/held.txt",
                  to_text(make_timelines(losing_events(), quiet_run().verdict).front()));
}

TEST(TimelineText, shows_what_became_of_each_kind_of_message) {
    expect_golden("timeline/golden/messages.txt", to_text(sample_timeline()));
}

TEST(TimelineText, of_a_page_says_which_it_is) {
    const std::vector<Timeline> pages =
        make_timelines(losing_events(), losing_run().verdict, {.max_rows = 2});
    ASSERT_GT(pages.size(), 1u);
    EXPECT_TRUE(to_text(pages[1]).starts_with(fmt::format("page 2 of {}: ", pages.size())));
}

TEST(TimelineText, keeps_to_its_width) {
    for (const std::size_t width : kWidths) {
        for (const Timeline& timeline : {losing_in_text(), sample_timeline()}) {
            const std::size_t least =
                std::max<std::size_t>(width, 17 + 5 * timeline.lanes.size() + 4);
            for (const std::string& line : lines_of(to_text(timeline, {.width = width}))) {
                if (line.starts_with("To see all events: ")) continue;  // It must stay one line.
                EXPECT_LE(columns(line), least) << line;
            }
        }
    }
}

TEST(TimelineText, mermaid_shows_the_same_events_as_text) {
    expect_golden("timeline/golden/losing.mmd", to_mermaid(losing_in_text()));
    expect_golden("timeline/golden/messages.mmd", to_mermaid(sample_timeline()));
}

}  // namespace

}  // namespace assize::reports
