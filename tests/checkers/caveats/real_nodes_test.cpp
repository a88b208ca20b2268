// The causes that only real nodes have. The histories contain what their logs and clients show.

#include <gmock/gmock.h>

#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

using namespace sim::literals;

class RealNodes : public testing::Test {
protected:
    RealNodes() {
        trial.use_partition(kOffsets);
        trial.begin();
        trial.tell("broker-3",
                   model::ControllerActivated{.controller = 3, .epoch = 1, .end = 0, .digest = 0});
        trial.fault();
    }

    static RunConfig setup() {
        RunConfig setup = ScriptedTrial::usual();
        setup.sees_nodes = false;
        return setup;
    }
    void restart_after_power_loss() {
        trial.lose_power("broker-1");
        trial.start("broker-1");
    }
    void fail_on_corrupt_record() {
        model::NodeFailed failed{1, "any text"};
        failed.has_corrupt_record = true;
        trial.tell("broker-1", failed);
        restart();
    }
    void restart() {
        trial.crash("broker-1");
        trial.start("broker-1");
    }
    /// broker-1 follows with this log end, and then deletes the offsets 0 to 4.
    void delete_segment(std::int64_t log_end, std::int64_t timestamp_ms = 0) {
        using namespace model;
        trial.tell("broker-1", BecameFollower{BrokerId(1), "", LeaderEpoch(1), PartitionEpoch(1),
                                              BrokerId(2), Offset(log_end)});
        trial.tell("broker-1",
                   SegmentDeleted{1, "", 0, 5, 900, timestamp_ms, -1, RetentionReason::kTime});
    }
    std::string why_broker_is_stuck() {
        trial.phase(model::Phase::kHealing);
        trial.wait(60_s);
        trial.healed(false, "broker-1 is starting");
        return trial.caveats(Anomaly::kNoRecovery, {.node = "broker-1"});
    }
    std::string why_replicas_differ(std::int64_t offset) {
        return trial.caveats(Anomaly::kReplicaInvariant, {kOffsets, Range::of(offset)});
    }

    static constexpr const char* kOffsets = "__consumer_offsets-0";
    ScriptedTrial trial{setup()};
};

TEST_F(RealNodes, a_corrupt_record_stops_each_start_after_a_power_loss) {
    restart_after_power_loss();
    fail_on_corrupt_record();
    EXPECT_EQ(why_broker_is_stuck(), "no-start-after-power-loss");
}

TEST_F(RealNodes, a_corrupt_record_without_a_power_loss_has_no_known_cause) {
    fail_on_corrupt_record();
    EXPECT_EQ(why_broker_is_stuck(), "");
}

TEST_F(RealNodes, a_corrupt_record_is_no_cause_after_the_logs_were_loaded) {
    restart_after_power_loss();
    fail_on_corrupt_record();
    trial.lead(1, 0);
    EXPECT_EQ(why_broker_is_stuck(), "");
}

TEST_F(RealNodes, a_coordinator_that_leads_before_its_registration_writes_at_its_log_end) {
    restart_after_power_loss();
    trial.lead(1, 0);
    EXPECT_EQ(why_replicas_differ(0), "restarted-coordinator-writes");
    EXPECT_EQ(why_replicas_differ(1), "");
}

TEST_F(RealNodes, a_coordinator_that_has_registered_must_agree_with_its_followers) {
    restart_after_power_loss();
    trial.tell("broker-1", model::BrokerRegistered{1, "second", std::nullopt, 20});
    trial.lead(1, 0);
    EXPECT_EQ(why_replicas_differ(0), "");
}

TEST_F(RealNodes, an_unsynced_index_explains_only_the_offsets_of_its_segment) {
    restart_after_power_loss();
    delete_segment(6);
    EXPECT_EQ(why_replicas_differ(4), "rolled-index-not-synced");
    EXPECT_EQ(why_replicas_differ(5), "");
}

TEST_F(RealNodes, an_unsynced_index_needs_a_power_loss_and_the_timestamp_0) {
    restart();
    delete_segment(6);
    restart_after_power_loss();
    delete_segment(6, 1);
    EXPECT_EQ(why_replicas_differ(0), "");
}

TEST_F(RealNodes, an_unsynced_index_does_not_explain_the_deletion_of_the_active_segment) {
    restart_after_power_loss();
    delete_segment(5);
    EXPECT_EQ(why_replicas_differ(0), "");
}

TEST_F(RealNodes, a_controller_can_stop_until_its_clock_has_caught_up) {
    restart();
    trial.jump_clock("broker-3", -1000_s);
    EXPECT_EQ(why_broker_is_stuck(), "clock-jump");
}

TEST_F(RealNodes, a_short_jump_or_the_clock_of_another_node_is_no_cause) {
    restart();
    trial.jump_clock("broker-3", -10_s);
    trial.jump_clock("broker-2", -1000_s);
    EXPECT_EQ(why_broker_is_stuck(), "");
}

TEST_F(RealNodes, a_clock_that_was_set_forward_again_is_no_cause) {
    restart();
    trial.jump_clock("broker-3", -1000_s);
    trial.jump_clock("broker-3", 1000_s);
    EXPECT_EQ(why_broker_is_stuck(), "");
}

TEST_F(RealNodes, the_clock_of_the_controller_does_not_explain_a_broker_that_is_down) {
    trial.jump_clock("broker-3", -1000_s);
    trial.crash("broker-1");
    EXPECT_EQ(why_broker_is_stuck(), "");
}

TEST_F(RealNodes, a_controller_that_changes_a_partition_has_not_stopped) {
    restart();
    trial.jump_clock("broker-3", -1000_s);
    trial.wait(3_s);
    trial.decide({.isr = {1, 2}});
    EXPECT_EQ(why_broker_is_stuck(), "");
}

}  // namespace
}  // namespace assize::checkers
