#include <fmt/format.h>
#include <gtest/gtest.h>

#include "model/events/trial.h"
#include "tests/model/text_equality.h"
#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// What the first fault of a run was said to be, and whom it struck.
struct Reported {
    std::string what;
    std::string targets;
    std::size_t ended;

    bool operator==(const Reported&) const = default;
};
std::ostream& operator<<(std::ostream& out, const Reported& reported) {
    return out << reported.what << " / " << reported.targets << " / ended " << reported.ended;
}

class Faults : public testing::Test {
protected:
    /// Runs a small plan with one fault, one second into its phase, for a second.
    Reported with(FaultAction action, std::optional<sim::Duration> lasts = 1_s) {
        Plan plan = small_plan();
        plan.faults = {fault_at(1_s, std::move(action), lasts)};
        return reported(plan);
    }

    Reported reported(const Plan& plan) {
        run_ = record(plan);
        EXPECT_TRUE(run_.result.errors.empty()) << run_.result.errors.front().what;
        EXPECT_FALSE(run_.result.crash) << *run_.result.crash;
        const auto began = run_.all("fault_began");
        if (began.empty()) return {};
        return {std::string(*run_.log.text(began.front(), "what")),
                std::string(*run_.log.text(began.front(), "targets")), run_.count("fault_ended")};
    }

    bool is_whole_in_the_end() {
        const auto healed = run_.all("healing_ended");
        return !healed.empty() && *run_.log.flag(healed.front(), "whole");
    }

    Recorded run_;
};

TEST_F(Faults, crash_kills_a_process_and_starts_it_again) {
    EXPECT_EQ(with(fault::Crash{"broker-1"}), (Reported{"crash broker-1", "broker-1", 1}));
    EXPECT_EQ(run_.texts("process_died", "death").front(), "crash");
    EXPECT_EQ(run_.lives_of("broker-1"), 2u);
    EXPECT_TRUE(is_whole_in_the_end());
}

TEST_F(Faults, power_loss_takes_the_host_down_and_up_again) {
    EXPECT_EQ(with(fault::PowerLoss{"broker-2"}),
              (Reported{"cut the power of broker-2", "broker-2", 1}));
    EXPECT_EQ(run_.count("host_lost_power"), 1u);
    EXPECT_EQ(run_.lives_of("broker-2"), 2u);
    EXPECT_TRUE(is_whole_in_the_end());
}

TEST_F(Faults, wipe_leaves_an_empty_disk_that_is_filled_again) {
    EXPECT_EQ(with(fault::Wipe{"broker-3"}).targets, "broker-3");
    EXPECT_EQ(run_.lives_of("broker-3"), 2u);
    EXPECT_TRUE(is_whole_in_the_end());
}

TEST_F(Faults, pause_freezes_a_process_and_lets_it_go_on) {
    EXPECT_EQ(with(fault::Pause{"controllers"}),
              (Reported{"pause controller-101 controller-102 controller-103",
                        "controller-101 controller-102 controller-103", 1}));
    EXPECT_EQ(run_.count("process_paused"), 3u);
    EXPECT_EQ(run_.count("process_resumed"), 3u);
}

TEST_F(Faults, shut_down_lets_a_broker_end_in_order) {
    EXPECT_EQ(with(fault::ShutDown{"broker-1"}).what, "shut down broker-1");
    EXPECT_EQ(run_.texts("process_died", "death").front(), "returned");
    EXPECT_EQ(run_.lives_of("broker-1"), 2u);
    EXPECT_TRUE(is_whole_in_the_end());
}

TEST_F(Faults, a_broker_that_is_still_shutting_down_starts_again_as_soon_as_it_has_ended) {
    with(fault::ShutDown{"broker-1"}, 1_ms);
    const auto died = run_.all_by("process_died", "broker-1");
    const auto started = run_.all_by("process_started", "broker-1");
    ASSERT_GE(started.size(), 2u);
    const sim::Duration pause = run_.log[started[1]].at - run_.log[died.front()].at;
    EXPECT_GT(pause, 0_ms);
    EXPECT_LE(pause, 10_ms);
}

