#include "checkers/properties/delivery/acked_survives.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "checkers/properties/ledger_property.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::string respond(ScriptedTrial& trial) {
    return trial.status(Property::kAckedSurvives);
}

std::vector<std::uint64_t> events_of(const PropertyVerdict& verdict) {
    std::vector<std::uint64_t> events;
    for (const WitnessStep& step : verdict.witness) events.push_back(step.event.value());
    return events;
}

/// A trial with records 0, 1 and 2 acknowledged.
class AckedSurvivesTest : public testing::Test {
protected:
    AckedSurvivesTest() {
        trial.begin();
        for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    }
    ScriptedTrial trial;
};

// --- What it accepts.

TEST_F(AckedSurvivesTest, all_that_was_acknowledged_is_read) {
    trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "held*");
    const auto verdict = trial.about(Property::kAckedSurvives);
    EXPECT_EQ(verdict.exposure.at("acknowledged"), 3);
    EXPECT_EQ(verdict.exposure.at("survived"), 3);
    EXPECT_EQ(verdict.cases, 0);
}

TEST_F(AckedSurvivesTest, more_than_was_acknowledged_may_be_read) {
    trial.invoke(3);
    trial.append(1, 3, 0);
    trial.end_send(3, std::nullopt, model::SendOutcome::kInfo, "REQUEST_TIMED_OUT");
    trial.read({0, 1, 2, 3}, 4);
    EXPECT_EQ(respond(trial), "held*");
}

TEST_F(AckedSurvivesTest, what_failed_or_is_open_may_be_lost) {
    trial.invoke(3);
    trial.end_send(3, std::nullopt, model::SendOutcome::kFail, "NOT_ENOUGH_REPLICAS");
    trial.invoke(4);
    trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "held*");
}

TEST_F(AckedSurvivesTest, retention_may_take_the_first_ones) {
    trial.delete_below(2, model::LogStartReason::kRetention);
    trial.read({2}, 3, 2);
    EXPECT_EQ(respond(trial), "held*");
    EXPECT_EQ(trial.about(Property::kAckedSurvives).exposure.at("deleted"), 2);
}

TEST_F(AckedSurvivesTest, delete_records_may_remove_acknowledged_records) {
    trial.delete_below(3, model::LogStartReason::kDeleteRecords);
    trial.read({}, 3, 3);
    EXPECT_EQ(respond(trial), "held*");
}

TEST_F(AckedSurvivesTest, the_highest_deletion_that_was_due_counts_and_only_in_its_partition) {
    for (std::int64_t n = 3; n < 10; ++n) trial.write(n);
    trial.invoke(10);
    trial.end_send(10, 0, model::SendOutcome::kOk, "", "producer-1", "orders-1");
    trial.delete_below(5, model::LogStartReason::kRetention);
    trial.delete_below(3, model::LogStartReason::kDeleteRecords);
    trial.delete_below(9, model::LogStartReason::kLeader);
    EXPECT_EQ(trial.about(Property::kAckedSurvives).exposure.at("deleted"), 5);
}

TEST_F(AckedSurvivesTest, deleting_a_topic_may_remove_acknowledged_records) {
    trial.tell("broker-3", model::TopicDeleted{.controller = 3,
                                               .epoch = 1,
                                               .offset = 9,
                                               .topic = "orders",
                                               .topic_id = ScriptedTrial::kTopicId});
    trial.read({}, 0);
    EXPECT_EQ(respond(trial), "vacuous*");
}

TEST_F(AckedSurvivesTest, acknowledged_records_may_outlive_their_leader) {
    trial.crash("broker-1");
    trial.elect(2, 1, {2, 3});
    trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "held*");
}

TEST_F(AckedSurvivesTest, without_acknowledgement_there_is_nothing_to_keep) {
    ScriptedTrial silent;
    silent.begin();
    silent.read({}, 0);
    EXPECT_EQ(respond(silent), "vacuous*");
}

// --- What it rejects.

