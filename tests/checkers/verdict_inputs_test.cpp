#include "checkers/verdict_inputs.h"

#include <gmock/gmock.h>

#include "checkers/core/property_table.h"
#include "checkers/share/share_groups.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

/// Real nodes have acknowledged six records, and the final read misses the last two.
class MissingOnRealNodes : public testing::Test {
protected:
    MissingOnRealNodes() {
        for (std::int64_t i = 0; i < 6; ++i) script.whole(i, i);
        script.final_read(0, 6, {{0, 0}, {1, 1}, {2, 2}, {3, 3}});
    }
    static RunConfig without_nodes() {
        RunConfig setup = Script::usual();
        setup.sees_nodes = false;
        return setup;
    }

    Script script{without_nodes()};
};

TEST_F(MissingOnRealNodes, records_in_the_files_of_a_possible_leader_are_not_lost) {
    for (const std::uint32_t send : {4U, 5U})
        script.judge().on_found_in_files({0, send}, "on broker-2");
    const Verdict& verdict = script.finish();
    EXPECT_EQ(verdict.result, Result::kUndecided);
    EXPECT_EQ(verdict.run_impact.lost, 0);
    EXPECT_TRUE(verdict.run_impact.impacts.empty());
    EXPECT_TRUE(verdict.run_impact.topics.empty());
    EXPECT_THAT(verdict.leading()->summary, testing::HasSubstr("on broker-2"));
}

TEST_F(MissingOnRealNodes, a_refuted_loss_does_not_hide_a_real_one) {
    script.judge().on_found_in_files({0, 4}, "on broker-2");
    const Verdict& verdict = script.finish();
    EXPECT_EQ(verdict.result, Result::kViolated);
    EXPECT_EQ(verdict.run_impact.impacts.at(0).records, 1);
    EXPECT_THAT(verdict.leading()->summary, testing::HasSubstr("producer-1/5"));
}

TEST_F(MissingOnRealNodes, a_share_group_has_each_record_in_one_class) {
    using enum share::Acknowledgement;
    const sim::EventId early(1), late(2);
    share::ShareGroupHistory history;
    for (std::int64_t i = 0; i < 4; ++i) history.log.insert({{"orders-0", i}, {early, late}});
    history.groups["queue"] = {.topics = {"orders"},
                               .began = late,
                               .deliveries = {{{"orders-0", 1}, 1, late, kAccept},
                                              {{"orders-0", 1}, 2, late, kAccept, late},
                                              {{"orders-0", 2}, 5, late, kRelease, late}}};
    const Verdict& verdict =
        script.finish({}, {.readers = accounts_of(history, script.judge().run_state())});
    // Processed, before the start, skipped, lost, deleted, aborted, pending and unchecked.
    EXPECT_THAT(verdict.readers.back().records, testing::ElementsAre(1, 1, 1, 2, 0, 0, 1, 0));
    EXPECT_EQ(verdict.readers.back().repeated, 1);
    EXPECT_EQ(verdict.run_impact.skipped, 1);
}

}  // namespace
}  // namespace assize::checkers