TEST_F(Faults, a_client_that_is_crashed_gives_up_what_it_had_in_flight_and_goes_on) {
    EXPECT_EQ(with(fault::Crash{"clients"}).targets, "consumer-1 producer-1 producer-2");
    EXPECT_EQ(run_.lives_of("producer-1"), 2u);
    EXPECT_EQ(run_.count("send_invoked"), run_.count("send_ended"));
    EXPECT_EQ(run_.count("reader_assigned"), 6u) << "twice by the consumer, then by the reader";
}

TEST_F(Faults, cuts_separate_the_named_hosts) {
    EXPECT_EQ(with(fault::Cut{{"broker-1"}, {"brokers"}}),
              (Reported{"cut {broker-1} | {broker-2 broker-3}", "broker-1 broker-2 broker-3", 1}));
    EXPECT_EQ(with(fault::Cut{{"broker-1"}, {"controllers"}, true}).what,
              "cut {broker-1} -> {controller-101 controller-102 controller-103}");
    EXPECT_EQ(run_.count("rule_installed"), 1u);
    EXPECT_EQ(run_.count("rule_removed"), 1u);
}

TEST_F(Faults, partitions_and_rings_split_the_cluster) {
    EXPECT_EQ(with(fault::Partition{{{"broker-1"}, {"brokers"}}}).what,
              "partition {broker-1} | {broker-2 broker-3}");
    EXPECT_EQ(with(fault::Ring{{"nodes"}}).what,
              "ring broker-1 broker-2 broker-3 controller-101 controller-102 controller-103");
    EXPECT_TRUE(is_whole_in_the_end());
}

TEST_F(Faults, links_are_slowed_stalled_corrupted_and_reset) {
    EXPECT_EQ(with(fault::SlowLink{{"broker-1"}, {"broker-2"}, 20_ms, 10}).what,
              "slow {broker-1} -> {broker-2} by 20ms, a 10th of its bandwidth");
    EXPECT_EQ(with(fault::Stall{{"broker-1"}, {"broker-2"}}).what,
              "stall {broker-1} -> {broker-2}");
    EXPECT_EQ(with(fault::Corrupt{{"broker-1"}, {"broker-2", "broker-3"}, 500}).what,
              "corrupt {broker-1} -> {broker-2 broker-3}, 50% of the frames");
    EXPECT_GT(run_.count("frame_corrupted"), 0u);
    EXPECT_EQ(with(fault::Reset{{"brokers"}, {}}, std::nullopt).ended, 1u);
    EXPECT_GT(run_.count("connection_reset"), 0u);
}

TEST_F(Faults, refuse_lets_nobody_connect) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Refuse{"broker-1"}, 1_s),
                   fault_at(1100_ms, fault::Reset{{"broker-1"}, {}})};
    EXPECT_EQ(reported(plan).what, "refuse to connect to broker-1");
    EXPECT_GT(run_.count("connection_refused"), 0u);
}

TEST_F(Faults, a_message_is_picked_by_its_api_its_side_and_its_number) {
    const fault::Message drop{.api = "Produce",
                              .side = fault::Message::Side::kResponse,
                              .to = {"producer-1"},
                              .nth = 3,
                              .fate = fault::Message::Fate::kDrop};
    EXPECT_EQ(with(drop).what, "drop the 3rd Produce response to producer-1");
    EXPECT_EQ(run_.count("frame_dropped"), 1u);

    const fault::Message delay{
        .api = "Fetch", .from = {"broker-2"}, .fate = fault::Message::Fate::kDelay, .by = 5_ms};
    EXPECT_EQ(with(delay).what, "delay each Fetch request from broker-2 by 5ms");
    EXPECT_GT(run_.count("frame_delayed"), 1u);
}

TEST_F(Faults, disks_fail_and_are_well_again) {
    const sim::DiskFault slow{.path = "*",
                              .operation = sim::DiskOperation::kWrite,
                              .effect = sim::disk_fault::Slow{50_ms}};
    EXPECT_EQ(with(fault::Disk{"broker-1", slow}).what,
              "disk of broker-1: write of *: slow by 50ms");

    EXPECT_EQ(with(fault::DiskFull{"broker-1"}).what, "disk of broker-1 is full");
    EXPECT_EQ(run_.lives_of("broker-1"), 2u) << "without a disk it ends";
    EXPECT_TRUE(is_whole_in_the_end());
}

