#include "checkers/invariants/replication/loss_oracle.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "sim/disk/events.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using testing::ElementsAre;

/// Records 0 to 2 are committed in epoch 0, and on all three brokers.
class LossOracleTest : public testing::Test {
protected:
    explicit LossOracleTest(RunConfig setup = ScriptedTrial::usual()) : trial(std::move(setup)) {
        trial.begin();
        for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    }
    const std::vector<Loss>& losses() { return trial.judge().white_box().losses().losses(); }
    std::vector<Loss::Cause> causes() {
        std::vector<Loss::Cause> all;
        for (const Loss& loss : losses()) all.push_back(loss.cause);
        return all;
    }

    ScriptedTrial trial;
};

TEST_F(LossOracleTest, a_leader_that_has_all_loses_nothing) {
    trial.elect(2, 1, {2, 3});
    EXPECT_TRUE(losses().empty());
}

TEST_F(LossOracleTest, what_is_not_committed_may_go_without_a_word) {
    trial.append(1, 3, 0);
    trial.elect(2, 1, {2, 3});
    EXPECT_TRUE(losses().empty());
}

TEST_F(LossOracleTest, a_loss_is_from_the_first_record_that_is_missing_to_what_was_committed) {
    trial.truncate(2, 1);
    const auto elected = trial.elect(2, 1, {2, 3});
    ASSERT_EQ(losses().size(), 1u);
    EXPECT_EQ(losses()[0].partition, "orders-0");
    EXPECT_EQ(losses()[0].begin, 1);
    EXPECT_EQ(losses()[0].end, 3);
    EXPECT_EQ(losses()[0].leader, 2);
    EXPECT_EQ(losses()[0].leader_epoch, 1);
    EXPECT_EQ(losses()[0].elected_at, elected);
    EXPECT_EQ(losses()[0].cause, Loss::Cause::kNone);
}

TEST_F(LossOracleTest, what_is_gone_is_committed_no_more) {
    trial.truncate(2, 1);
    trial.elect(2, 1, {2, 3});
    trial.elect(3, 2, {2, 3});
    trial.truncate(3, 1);
    trial.elect(2, 3, {2, 3});
    EXPECT_EQ(losses().size(), 1u);
}

// --- O2: all who may be elected have lost something.

TEST_F(LossOracleTest, when_all_in_sync_lost_power_the_loss_is_legal) {
    for (const std::int32_t broker : {1, 2, 3}) trial.lose_from(broker, 1);
    trial.elect(2, 1);
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost));
    EXPECT_EQ(losses()[0].because.size(), 3u);
}

TEST_F(LossOracleTest, a_loss_is_illegal_if_one_isr_member_kept_its_power) {
    for (const std::int32_t broker : {1, 2}) trial.lose_from(broker, 1);
    trial.elect(2, 1);
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

TEST_F(LossOracleTest, a_replica_that_only_crashed_lost_nothing) {
    for (const std::int32_t broker : {1, 2}) trial.lose_from(broker, 1);
    trial.crash("broker-3");
    trial.start("broker-3");
    trial.load(3, 3);
    trial.elect(2, 1);
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

TEST_F(LossOracleTest, a_replica_fenced_earlier_does_not_count_as_a_survivor) {
    trial.decide({.isr = {1, 2}});
    for (const std::int32_t broker : {1, 2}) trial.lose_from(broker, 1);
    trial.elect(2, 1, {1, 2});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost));
}

TEST_F(LossOracleTest, an_eligible_leader_replica_counts_as_a_survivor) {
    trial.decide({.isr = {1}, .elr = {3}});
    for (const std::int32_t broker : {1, 2}) trial.lose_from(broker, 1);
    trial.decide({.leader = 1, .leader_epoch = 1, .isr = {1}, .elr = {3}});
    trial.lead(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

TEST_F(LossOracleTest, the_last_intact_replica_may_be_fenced) {
    for (const std::int32_t broker : {1, 2}) trial.lose_from(broker, 1);
    trial.crash("broker-3");
    trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {1, 2}});
    trial.elect(2, 2, {1, 2});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost));
}