TEST_F(AckedSurvivesTest, rejects_a_record_that_is_missing_at_the_end) {
    const sim::EventId missed = trial.read({0, 1}, 2);
    EXPECT_EQ(respond(trial), "violated*");
    const auto verdict = trial.about(Property::kAckedSurvives);
    EXPECT_EQ(verdict.summary, "record producer-1/2 of orders-0 was acknowledged and then lost");
    EXPECT_EQ(verdict.expected,
              "orders-0@2 = producer-1/2, readable from 0.000 ms on (acks=all, "
              "min.insync.replicas=2)");
    EXPECT_EQ(verdict.observed, "reader-1 read orders-0 from 0 up to 2: nothing at 2");
    EXPECT_EQ(verdict.witness.back().event, missed);
    EXPECT_EQ(verdict.witness.back().role, "violated here");
    EXPECT_THAT(verdict.subjects, ElementsAre(SubjectRange{"records", "orders-0", 2, 3},
                                              SubjectRange{"send", "producer-1", 2, 3}));
}

TEST_F(AckedSurvivesTest, rejects_a_record_that_is_missing_in_the_middle) {
    trial.read({0, 2}, 3);
    EXPECT_EQ(respond(trial), "violated*");
    EXPECT_EQ(trial.about(Property::kAckedSurvives).cases, 1);
}

TEST_F(AckedSurvivesTest, rejects_a_record_that_is_replaced_by_another) {
    trial.deliver("reader-1", 1, "producer-2/7");
    trial.read({0, 2}, 3);
    EXPECT_EQ(respond(trial), "violated*");
    EXPECT_EQ(trial.about(Property::kAckedSurvives).observed,
              "reader-1 read producer-2/7 at orders-0@1");
}

TEST_F(AckedSurvivesTest, rejects_a_record_that_is_at_another_offset) {
    trial.deliver("reader-1", 1, ScriptedTrial::value_of(2));
    trial.deliver("reader-1", 2, ScriptedTrial::value_of(1));
    trial.read({0}, 3);
    EXPECT_EQ(trial.about(Property::kAckedSurvives).cases, 2);
}

TEST_F(AckedSurvivesTest, rejects_a_log_start_that_nobody_moved) {
    trial.read({2}, 3, 2);
    EXPECT_EQ(respond(trial), "violated*");
    EXPECT_EQ(trial.about(Property::kAckedSurvives).observed,
              "reader-1 read orders-0 from 2 up to 3: nothing at 0");
}

TEST_F(AckedSurvivesTest, rejects_a_loss_of_more_than_retention_deleted) {
    trial.delete_below(1, model::LogStartReason::kRetention);
    trial.read({2}, 3, 2);
    EXPECT_EQ(respond(trial), "violated*");
}

TEST_F(AckedSurvivesTest, a_log_start_that_a_follower_adopts_is_no_exemption) {
    trial.delete_below(3, model::LogStartReason::kLeader);
    trial.read({}, 3, 3);
    EXPECT_EQ(respond(trial), "violated*");
}

/// A clean election of one in sync who lacks a record is nobody's right.
TEST_F(AckedSurvivesTest, rejects_an_election_that_drops_a_record) {
    trial.invoke(3);
    const auto written = trial.append(1, 3, 0);
    trial.copy(3, 3, 0);
    trial.high_watermark(1, 4);  // Though broker-2 lacks it.
    const auto script = trial.end_send(3, 3);
    trial.crash("broker-1");
    const auto elected = trial.elect(2, 1, {2, 3});
    const auto dropped = trial.truncate(3, 3);
    const auto missed = trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "violated*");
    const auto verdict = trial.about(Property::kAckedSurvives);
    EXPECT_THAT(events_of(verdict),
                ElementsAre(written.value(), script.value() - 1, script.value(), script.value() + 1,
                            elected.value(), dropped.value(), missed.value()));
    EXPECT_EQ(verdict.witness[1].role, "first violation: replication.high-watermark");
    EXPECT_EQ(verdict.witness[2].role, "the promise");
    EXPECT_EQ(verdict.witness[3].role, "broker-1 crashed");
    EXPECT_EQ(verdict.witness[4].role, "broker-2 leads in epoch 1 without it");
    EXPECT_EQ(verdict.witness[5].role, "broker-3 truncates 4 -> 3: drops it");
}