TEST_F(Faults, a_bit_rots_at_the_end_of_a_log) {
    EXPECT_EQ(with(fault::RotLog{"broker-1", "orders-0"}, std::nullopt).what,
              "flip a bit at the end of orders-0 on broker-1");
    EXPECT_EQ(run_.count("fault_ended"), 1u);
}

TEST_F(Faults, clocks_jump_and_drift) {
    EXPECT_EQ(with(fault::ClockJump{"broker-1", -90_s}, std::nullopt),
              (Reported{"set the clock of broker-1 back 90s", "broker-1", 1}));
    EXPECT_EQ(run_.count("wall_clock_jumped"), 1u) << "it stays wrong";
    EXPECT_EQ(with(fault::ClockDrift{"broker-1", 500}).what,
              "let the clock of broker-1 drift by 500 ppm");
}

TEST_F(Faults, operators_move_partitions_elect_leaders_and_delete_records) {
    EXPECT_EQ(with(fault::Reassign{"orders-0", {3, 2, 1}}, std::nullopt).what,
              "move orders-0 to {3 2 1}");
    EXPECT_EQ(run_.texts("operator_answered", "error"), std::vector<std::string>{""});
    with(fault::DeleteRecords{"orders-1", 3}, std::nullopt);
    EXPECT_EQ(run_.texts("operator_answered", "error"), std::vector<std::string>{""});
    with(fault::ElectLeader{"orders-0"}, std::nullopt);
    EXPECT_EQ(run_.texts("operator_answered", "error"),
              std::vector<std::string>{"ELECTION_NOT_NEEDED"});
    ASSERT_EQ(run_.result.notes.size(), 1u);
    EXPECT_NE(run_.result.notes.front().find("ELECTION_NOT_NEEDED"), std::string::npos);
}

// The values of a key of the topic from when it was made on; "-" where it was given back its
// default.
/// The values that a key of the topic was given.
std::vector<std::string> values_of(const Recorded& run, std::string_view key) {
    std::vector<std::string> values;
    for (const std::size_t index : run.all("config_changed")) {
        if (run.log.text(index, "resource") != "orders") continue;
        if (run.log.text(index, "key") != key) continue;
        values.emplace_back(run.log.text(index, "value").value_or("-"));
    }
    return values;
}

TEST_F(Faults, an_operator_alters_a_topic_and_gives_it_back_what_it_was_made_with) {
    const fault::AlterTopic alter{"orders",
                                  {{"min.insync.replicas", "1"}, {"flush.messages", "1"}}};
    EXPECT_EQ(with(alter, 1_s),
              (Reported{"alter orders: flush.messages=1 min.insync.replicas=1", "", 1}));
    EXPECT_EQ(run_.texts("operator_answered", "error"), (std::vector<std::string>{"", ""}));
    const auto ended = run_.all("fault_ended").front();
    const auto healing = run_.all("phase_began").at(2);
    EXPECT_LT(run_.log[ended].at, run_.log[healing].at) << "it lasts as long as it says";
    EXPECT_EQ(values_of(run_, "min.insync.replicas"), (std::vector<std::string>{"2", "1", "2"}));
    EXPECT_EQ(values_of(run_, "flush.messages"), (std::vector<std::string>{"1", "-"}));
}

TEST_F(Faults, a_config_change_is_reverted_when_all_is_healed) {
    EXPECT_EQ(with(fault::AlterTopic{"orders", {{"min.insync.replicas", "1"}}}, std::nullopt).ended,
              1u);
    const auto ended = run_.all("fault_ended").front();
    const auto healing = run_.all("phase_began").at(2);
    EXPECT_GE(run_.log[ended].at, run_.log[healing].at);
    EXPECT_EQ(values_of(run_, "min.insync.replicas"), (std::vector<std::string>{"2", "1", "2"}));
}

