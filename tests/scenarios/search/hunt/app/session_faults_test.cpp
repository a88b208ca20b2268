#include "scenarios/search/hunt/app/session_faults.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/batch/systematic/cases.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

Plan plan_with_app() {
    Plan plan = small_plan();
    plan.producers.clear();
    plan.real_clients = RealClientsRole::kInstead;
    plan.app = AppPlan{.copies = 2, .services = {{"db", ServiceKind::kPostgres}}};
    return plan;
}

FaultCases cases_of_application(const checkers::ClientsSummary& seen = {}) {
    StepList steps;
    for (std::uint64_t nth = 1; nth <= 9; ++nth) {
        for (const StepType type : {StepType::kRequest, StepType::kResponse}) {
            for (const char* api : {"InitProducerId", "OffsetCommit", "Produce"})
                steps.add(
                    {type, api, api},
                    {.client = "app-2", .server = "broker-1", .nth = nth, .nth_request = nth});
            steps.add({type, "INSERT", "INSERT bills"},
                      {.client = "app-1", .server = "service-db", .nth = nth});
        }
    }
    const Plan plan = plan_with_app();
    return {with_room_for_faults(plan, 3600_s), application_fault_rules(*plan.app, seen, 6_s),
            steps.samples()};
}

std::set<std::string> errors_at_requests(const FaultCases& cases, std::string_view api) {
    std::set<std::string> errors;
    for (const FaultCase& each : cases.all()) {
        const auto* message = std::get_if<fault::Message>(&each.fault.plan.action);
        if (message && message->error && message->api == api &&
            each.step.type == StepType::kRequest)
            errors.insert(*message->error);
    }
    return errors;
}

const EventPattern& start_of(const FaultPlan& fault) {
    return std::get<AtEvent>(fault.begins).when;
}

TEST(SessionFaults, are_valid_plans_in_the_cases_and_in_the_random_sessions_after_them) {
    const FaultCases cases = cases_of_application();
    for (std::size_t i = 0; i < cases.all().size() + 60; ++i) {
        const Plan plan = cases.plan(i);
        const auto read = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(read) << to_string(read.error());
        ASSERT_FALSE(plan.faults.empty());
        int of_servers = 0;
        for (const FaultPlan& each : plan.faults) {
            EXPECT_EQ(is_previous_fault(start_of(each).after), &each != &plan.faults.front());
            const std::string kind = kind_in_words(each.action);
            of_servers += kind.ends_with("node") || kind.ends_with("service");
        }
        EXPECT_LE(of_servers, 1);
    }
}

TEST(SessionFaults, hit_the_application_first_then_its_services_and_then_its_library) {
    const FaultCases cases = cases_of_application();
    std::vector<TestedPart> parts;
    std::set<std::string> outages;
    for (const FaultCase& each : cases.all()) {
        if (start_of(each.fault.plan).nth == 5 && each.step.api != "InitProducerId" &&
            !each.fault.is_common)
            parts.push_back(each.fault.tests);
        if (each.fault.plan.lasts > 300_s) outages.insert(each.fault.victim);
    }
    EXPECT_TRUE(std::ranges::is_sorted(parts));
    EXPECT_EQ(std::set(parts.begin(), parts.end()).size(), 3U);
    EXPECT_EQ(outages, std::set<std::string>({"brokers", "service-db"}));
}

TEST(SessionFaults, lose_each_message_of_a_service_before_the_first_pause) {
    const FaultCases cases = cases_of_application();
    int lost = 0;
    for (const FaultCase& each : cases.all()) {
        if (kind_in_words(each.fault.plan.action) == "pause of a copy") break;
        lost += each.fault.name == "lost message" && each.step.api == "INSERT" ? 1 : 0;
    }
    EXPECT_EQ(lost, 6);  // The first, a middle and the last request, and their responses.
}

TEST(SessionFaults, pause_one_of_several_copies_both_within_and_beyond_its_timeouts) {
    const FaultCases cases = cases_of_application();
    std::set<bool> outlasts_session;
    for (const FaultCase& each : cases.all()) {
        if (kind_in_words(each.fault.plan.action) == "pause of a copy")
            outlasts_session.insert(each.fault.plan.lasts > 6_s);
    }
    EXPECT_EQ(outlasts_session.size(), 2U);
}

TEST(SessionFaults, have_only_the_errors_that_kafka_returns_to_such_a_client) {
    EXPECT_EQ(errors_at_requests(cases_of_application(), "InitProducerId"),
              std::set<std::string>({"COORDINATOR_LOAD_IN_PROGRESS", "UNKNOWN_SERVER_ERROR"}));
    EXPECT_FALSE(
        errors_at_requests(cases_of_application(), "OffsetCommit").contains("ILLEGAL_GENERATION"));
    EXPECT_TRUE(
        errors_at_requests(cases_of_application({.requests = {{"JoinGroup", 1}}}), "OffsetCommit")
            .contains("ILLEGAL_GENERATION"));
}

TEST(SessionFaults, do_not_delay_the_requests_of_a_transactional_client) {
    const auto is_late_request = [](const FaultCase& each) {
        return kind_in_words(each.fault.plan.action) == "delay of a request";
    };
    EXPECT_TRUE(std::ranges::any_of(cases_of_application().all(), is_late_request));
    EXPECT_FALSE(std::ranges::any_of(
        cases_of_application({.transactions = {{.transactional_id = "shop"}}}).all(),
        is_late_request));
}

TEST(SessionFaults, remain_a_chain_when_the_first_fault_is_removed) {
    Plan plan = plan_with_app();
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