/// A known cause explains only a loss that follows it, so the time of the loss matters.
TEST(RemovalOfRecord, is_the_deletion_only_if_a_later_leader_brought_the_record_back) {
    for (const bool comes_back : {true, false}) {
        ScriptedTrial trial;
        trial.begin();
        trial.write_one(0);
        trial.elect(2, 1, {2});
        if (comes_back) trial.elect(1, 2, {1});
        trial.high_watermark(1, 1);
        trial.delete_below(1, model::LogStartReason::kDeleteRecords);
        trial.finish();
        const state::Ledger& ledger = trial.judge().run_state().ledger();
        const std::uint32_t number = ledger.find_partition("orders-0");
        const state::WrittenBatches::Partition& log = ledger.logs().at(number);
        EXPECT_EQ(removal_of(ledger, {.partition = number, .offset = 0, .written = 0}),
                  comes_back ? log.deletion_of(0)->event : log.leaderships().back().event);
    }
}

// --- What is lost, and was not promised.

TEST_F(AckedSurvivesTest, acks_one_guarantees_nothing) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].acks = 1;
    ScriptedTrial loose(setup);
    loose.begin();
    loose.write_one(0);
    loose.crash("broker-1");
    loose.elect(2, 1, {2, 3});
    loose.read({}, 0);
    EXPECT_EQ(respond(loose), "violated");
    EXPECT_THAT(loose.about(Property::kAckedSurvives).reason, HasSubstr("acks=1"));
    EXPECT_EQ(loose.finish().result, Result::kViolated);
}

TEST_F(AckedSurvivesTest, the_loss_of_a_guaranteed_record_comes_first) {
    trial.write_one(3);
    trial.read({0, 2}, 3);
    EXPECT_EQ(respond(trial), "violated*");
    const auto verdict = trial.about(Property::kAckedSurvives);
    EXPECT_THAT(verdict.summary, HasSubstr("producer-1/1 "));
    EXPECT_EQ(verdict.exposure.at("lost"), 2);
}

TEST_F(AckedSurvivesTest, an_unclean_election_that_nobody_allowed_is_no_exemption) {
    trial.invoke(3);
    trial.append(1, 3, 0);
    trial.high_watermark(1, 4);
    trial.end_send(3, 3);
    trial.decide({.leader = 2, .leader_epoch = 1, .isr = {2}, .unclean = true});
    trial.lead(2, 1, {2});
    trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "violated*");
}

/// The same topic, with unclean elections.
class UncleanTest : public testing::Test {
protected:
    UncleanTest() {
        trial.begin();
        for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    }
    static RunConfig setup() {
        RunConfig setup = ScriptedTrial::usual();
        setup.topics[0].unclean_leader_election = true;
        return setup;
    }
    ScriptedTrial trial{setup()};
};

TEST_F(UncleanTest, an_unclean_election_voids_the_guarantee) {
    trial.decide({.isr = {1}});
    trial.lead(1, 1, {1});
    trial.write(3, 1, 1, {1});
    trial.crash("broker-1");
    trial.decide({.leader = 2, .leader_epoch = 2, .isr = {2}, .unclean = true});
    const auto elected = trial.lead(2, 2, {2});
    trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "violated unclean-leader-election");
    const auto verdict = trial.about(Property::kAckedSurvives);
    EXPECT_EQ(verdict.reason,
              "broker-2 became the leader of orders-0 in epoch 2, although it was neither in the "
              "ISR nor in the ELR");
    EXPECT_EQ(verdict.witness.front().role, "ISR [1 2 3] -> [1]");
    ASSERT_EQ(verdict.witness.size(), 6u);
    EXPECT_EQ(verdict.witness[4].event, elected);
    EXPECT_EQ(verdict.witness[4].role, "broker-2 leads in epoch 2 without it: UNCLEAN");
}

