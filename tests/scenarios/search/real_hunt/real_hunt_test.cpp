// Tests the logic of a hunt on real processes, without starting any.

#include <gtest/gtest.h>

#include "model/wire/frame.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/offset_fetch.h"
#include "scenarios/kafka/proxy/old_versions.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/real_hunt/screening.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

RealParts nodes_of_release(const std::string& version) {
    return {.on = "kafka:" + version, .nodes_version = version};
}

TEST(SimulatedTwin, has_a_verdict_although_its_topic_has_tiered_storage) {
    Plan plan = small_plan();
    plan.kafka.tiered_storage = true;
    plan.topics.front().config.insert(
        {{"remote.storage.enable", "true"}, {"local.retention.bytes", "1"}});
    EXPECT_TRUE(attempt(simulated_twin_of(plan, "4.4.0")).has_verdict());
}

TEST(FitToRealParts, removes_an_unsupported_fault_only_if_it_is_random) {
    Plan plan = small_plan();
    plan.faults = {fault_at(sim::Duration::zero(), fault::Delay{.target = "brokers"}),
                   fault_at(sim::Duration::zero(), fault::Crash{"broker-1"})};
    EXPECT_NE(fit_to(nodes_of_release("4.4.0"), plan).find("fault 1 (delay)"), std::string::npos);
    for (FaultPlan& each : plan.faults) each.drawn = true;
    EXPECT_EQ(fit_to({.clients = "java:4.4.0", .clients_version = "4.4.0"}, plan), "");
    EXPECT_EQ(plan.faults.size(), 2U) << "simulated nodes support delays";
    EXPECT_EQ(fit_to(nodes_of_release("4.4.0"), plan), "");
    ASSERT_EQ(plan.faults.size(), 1U);
    EXPECT_EQ(name_of(plan.faults[0].action), "crash");
    EXPECT_EQ(plan.on, "kafka:4.4.0");
}

TEST(FitToRealParts, enlarges_small_files_only_in_the_swarm_and_only_for_real_nodes) {
    for (const auto& [key, least] : {std::pair("internal.metadata.log.segment.bytes", "4096"),
                                     std::pair("log.index.size.max.bytes", "1048576")}) {
        Plan plan = small_plan();
        plan.cluster.settings[key] = "1000";
        EXPECT_EQ(fit_to(nodes_of_release("4.4.0"), plan), "");
        plan.scenario = "swarm";
        EXPECT_EQ(fit_to({.clients = "java:4.4.0", .clients_version = "4.4.0"}, plan), "");
        EXPECT_EQ(plan.cluster.settings[key], "1000");
        EXPECT_EQ(fit_to(nodes_of_release("4.4.0"), plan), "");
        EXPECT_EQ(plan.cluster.settings[key], least);
    }
}

TEST(FitToRealParts, follows_the_release) {
    const auto fits = [](const char* version, Plan plan) {
        return fit_to(nodes_of_release(version), plan).empty();
    };
    EXPECT_TRUE(fits("3.9.2", plan_with_zookeeper()));
    EXPECT_FALSE(fits("4.0.0", plan_with_zookeeper()));
    Plan group = plan_with_group(Commits::kAuto);
    group.consumers.front().config["group.protocol"] = "consumer";
    EXPECT_TRUE(fits("4.0.0", group));
    EXPECT_FALSE(fits("3.9.2", group));

    Plan pipeline = plan_with_pipeline();
    pipeline.cluster.features["transaction.version"] = 1;
    EXPECT_EQ(fit_to(nodes_of_release("3.9.2"), pipeline), "");
    EXPECT_TRUE(pipeline.cluster.features.empty()) << "a newer release may use its own features";
    EXPECT_EQ(simulated_twin_of(pipeline, "3.9.2").cluster.features.at("transaction.version"), 0);
    EXPECT_EQ(fit_to(nodes_of_release("4.1.0"), pipeline), "");
    EXPECT_EQ(pipeline.cluster.features.at("transaction.version"), 1);
    pipeline.cluster.features["transaction.version"] = 2;
    EXPECT_TRUE(fits("4.4.0", pipeline));
    EXPECT_FALSE(fits("4.1.0", pipeline));
    EXPECT_FALSE(fits("3.9.2", pipeline));
}

TEST(MostPromising, prefers_a_failure_then_rare_states_then_low_cost) {
    Plan plan = small_plan();
    plan.on = "kafka:4.4.0";
    const std::vector<Plan> plans(3, plan);
    const Outcome usual{.ending = Outcome::Ending::kHeld, .probes = {"a", "b"}};
    std::vector<Outcome> outcomes(3, usual);
    outcomes[0].stats.records_acked = 1000;
    EXPECT_EQ(most_promising(plans, outcomes), 1U);
    outcomes[2].probes = {"a", "rare"};
    EXPECT_EQ(most_promising(plans, outcomes), 2U);
    outcomes[0].ending = Outcome::Ending::kViolated;
    outcomes[0].failures = {{"replication.leader-completeness", "x"}};
    EXPECT_EQ(most_promising(plans, outcomes), 2U) << "real nodes do not show this violation";
    outcomes[0].failures = {{"durability.acked-survives", "x"}};
    EXPECT_EQ(most_promising(plans, outcomes), 0U);
}

template <class Request>
void expect_lowered(std::int16_t sent, std::int16_t instead) {
    const auto frame_of = [](std::int16_t version) {
        return model::wire::encode_request({Request::kApiKey, version, 7, "client"}, Request{});
    };
    std::vector<std::byte> frame = frame_of(sent);
    real::lower_request_version("3.9.2", frame);
    EXPECT_EQ(frame, frame_of(sent));
    real::lower_request_version("3.6.2", frame);
    EXPECT_EQ(frame, frame_of(instead));
}

TEST(LowerRequestVersion, changes_only_what_the_release_lacks) {
    expect_lowered<model::wire::EndTxnRequest>(4, 3);
    expect_lowered<model::wire::EndTxnRequest>(2, 2);
    expect_lowered<model::wire::OffsetFetchRequest>(9, 8);
}

}  // namespace
}  // namespace assize::scenarios
