#include <gtest/gtest.h>

#include <algorithm>

#include "reports/drawing/layout.h"
#include "reports/drawing/svg.h"
#include "reports/timeline/make_timeline.h"
#include "reports/timeline/text.h"
#include "tests/model/text_equality.h"
#include "tests/reports/golden.h"
#include "tests/reports/sample_group.h"
#include "tests/reports/sample_run.h"

namespace assize::reports {

namespace {

using PeriodKind = Timeline::PeriodKind;

Timeline repeating_timeline(const TimelineOptions& options = {}) {
    return make_timelines(repeating_events(), repeating_run().verdict, options).front();
}

std::size_t lane_called(const Timeline& timeline, std::string_view name) {
    const auto lane = std::ranges::find(timeline.lanes, name, &Timeline::Lane::name);
    EXPECT_NE(lane, timeline.lanes.end()) << name;
    return static_cast<std::size_t>(lane - timeline.lanes.begin());
}

std::vector<std::string> periods_of_lane(const Timeline& timeline, std::string_view name) {
    std::vector<std::string> texts;
    for (const Timeline::Period& period : timeline.periods) {
        if (period.lane == lane_called(timeline, name)) texts.push_back(period.text);
    }
    return texts;
}

TEST(GroupTimeline, shows_the_cause_of_a_repeated_record) {
    const Timeline timeline = repeating_timeline();
    expect_golden("timeline/golden/repeating.txt", to_text(timeline, {.legend = true}));
    expect_golden("timeline/golden/repeating.svg", to_svg(lay_out(timeline)));
}

TEST(GroupTimeline, a_group_has_a_lane_with_its_generations_and_rebalances) {
    const Timeline timeline = repeating_timeline();
    EXPECT_EQ(timeline.lanes[lane_called(timeline, "group billing")].role, Timeline::Role::kGroup);
    EXPECT_EQ(periods_of_lane(timeline, "group billing"),
              (std::vector<std::string>{"generation 1", "rebalance, 1.0 s", "generation 2"}));
    EXPECT_EQ(timeline.lanes[lane_called(timeline, "group billing")].first, "generation 1");
}

TEST(GroupTimeline, consumers_show_the_partitions_that_they_have) {
    const Timeline timeline = repeating_timeline();
    EXPECT_EQ(periods_of_lane(timeline, "consumer-1"), std::vector<std::string>{"has orders-0"});
    EXPECT_EQ(periods_of_lane(timeline, "consumer-2"),
              (std::vector<std::string>{"has orders-1", "has orders-0,1"}));
}

TEST(GroupTimeline, a_later_page_begins_with_the_periods_of_its_first_row) {
    const auto pages =
        make_timelines(repeating_events(), repeating_run().verdict, {.all = true, .max_rows = 20});
    ASSERT_GT(pages.size(), 2u);
    const Timeline& last = pages.back();
    EXPECT_EQ(last.lanes[lane_called(last, "group billing")].first, "generation 2");
    EXPECT_EQ(last.lanes[lane_called(last, "consumer-1")].first, "");
}

TEST(GroupTimeline, a_run_that_held_shows_its_rebalances) {
    const Timeline timeline = make_timelines(repeating_events(), quiet_run().verdict).front();
    const auto rebalance =
        std::ranges::find(timeline.periods, PeriodKind::kRebalance, &Timeline::Period::kind);
    ASSERT_NE(rebalance, timeline.periods.end());
    EXPECT_TRUE(std::ranges::any_of(timeline.marks, [&](const Timeline::Mark& mark) {
        return mark.row == rebalance->from && mark.text == rebalance->text;
    }));
}

TEST(GroupTimeline, a_story_about_records_alone_tells_nothing_of_groups) {
    const Timeline timeline = repeating_timeline({.subjects = {{"records", "orders-0", 41, 42}}});
    EXPECT_TRUE(timeline.periods.empty());
}

}  // namespace

}  // namespace assize::reports
