// Faults in a cluster with ZooKeeper.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "tests/model/text_equality.h"
#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// Runs a plan whose faults must all have an effect, and break no promise.
Recorded survive(const Plan& plan) {
    Recorded run = record(plan);
    EXPECT_TRUE(run.result.errors.empty()) << run.result.errors.front().what;
    EXPECT_FALSE(run.result.crash) << *run.result.crash;
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
    return run;
}

Recorded survive(std::vector<FaultPlan> faults) {
    Plan plan = plan_with_zookeeper();
    plan.faults = std::move(faults);
    return survive(plan);
}

TEST(FaultWithZooKeeper, expires_the_session_of_a_broker_that_then_registers_again) {
    const Recorded run = survive({fault_at(1_s, fault::ExpireSession{"broker-2"})});
    EXPECT_EQ(run.all_by("broker_znode_created", "broker-2").size(), 2u);
    EXPECT_EQ(run.lives_of("broker-2"), 1u);
}

TEST(FaultWithZooKeeper, cannot_expire_the_session_of_a_server) {
    Plan plan = plan_with_zookeeper();
    plan.faults = {fault_at(1_s, fault::ExpireSession{"zookeeper-1"})};
    const RunResult result = run(plan);
    ASSERT_EQ(result.errors.size(), 1u);
    EXPECT_EQ(result.errors[0].what,
              "fault 1 (expire_session) never fired: zookeeper-1 is not a broker");
}

TEST(FaultWithZooKeeper, finds_the_leader_of_the_ensemble_when_it_begins) {
    const Recorded run = survive({fault_at(0_s, fault::Crash{"zookeeper leader"}, 3_s),
                                  fault_at(3500_ms, fault::Pause{"zookeeper leader"}, 100_ms)});
    const std::vector<std::string> targets = run.texts("fault_began", "targets");
    ASSERT_EQ(targets.size(), 2u);
    EXPECT_NE(targets[0], targets[1]);
    EXPECT_EQ(run.lives_of(targets[0]), 2u);
}

TEST(FaultWithZooKeeper, starts_a_broker_again_until_the_session_of_its_last_process_has_ended) {
    Plan plan = plan_with_zookeeper();
    plan.phases.faults = 6_s;
    plan.faults = {fault_at(0_s, fault::Crash{"broker-2"}, 100_ms)};
    const Recorded run = survive(plan);
    EXPECT_GT(run.lives_of("broker-2"), 2u);
    const auto registrations = run.all_by("broker_znode_created", "broker-2");
    ASSERT_EQ(registrations.size(), 2u);
    EXPECT_LT(registrations[1], run.all("phase_began").at(2));  // The healing.
}

TEST(FaultWithZooKeeper, of_each_family_affects_a_server) {
    const sim::DiskFault failing{.path = "*", .operation = sim::DiskOperation::kSync};
    const Recorded run =
        survive({fault_at(0_s, fault::ClockJump{"zookeepers", 3600_s}),
                 fault_at(0_s, fault::ClockDrift{"zookeeper-1", 200}, 1_s),
                 fault_at(0_s, fault::Disk{"zookeeper-1", failing}, 500_ms),
                 fault_at(100_ms, fault::ExpireSession{"broker-1"}),
                 fault_at(2_s, fault::Cut{{"zookeeper-2"}, {"zookeepers"}}, 200_ms),
                 fault_at(3_s, fault::PowerLoss{"zookeeper followers"}, 100_ms)});
    EXPECT_EQ(run.all_by("zab_exited", "zookeeper-1").size(), 1u);
    EXPECT_EQ(run.count("host_lost_power"), 2u);
}

TEST(FaultWithZooKeeper, selects_its_messages_by_name) {
    using enum fault::Message::Side;
    std::vector<FaultPlan> faults;
    for (const auto& [api, side] :
         {std::pair{"ZooKeeper", kRequest}, std::pair{"ZooKeeper.multi", kResponse},
          std::pair{"ZooKeeper.notification", kResponse}, std::pair{"Zab.ACK", kRequest},
          std::pair{"Zab.PROPOSAL", kResponse}, std::pair{"LeaderAndIsr", kRequest}}) {
        const fault::Message late{
            .api = api, .side = side, .fate = fault::Message::Fate::kDelay, .by = 1_ms};
        faults.push_back(fault_at(0_s, late));
    }
    faults.push_back(fault_at(1_s, fault::ExpireSession{"broker-2"}));
    survive(std::move(faults));
}

// The first bytes of a frame of ZooKeeper can be read as the header of a Produce request.
TEST(FaultWithZooKeeper, of_kafkas_requests_spares_its_frames) {
    Plan plan = plan_with_zookeeper();
    plan.faults = {fault_at(0_s, fault::Message{.api = "Produce", .to = {"zookeepers"}})};
    const RunResult result = run(plan);
    ASSERT_EQ(result.errors.size(), 1u);
    EXPECT_THAT(result.errors[0].what, ::testing::EndsWith("nothing matched it"));
}

TEST(HealingWithZooKeeper, needs_a_majority_of_the_servers) {
    Plan plan = plan_with_zookeeper();
    plan.phases.healing = {.what = HealingPlan::What::kCore,
                           .core = {"brokers", "zookeeper-1", "zookeeper-2"},
                           .within = 10_s};
    survive(plan);
    plan.phases.healing.core.pop_back();
    EXPECT_EQ(record(plan).texts("healing_ended", "lacks"),
              std::vector<std::string>{"most of the ZooKeeper servers are down"});
}

}  // namespace
}  // namespace assize::scenarios
