#include "scenarios/tools/hunt/app/aimed_faults.h"

#include <gtest/gtest.h>

#include <set>

#include "scenarios/format/plan_file.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

FaultAims aims_of_pipeline() {
    checkers::ClientsSummary seen;
    seen.requests = {{"Fetch", 90}, {"Produce", 20}, {"OffsetCommit", 8}, {"Metadata", 3}};
    seen.pairs = {{.after = "Produce", .api = "OffsetCommit", .times = 8}};
    seen.read = {"orders-0"};
    seen.written = {"invoices-0"};
    seen.groups = {{.group = "billing"}};
    return {seen, sim::Duration::seconds(20)};
}

Plan plan_with_app(std::uint64_t seed) {
    Plan plan = small_plan(seed);
    plan.real_clients = RealClientsRole::kInstead;
    plan.app = AppPlan{.copies = 2};
    return plan;
}

TEST(AimedFaults, are_valid_plans_that_aim_only_at_requests_that_were_seen) {
    const FaultAims aims = aims_of_pipeline();
    for (std::uint64_t seed = 0; seed < 60; ++seed) {
        Plan plan = with_aimed_faults(plan_with_app(seed), aims);
        EXPECT_EQ(plan, with_aimed_faults(plan_with_app(seed), aims));
        plan.producers.clear();
        EXPECT_EQ(to_toml(plan).find("CONCURRENT_TRANSACTIONS"), std::string::npos);
        const auto read = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(read) << to_string(read.error());
        EXPECT_FALSE(plan.faults.empty());
        int of_nodes = 0;
        for (const FaultPlan& each : plan.faults) {
            const EventPattern& when = std::get<AtEvent>(each.begins).when;
            EXPECT_LE(when.nth, aims.seen.requests.at(when.request + when.response));
            EXPECT_LE(each.lasts, aims.longest);
            of_nodes += kind_in_words(each.action).ends_with("node");
        }
        EXPECT_LE(of_nodes, 1);
    }
}

TEST(AimedFaults, of_any_forty_seeds_in_a_row_have_all_kinds_moments_and_lengths) {
    for (const std::uint64_t first : {0ULL, 977ULL, 0xfeed'5eed'41ULL}) {
        std::set<std::string> kinds;
        std::set<std::string> moments;
        std::set<sim::Duration> lengths;
        for (std::uint64_t seed = first; seed < first + 40; ++seed) {
            for (const auto& each :
                 with_aimed_faults(plan_with_app(seed), aims_of_pipeline()).faults) {
                const EventPattern& when = std::get<AtEvent>(each.begins).when;
                kinds.insert(kind_in_words(each.action));
                moments.insert(when.request + "/" + when.response + "/" + when.after);
                lengths.insert(*each.lasts);
            }
        }
        // Four of copies, four of nodes, and all fates of both sides but the delay of a request.
        EXPECT_EQ(kinds.size(), 4U + 4U + 7U) << first;
        EXPECT_EQ(moments.size(), 4U * 2U + 1U) << first;
        EXPECT_EQ(lengths.size(), 3U) << first;
    }
}

TEST(AimedFaults, neither_delay_requests_of_transactions_nor_add_to_the_scenarios_faults_of_nodes) {
    FaultAims aims = aims_of_pipeline();
    aims.seen.transactions = {{.transactional_id = "shop"}};
    for (std::uint64_t seed = 0; seed < 100; ++seed) {
        Plan plan = plan_with_app(seed);
        plan.faults = {fault_at(sim::Duration::seconds(1), fault::Crash{"broker-1"})};
        const Plan aimed = with_aimed_faults(plan, aims);
        EXPECT_EQ(aimed.faults[0].lasts, plan.phases.faults - sim::Duration::seconds(1));
        for (std::size_t i = 1; i < aimed.faults.size(); ++i) {
            const std::string kind = kind_in_words(aimed.faults[i].action);
            EXPECT_FALSE(kind.ends_with("node") || kind == "hold of a request") << kind;
        }
    }
}

}  // namespace
}  // namespace assize::scenarios
