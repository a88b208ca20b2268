// The records and clients that a loss with a known cause touches.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

class UncleanElections : public testing::Test {
protected:
    static RunConfig setup(bool unclean) {
        RunConfig setup = ScriptedTrial::usual();
        setup.topics[0].unclean_leader_election = unclean;
        return setup;
    }
    /// Broker 2 leads in epoch 1 though it lacks record 1.
    static void elect_uncleanly(ScriptedTrial& trial) {
        trial.begin();
        trial.write(0);
        trial.decide({.isr = {1}});
        trial.lead(1, 1, {1});
        trial.write(1, 1, 1, {1});
        trial.decide({.leader = 2, .leader_epoch = 2, .isr = {2}, .unclean = true});
        trial.lead(2, 2, {2});
    }
};

TEST_F(UncleanElections, an_unclean_election_explains_what_the_new_leader_lacks) {
    ScriptedTrial trial(setup(true));
    elect_uncleanly(trial);
    EXPECT_EQ(trial.caveats_of_loss(1), "unclean-leader-election");
    EXPECT_EQ(trial.caveats_of_loss(1, 1), "unclean-leader-election");
    EXPECT_EQ(trial.caveats_of_loss(0), "") << "what it has";
    EXPECT_EQ(trial.caveats_of_loss(1, 2), "") << "what it wrote itself";
    EXPECT_EQ(trial.caveats_of_loss(1, 1, "orders-1"), "") << "of another partition";
}

TEST_F(UncleanElections, an_election_explains_no_loss_if_unclean_elections_are_disabled) {
    ScriptedTrial trial(setup(false));
    elect_uncleanly(trial);
    EXPECT_EQ(trial.caveats_of_loss(1), "");
    EXPECT_EQ(trial.status(Property::kLeaderCompleteness), "violated*");
}

TEST_F(UncleanElections, an_internal_topic_has_the_setting_of_the_brokers) {
    for (const bool is_enabled : {false, true}) {
        RunConfig config = setup(true);
        config.cluster.may_elect_uncleanly = is_enabled;
        ScriptedTrial trial(config);
        EXPECT_EQ(trial.judge().run_state().may_elect_uncleanly("__consumer_offsets-0"),
                  is_enabled);
    }
}

TEST_F(UncleanElections, unclean_elections_may_be_switched_on_later) {
    ScriptedTrial trial(setup(false));
    trial.tell("broker-3", model::ConfigChanged{.controller = 3,
                                                .epoch = 1,
                                                .offset = 100,
                                                .resource_type = "topic",
                                                .resource = "orders",
                                                .key = "unclean.leader.election.enable",
                                                .value = "true"});
    elect_uncleanly(trial);
    EXPECT_EQ(trial.caveats_of_loss(1), "unclean-leader-election");
}

TEST_F(UncleanElections, unclean_elections_of_another_topic_do_not_count) {
    ScriptedTrial trial(setup(false));
    trial.tell("broker-3", model::ConfigChanged{.controller = 3,
                                                .epoch = 1,
                                                .offset = 100,
                                                .resource_type = "topic",
                                                .resource = "payments",
                                                .key = "unclean.leader.election.enable",
                                                .value = "true"});
    elect_uncleanly(trial);
    EXPECT_EQ(trial.caveats_of_loss(1), "");
}

TEST(Losses, an_allowed_loss_of_records_does_not_let_a_reader_step_back) {
    ScriptedTrial trial;
    trial.begin();
    trial.assign("consumer-1", 0);
    trial.write(0);
    trial.deliver("consumer-1", 0, ScriptedTrial::value_of(0));
    for (const std::int32_t broker : {1, 2, 3}) trial.lose_from(broker, 0);
    trial.elect(2, 1);
    ASSERT_EQ(trial.caveats_of_loss(0), "all-replicas-lose-data");
    trial.deliver("consumer-1", 0, ScriptedTrial::value_of(0));
    EXPECT_EQ(trial.status(Property::kOrderPartition), "violated*");
}

/// All replicas lose record 0. Then the topic is deleted and created again.
class LossInDeletedTopic : public testing::Test {
protected:
    LossInDeletedTopic() {
        trial.begin();
        trial.write(0);
        for (const std::int32_t broker : {1, 2, 3}) trial.lose_from(broker, 0);
        lost_at = trial.elect(2, 1);
        trial.tell("broker-3", model::TopicDeleted{3, 1, 2, "orders", ScriptedTrial::kTopicId});
        trial.use_topic("second-id");
        trial.begin();
    }
    std::string caveats_at(sim::EventId at) const {
        return trial.caveats(Anomaly::kLostWrite, {"orders-0", Range::of(0), Range::of(0)}, at);
    }

    ScriptedTrial trial;
    sim::EventId lost_at{0};
};

TEST_F(LossInDeletedTopic, it_still_explains_what_the_old_topic_lacked) {
    EXPECT_EQ(caveats_at(lost_at), "all-replicas-lose-data");
}

TEST_F(LossInDeletedTopic, it_does_not_explain_the_same_offset_and_epoch_in_the_new_topic) {
    trial.append(1, 0, 0);
    for (const std::int32_t broker : {2, 3}) trial.copy(broker, 0, 0);
    trial.high_watermark(1, 1);
    trial.truncate(2, 0);
    EXPECT_EQ(caveats_at(trial.elect(2, 1)), "");
    EXPECT_EQ(caveats_at(kEndOfRun), "");
    EXPECT_EQ(trial.status(Property::kLeaderCompleteness), "violated*");
}

}  // namespace
}  // namespace assize::checkers
