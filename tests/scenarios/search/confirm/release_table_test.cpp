#include "scenarios/search/confirm/release_table.h"

#include <gtest/gtest.h>

namespace assize::scenarios::confirm {
namespace {

using enum KafkaRun::Ending;
using Result = ReleaseTable::Result;

KafkaRun attempt_with(KafkaRun::Ending ending, std::int64_t replicas) {
    return {.name = "attempt",
            .ending = ending,
            .summary = "summary",
            .hints = {"fault 2 never fired"},
            .states = {{0, {{"orders", replicas, 1, true}}}}};
}

ReleaseTable table_of(const std::vector<std::vector<KafkaRun>>& attempts) {
    std::vector<ReleaseRuns> releases;
    for (const auto& each : attempts) releases.push_back({"4.4.0", "folder", each});
    return {{}, releases, attempt_with(kShown, 5).states, ""};
}

TEST(ReleaseTable, a_guarantee_holds_only_in_the_state_that_another_release_failed_in) {
    const ReleaseTable table = table_of({{attempt_with(kMissed, 4)},
                                         {attempt_with(kMissed, 4), attempt_with(kShown, 3)},
                                         {attempt_with(kMissed, 4), attempt_with(kMissed, 3)},
                                         {attempt_with(kIdle, 3)}});
    EXPECT_EQ(
        sim::collect<Result>(table.rows(), &ReleaseTable::Row::result),
        (std::vector{Result::kNotReached, Result::kShown, Result::kHeld, Result::kNotReached}));
    EXPECT_EQ(table.rows()[0].detail,
              "when fault 1 began, no partition of orders had 3 replicas, 1 in sync, and a leader");
    EXPECT_EQ(table.rows()[2].detail, "1 of 2 attempts reached the state; summary");
    EXPECT_EQ(table.rows()[3].detail, "fault 2 never fired");
    EXPECT_EQ(table.exit_code(), ExitCode::kHeld);
}

TEST(ReleaseTable, the_original_run_has_the_state_if_no_release_fails) {
    const ReleaseTable table = table_of({{attempt_with(kMissed, 5)}, {attempt_with(kMissed, 3)}});
    EXPECT_EQ(table.rows()[0].result, Result::kHeld);
    EXPECT_EQ(table.rows()[1].result, Result::kNotReached);
    EXPECT_EQ(table.exit_code(), ExitCode::kViolated);
}

TEST(ReleaseTable, a_guarantee_that_is_undecided_or_violated_in_another_way_has_not_held) {
    KafkaRun violated = attempt_with(kMissed, 5), undecided = violated;
    violated.is_violated = undecided.is_undecided = true;
    const ReleaseTable table = table_of({{attempt_with(kMissed, 5), violated}, {undecided}});
    EXPECT_EQ(table.rows()[0].result, Result::kOtherViolation);
    EXPECT_EQ(table.rows()[1].result, Result::kNoVerdict);
}

TEST(ReleaseTable, a_release_without_a_verdict_leaves_it_undecided) {
    const KafkaRun shown = attempt_with(kShown, 3);
    EXPECT_EQ(table_of({{shown}, {attempt_with(kNoVerdict, 3)}}).exit_code(), ExitCode::kUndecided);
    EXPECT_EQ(table_of({{shown}, {}}).exit_code(), ExitCode::kUndecided);
}

}  // namespace
}  // namespace assize::scenarios::confirm
