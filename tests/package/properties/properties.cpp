// Tests of another project. Most of them fail on purpose: see ../properties_test.py.

#include "scenarios/testing/gtest.h"

RC_GTEST_PROP(Durability, acked_records_survive_with_acks_one, (assize::Plan plan)) {
    RC_PRE(!has_transactions(plan));
    for (auto& producer : plan.producers) {
        producer.config["acks"] = "1";
        producer.config["enable.idempotence"] = "false";
    }
    ASSIZE_RC_ASSERT_HOLDS(plan, "durability.acked-survives");
}

RC_GTEST_PROP(Cluster, keeps_its_guarantees, (const assize::Plan& plan)) {
    ASSIZE_RC_ASSERT_HOLDS(plan);
}

ASSIZE_SCENARIO_TEST(Cluster, SurvivesOurScenario, "ours.toml")

ASSIZE_SCENARIO_TEST(Mistake, UnknownCaveat, "ours.toml", {.allowed = {"stale-min-is"}})

ASSIZE_SCENARIO_TEST(Caveats, AllowsOne, "ours.toml", {.allowed = {"stale-min-isr"}})

RC_GTEST_PROP(Cluster, has_no_stale_min_isr, (const assize::Plan& plan)) {
    ASSIZE_RC_ASSERT_HOLDS(plan,
                           assize::CaveatPolicy{.denied = {"stale-min-isr"}, .allows_all = true});
}

RC_GTEST_PROP(OurCluster, never_has_two_faults, ()) {
    const auto ours = assize::scenarios::scenario_file("ours.toml");
    const assize::Plan plan = *assize::gen::plan(ours.cluster);
    RC_ASSERT(plan.faults.size() < 2u);
}

RC_GTEST_PROP(Mistake, unknown_guarantee, (const assize::Plan& plan)) {
    ASSIZE_RC_ASSERT_HOLDS(plan, "durability.acked-survive");
}

RC_GTEST_PROP(Mistake, expect_in_a_property, (const assize::Plan& plan)) {
    EXPECT_TRUE(plan.topics.empty());
    ASSIZE_RC_ASSERT_HOLDS(plan);
}
