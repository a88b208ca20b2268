#include "scenarios/kafka/rejections.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "model/planted_bug_list.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/library/library_file.h"

namespace assize::scenarios::real {
namespace {

using namespace sim::literals;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

Plan plan_in_library(const std::string& name) {
    return plan_of(read_library_file(name), 1);
}

std::string rejections_with(FaultAction action, std::variant<AtTime, AtEvent> begins = AtTime{1_s},
                            supervisor::Clock clock = supervisor::Clock::kReal) {
    Plan plan = plan_in_library("stale_min_isr");
    plan.faults.push_back({.action = std::move(action), .begins = std::move(begins), .line = 70});
    return to_string(rejections_of(plan, "x.toml", clock));
}

TEST(RealRejections, name_the_fault_its_line_and_the_reason) {
    EXPECT_THAT(rejections_with(fault::PowerLoss{"broker-1"}),
                HasSubstr("x.toml:70:1: fault 5 (power_loss) cannot be given to a real Kafka: in "
                          "real time, the nodes use the disk and the clock of this machine"));
    EXPECT_EQ(rejections_with(fault::Wipe{"broker-1"}), "");
}

TEST(RealRejections, allow_faults_of_disks_and_clocks_in_virtual_time_but_no_damaged_files) {
    const auto in_virtual_time = [](FaultAction action) {
        return rejections_with(std::move(action), AtTime{1_s}, supervisor::Clock::kVirtual);
    };
    EXPECT_EQ(in_virtual_time(fault::PowerLoss{"broker-1"}), "");
    EXPECT_EQ(in_virtual_time(fault::ClockJump{"broker-1", 1_s}), "");
    EXPECT_THAT(
        rejections_of(plan_in_library("ignored_sync"), "x.toml", supervisor::Clock::kVirtual),
        ElementsAre());
    EXPECT_THAT(to_string(rejections_of(plan_in_library("corrupt_record"), "x.toml",
                                        supervisor::Clock::kVirtual)),
                HasSubstr("cannot be damaged"));
}

TEST(RealRejections, for_java_clients_concern_only_the_clients) {
    Plan plan = plan_in_library("corrupt_record");
    plan.clients = "java:4.4.0";
    const auto rejections = [&](supervisor::Clock clock) {
        return to_string(rejections_of_real_parts(plan, "x.toml", clock));
    };
    plan.cluster.bug = model::PlantedBug::kAcknowledgeBeforeIsr;
    EXPECT_EQ(rejections(supervisor::Clock::kVirtual), "");
    EXPECT_THAT(rejections(supervisor::Clock::kReal), HasSubstr("only in virtual time"));
    plan.cluster.bug = model::PlantedBug::kAutoCommitAhead;
    EXPECT_THAT(rejections(supervisor::Clock::kVirtual), HasSubstr("a planted bug of a client"));
}

TEST(RealRejections, in_real_time_allow_a_fault_of_clocks_only_if_it_can_hit_no_node) {
    for (const Target target : {"producer-1", "clients", "member(billing, 0)"})
        EXPECT_EQ(rejections_with(fault::ClockJump{target, 1_s}), "") << target;
    for (const Target& target : std::vector<Target>{"zookeeper-1", "leader(orders-0)", "rack(a)",
                                                    list_of({"producer-1", "broker-2"})})
        EXPECT_THAT(rejections_with(fault::ClockJump{target, 1_s}), HasSubstr("clock")) << target;
}

TEST(RealRejections, include_invented_answers_and_messages_between_zookeepers_servers) {
    EXPECT_THAT(
        rejections_with(fault::Message{.api = "Produce", .fate = fault::Message::Fate::kError}),
        HasSubstr("invented"));
    EXPECT_THAT(rejections_with(fault::Message{.api = "Zab.PROPOSAL"}), HasSubstr("servers"));
    EXPECT_EQ(rejections_with(fault::Message{.api = "ZooKeeper.multi"}), "");
}

TEST(RealRejections, include_a_listener_that_the_operator_would_open) {
    EXPECT_THAT(rejections_with(fault::AlterBrokers{1, {{"listeners", "PLAINTEXT://:9092"}}}),
                HasSubstr("listener"));
    EXPECT_EQ(rejections_with(fault::AlterBrokers{1, {{"min.insync.replicas", "1"}}}), "");
}

TEST(RealRejections, include_triggers_inside_nodes) {
    const fault::Crash crash{"broker-1"};
    const EventPattern hidden{.event = "batch_appended"};
    const EventPattern message{.event = "message_sent", .by = "broker-1"};
    EXPECT_THAT(rejections_with(crash, AtEvent{hidden}), HasSubstr("cannot see batch_appended"));
    EXPECT_THAT(rejections_with(crash, AtEvent{message, hidden}), HasSubstr("batch_appended"));
    EXPECT_EQ(rejections_with(crash, AtEvent{message, EventPattern{.event = "send_ended"}}), "");
    EXPECT_TRUE(is_visible({.event = "request_timed_out", .by = "producer-1"}));
    EXPECT_FALSE(is_visible({.event = "request_timed_out"}));
}

TEST(RealRejections, list_all_settings_at_once) {
    Plan plan = plan_in_library("stale_min_isr");
    plan.security.protocol = SecurityProtocol::kSsl;
    plan.cluster.first_producer_epoch = 7;
    plan.cluster.nodes.back().clock.wall_drift = sim::Drift::parts_per_billion(5);
    EXPECT_THAT(to_string(rejections_of(plan, "x.toml", supervisor::Clock::kReal)),
                AllOf(HasSubstr("TLS"), HasSubstr("first_producer_epoch"), HasSubstr("clock")));
}

TEST(RealRejections, name_a_buffer_of_the_cleaner_with_which_kafka_does_not_start) {
    Plan plan = plan_in_library("stale_min_isr");
    plan.cluster.settings["log.cleaner.dedupe.buffer.size"] = "2097152";
    EXPECT_THAT(rejections_of(plan, "x.toml", supervisor::Clock::kVirtual), ElementsAre());
    plan.cluster.settings["log.cleaner.threads"] = "2";
    EXPECT_THAT(to_string(rejections_of(plan, "x.toml", supervisor::Clock::kVirtual)),
                HasSubstr("log.cleaner.dedupe.buffer.size"));
}

TEST(RealRejections, name_a_pattern_that_the_simulated_clients_cannot_send_to_a_release) {
    Plan plan = plan_in_library("kip848_reconciliation");
    EXPECT_EQ(rejection_of_releases(plan, "4.0.0", ""), "");
    plan.consumers.front().membership->pattern = "orders";
    EXPECT_THAT(rejection_of_releases(plan, "4.0.0", ""), HasSubstr("pattern"));
    EXPECT_EQ(rejection_of_releases(plan, "4.0.0", "4.0.0"), "");
    EXPECT_EQ(rejection_of_releases(plan, "4.1.0", ""), "");
}

TEST(RealRejections, leave_the_models_scheduling_to_a_note) {
    Plan plan = plan_in_library("stale_min_isr");
    EXPECT_THAT(notes_on_ignored_settings(plan, supervisor::Clock::kVirtual), ElementsAre());
    plan.cluster.refuses_early_fetches = true;
    EXPECT_THAT(notes_on_ignored_settings(plan, supervisor::Clock::kVirtual),
                ElementsAre(HasSubstr("refuses_early_fetches")));
    EXPECT_THAT(rejections_of(plan, "x.toml", supervisor::Clock::kVirtual), ElementsAre());
}

TEST(RealRejections, note_that_start_up_is_ignored_only_in_real_time) {
    Plan plan = plan_in_library("stale_min_isr");
    plan.cluster.nodes.back().start_up = 2_s;
    EXPECT_THAT(notes_on_ignored_settings(plan, supervisor::Clock::kVirtual), ElementsAre());
    EXPECT_THAT(notes_on_ignored_settings(plan, supervisor::Clock::kReal),
                ElementsAre(HasSubstr("start_up")));
}

}  // namespace
}  // namespace assize::scenarios::real
