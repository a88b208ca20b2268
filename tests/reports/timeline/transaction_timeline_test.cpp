#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "reports/drawing/layout.h"
#include "reports/drawing/svg.h"
#include "reports/timeline/make_timeline.h"
#include "reports/timeline/text.h"
#include "tests/reports/golden.h"
#include "tests/reports/sample_run.h"
#include "tests/reports/sample_transaction.h"

namespace assize::reports {

namespace {

Timeline torn_timeline(const TimelineOptions& options = {}) {
    return make_timelines(torn_events(), torn_run().verdict, options).front();
}

std::vector<std::string> heads_of(const Timeline& timeline) {
    std::vector<std::string> heads;
    for (const Timeline::Lane& lane : timeline.lanes) heads.push_back(lane.name);
    return heads;
}

TEST(TransactionTimeline, shows_how_a_late_request_tears_a_transaction) {
    const Timeline timeline = torn_timeline();
    expect_golden("timeline/golden/torn.txt", to_text(timeline, {.legend = true}));
    expect_golden("timeline/golden/torn.svg", to_svg(lay_out(timeline)));
}

TEST(TransactionTimeline, has_a_lane_for_the_coordinator_and_for_each_partition) {
    EXPECT_EQ(heads_of(torn_timeline()),
              (std::vector<std::string>{"producer-1", "transaction ledger", "orders-0",
                                        "payments-0", "reader-2"}));
}

TEST(TransactionTimeline, the_late_request_names_the_transaction_that_it_was_sent_for) {
    const Timeline timeline = torn_timeline();
    const auto late =
        std::ranges::find(timeline.arrows, Timeline::Fate::kDelayed, &Timeline::Arrow::fate);
    ASSERT_NE(late, timeline.arrows.end());
    EXPECT_EQ(late->label, "EndTxn of transaction 1");
    const auto mark = [&](std::size_t row, std::size_t lane) {
        const auto found = std::ranges::find_if(timeline.marks, [&](const Timeline::Mark& each) {
            return each.row == row && each.lane == lane;
        });
        return found == timeline.marks.end() ? "" : found->text;
    };
    EXPECT_EQ(mark(late->from_row, late->from_lane), "asks to commit");
    EXPECT_EQ(mark(late->to_row, late->to_lane), "decides to commit");
}

TEST(TransactionTimeline, a_story_about_records_alone_tells_nothing_of_transactions) {
    const Timeline timeline = torn_timeline({.subjects = {{"records", "orders-0", 12, 13}}});
    EXPECT_TRUE(timeline.periods.empty());
    EXPECT_EQ(std::ranges::count(heads_of(timeline), "transaction ledger"), 0);
}

TEST(TransactionTimeline, a_run_that_held_is_not_flooded_with_transactions) {
    const Timeline timeline = make_timelines(torn_events(), quiet_run().verdict).front();
    EXPECT_LT(timeline.rows.size(), 5u);
}

}  // namespace

}  // namespace assize::reports
