// The scenarios with several sites show what their comments say.

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/batch/shrink/simplify.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

Plan plan_of_sites(const std::string& name, const std::vector<std::string>& settings = {}) {
    return plan_of(read_library_file(name, settings), 1);
}

/// Returns for each fault whether a record was acknowledged in the last four seconds of it.
std::vector<bool> writes_go_on(const Recorded& run) {
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
    std::vector<bool> go_on;
    for (const std::size_t end : run.all("fault_ended")) {
        go_on.push_back(std::ranges::any_of(run.all("send_ended"), [&](std::size_t send) {
            return run.log.text(send, "outcome") == "ok" && send < end &&
                   run.log[end].at - run.log[send].at < 4_s;
        }));
    }
    return go_on;
}

sim::Duration median_before_faults(const Plan& plan) {
    return run(plan).verdict.run_impact.latency.at(0).median;
}

TEST(Sites, two_stop_without_either_and_with_an_odd_quorum_without_the_larger_one) {
    const Recorded even = record(plan_of_sites("two_sites"));
    EXPECT_EQ(even.texts("fault_began", "targets").at(0),
              "broker-1 broker-3 controller-101 controller-103");
    EXPECT_EQ(writes_go_on(even), (std::vector{false, false}));
    EXPECT_EQ(std::ranges::count(even.result.verdict.advice, "5", &checkers::Advice::proposed), 1);
    for (const char* voters : {"cluster.controllers=3", "cluster.zookeepers=3"}) {
        EXPECT_EQ(writes_go_on(record(plan_of_sites("two_sites", {voters}))),
                  (std::vector{false, true}))
            << voters;
    }
}

TEST(Sites, three_go_on_without_any_one) {
    EXPECT_EQ(writes_go_on(record(plan_of_sites("three_sites"))), (std::vector{true, true}));
    const Recorded with_clients = record(
        plan_of_sites("three_sites", {"fault.0.power_loss=rack(c)", "producer.0.host.rack=a"}));
    EXPECT_EQ(with_clients.texts("fault_began", "targets").at(0),
              "broker-3 controller-103 consumer-1");
    EXPECT_EQ(writes_go_on(with_clients), (std::vector{true, true}));
}

TEST(Sites, acks_all_costs_a_second_round_trip_between_them) {
    const auto median_with = [](const std::string& setting) {
        Plan plan = plan_of_sites("three_sites", {setting});
        plan.faults.pop_back();
        plan.phases.faults = 3_s;
        return median_before_faults(plan);
    };
    EXPECT_GT(median_with("producer.0.config.acks=all"), 40_ms);
    EXPECT_GT(median_with("producer.0.config.acks=1"), 20_ms);
    EXPECT_LT(median_with("producer.0.config.acks=1"), 30_ms);
    EXPECT_LT(median_with("cluster.rack_link=[]"), 10_ms);
    // A batch of one record has about 200 bytes.
    EXPECT_GT(median_with("cluster.rack_link=[{ bandwidth = '10KB/s' }]"), 40_ms);
}

TEST(Sites, a_consumer_with_client_rack_reads_from_the_follower_in_its_own) {
    const auto served_by_follower = [](const std::vector<std::string>& settings) {
        const Recorded run = record(plan_of_sites("follower_fetching_across_sites", settings));
        EXPECT_EQ(run.all_by("follower_read_served", "broker-3").size(), 0u);
        std::int64_t records = 0;
        for (const std::size_t read : run.all_by("follower_read_served", "broker-2")) {
            records += *run.log.number(read, "end") - *run.log.number(read, "begin");
        }
        return records;
    };
    EXPECT_GT(served_by_follower({}), 150);  // Of about 200 before the crash.
    EXPECT_EQ(served_by_follower({"consumer.0.config={}", "consumer.0.host.rack=b"}), 0);
}

TEST(Sites, a_fault_of_brokers_leaves_out_the_other_hosts_of_a_rack) {
    const Recorded run = record(plan_of_sites(
        "three_sites", {"cluster.zookeepers=3", "phases.faults=3s",
                        "fault=[{ at = '1s', expire_session = ['broker-1', 'rack(c)'] }]"}));
    EXPECT_EQ(run.texts("fault_began", "targets"), std::vector<std::string>{"broker-1 broker-3"});
}

TEST(Sites, the_shrinker_names_the_hosts_of_a_rack_and_then_tries_fewer) {
    Plan plan = plan_of_sites("three_sites",
                              {"phases.faults=3s", "fault=[{ at = '1s', crash = 'rack(a)' }]"});
    const auto target_of = [](const Plan& of) {
        return std::get<fault::Crash>(of.faults.at(0).action).target;
    };
    const Plan named = name_targets(plan).at(0);
    EXPECT_EQ(target_of(named), list_of({"broker-1", "controller-101"}));
    const std::vector<Plan> fewer = narrow_rules(named);
    ASSERT_EQ(fewer.size(), 2u);
    EXPECT_EQ(target_of(fewer[0]), "controller-101");
    EXPECT_EQ(target_of(fewer[1]), "broker-1");

    plan.faults[0].action = fault::Crash{list_of({"rack(a)", "rack(b)"})};
    for (model::NodeConfig& node : plan.cluster.nodes) {
        if (node.rack == "a") node.rack = "c";
    }
    drop_dangling(plan);
    EXPECT_EQ(target_of(plan), "rack(b)");
}

}  // namespace
}  // namespace assize::scenarios
