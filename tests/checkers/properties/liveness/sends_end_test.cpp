#include "checkers/properties/liveness/sends_end.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using model::SendOutcome;
using sim::Duration;

/// producer-1 has 2 s to block, and 3 s to deliver; a second of grace comes on top.
class SendsEndTest : public testing::Test {
protected:
    static RunConfig setup() {
        RunConfig setup = ScriptedTrial::usual();
        setup.producers[0].max_block = Duration::seconds(2);
        setup.producers[0].delivery_timeout = Duration::seconds(3);
        return setup;
    }
    PropertyVerdict verdict() { return trial.about(Property::kSendsEnd); }
    /// Something happens, so that time is known to go on.
    void go_on(Duration duration) {
        trial.wait(duration);
        trial.fault();
    }

    int alarms = 0;
    ScriptedTrial trial{setup(), {.on_violation = [this](Property) { alarms += 1; }}};
};

// --- What it accepts.

TEST_F(SendsEndTest, accepts_a_send_that_ends_in_time) {
    trial.invoke(0);
    trial.wait(Duration::seconds(1));
    trial.end_send(0, 0);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(SendsEndTest, a_failed_send_counts_as_ended) {
    trial.invoke(0);
    trial.wait(Duration::seconds(5));
    trial.end_send(0, std::nullopt, SendOutcome::kInfo, "REQUEST_TIMED_OUT");
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(SendsEndTest, the_last_moment_is_in_time) {
    trial.invoke(0);
    trial.wait(Duration::seconds(6));
    trial.end_send(0, 0);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(SendsEndTest, while_the_producer_is_paused_its_time_does_not_run) {
    trial.invoke(0);
    trial.pause("producer-1");
    trial.wait(Duration::seconds(60));
    trial.resume("producer-1");
    trial.end_send(0, 0);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(SendsEndTest, only_the_time_of_a_stalled_thread_does_not_count) {
    model::FaultBegan began{};
    began.action = "stall_thread";
    began.targets = "producer-1";
    trial.invoke(0);
    trial.tell("broker-1", began);
    trial.wait(Duration::seconds(60));
    trial.tell("broker-1", model::FaultEnded{0, began.action, began.targets, began.area});
    trial.end_send(0, 0);
    EXPECT_EQ(alarms, 0);
    trial.invoke(1);
    trial.wait(Duration::seconds(7));
    trial.end_send(1, 1);
    EXPECT_EQ(alarms, 1);
}

TEST_F(SendsEndTest, a_send_dies_with_its_producer) {
    trial.write(1);
    trial.invoke(0);
    trial.crash("producer-1");
    go_on(Duration::seconds(60));
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(SendsEndTest, the_restart_of_a_producer_may_be_reported_late) {
    trial.invoke(0);
    trial.crash("producer-1");
    trial.wait(Duration::seconds(60));
    trial.start("producer-1");
    trial.end_send(0, std::nullopt, SendOutcome::kInfo, "CLIENT_CRASHED");
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(SendsEndTest, without_a_send_there_is_nothing_to_wait_for) {
    EXPECT_EQ(verdict().status, Status::kVacuous);
}

// --- What it rejects.

TEST_F(SendsEndTest, rejects_a_send_that_ends_a_moment_too_late) {
    trial.invoke(0);
    trial.wait(Duration::seconds(6) + Duration::nanoseconds(1));
    const auto ended = trial.end_send(0, 0);
    EXPECT_EQ(verdict().status, Status::kViolated);
    EXPECT_EQ(verdict().summary, "the send of producer-1/0 ended too late");
    EXPECT_EQ(verdict().witness.back().event, ended);
    EXPECT_EQ(alarms, 1);
}

TEST_F(SendsEndTest, rejects_a_send_that_never_ends) {
    trial.invoke(0);
    go_on(Duration::seconds(7));
    EXPECT_EQ(verdict().status, Status::kViolated);
    EXPECT_EQ(verdict().summary, "the send of producer-1/0 never ended");
}

TEST_F(SendsEndTest, rejects_one_unfinished_send_among_many) {
    for (std::int64_t n = 0; n < 5; ++n) trial.invoke(n);
    for (std::int64_t n = 0; n < 4; ++n) trial.end_send(n, n);
    go_on(Duration::seconds(7));
    EXPECT_EQ(verdict().status, Status::kViolated);
    EXPECT_EQ(verdict().cases, 1);
}

TEST_F(SendsEndTest, a_pause_before_the_send_is_no_exemption) {
    trial.pause("producer-1");
    trial.wait(Duration::seconds(60));
    trial.resume("producer-1");
    trial.invoke(0);
    trial.wait(Duration::seconds(7));
    trial.end_send(0, 0);
    EXPECT_EQ(verdict().status, Status::kViolated);
}

TEST_F(SendsEndTest, a_pause_of_another_process_does_not_extend_the_deadline) {
    trial.invoke(0);
    trial.pause("producer-2");
    trial.wait(Duration::seconds(60));
    trial.resume("producer-2");
    trial.end_send(0, 0);
    EXPECT_EQ(verdict().status, Status::kViolated);
}

TEST_F(SendsEndTest, a_short_pause_does_not_exempt_a_late_send) {
    trial.invoke(0);
    trial.pause("producer-1");
    trial.wait(Duration::seconds(1));
    trial.resume("producer-1");
    trial.wait(Duration::seconds(7));
    trial.end_send(0, 0);
    EXPECT_EQ(verdict().status, Status::kViolated);
}

/// Returns the verdict on a send that times out after two minutes. The cluster recovers after
/// `outage` with that ISR. If `denied_for` is given, the producer is denied access for the last
/// time that long after the recovery.
Status after_timeout(Duration outage, const ScriptedTrial::Brokers& isr,
                     std::optional<Duration> denied_for = std::nullopt) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].delivery_timeout = Duration::seconds(120);
    ScriptedTrial trial(setup);
    trial.begin();
    trial.invoke(0);
    trial.wait(outage);
    trial.elect(1, 1, isr);
    trial.healed(true);
    if (denied_for) {
        trial.wait(*denied_for);
        trial.tell("broker-1", model::LoginFailed{trial.host("producer-1"), sim::Port{40000},
                                                  model::LoginFailure::kWrongPassword, "alice"});
        trial.tell("producer-1", model::ClientRejected{"SASL_AUTHENTICATION_FAILED"});
    }
    trial.wait(Duration::seconds(120) - outage - denied_for.value_or(Duration::zero()));
    trial.end_send(0, std::nullopt, SendOutcome::kInfo, "REQUEST_TIMED_OUT", "producer-1", "");
    return trial.about(Property::kSendsEnd).status;
}

TEST(StuckProducer, is_rejected_only_if_it_had_access_for_a_minute) {
    const Duration outage = Duration::seconds(10);
    EXPECT_EQ(after_timeout(outage, {1, 2}, Duration::seconds(49)), Status::kViolated);
    EXPECT_EQ(after_timeout(outage, {1, 2}, Duration::seconds(51)), Status::kHeld);
}

TEST(StuckProducer, is_rejected_only_if_its_partition_was_writable_for_a_minute) {
    EXPECT_EQ(after_timeout(Duration::seconds(60), {1, 2}), Status::kViolated);
    EXPECT_EQ(after_timeout(Duration::seconds(61), {1, 2}), Status::kHeld);
    EXPECT_EQ(after_timeout(Duration::seconds(10), {1}), Status::kHeld);
}

TEST(StuckProducer, is_rejected_in_a_new_cluster_only_if_that_cluster_has_its_partition) {
    for (const bool has_partition : {false, true}) {
        RunConfig setup = ScriptedTrial::usual();
        setup.producers[0].delivery_timeout = Duration::seconds(120);
        ScriptedTrial trial(setup);
        trial.begin();
        trial.invoke(0);
        trial.fault("replace_cluster");
        trial.elect(1, 1);
        trial.fault("replace_cluster");
        if (has_partition) trial.elect(1, 2);
        trial.healed(true);
        trial.wait(Duration::seconds(120));
        trial.end_send(0, std::nullopt, SendOutcome::kInfo, "REQUEST_TIMED_OUT", "producer-1", "");
        EXPECT_EQ(trial.about(Property::kSendsEnd).status,
                  has_partition ? Status::kViolated : Status::kHeld);
    }
}

/// Returns true if a producer counts as stuck. Its initTransactions() times out `after` the
/// recovery of the cluster, which has that ISR.
bool is_stuck_at_start(Duration after, const ScriptedTrial::Brokers& isr, bool gets_id) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].transactional_id = "pay";
    ScriptedTrial trial(setup);
    trial.begin();
    trial.elect(1, 1, isr);
    trial.healed(true);
    trial.wait(after);
    trial.tell("producer-1", model::CallFailed{"initTransactions", "REQUEST_TIMED_OUT", ""});
    if (gets_id) trial.tell("producer-1", model::ProducerIdObtained{"pay", 7, 0, ""});
    return trial.about(Property::kSendsEnd).status == Status::kViolated;
}

TEST(StuckProducer, must_get_its_id_within_a_minute_if_all_partitions_are_writable) {
    EXPECT_TRUE(is_stuck_at_start(Duration::seconds(60), {1, 2}, false));
    EXPECT_FALSE(is_stuck_at_start(Duration::seconds(60), {1, 2}, true));
    EXPECT_FALSE(is_stuck_at_start(Duration::seconds(50), {1, 2}, false));
    EXPECT_FALSE(is_stuck_at_start(Duration::seconds(60), {1}, false));
}

TEST(StuckProducer, is_awaited_until_it_has_its_id_or_counts_as_stuck) {
    RunConfig setup = ScriptedTrial::usual();
    setup.producers[0].transactional_id = "pay";
    ScriptedTrial trial(setup);
    trial.begin();
    trial.healed(true);
    EXPECT_TRUE(trial.judge().is_pending()) << "the call has not even timed out yet";
    trial.tell("producer-1", model::ProducerIdObtained{"pay", 7, 0, ""});
    EXPECT_FALSE(trial.judge().is_pending());
    trial.crash("producer-1");
    EXPECT_FALSE(trial.judge().is_pending());
    trial.wait(Duration::seconds(1));
    trial.start("producer-1");
    const model::CallFailed timeout{"initTransactions", "REQUEST_TIMED_OUT", ""};
    for (const bool is_pending : {true, false}) {
        trial.wait(Duration::seconds(31));
        trial.tell("producer-1", timeout);
        EXPECT_EQ(trial.judge().is_pending(), is_pending);
    }
    EXPECT_EQ(trial.status(Property::kSendsEnd), "violated*");
}

// --- What cannot be told.

TEST_F(SendsEndTest, a_run_that_ends_before_the_time_is_up_is_undecided) {
    trial.invoke(0);
    go_on(Duration::seconds(5));
    EXPECT_EQ(verdict().status, Status::kUndecided);
    EXPECT_EQ(undecided_check(trial.finish()), "liveness.sends-end");
}

}  // namespace
}  // namespace assize::checkers
