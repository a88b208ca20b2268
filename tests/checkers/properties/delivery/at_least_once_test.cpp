#include "checkers/properties/delivery/at_least_once.h"

#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

// --- Histories that it accepts.

TEST(AtLeastOnce, without_an_acknowledgement_nothing_is_guaranteed) {
    Script script;
    script.send(0);
    script.batch(1, {0});
    script.give_up(1);
    script.final_read(0, 0, {});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "vacuous*");
}

TEST(AtLeastOnce, what_was_acknowledged_is_read_at_the_end) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 1}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).exposure.at("acknowledged"), 2);
}

TEST(AtLeastOnce, a_record_that_was_given_up_need_not_be_there) {
    Script script;
    script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    script.append(1, 2, 1);
    script.give_up(2);
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
}

TEST(AtLeastOnce, what_retention_took_is_exempt) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 1);
    script.delete_below(1);
    script.final_read(1, 2, {{1, 1}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).exposure.at("deleted_by_right"), 1);
}

TEST(AtLeastOnce, both_copies_that_a_retry_wrote_may_be_deleted) {
    Script script;
    script.send(0);
    script.batch(1, {0});
    script.write(1, 0);
    script.again(1);
    script.write(1, 1);
    script.ack(1, 1);
    script.read("consumer-1", {{0, 0}, {1, 0}});
    script.delete_below(2);
    script.final_read(2, 2, {});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).exposure.at("deleted_by_right"), 1);
}

TEST(AtLeastOnce, a_record_that_is_somewhere_else_than_was_told_is_there) {
    Script script;
    script.send(0);
    script.batch(1, {0});
    script.write(1, 0);
    script.ack(1, 7);
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
}

