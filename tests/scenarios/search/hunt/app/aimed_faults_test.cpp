#include "scenarios/search/hunt/app/aimed_faults.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/format/plan_file.h"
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
    return {seen, sim::Duration::seconds(20), {sim::Duration::seconds(6)}};
}

Plan plan_with_app(std::uint64_t seed) {
    Plan plan = small_plan(seed);
    plan.real_clients = RealClientsRole::kInstead;
    plan.app = AppPlan{.copies = 2};
    return plan;
}

constexpr sim::Duration kPlentyOfTime = sim::Duration::seconds(100);

const EventPattern& start_of(const FaultPlan& fault) {
    return std::get<AtEvent>(fault.begins).when;
}

std::string api_of(const FaultPlan& fault) {
    return start_of(fault).request + start_of(fault).response;
}

/// Returns the error of a fault that rejects a single request, or an empty string.
std::string rejection_in(const FaultPlan& fault) {
    const auto* message = std::get_if<fault::Message>(&fault.action);
    const bool rejects =
        message && message->count && message->side == fault::Message::Side::kRequest;
    return rejects ? message->error.value_or("") : "";
}

TEST(AimedFaults, are_valid_chains_that_aim_only_at_requests_that_were_seen) {
    const FaultAims aims = aims_of_pipeline();
    FaultSearch search(aims);
    for (std::uint64_t seed = 0; seed < 60; ++seed) {
        Plan plan = search.with_faults(plan_with_app(seed), sim::Duration::seconds(10));
        plan.producers.clear();
        EXPECT_EQ(to_toml(plan).find("CONCURRENT_TRANSACTIONS"), std::string::npos);
        EXPECT_EQ(to_toml(plan).find("ILLEGAL_GENERATION"), std::string::npos);
        const auto read = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(read) << to_string(read.error());
        EXPECT_FALSE(plan.faults.empty());
        int of_nodes = 0;
        for (const FaultPlan& each : plan.faults) {
            EXPECT_LE(start_of(each).nth, aims.seen.requests.at(api_of(each)));
            EXPECT_EQ(is_previous_fault(start_of(each).after), &each != &plan.faults.front());
            EXPECT_LE(each.lasts, sim::Duration::seconds(10));
            of_nodes += kind_in_words(each.action).ends_with("node");
        }
        EXPECT_LE(of_nodes, 1);
    }
}

TEST(AimedFaults, give_an_idempotent_producer_only_the_errors_that_kafka_has_at_its_start) {
    FaultAims aims = aims_of_pipeline();
    aims.seen.requests = {{"InitProducerId", 1}, {"Metadata", 1}};
    FaultSearch search(aims);
    std::set<std::string> errors;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        const Plan plan = search.with_faults(plan_with_app(seed), kPlentyOfTime);
        for (const FaultPlan& each : plan.faults) {
            const auto* message = std::get_if<fault::Message>(&each.action);
            if (message && message->error) errors.insert(*message->error);
        }
    }
    EXPECT_EQ(errors,
              (std::set<std::string>{"COORDINATOR_LOAD_IN_PROGRESS", "UNKNOWN_SERVER_ERROR"}));
}

TEST(AimedFaults, have_all_kinds_and_last_beyond_the_stated_timeouts) {
    FaultSearch search(aims_of_pipeline());
    std::set<std::string> kinds;
    std::set<std::int64_t> seconds;
    for (std::uint64_t seed = 0; seed < 400; ++seed) {
        const Plan plan = search.with_faults(plan_with_app(seed), kPlentyOfTime);
        for (const FaultPlan& each : plan.faults) {
            kinds.insert(kind_in_words(each.action));
            seconds.insert(*each.lasts / sim::Duration::seconds(1));
        }
    }
    // Five of copies, four of nodes, and all fates of both sides but the delay of a request.
    EXPECT_EQ(kinds.size(), 5U + 4U + 7U);
    EXPECT_EQ(seconds, (std::set<std::int64_t>{1, 4, 9, 12, 89}));
}

TEST(AimedFaults, follow_the_requests_that_a_fault_caused_and_prefer_a_detour) {
    FaultSearch search(aims_of_pipeline());
    int in_recovery = 0;
    std::map<std::string, int> of_commits;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        const Plan plan = search.with_faults(plan_with_app(seed), kPlentyOfTime);
        std::map<std::size_t, FaultReaction> reactions;
        for (std::size_t i = 0; i < plan.faults.size(); ++i) {
            const FaultPlan& each = plan.faults[i];
            // This client repeats each request, but ignores one error of commits.
            const std::string error = rejection_in(each);
            reactions[i].requests = {api_of(each)};
            if (error == "NOT_COORDINATOR") reactions[i].requests.emplace_back("FindCoordinator");
            if (error == "COORDINATOR_LOAD_IN_PROGRESS") reactions[i].requests = {"Produce"};
            if (api_of(each) == "OffsetCommit") ++of_commits[error];
            if (api_of(each) != "FindCoordinator") continue;
            ASSERT_GT(i, 0U);
            in_recovery += rejection_in(plan.faults[i - 1]) == "NOT_COORDINATOR";
        }
        search.learn(plan, reactions);
    }
    EXPECT_GT(in_recovery, 0);
    EXPECT_GT(of_commits["COORDINATOR_LOAD_IN_PROGRESS"],
              2 * of_commits["COORDINATOR_NOT_AVAILABLE"]);
}

TEST(AimedFaults, neither_hold_requests_of_transactions_nor_add_to_the_scenarios_faults_of_nodes) {
    FaultAims aims = aims_of_pipeline();
    aims.seen.transactions = {{.transactional_id = "shop"}};
    FaultSearch search(aims);
    for (std::uint64_t seed = 0; seed < 100; ++seed) {
        Plan plan = plan_with_app(seed);
        plan.faults = {fault_at(sim::Duration::seconds(1), fault::Crash{"broker-1"})};
        const Plan aimed = search.with_faults(plan, kPlentyOfTime);
        EXPECT_EQ(aimed.faults[0].lasts, plan.phases.faults - sim::Duration::seconds(1));
        for (std::size_t i = 1; i < aimed.faults.size(); ++i) {
            const std::string kind = kind_in_words(aimed.faults[i].action);
            EXPECT_FALSE(kind.ends_with("node") || kind == "hold of a request") << kind;
        }
    }
}

TEST(AimedFaults, remain_a_chain_when_the_first_fault_is_removed) {
    Plan plan = plan_with_app(1);
    for (const std::string_view after : {std::string_view(), kAfterFault, kAfterEndOfFault}) {
        const EventPattern when{.request = "JoinGroup", .after = std::string(after)};
        plan.faults.push_back({.action = fault::Crash{"app"}, .begins = AtEvent{.when = when}});
    }
    plan = with_only_faults(plan, [](std::size_t index) { return index > 0; });
    ASSERT_EQ(plan.faults.size(), 2U);
    EXPECT_EQ(start_of(plan.faults[0]).after, "");
    EXPECT_EQ(start_of(plan.faults[1]).after, kAfterEndOfFault);
}

}  // namespace
}  // namespace assize::scenarios
