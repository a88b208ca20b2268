#include "scenarios/search/real_hunt/draw_stalls.h"

#include <gtest/gtest.h>

#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

/// Returns how often 200 seeds stall each method.
std::map<std::string, int> stalled_methods(bool of_clients) {
    const std::vector<real::CodePlace> places{{"kafka.A", "atEachRequest", 1},
                                              {"kafka.A", "atElection", 2},
                                              {"kafka.A", "never", 3},
                                              {"org.apache.kafka.clients.producer.B", "send", 4},
                                              {"org.apache.kafka.clients.admin.C", "call", 5}};
    StallPlaces all;
    all.add(places, {{0, 200}, {1, 6}}, of_clients);
    const sim::Duration crash = sim::Duration::seconds(3);
    std::map<std::string, int> counts;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        Plan plan = small_plan();
        plan.seed = seed;
        plan.faults = {fault_at(crash, fault::Crash{"broker-1"})};
        all.add_stalls(plan, 4);
        EXPECT_LE(plan.faults.size(), 5U);
        for (const FaultPlan& each : std::span(plan.faults).subspan(1)) {
            const auto& stall = std::get<fault::StallThread>(each.action);
            EXPECT_EQ(std::get<AtTime>(each.begins).at, crash);
            EXPECT_EQ(stall.target, of_clients ? "clients" : "nodes");
            ++counts[*stall.method];
        }
    }
    return counts;
}

TEST(DrawnStalls, prefer_the_places_that_run_only_during_a_change) {
    auto counts = stalled_methods(false);
    EXPECT_EQ(counts.size(), 3U);
    EXPECT_GT(counts["atElection"], 2 * counts["atEachRequest"]);
    EXPECT_GT(counts["atElection"], counts["never"]);
}

TEST(DrawnStalls, use_only_the_code_of_producers_and_consumers_for_clients) {
    const auto counts = stalled_methods(true);
    ASSERT_EQ(counts.size(), 1U);
    EXPECT_EQ(counts.begin()->first, "send");
}

}  // namespace
}  // namespace assize::scenarios