TEST(AtLeastOnce, a_consumer_has_a_claim_only_from_where_it_began) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 1);
    script.assign("consumer-1", 1);
    script.read("consumer-1", {{1, 1}});
    script.final_read(0, 2, {{0, 0}, {1, 1}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
}

TEST(AtLeastOnce, a_consumer_that_died_has_no_claim) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 1);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.die("consumer-1");
    script.final_read(0, 2, {{0, 0}, {1, 1}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
}

TEST(AtLeastOnce, a_consumer_may_leave_out_what_its_application_has_it_pass) {
    Script script;
    for (int i = 0; i < 4; ++i) script.whole(i, i);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.move_to("consumer-1", 3, model::PositionReason::kSeek);
    script.read("consumer-1", {{3, 3}});
    script.final_read(0, 4, {{0, 0}, {1, 1}, {2, 2}, {3, 3}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
}

TEST(AtLeastOnce, a_consumer_that_begins_with_the_latest_record_skips_nothing) {
    RunConfig setup = Script::usual();
    setup.consumers.front().from_earliest = false;
    Script script(setup);
    for (int i = 0; i < 4; ++i) script.whole(i, i);
    script.assign("consumer-1");
    script.move_to("consumer-1", 3);
    script.read("consumer-1", {{3, 3}});
    script.final_read(0, 4, {{0, 0}, {1, 1}, {2, 2}, {3, 3}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
}

// --- Histories that it rejects, or does not know what to say of.

TEST(AtLeastOnce, a_reset_of_the_position_to_the_latest_record_skips_those_before_it) {
    RunConfig setup = Script::usual();
    setup.consumers.front().from_earliest = false;
    Script script(setup);
    for (int i = 0; i < 4; ++i) script.whole(i, i);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.move_to("consumer-1", 3);
    script.read("consumer-1", {{3, 3}});
    script.final_read(0, 4, {{0, 0}, {1, 1}, {2, 2}, {3, 3}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*") << "offset 1 was in range";
    const PropertyVerdict& verdict = script.verdict(Property::kAtLeastOnce);
    EXPECT_EQ(verdict.cases, 2);
    EXPECT_EQ(verdict.summary,
              "consumer-1 skipped records of orders-0: its position 1 was out of range, and "
              "auto.offset.reset moved it to offset 3");
}

TEST(AtLeastOnce, a_reset_to_the_latest_record_is_a_known_cause_if_the_position_was_deleted) {
    RunConfig setup = Script::usual();
    setup.consumers.front().from_earliest = false;
    Script script(setup);
    for (int i = 0; i < 4; ++i) script.whole(i, i);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.delete_below(2, model::LogStartReason::kDeleteRecords);
    script.move_to("consumer-1", 3);
    script.read("consumer-1", {{3, 3}});
    script.final_read(2, 4, {{2, 2}, {3, 3}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated reset-to-latest");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).reason,
              "the position was out of range, and auto.offset.reset=latest goes to the end");
}

TEST(AtLeastOnce, an_acknowledged_record_that_the_final_read_passes_is_missing) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 1);
    script.whole(2, 2);
    script.final_read(0, 3, {{0, 0}, {2, 2}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
    const PropertyVerdict& verdict = script.verdict(Property::kAtLeastOnce);
    EXPECT_EQ(verdict.summary, "record producer-1/1 of orders-0 was acknowledged, but is missing");
    EXPECT_EQ(verdict.expected, "orders-0@1 = producer-1/1");
    EXPECT_EQ(verdict.observed, "reader-1 read on past orders-0@1, and was not given producer-1/1");
    EXPECT_EQ(verdict.witness.back().role, "reader-1 did not get it");
}

TEST(AtLeastOnce, a_record_that_a_new_leader_lacks_is_missing_and_the_witness_tells_how) {
    Script script;
    script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    script.append(1, 2, 1, 0);
    script.ack(2, 1);
    script.lead(2, 1, 1);
    script.truncate(1, 2, 1);
    script.final_read(0, 1, {{0, 0}});
    // Nobody decided that broker 2 is to lead: that is an unclean election.
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated unclean-leader-election");
    const PropertyVerdict& verdict = script.verdict(Property::kAtLeastOnce);
    EXPECT_EQ(verdict.reason,
              "broker-2 became the leader of orders-0 in epoch 1, although it was neither in the "
              "ISR nor in the ELR");
    ASSERT_EQ(verdict.witness.size(), 7u);
    EXPECT_EQ(verdict.witness[4].role, "broker 2 leads, without it");
    EXPECT_EQ(verdict.witness[5].role, "a replica drops producer-1/1");
    EXPECT_EQ(script.fate(1), state::SendFate::kLost);
}

TEST(AtLeastOnce, a_record_lost_with_acks_1_is_missing_but_was_not_guaranteed) {
    Script script(Script::with({.name = "producer-1", .acks = 1}));
    script.whole(0, 0);
    script.final_read(0, 0, {});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated");
}

TEST(AtLeastOnce, a_record_that_no_log_ever_had_is_missing) {
    Script script(Script::with({.name = "producer-1", .acks = 0}));
    script.send(0);
    script.batch(1, {0});
    script.ack(1, std::nullopt);
    script.final_read(0, 0, {});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).summary,
              "record producer-1/0 was acknowledged, but was never in a log");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).observed,
              "no leader ever wrote its batch; reader-1 read all of orders-0");
}

TEST(AtLeastOnce, a_running_consumer_has_to_be_given_what_it_passes) {
    Script script;
    for (int i = 0; i < 3; ++i) script.whole(i, i);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {2, 2}});
    script.final_read(0, 3, {{0, 0}, {1, 1}, {2, 2}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).summary,
              "consumer-1 never received record producer-1/1 of orders-0");
}

TEST(AtLeastOnce, a_later_unclean_election_does_not_explain_that_a_committed_record_was_passed) {
    RunConfig setup = Script::usual();
    setup.topics[0].unclean_leader_election = true;
    Script script(setup);
    script.lead(1, 0, 0);
    for (int i = 0; i < 3; ++i) script.whole(i, i);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {2, 2}});
    script.lead(2, 1, 0);
    script.lead(1, 2, 3);
    script.high_watermark(1, 3);
    script.final_read(0, 3, {{0, 0}, {1, 1}, {2, 2}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
}

TEST(AtLeastOnce, retention_below_a_record_does_not_exempt_it) {
    Script script;
    for (int i = 0; i < 3; ++i) script.whole(i, i);
    script.delete_below(1);
    script.final_read(1, 3, {{2, 2}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).cases, 1);
}

TEST(AtLeastOnce, without_a_final_read_the_result_is_undecided) {
    Script script;
    script.lead(1, 0, 0);
    script.whole(0, 0);
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "undecided*");
}

TEST(AtLeastOnce, without_a_final_read_the_logs_show_what_is_lost) {
    Script script;
    script.lead(1, 0, 0);
    script.whole(0, 0);
    script.truncate(1, 1, 0);
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
}

TEST(AtLeastOnce, of_a_consumer_that_is_behind_the_result_is_undecided) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 1);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.final_read(0, 2, {{0, 0}, {1, 1}});
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "undecided*");
    EXPECT_EQ(script.verdict(Property::kAtLeastOnce).summary,
              "consumer-1 had not reached the end of orders-0 when the run ended");
}

}  // namespace
}  // namespace assize::checkers
