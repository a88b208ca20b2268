#include "scenarios/plan/generate/swarm/tolerable_faults.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace assize::scenarios {
namespace {

using namespace sim::literals;

FaultPlan for_a_second(sim::Duration at, FaultAction action) {
    return {.action = std::move(action), .begins = AtTime{at}, .lasts = 1_s};
}

Plan made_tolerable(std::vector<FaultPlan> faults, const char* min_isr = "2") {
    Plan plan{.scenario = "test",
              .cluster = model::ClusterConfig::separate(3, 3),
              .topics = {{.name = "orders",
                          .replication_factor = 3,
                          .config = {{"min.insync.replicas", min_isr}}}},
              .faults = std::move(faults)};
    keep_faults_tolerable(plan);
    return plan;
}

/// Returns the names of the faults that remain, separated by spaces.
std::string tolerable(std::vector<FaultPlan> faults, const char* min_isr = "2") {
    std::string names;
    for (const FaultPlan& each : made_tolerable(std::move(faults), min_isr).faults)
        names += (names.empty() ? "" : " ") + std::string(name_of(each.action));
    return names;
}

TEST(TolerableFaults, one_broker_may_lose_its_data_but_not_all_of_them) {
    EXPECT_EQ(tolerable({for_a_second(1_s, fault::PowerLoss{"leader(orders-0)"})}), "power_loss");
    EXPECT_EQ(tolerable({for_a_second(1_s, fault::Wipe{"broker-1"})}), "wipe");
    EXPECT_EQ(tolerable({for_a_second(1_s, fault::PowerLoss{"isr(orders-0)"})}), "crash");
}

TEST(TolerableFaults, voters_may_lose_power_but_not_their_disks) {
    EXPECT_EQ(tolerable({for_a_second(1_s, fault::PowerLoss{"controllers"})}), "power_loss");
    EXPECT_EQ(tolerable({for_a_second(1_s, fault::Wipe{"controller-101"})}), "crash");
}

TEST(TolerableFaults, the_last_candidate_keeps_its_data_until_the_others_have_rejoined) {
    const FaultPlan others = for_a_second(1_s, fault::Crash{"followers(orders-0)"});
    const fault::PowerLoss last{"leader(orders-0)"};
    EXPECT_EQ(tolerable({others, for_a_second(3_s, last)}), "crash crash");
    EXPECT_EQ(tolerable({others, for_a_second(9_s, last)}), "crash power_loss");
}

TEST(TolerableFaults, a_replica_that_is_cut_off_stays_a_candidate_only_with_an_elr) {
    const std::vector<FaultPlan> faults{
        for_a_second(1_s, fault::Cut{.from = {"broker-1"}, .to = {"brokers"}}),
        for_a_second(2_s, fault::PowerLoss{"broker-1"})};
    EXPECT_EQ(tolerable(faults), "cut power_loss");
    EXPECT_EQ(tolerable(faults, "1"), "cut crash");
}

TEST(TolerableFaults, a_damaged_log_is_recovered_and_only_clients_get_damaged_messages) {
    EXPECT_EQ(tolerable({for_a_second(1_s, fault::RotLog{"broker-1", "orders-0"})}),
              "rot_log crash");
    const Plan plan =
        made_tolerable({for_a_second(1_s, fault::Corrupt{.from = {"broker-1"}, .to = {"nodes"}})});
    EXPECT_EQ(std::get<fault::Corrupt>(plan.faults.front().action).to,
              std::vector<Target>{"clients"});
}

}  // namespace
}  // namespace assize::scenarios