TEST_F(LossOracleTest, a_disk_that_is_wiped_is_lost) {
    trial.decide({.isr = {1}});
    trial.wipe("broker-1");
    trial.start("broker-1");
    trial.tell(
        "broker-1",
        model::LogCreated{
            .broker = 1, .topic_id = ScriptedTrial::kTopicId, .log_start = 0, .path = "orders-0"});
    trial.elect(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost));
}

TEST_F(LossOracleTest, a_log_that_is_shorter_without_a_fault_allows_nothing) {
    trial.decide({.isr = {1}});
    trial.crash("broker-1");
    trial.start("broker-1");
    trial.load(1, 1);
    trial.elect(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
    EXPECT_EQ(losses()[0].begin, 1);
}

TEST_F(LossOracleTest, a_log_that_is_recreated_without_a_fault_allows_nothing) {
    trial.decide({.isr = {1}});
    trial.crash("broker-1");
    trial.start("broker-1");
    trial.tell(
        "broker-1",
        model::LogCreated{
            .broker = 1, .topic_id = ScriptedTrial::kTopicId, .log_start = 0, .path = "orders-0"});
    trial.elect(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

TEST_F(LossOracleTest, a_power_failure_takes_only_what_was_not_synced) {
    trial.decide({.isr = {1}});
    trial.flush(1, 2);
    trial.lose_from(1, 1);
    trial.elect(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost, Loss::Cause::kNone));
    EXPECT_EQ(losses()[0].begin, 2);
    EXPECT_EQ(losses()[0].end, 3);
    EXPECT_EQ(losses()[1].begin, 1);
    EXPECT_EQ(losses()[1].end, 2);
}

TEST_F(LossOracleTest, a_later_fault_takes_more_from_the_same_log) {
    trial.decide({.isr = {1}});
    trial.flush(1, 2);
    trial.lose_power("broker-1");
    trial.wipe("broker-1");
    trial.start("broker-1");
    trial.tell(
        "broker-1",
        model::LogCreated{
            .broker = 1, .topic_id = ScriptedTrial::kTopicId, .log_start = 0, .path = "orders-0"});
    trial.elect(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost));
    EXPECT_EQ(losses()[0].begin, 0);
}

TEST_F(LossOracleTest, when_all_lost_their_disks_records_are_gone_though_nobody_is_elected) {
    const LossOracle& oracle = trial.judge().white_box().losses();
    trial.decide({.isr = {1}});
    EXPECT_EQ(oracle.may_be_gone_from("orders-0"), std::nullopt);
    EXPECT_EQ(trial.caveats_of_loss(1), "");
    trial.wipe("broker-1");
    EXPECT_EQ(oracle.may_be_gone_from("orders-0"), 0);
    EXPECT_EQ(trial.caveats_of_loss(1), "all-replicas-lose-data");
    EXPECT_TRUE(losses().empty());
}

TEST_F(LossOracleTest, deleted_records_are_not_committed_any_more) {
    trial.delete_below(2, model::LogStartReason::kDeleteRecords);
    trial.truncate(2, 0);
    trial.copy(2, 2, 0);
    trial.elect(2, 1, {2, 3});
    EXPECT_TRUE(losses().empty());
}

TEST_F(LossOracleTest, records_after_the_deleted_ones_stay_committed) {
    trial.delete_below(2, model::LogStartReason::kDeleteRecords);
    trial.truncate(2, 2);
    trial.elect(2, 1, {2, 3});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
    EXPECT_EQ(losses()[0].begin, 2);
}

TEST_F(LossOracleTest, a_replica_that_copied_the_records_again_counts_as_intact) {
    trial.lose_from(1, 1);
    trial.copy(1, 1, 0);
    trial.copy(1, 2, 0);
    trial.decide({.isr = {1}});
    trial.truncate(1, 2);
    trial.elect(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

TEST_F(LossOracleTest, what_was_durable_does_not_count_as_lost) {
    trial.decide({.isr = {1}});
    trial.flush(1, 3);
    trial.lose_power("broker-1");
    trial.start("broker-1");
    trial.load(1, 3);
    trial.truncate(1, 1);
    trial.elect(1, 1, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

// --- Unclean elections. Told trials do not allow them.

TEST_F(LossOracleTest, an_election_from_outside_the_isr_allows_no_loss_whatever_its_label) {
    for (const bool says_so : {true, false}) {
        ScriptedTrial other;
        other.begin();
        other.write(0);
        other.decide({.isr = {1, 2}});
        other.write(1, 1, 0, {1, 2});
        other.decide({.leader = 3, .leader_epoch = 1, .isr = {3}, .unclean = says_so});
        other.lead(3, 1, {3});
        const auto& found = other.judge().white_box().losses().losses();
        ASSERT_EQ(found.size(), 1u);
        EXPECT_EQ(found[0].cause, Loss::Cause::kNone);
    }
}

TEST_F(LossOracleTest, an_election_from_outside_the_isr_allows_no_loss_even_after_a_power_loss) {
    trial.elect(2, 1, {2, 3});
    trial.lose_from(1, 1);
    trial.decide({.leader = 1, .leader_epoch = 2, .isr = {1}});
    trial.lead(1, 2, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

/// KIP-966: when the last member of the ELR comes back from a crash, it counts as having lost data,
/// and who led last may lead.
TEST_F(LossOracleTest, the_last_known_leader_is_elected_legally_when_nobody_is_left) {
    trial.lose_from(1, 1);
    trial.decide(
        {.leader = std::nullopt, .leader_epoch = 1, .isr = {}, .elr = {3}, .last_known_elr = {1}});
    trial.decide({.leader = 1, .leader_epoch = 2, .isr = {1}, .unclean = true});
    trial.lead(1, 2, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost));
}

TEST_F(LossOracleTest, a_last_known_leader_that_did_not_lead_last_allows_no_loss) {
    trial.decide({.isr = {1, 3}});
    trial.decide(
        {.leader = std::nullopt, .leader_epoch = 1, .isr = {}, .elr = {3}, .last_known_elr = {2}});
    trial.lose_from(2, 1);
    trial.decide({.leader = 2, .leader_epoch = 2, .isr = {2}, .unclean = true});
    trial.lead(2, 2, {2});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

TEST_F(LossOracleTest, the_last_known_leader_has_all_that_no_fault_took) {
    trial.crash("broker-1");
    trial.start("broker-1");
    trial.load(1, 1);
    trial.decide(
        {.leader = std::nullopt, .leader_epoch = 1, .isr = {}, .elr = {3}, .last_known_elr = {1}});
    trial.decide({.leader = 1, .leader_epoch = 2, .isr = {1}, .unclean = true});
    trial.lead(1, 2, {1});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kNone));
}

TEST_F(LossOracleTest, no_outside_election_is_legal_while_two_replicas_are_left) {
    for (const std::int32_t last_known : {1, 3}) {
        ScriptedTrial other;
        other.begin();
        other.write(0);
        other.lose_power("broker-1");
        other.start("broker-1");
        other.load(1, 0);
        const ScriptedTrial::Brokers elr =
            last_known == 1 ? ScriptedTrial::Brokers{2, 3} : ScriptedTrial::Brokers{3};
        other.decide({.leader = std::nullopt,
                      .leader_epoch = 1,
                      .isr = {},
                      .elr = elr,
                      .last_known_elr = {last_known}});
        other.decide({.leader = 1, .leader_epoch = 2, .isr = {1}, .unclean = true});
        other.lead(1, 2, {1});
        const auto& found = other.judge().white_box().losses().losses();
        ASSERT_EQ(found.size(), 1u);
        EXPECT_EQ(found[0].cause, Loss::Cause::kNone);
    }
}

class UncleanLossTest : public testing::Test {
protected:
    UncleanLossTest() {
        trial.begin();
        trial.write(0);
        trial.decide({.isr = {1, 2}});
        trial.write(1, 1, 0, {1, 2});
    }
    static RunConfig setup() {
        RunConfig setup = ScriptedTrial::usual();
        setup.topics[0].unclean_leader_election = true;
        return setup;
    }
    const std::vector<Loss>& losses() { return trial.judge().white_box().losses().losses(); }
    ScriptedTrial trial{setup()};
};

TEST_F(UncleanLossTest, a_loss_is_legal_where_unclean_elections_are_allowed) {
    const auto decided =
        trial.decide({.leader = 3, .leader_epoch = 1, .isr = {3}, .unclean = true});
    trial.lead(3, 1, {3});
    ASSERT_EQ(losses().size(), 1u);
    EXPECT_EQ(losses()[0].cause, Loss::Cause::kUncleanElection);
    EXPECT_THAT(losses()[0].because, ElementsAre(decided));
}

TEST_F(UncleanLossTest, an_unclean_election_without_loss_still_marks_where_older_leaders_diverge) {
    trial.copy(3, 1, 0);
    trial.decide({.leader = 3, .leader_epoch = 1, .isr = {3}, .unclean = true});
    trial.lead(3, 1, {3});
    ASSERT_EQ(losses().size(), 1u);
    EXPECT_EQ(losses()[0].begin, 2);
    EXPECT_EQ(losses()[0].end, 2);
    EXPECT_TRUE(losses()[0].takes("orders-0", 2, 0));
    EXPECT_FALSE(losses()[0].takes("orders-0", 2, 1));
    EXPECT_FALSE(losses()[0].takes("orders-0", 1, 0));
}

/// A leader that has not heard of the election acknowledges records at offsets where the new leader
/// has others.
TEST_F(UncleanLossTest, the_loss_begins_where_the_two_logs_diverge) {
    trial.copy(3, 1, 0);
    trial.append(3, 2, 0, model::AppendedBy::kReplication);
    trial.decide({.leader = 3, .leader_epoch = 1, .isr = {3}, .unclean = true});
    trial.lead(3, 1, {3});
    ASSERT_EQ(losses().size(), 1u);
    EXPECT_EQ(losses()[0].begin, 2);
    EXPECT_TRUE(losses()[0].takes("orders-0", 2, 0));
}

/// The last replica to join the ISR ends a reassignment, and leads by the same record.
TEST_F(UncleanLossTest, a_replica_elected_by_the_change_that_lets_it_join_is_elected_cleanly) {
    for (const bool was_proposed : {true, false}) {
        ScriptedTrial other{setup()};
        other.begin();
        other.write(0);
        other.decide({.isr = {1}});
        other.write(1, 1, 0, {1});
        if (was_proposed) other.propose(1, 0, {1, 3});
        other.decide({.leader = 3, .leader_epoch = 1, .isr = {3}, .replicas = {2, 3}});
        other.lead(3, 1, {3});
        const auto& found = other.judge().white_box().losses().losses();
        ASSERT_EQ(found.size(), 1u);
        EXPECT_EQ(found[0].cause,
                  was_proposed ? Loss::Cause::kNone : Loss::Cause::kUncleanElection);
    }
}

TEST_F(UncleanLossTest, a_later_clean_election_allows_no_loss) {
    trial.decide({.leader = 3, .leader_epoch = 1, .isr = {3}, .unclean = true});
    trial.lead(3, 1, {3});
    trial.decide({.leader = 3, .leader_epoch = 1, .isr = {2, 3}});
    trial.truncate(2, 0);
    trial.elect(2, 2, {2, 3});
    ASSERT_EQ(losses().size(), 2u);
    EXPECT_EQ(losses()[1].cause, Loss::Cause::kNone);
    EXPECT_EQ(losses()[1].begin, 0);
}

// --- Damage that a replica does not notice.

TEST_F(LossOracleTest, a_damaged_record_still_counts_after_its_replica_has_rejoined_the_isr) {
    trial.rot("broker-2");
    trial.decide({.isr = {1}});
    trial.decide({.isr = {1, 2}});
    trial.decide({.isr = {2}});
    trial.crash("broker-2");
    trial.start("broker-2");
    trial.load(2, 0);
    trial.elect(2, 1, {2});
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kAllLost));
}

class FalseSync : public LossOracleTest {
protected:
    FalseSync() : LossOracleTest(with_committed_reader()) {}

    static RunConfig with_committed_reader() {
        RunConfig setup = ScriptedTrial::usual();
        setup.consumers[0].reads_committed = true;
        return setup;
    }

    /// Broker 2 syncs all records, while its disk has that fault. Then it loses power.
    void sync_and_restart(std::string_view effect, std::int64_t log_end) {
        trial.fire_at_sync("broker-2", effect);
        trial.flush(2, 3);
        trial.lose_from(2, log_end);
    }
};

TEST_F(FalseSync, may_leave_a_gap_in_the_log_of_a_later_leader) {
    sync_and_restart("lies", 3);
    trial.elect(2, 1);
    EXPECT_THAT(causes(), ElementsAre(Loss::Cause::kUndetectedDivergence));
    EXPECT_EQ(trial.caveats_of_loss(0, 0), "ignored-sync");
    EXPECT_EQ(trial.caveats_of_loss(3, 0), "") << "written later";
}

TEST_F(FalseSync, allows_no_loss_under_another_leader) {
    sync_and_restart("lies", 3);
    trial.elect(3, 1);
    EXPECT_TRUE(losses().empty());
}

TEST_F(FalseSync, allows_no_loss_if_the_replica_has_copied_the_records_again) {
    sync_and_restart("lies", 3);
    trial.truncate(2, 0);
    for (std::int64_t n = 0; n < 3; ++n) trial.copy(2, n, 0);
    trial.elect(2, 1);
    EXPECT_TRUE(losses().empty());
}

TEST_F(FalseSync, may_stop_committed_readers_only_up_to_the_records_that_it_hit) {
    const Scope reader{.partition = "orders-0", .client = "consumer-1"};
    trial.open_transaction();
    trial.assign("consumer-1", 0);
    trial.deliver("consumer-1", 1, ScriptedTrial::value_of(1));
    sync_and_restart("lies", 3);
    EXPECT_EQ(trial.caveats(Anomaly::kConsumerBehind, reader), "") << "it does not lead";
    trial.elect(2, 1);
    EXPECT_EQ(trial.caveats(Anomaly::kConsumerBehind, reader), "ignored-sync");
    trial.write(3, 2, 1);
    trial.deliver("consumer-1", 3, ScriptedTrial::value_of(3));
    EXPECT_EQ(trial.caveats(Anomaly::kConsumerBehind, reader), "");
    EXPECT_EQ(trial.caveats(Anomaly::kOpenTransaction, {.transactional_id = "pay"}), "")
        << "it has missed no marker";
}

TEST_F(FalseSync, a_slow_sync_is_not_a_false_sync) {
    sync_and_restart("slow", 3);
    trial.elect(2, 1);
    EXPECT_TRUE(losses().empty());
}

TEST_F(LossOracleTest, an_empty_isr_and_elr_allow_a_loss_only_after_a_fault_of_the_last_leader) {
    trial.decide({.isr = {1}});
    trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {}});
    const LossOracle& oracle = trial.judge().white_box().losses();
    trial.lose_from(2, 0);
    EXPECT_EQ(oracle.may_be_gone_from("orders-0"), std::nullopt);
    trial.lose_from(1, 0);
    EXPECT_EQ(oracle.may_be_gone_from("orders-0"), 0);
}

}  // namespace
}  // namespace assize::checkers