TEST_F(UncleanTest, an_unclean_election_does_not_exempt_what_came_after_it) {
    trial.decide({.leader = 2, .leader_epoch = 1, .isr = {2}, .unclean = true});
    trial.lead(2, 1, {2});
    trial.decide({.leader = 2, .leader_epoch = 1, .isr = {1, 2, 3}});
    trial.lead(2, 2);
    trial.write(3, 2, 2);
    trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "violated*");
}

TEST_F(AckedSurvivesTest, the_last_isr_member_may_lose_records_in_a_power_loss) {
    trial.decide({.isr = {1}});
    trial.lose_power("broker-1");
    trial.start("broker-1");
    trial.load(1, 1);
    trial.elect(1, 1, {1});
    trial.truncate(2, 1);
    trial.truncate(3, 1);
    trial.read({0}, 1);
    EXPECT_EQ(respond(trial), "violated all-replicas-lose-data");
    EXPECT_EQ(trial.about(Property::kAckedSurvives).reason,
              "broker-1 became the leader of orders-0 in epoch 1 after faults had destroyed "
              "records on all electable replicas: broker-1 lost power");
}

TEST_F(AckedSurvivesTest, a_loss_dates_from_the_election_after_which_no_leader_had_the_record) {
    trial.elect(2, 1);
    trial.lose_from(2, 1);
    trial.decide({.leader = 1, .leader_epoch = 2, .isr = {1}});
    trial.lead(2, 1);  // Its epoch is over, so this removes nothing.
    trial.lead(1, 2, {1});
    trial.lose_from(1, 1);
    trial.elect(1, 3, {1});
    trial.read({0}, 1);
    EXPECT_EQ(respond(trial), "violated all-replicas-lose-data");
}

TEST_F(AckedSurvivesTest, a_power_loss_of_one_of_two_isr_members_allows_no_loss) {
    trial.decide({.isr = {1, 2}});
    trial.lose_power("broker-1");
    trial.start("broker-1");
    trial.load(1, 1);
    trial.elect(1, 1, {1, 2});
    trial.read({0}, 1);
    EXPECT_EQ(respond(trial), "violated*");
}

TEST_F(AckedSurvivesTest, an_eligible_leader_replica_counts_as_in_sync) {
    trial.decide({.isr = {1}, .elr = {2}});
    trial.lose_power("broker-1");
    trial.start("broker-1");
    trial.load(1, 1);
    trial.decide({.leader = 1, .leader_epoch = 1, .isr = {1}, .elr = {2}});
    trial.lead(1, 1, {1});
    trial.read({0}, 1);
    EXPECT_EQ(respond(trial), "violated*");
}

// --- What cannot be told.

TEST_F(AckedSurvivesTest, without_a_final_read_the_result_is_undecided) {
    EXPECT_EQ(respond(trial), "undecided*");
    EXPECT_THAT(trial.about(Property::kAckedSurvives).summary,
                HasSubstr("3 acknowledged records could not be checked: orders-0"));
}

TEST_F(AckedSurvivesTest, a_partition_that_was_not_read_leaves_the_result_undecided) {
    trial.invoke(3);
    trial.end_send(3, 0, model::SendOutcome::kOk, "", "producer-1", "orders-1");
    trial.read({0, 1, 2}, 3);
    EXPECT_EQ(respond(trial), "undecided*");
    EXPECT_THAT(trial.about(Property::kAckedSurvives).summary, HasSubstr("orders-1"));
}

TEST_F(AckedSurvivesTest, a_loss_is_certain_whatever_was_not_read) {
    trial.invoke(3);
    trial.end_send(3, 0, model::SendOutcome::kOk, "", "producer-1", "orders-1");
    trial.read({0, 1}, 3);
    EXPECT_EQ(respond(trial), "violated*");
}

}  // namespace
}  // namespace assize::checkers