TEST_F(Faults, a_config_change_is_reverted_though_nobody_listens_at_its_end) {
    Plan plan = small_plan();
    plan.phases.faults = 60_s;
    plan.faults = {fault_at(1_s, fault::AlterTopic{"orders", {{"min.insync.replicas", "1"}}}, 2_s),
                   fault_at(2_s, fault::Crash{"controllers"}, 45_s)};
    reported(plan);
    EXPECT_EQ(values_of(run_, "min.insync.replicas"), (std::vector<std::string>{"2", "1", "2"}));
    EXPECT_EQ(run_.count("fault_ended"), 2u);
    EXPECT_TRUE(run_.result.notes.empty()) << run_.result.notes.front();
}

std::vector<std::int64_t> partitions_read(const Recorded& run) {
    std::vector<std::int64_t> ends;
    for (const std::size_t read : run.all("final_read_ended")) {
        ends.push_back(*run.log.number(read, "end"));
    }
    return ends;
}

TEST_F(Faults, an_operator_creates_a_topic_that_clients_wait_for) {
    Plan plan = small_plan();
    for (SendPlan& send : plan.producers[0].sends) send.topic = "payments";
    plan.consumers[0].topics = {"payments", "orders"};
    plan.cluster.settings["auto.create.topics.enable"] = "false";
    plan.faults = {fault_at(1_s, fault::CreateTopic{{.name = "payments", .partitions = 2}})};
    EXPECT_EQ(reported(plan), (Reported{"create topic payments with 2 partitions", "", 1}));
    EXPECT_EQ(partitions_read(run_).size(), 4u);
    EXPECT_EQ(run_.result.verdict.result, checkers::Result::kHeld);
}

TEST_F(Faults, an_operator_deletes_a_topic_and_its_records_are_not_missed) {
    Plan plan = small_plan();
    plan.cluster.settings["auto.create.topics.enable"] = "false";
    plan.faults = {fault_at(1_s, fault::DeleteTopic{"orders"})};
    EXPECT_EQ(reported(plan), (Reported{"delete topic orders", "", 1}));
    EXPECT_TRUE(partitions_read(run_).empty());
    const auto* survives = run_.result.verdict.find("durability.acked-survives");
    EXPECT_NE(survives->status, checkers::Status::kViolated) << survives->summary;
}

TEST_F(Faults, an_operator_adds_partitions) {
    EXPECT_EQ(with(fault::AddPartitions{"orders", 5}, std::nullopt),
              (Reported{"extend orders to 5 partitions", "", 1}));
    EXPECT_EQ(partitions_read(run_).size(), 5u);
    EXPECT_EQ(run_.result.verdict.result, checkers::Result::kHeld);
}

/// When broker 3 joined the ISR of orders-0, since the first fault.
sim::Duration time_of_joining(const Recorded& run) {
    const sim::Instant begin = run.log[run.all("fault_began").front()].at;
    for (const std::size_t changed : run.all("partition_changed")) {
        const auto isr = run.log.numbers(changed, "isr");
        const bool has_joined = run.log.number(changed, "partition") == 0 && isr &&
                                std::ranges::find(*isr, 3) != isr->end();
        if (has_joined) return run.log[changed].at - begin;
    }
    return sim::Duration::max();
}

TEST_F(Faults, a_throttle_keeps_a_reassignment_from_ending) {
    Plan plan = small_plan();
    // Broker 3 also follows orders-1, and so exceeds its rate before it fetches orders-0: a first
    // fetch is never throttled.
    plan.topics[0].assignment = {{1, 2}, {1, 3}};
    plan.topics[0].replication_factor = 2;
    plan.topics[0].config["leader.replication.throttled.replicas"] = "*";
    plan.topics[0].config["follower.replication.throttled.replicas"] = "*";
    plan.faults = {fault_at(500_ms, fault::AlterBrokers{}, 3_s),
                   fault_at(1_s, fault::Reassign{"orders-0", {1, 2, 3}})};
    for (const char* side : {"leader", "follower"}) {
        auto& alter = std::get<fault::AlterBrokers>(plan.faults[0].action);
        alter.config = {{std::string(side) + ".replication.throttled.rate", "1000000000"}};
        reported(plan);
        EXPECT_LT(time_of_joining(run_), 2_s) << side;
        alter.config.begin()->second = "100";
        reported(plan);
        EXPECT_GE(time_of_joining(run_), 3_s) << side;
        EXPECT_TRUE(is_whole_in_the_end()) << side;
    }
}

