#include "scenarios/run/workloads/group_member/member_workload.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "tests/model/text_equality.h"
#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// A record by its place in the logs.
using Place = std::pair<std::string, std::int64_t>;

Place place_of(const Recorded& run, std::size_t event) {
    return {std::string(*run.log.text(event, "partition")), *run.log.number(event, "offset")};
}

std::multiset<Place> places_of(const Recorded& run, std::string_view kind) {
    std::multiset<Place> places;
    for (const std::size_t event : run.all(kind)) places.insert(place_of(run, event));
    return places;
}

bool have_caught_up(const Recorded& run) {
    const auto awaited = run.all("consumers_awaited");
    return !awaited.empty() && *run.log.flag(awaited.front(), "caught_up");
}

class MembersThatCommit : public testing::TestWithParam<Commits> {};

TEST_P(MembersThatCommit, process_each_record_once_when_nothing_goes_wrong) {
    const Recorded run = record(plan_with_group(GetParam()));

    EXPECT_TRUE(run.result.errors.empty());
    EXPECT_TRUE(have_caught_up(run));
    const std::multiset<Place> processed = places_of(run, "record_processed");
    EXPECT_EQ(static_cast<std::int64_t>(processed.size()), run.result.stats.records_acked);
    EXPECT_EQ(std::set<Place>(processed.begin(), processed.end()).size(), processed.size());
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

INSTANTIATE_TEST_SUITE_P(All, MembersThatCommit,
                         testing::Values(Commits::kBefore, Commits::kAfter, Commits::kAsync,
                                         Commits::kAuto, Commits::kNone));

/// The greatest offset of each partition that was committed before each record was processed, or
/// after: returns the number of records that were already committed.
std::size_t committed_when_processed(const Recorded& run) {
    std::map<std::string, std::int64_t> committed;
    std::size_t count = 0;
    for (std::size_t i = 0; i < run.log.size(); ++i) {
        if (run.log.kind_of(i) == "offset_commit_ended") {
            const auto [partition, offset] = place_of(run, i);
            if (*run.log.text(i, "outcome") == "ok") committed[partition] = offset;
        } else if (run.log.kind_of(i) == "record_processed") {
            const auto [partition, offset] = place_of(run, i);
            count += committed.contains(partition) && committed[partition] > offset;
        }
    }
    return count;
}

TEST(MemberWorkload, of_the_new_protocol_has_another_id_after_a_restart) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.consumers.resize(1);
    plan.consumers.front().config = {{"group.protocol", "consumer"}};
    plan.faults = {fault_at(500_ms, fault::Crash{plan.consumers.front().name}, 100_ms)};

    const auto added = record(plan).texts("group_member_added", "member");

    ASSERT_EQ(added.size(), 2u);
    EXPECT_NE(added[0], added[1]);
}

TEST(MemberWorkload, commits_when_the_plan_says) {
    const Recorded before = record(plan_with_group(Commits::kBefore));
    EXPECT_EQ(committed_when_processed(before), before.count("record_processed"));
    const Recorded after = record(plan_with_group(Commits::kAfter));
    EXPECT_EQ(committed_when_processed(after), 0u);
    EXPECT_GT(after.count("offset_commit_ended"), 10u);
    EXPECT_EQ(record(plan_with_group(Commits::kNone)).count("offset_commit_began"), 0u);
}

TEST(MemberWorkload, takes_the_time_of_the_plan_for_each_record) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.consumers.pop_back();
    plan.consumers.front().membership->processing = 5_ms;
    const Recorded run = record(plan);

    const auto processed = run.all("record_processed");
    for (std::size_t i = 1; i < processed.size(); ++i) {
        EXPECT_GE(run.log[processed[i]].at - run.log[processed[i - 1]].at, 5_ms);
    }
    EXPECT_TRUE(have_caught_up(run));
}

TEST(MemberWorkload, polls_on_while_a_worker_processes_records) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.consumers.front().membership->processing = 30_ms;
    plan.consumers.front().membership->concurrent = true;
    plan.consumers.pop_back();
    const Recorded run = record(plan);

    std::int64_t waiting = 0;
    std::int64_t max_waiting = 0;
    for (std::size_t i = 0; i < run.log.size(); ++i) {
        if (run.log.kind_of(i) == "final_read_ended") break;
        if (run.log.kind_of(i) == "record_delivered") waiting += 1;
        if (run.log.kind_of(i) == "record_processed") waiting -= 1;
        max_waiting = std::max(max_waiting, waiting);
    }
    EXPECT_GT(max_waiting, 20) << "50 records a second come, and 33 are processed";
    EXPECT_TRUE(have_caught_up(run));
    EXPECT_EQ(committed_when_processed(run), 0u);
}

