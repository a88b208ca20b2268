#include "scenarios/run/workloads/producer/transactional_workload.h"

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "tests/scenarios/run/plans.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// How many transactions were asked to commit, or to abort, and ended so.
std::int64_t ended(const Recorded& run, bool commit) {
    std::int64_t count = 0;
    for (const std::size_t i : run.all("transaction_ended")) {
        count += *run.log.flag(i, "commit") == commit && *run.log.text(i, "outcome") == "done";
    }
    return count;
}

TEST(TransactionalWorkload, sends_so_many_records_in_each_transaction) {
    const Recorded run = record(plan_with_transactions());

    EXPECT_TRUE(run.result.errors.empty());
    std::map<std::pair<std::string, std::int64_t>, int> sends;
    for (const std::size_t i : run.all("send_invoked")) {
        ASSERT_TRUE(run.log.number(i, "transaction"));
        sends[{std::string(run.log.process_of(i)), *run.log.number(i, "transaction")}] += 1;
    }
    for (const auto& [transaction, count] : sends) EXPECT_LE(count, 10);
    EXPECT_EQ(ended(run, true), static_cast<std::int64_t>(sends.size()));
    EXPECT_EQ(ended(run, false), 0);
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(TransactionalWorkload, aborts_as_often_as_the_plan_says) {
    Plan plan = plan_with_transactions();
    for (ProducerPlan& each : plan.producers) {
        each.transactions->abort_ratio = sim::Chance::percent(50);
    }
    const Recorded run = record(plan);

    EXPECT_GE(ended(run, true), 5);
    EXPECT_GE(ended(run, false), 5);
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(TransactionalWorkload, ends_when_another_producer_has_taken_over_its_transactional_id) {
    Plan plan = plan_with_transactions();
    plan.producers[1].transactions->transactional_id = "payments-1";
    plan.producers[1].starts = 2_s;
    const Recorded run = record(plan);

    EXPECT_TRUE(run.result.errors.empty());
    const auto failed = run.all_by("producer_failed", "producer-1");
    ASSERT_FALSE(failed.empty());
    for (const std::size_t i : run.all_by("send_invoked", "producer-1"))
        EXPECT_LE(i, failed.back());
    EXPECT_GT(run.all_by("send_invoked", "producer-2").back(), failed.back());
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

TEST(TransactionFaults, strike_the_messages_of_a_transactional_id) {
    Plan plan = plan_with_transactions();
    plan.faults = {fault_at(1_s,
                            fault::Message{.api = "EndTxn",
                                           .side = fault::Message::Side::kResponse,
                                           .transactional_id = "payments-2",
                                           .nth = 2,
                                           .fate = fault::Message::Fate::kDrop},
                            3_s),
                   fault_at(2_s, fault::Crash{"coordinator(payments-1)"}, 1_s)};
    const Recorded run = record(plan);

    EXPECT_TRUE(run.result.errors.empty());
    EXPECT_EQ(run.texts("fault_began", "what").at(0), "drop the 2nd EndTxn response of payments-2");
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld);
}

}  // namespace
}  // namespace assize::scenarios
