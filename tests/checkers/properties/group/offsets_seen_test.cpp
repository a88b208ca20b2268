// Committed offsets as members see them, without any event of a coordinator.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/group/group_script.h"

namespace assize::checkers {
namespace {

class MembersOnly : public GroupScript {
public:
    explicit MembersOnly(bool is_classic = false) : GroupScript(setup(is_classic)) {
        take("consumer-1", 0, model::PositionReason::kReset);
    }

    void respond(std::int64_t offset, model::CommitOutcome outcome = model::CommitOutcome::kOk) {
        end_commit("consumer-1", begin_commit("consumer-1", offset), offset, outcome);
    }
    /// Returns the status of group.offsets-survive and of group.commit-monotonic.
    std::string after_takeover(std::int64_t position,
                               model::PositionReason reason = model::PositionReason::kCommitted) {
        give_back("consumer-1");
        take("consumer-2", position, reason);
        return status(Property::kOffsetsSurvive) + " " + status(Property::kCommitMonotonic);
    }
    using Script::pass;

private:
    static RunConfig setup(bool is_classic) {
        RunConfig made = members(CommitTime::kAfterProcessing);
        made.sees_nodes = false;
        made.cluster.offsets_retention = sim::Duration::seconds(60);
        for (ConsumerSetup& each : made.consumers) each.membership->is_classic = is_classic;
        return made;
    }
};

TEST(OffsetsSeen, the_next_owner_may_begin_at_the_last_commit_or_at_one_without_a_response) {
    for (const std::int64_t position : {4, 6}) {
        MembersOnly script;
        script.respond(4);
        script.respond(6, model::CommitOutcome::kUnknown);
        EXPECT_EQ(script.after_takeover(position), "held* held*");
    }
}

TEST(OffsetsSeen, an_older_acknowledged_offset_shows_a_loss) {
    MembersOnly script;
    script.respond(2);
    script.respond(4);
    EXPECT_EQ(script.after_takeover(2), "violated* held*");
}

TEST(OffsetsSeen, an_offset_that_nobody_committed_has_jumped) {
    MembersOnly script;
    script.respond(4);
    EXPECT_EQ(script.after_takeover(5), "violated* held*");
    EXPECT_THAT(script.verdict(Property::kOffsetsSurvive).summary,
                ::testing::EndsWith("jumped from 4 to 5"));
}

TEST(OffsetsSeen, an_older_offset_without_a_response_was_committed_late) {
    MembersOnly script;
    script.respond(2, model::CommitOutcome::kUnknown);
    script.respond(4);
    EXPECT_EQ(script.after_takeover(2), "held* violated*");
}

TEST(OffsetsSeen, an_offset_may_be_gone_only_after_its_retention) {
    for (const std::int64_t seconds : {59, 60}) {
        MembersOnly script;
        script.respond(4);
        script.pass(sim::Duration::seconds(seconds - 1));
        script.give_back("consumer-1");
        script.pass(sim::Duration::seconds(1));
        script.take("consumer-2", 0, model::PositionReason::kReset);
        EXPECT_EQ(script.status(Property::kOffsetsSurvive), seconds == 60 ? "held*" : "violated*");
    }
}

TEST(OffsetsSeen, an_old_offset_cannot_expire_if_the_partition_always_had_an_owner) {
    MembersOnly script;
    script.respond(4);
    script.pass(sim::Duration::seconds(100));
    script.take("consumer-2", 0, model::PositionReason::kReset);
    EXPECT_EQ(script.status(Property::kOffsetsSurvive), "violated*");
}

TEST(OffsetsSeen, a_classic_group_keeps_an_old_offset_while_the_partition_has_an_owner) {
    for (const bool has_owner : {true, false}) {
        MembersOnly script(true);
        script.respond(4);
        if (has_owner) script.pass(sim::Duration::seconds(100));
        script.give_back("consumer-1");
        if (!has_owner) script.pass(sim::Duration::seconds(100));
        script.take("consumer-2", 0, model::PositionReason::kReset);
        EXPECT_EQ(script.status(Property::kOffsetsSurvive), has_owner ? "violated*" : "held*");
    }
}

}  // namespace
}  // namespace assize::checkers