// --- Roles.

TEST_F(Faults, roles_are_looked_up_when_the_fault_begins) {
    Plan plan = small_plan();
    plan.topics.front().assignment = {{2, 3, 1}, {1, 2, 3}};
    plan.faults = {fault_at(1_s, fault::Cut{{"leader(orders-0)"}, {"followers(orders-0)"}}, 1_s)};
    EXPECT_EQ(reported(plan).what, "cut {broker-2} | {broker-1 broker-3}");
    plan.faults = {fault_at(1_s, fault::Crash{"follower(orders-0, 1)"}, 1_s)};
    EXPECT_EQ(reported(plan).what, "crash broker-3");
    plan.faults = {fault_at(1_s, fault::Pause{"isr(orders-1)"}, 1_s)};
    EXPECT_EQ(reported(plan).targets, "broker-1 broker-2 broker-3");
    plan.faults = {fault_at(1_s, fault::Pause{"controller"}, 1_s)};
    EXPECT_TRUE(reported(plan).targets.starts_with("controller-10"));
}

TEST_F(Faults, a_fault_whose_role_nobody_has_waits_for_somebody) {
    Plan plan = small_plan();
    plan.faults = {fault_at(500_ms, fault::Crash{"controllers"}, 1_s),
                   fault_at(1_s, fault::Pause{"controller"}, 100_ms)};
    plan.phases.faults = 10_s;
    reported(plan);
    const auto began = run_.all("fault_began");
    ASSERT_EQ(began.size(), 2u);
    EXPECT_GT(run_.log[began[1]].at, run_.log[run_.all("fault_ended").front()].at);
}

TEST_F(Faults, a_process_killed_by_two_faults_restarts_when_both_end) {
    Plan plan = small_plan();
    plan.faults = {fault_at(500_ms, fault::Crash{"broker-1"}, 2_s),
                   fault_at(1_s, fault::PowerLoss{"broker-1"}, 500_ms)};
    reported(plan);
    EXPECT_EQ(run_.lives_of("broker-1"), 2u);
    const auto started = run_.all_by("process_started", "broker-1");
    EXPECT_GE(run_.log[started.back()].at, run_.log[run_.all("fault_ended").back()].at);
}

// --- Moments.

TEST_F(Faults, a_fault_begins_at_the_moment_of_an_event) {
    Plan plan = small_plan();
    plan.topics.front().assignment = {{1, 2, 3}, {1, 2, 3}};
    plan.faults = {{.action = fault::Crash{"broker-1"},
                    .begins = AtEvent{.when = {.event = "batch_appended",
                                               .by = "leader(orders-0)",
                                               .partition = "orders-0",
                                               .offset = 40,
                                               .fields = {{"origin", "client"}}},
                                      .before = EventPattern{.event = "high_watermark_moved",
                                                             .by = "broker-1",
                                                             .partition = "orders-0",
                                                             .offset = 40}},
                    .lasts = 1_s}};
    EXPECT_EQ(reported(plan).what, "crash broker-1");
    const auto began = run_.all("fault_began").front();
    const auto cause = run_.log.find(sim::EventId(run_.log.causes_of(began).front()));
    ASSERT_TRUE(cause);
    EXPECT_EQ(run_.log.kind_of(*cause), "batch_appended");
    EXPECT_EQ(run_.log[*cause].at, run_.log[began].at);
}

TEST_F(Faults, a_fault_begins_so_long_after_the_event) {
    Plan plan = small_plan();
    plan.faults = {
        {.action = fault::Pause{"broker-1"},
         .begins = AtEvent{.when = {.event = "send_invoked", .by = "producer-1"}, .then = 250_ms},
         .lasts = 100_ms}};
    reported(plan);
    const auto began = run_.all("fault_began").front();
    const auto cause = run_.log.find(sim::EventId(run_.log.causes_of(began).front()));
    EXPECT_EQ(run_.log[began].at - run_.log[*cause].at, 250_ms);
}

// --- Faults that do not come about.

