#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/group/group_script.h"

namespace assize::checkers {
namespace {

using HandoverEnd = void (*)(GroupScript&);

/// consumer-1 processes three records and has committed the first. After `end`, consumer-2 goes on
/// at `position`.
std::string handover_after(HandoverEnd end, std::int64_t position,
                           RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing)) {
    GroupScript script(std::move(setup));
    script.write(4);
    script.take("consumer-1", 0, model::PositionReason::kReset);
    script.work("consumer-1", 0, 1);
    script.commit("consumer-1", 1);
    script.work("consumer-1", 1, 3);
    end(script);
    script.take("consumer-2", position);
    script.work("consumer-2", position, 4);
    EXPECT_EQ(script.end(4).repeated, 3 - position);
    return script.status(Property::kOrderlyHandover);
}

void give_back_at_once(GroupScript& script) {
    script.give_back("consumer-1");
}

template <std::int64_t kOffset, model::CommitOutcome kOutcome = model::CommitOutcome::kOk>
void commit_and_give_back(GroupScript& script) {
    const bool is_ok = kOutcome == model::CommitOutcome::kOk;
    const std::int64_t number = script.begin_commit("consumer-1", kOffset);
    if (is_ok) script.write_offset(kOffset, 1);
    script.end_commit("consumer-1", number, kOffset, kOutcome, is_ok ? "" : "REQUEST_TIMED_OUT");
    script.give_back("consumer-1");
}

// --- Histories that it accepts.

TEST(Handover, a_member_commits_all_before_it_gives_its_partition_back) {
    EXPECT_EQ(handover_after(commit_and_give_back<3>, 3), "held*");
}

TEST(Handover, records_may_be_repeated_if_the_last_commit_fails) {
    EXPECT_EQ(handover_after(commit_and_give_back<3, model::CommitOutcome::kFail>, 1), "held*");
    EXPECT_EQ(handover_after(commit_and_give_back<3, model::CommitOutcome::kUnknown>, 1), "held*");
}

TEST(Handover, a_member_that_crashes_or_loses_its_partition_hands_nothing_over) {
    EXPECT_EQ(handover_after([](GroupScript& script) { script.die("consumer-1"); }, 1), "vacuous*");
    EXPECT_EQ(handover_after([](GroupScript& script) { script.lose("consumer-1"); }, 1),
              "vacuous*");
}

TEST(Handover, a_member_that_was_removed_may_give_its_partition_back_too_late) {
    GroupScript script;
    script.write(2);
    script.take("consumer-1", 0, model::PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.take("consumer-2", 0, model::PositionReason::kReset);
    script.give_back("consumer-1");
    script.work("consumer-2", 0, 2);
    EXPECT_EQ(script.end(2).repeated, 2);
    EXPECT_EQ(script.status(Property::kOrderlyHandover), "held*");
}

// --- Histories that it rejects.

TEST(Handover, rejects_a_member_that_does_not_commit_all_that_it_has_processed) {
    EXPECT_EQ(handover_after(give_back_at_once, 1), "violated*");
    EXPECT_EQ(handover_after(commit_and_give_back<2>, 2), "violated*");
    EXPECT_EQ(handover_after(give_back_at_once, 1, GroupScript::members(CommitTime::kAutomatic)),
              "violated*");
}

TEST(Handover, is_not_guaranteed_to_an_application_that_processes_while_it_polls) {
    EXPECT_EQ(
        handover_after(give_back_at_once, 1, GroupScript::members(CommitTime::kAutomatic, false)),
        "violated");
}

}  // namespace
}  // namespace assize::checkers