TEST(MemberWorkload, joins_and_leaves_at_its_times) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.consumers.back().membership->joins = 1_s;
    plan.consumers.back().membership->leaves = 3_s;
    const Recorded run = record(plan);

    const auto faults = run.all("phase_began").at(1);
    const auto started = run.all_by("process_started", "consumer-2");
    ASSERT_EQ(started.size(), 1u);
    EXPECT_EQ(run.log[started.front()].at - run.log[faults].at, 1_s);
    const auto died = run.all_by("process_died", "consumer-2");
    ASSERT_EQ(died.size(), 1u);
    EXPECT_EQ(*run.log.text(died.front(), "death"), "returned");
    EXPECT_GE(run.log[died.front()].at - run.log[faults].at, 3_s);
    EXPECT_EQ(run.texts("group_member_removed", "reason"), (std::vector<std::string>{"left"}));
    EXPECT_TRUE(have_caught_up(run));
}

TEST(MemberWorkload, need_not_read_a_topic_whose_only_subscriber_has_left) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.topics.push_back({.name = "quiet"});
    plan.consumers.front().topics = {"quiet"};
    plan.consumers.back().membership->leaves = 1_s;
    const Recorded recorded = record(plan);
    EXPECT_TRUE(have_caught_up(recorded));
    const checkers::Verdict verdict = run(plan).verdict;
    EXPECT_FALSE(verdict.find("liveness.group-stabilises")->has_violation());
    EXPECT_FALSE(verdict.find("liveness.consumers-catch-up")->has_violation());
}

TEST(MemberWorkload, closes_its_consumer_when_it_is_shut_down_and_joins_again) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.faults = {fault_at(1_s, fault::ShutDown{"member(billing, 1)"}, 1_s)};
    const Recorded run = record(plan);

    EXPECT_EQ(run.texts("fault_began", "targets"), (std::vector<std::string>{"consumer-2"}));
    EXPECT_EQ(run.lives_of("consumer-2"), 2u);
    EXPECT_EQ(run.texts("group_member_removed", "reason"), (std::vector<std::string>{"left"}));
    EXPECT_TRUE(have_caught_up(run));
}

TEST(MemberWorkload, is_slowed_down_for_as_long_as_the_fault_lasts) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.consumers.pop_back();
    plan.faults = {fault_at(1_s, fault::SlowProcessing{"member(billing, 0)", 200_ms}, 2_s)};
    const Recorded run = record(plan);

    const sim::Instant began = run.log[run.all("fault_began").at(0)].at;
    const auto within = std::ranges::count_if(run.all("record_processed"), [&](std::size_t event) {
        return run.log[event].at > began && run.log[event].at <= began + 2_s;
    });
    EXPECT_LE(within, 11);
    EXPECT_TRUE(have_caught_up(run));
}

TEST(GroupFaults, strike_the_coordinator_of_a_group) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.faults = {fault_at(1_s, fault::Crash{"coordinator(billing)"}, 2_s)};
    const Recorded run = record(plan);

    // It was the leader of the only partition of __consumer_offsets.
    const auto loaded = run.all("coordinator_loaded");
    ASSERT_GE(loaded.size(), 2u);
    const auto target = run.texts("fault_began", "targets").at(0);
    EXPECT_EQ(run.all_by("coordinator_loaded", target).at(0), loaded.front());
    EXPECT_TRUE(have_caught_up(run));
}

TEST(GroupFaults, are_none_for_a_non_member) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.faults = {fault_at(1_s, fault::SlowProcessing{"producer-1", 1_ms})};
    const Recorded run = record(plan);

    ASSERT_EQ(run.result.errors.size(), 1u);
    EXPECT_EQ(run.result.errors.front().what,
              "fault 1 (slow_processing) never fired: producer-1 processes no records of a group");
}

TEST(GroupFaults, have_an_operator_read_the_offsets_of_a_group) {
    Plan plan = plan_with_group(Commits::kAfter);
    plan.faults = {fault_at(1_s, fault::ReadOffsets{"billing", 100_ms}, 2_s)};
    const Recorded run = record(plan);

    EXPECT_TRUE(run.result.errors.empty());
    EXPECT_GE(run.count("committed_offset_fetched"), 30u) << "two partitions, ten times a second";
}

}  // namespace
}  // namespace assize::scenarios
