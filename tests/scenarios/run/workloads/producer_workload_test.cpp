#include <gtest/gtest.h>

#include <cstddef>
#include <optional>
#include <string>

#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// A producer that does not retry, and the answer to one of its requests is lost: its records are
/// written, and it reports that they may not be.
Plan plan_with_lost_response() {
    Plan plan = small_plan();
    plan.producers.pop_back();
    plan.producers.front().config["retries"] = "0";
    plan.faults = {fault_at(1_s,
                            fault::Message{.api = "Produce",
                                           .side = fault::Message::Side::kResponse,
                                           .to = {"producer-1"},
                                           .nth = 1,
                                           .fate = fault::Message::Fate::kDrop},
                            3_s)};
    return plan;
}

TEST(ProducerWorkload, gives_up_what_failed_unless_the_plan_says_otherwise) {
    const Plan plan = plan_with_lost_response();
    const Recorded run = record(plan);

    EXPECT_EQ(run.count("send_invoked"), plan.producers.front().sends.size());
    EXPECT_LT(run.result.stats.records_acked,
              static_cast<std::int64_t>(plan.producers.front().sends.size()));
}

TEST(ProducerWorkload, sends_again_what_failed_as_a_new_send_that_says_which_one_it_repeats) {
    Plan plan = plan_with_lost_response();
    plan.producers.front().resend = ResendPlan{.after = 500_ms, .times = 2};
    const Recorded run = record(plan);

    // Each record is acknowledged in the end, and each that failed was sent twice.
    const auto planned = static_cast<std::int64_t>(plan.producers.front().sends.size());
    EXPECT_EQ(run.result.stats.records_acked, planned);
    std::int64_t repeats = 0;
    for (const std::size_t i : run.all("send_invoked")) {
        if (run.log.number(i, "repeats")) repeats += 1;
    }
    EXPECT_GT(repeats, 0);
    EXPECT_EQ(static_cast<std::int64_t>(run.count("send_invoked")), planned + repeats);

    // Both are in the log. That is the application's doing, and no fault of the cluster.
    const auto* once = run.result.verdict.find("delivery.at-most-once");
    ASSERT_TRUE(once);
    EXPECT_NE(once->status, checkers::Status::kViolated) << once->summary;
    EXPECT_EQ(once->exposure.at("sent_again_by_application"), repeats);
    EXPECT_GT(once->exposure.at("written_twice_for_that"), 0);
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(ProducerWorkload, sends_a_record_again_only_so_often) {
    Plan plan = plan_with_lost_response();
    plan.producers.front().sends = {{.at = 2_s, .topic = "orders"}};
    plan.producers.front().resend = ResendPlan{.after = 100_ms, .times = 2};
    plan.faults = {
        fault_at(0_s,
                 fault::Message{
                     .api = "Produce", .from = {"producer-1"}, .fate = fault::Message::Fate::kDrop},
                 30_s)};
    plan.phases.faults = 30_s;
    const Recorded run = record(plan);

    EXPECT_EQ(run.count("send_invoked"), 3u);
    EXPECT_EQ(run.result.stats.records_acked, 0);
}

/// How long it takes until a record that is sent after `from` is acknowledged.
sim::Duration next_acknowledged(const Recorded& run, sim::Duration from) {
    for (const std::size_t i : run.all("producer_batch_acknowledged")) {
        const sim::Duration at = run.log[i].at.since_origin();
        if (at > from) return at - from;
    }
    return sim::Duration::max();
}

TEST(ProducerWorkload, loses_one_request_timeout_to_a_leader_that_stands_still_for_good) {
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
        Plan plan = small_plan(seed);
        plan.topics = {{.name = "orders", .assignment = {{1, 2, 3}, {1, 3, 2}}}};
        plan.topics.front().partitions = 2;
        plan.phases.faults = 20_s;
        plan.producers.pop_back();
        // Another broker leads by the time that a request times out.
        plan.producers.front().config["request.timeout.ms"] = "5000";
        plan.faults = {fault_at(1_s, fault::Pause{"broker-1"}, 19_s)};
        const Recorded run = record(plan);
        std::optional<sim::Duration> paused_at;
        for (const std::size_t i : run.all("fault_began")) {
            paused_at = run.log[i].at.since_origin();
        }
        ASSERT_TRUE(paused_at);
        EXPECT_LT(next_acknowledged(run, *paused_at + 100_ms), 5500_ms) << "seed " << seed;
    }
}

}  // namespace
}  // namespace assize::scenarios