std::string error_of(FaultPlan fault) {
    Plan plan = small_plan();
    fault.line = 7;
    plan.faults = {std::move(fault)};
    const RunResult result = run(plan);
    if (result.errors.size() != 1) return fmt::format("{} errors", result.errors.size());
    EXPECT_EQ(result.errors.front().line, 7);
    return result.errors.front().what;
}

TEST(FaultsThatNeverFire, are_errors_that_say_why) {
    EXPECT_EQ(error_of(fault_at(30_s, fault::Crash{"broker-1"})),
              "fault 1 (crash) never fired: the faults phase ended before the fault could start");
    EXPECT_EQ(error_of(fault_at(1_s, fault::Crash{"leader(payments-0)"})),
              "fault 1 (crash) never fired: payments-0 does not exist");
    EXPECT_EQ(error_of(fault_at(1_s, fault::Crash{"broker-9"})),
              "fault 1 (crash) never fired: there is no 'broker-9'");
    EXPECT_EQ(error_of({.action = fault::Crash{"broker-1"},
                        .begins = AtEvent{.when = {.event = "batch_appended",
                                                   .by = "broker-1",
                                                   .partition = "orders-0",
                                                   .offset = 100'000}}}),
              "fault 1 (crash) never fired: no batch_appended of orders-0@100000 by broker-1 "
              "occurred in the faults phase");
    EXPECT_EQ(error_of({.action = fault::Crash{"broker-1"},
                        .begins = AtEvent{.when = {.event = "send_ended", .nth = 50},
                                          .before = EventPattern{.event = "send_invoked"}}}),
              "fault 1 (crash) never fired: send_invoked came before send_ended, number 50");
}

TEST(FaultsThatNeverFire, are_errors_also_if_they_hit_nothing) {
    EXPECT_EQ(error_of(fault_at(1_s, fault::Message{.api = "CreateTopics"}, 1_s)),
              "fault 1 (message) never fired: it was active, but nothing matched it");
}

TEST(FaultsThatAreCutShort, get_a_note) {
    Plan plan = small_plan();
    plan.phases.faults = 4_s;
    const fault::Pause pause{"consumer-1"};
    plan.faults = {fault_at(1_s, pause, 3_s), fault_at(1_s, pause, 4_s), fault_at(1_s, pause),
                   fault_at(3_s, pause, 2_s), fault_at(3_s, pause, 5_s)};
    plan.faults[3].drawn = plan.faults[4].drawn = true;
    const std::string why = ", because it ended with the faults phase (phases.faults)";
    EXPECT_EQ(run(plan).notes,
              (std::vector<std::string>{"fault 2 (pause) lasted 3s instead of 4s" + why,
                                        "fault 5 (pause) lasted 1s instead of 5s" + why}));
}

TEST(FaultsThatNeverFire, are_notes_when_they_are_optional) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Message{.api = "CreateTopics"}, 1_s)};
    plan.faults.front().optional = true;
    const RunResult result = run(plan);
    EXPECT_TRUE(result.errors.empty());
    EXPECT_EQ(
        result.notes,
        std::vector<std::string>{
            "fault 1 (message), optional, struck nothing: it was active, but nothing matched it"});
}

TEST(FaultsThatNeverFire, are_no_errors_but_notes_when_they_were_drawn_at_random) {
    Plan plan = small_plan();
    plan.faults = {fault_at(1_s, fault::Message{.api = "CreateTopics"}, 1_s),
                   fault_at(1_s, fault::Crash{"leader(payments-0)"}),
                   fault_at(1_s, fault::Pause{"broker-1"}, 1_s)};
    for (FaultPlan& each : plan.faults) each.drawn = true;
    const RunResult result = run(plan);
    EXPECT_TRUE(result.errors.empty()) << result.errors.front().what;
    EXPECT_EQ(result.notes, (std::vector<std::string>{
                                "fault 1 (message), drawn at random, struck nothing: it was "
                                "active, but nothing matched it",
                                "fault 2 (crash), drawn at random, never began: payments-0 does "
                                "not exist"}));
    EXPECT_EQ(result.stats.faults, 2);
    EXPECT_EQ(result.stats.faults_idle, 1);
}

}  // namespace
}  // namespace assize::scenarios
