#include "checkers/explain/impact/outages.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

using namespace sim::literals;

TEST(Outages, a_partition_whose_leader_never_fails_has_no_outage) {
    ToldTrial trial;
    trial.begin();
    trial.wait(5_s);
    trial.write(0);
    EXPECT_TRUE(trial.finish().run_impact.outages.empty());
}

TEST(Outages, a_partition_has_no_leader_from_the_crash_on_until_another_leads) {
    ToldTrial trial;
    trial.begin();
    trial.wait(5_s);
    trial.fault();
    trial.crash("broker-1");
    trial.wait(9_s);
    trial.elect(2, 1, {2, 3});
    trial.wait(5_s);
    trial.write(0, 2, 1, {2, 3});
    const RunImpact& run_impact = trial.finish().run_impact;
    ASSERT_EQ(run_impact.outages.size(), 1u);
    const PartitionOutage& outage = run_impact.outages[0];
    EXPECT_EQ(outage.partition, "orders-0");
    EXPECT_EQ(outage.longest_without_leader, 9_s);
    EXPECT_EQ(outage.leaderless_since, sim::Instant::at(5_s));
    EXPECT_EQ(outage.elections, 1);
    EXPECT_EQ(outage.unclean_elections, 0);
    EXPECT_EQ(run_impact.elections, 1);
}

TEST(Outages, a_paused_leader_is_none_and_an_outage_may_last_to_the_end) {
    ToldTrial trial;
    trial.begin();
    trial.fault();
    trial.pause("broker-1");
    trial.wait(3_s);
    trial.resume("broker-1");
    trial.wait(1_s);
    trial.crash("broker-1");
    trial.wait(7_s);
    trial.phase(model::Phase::kFinalCheck);
    trial.pause("consumer-1");
    EXPECT_EQ(trial.finish().run_impact.outages.at(0).longest_without_leader, 7_s);
}

TEST(Outages, too_few_replicas_in_sync_are_measured_apart) {
    ToldTrial trial;
    trial.begin();
    const auto isr = [&](std::vector<model::BrokerId> brokers) {
        trial.tell("broker-1", model::IsrCommitted{.broker = model::BrokerId(1),
                                                   .topic_id = ToldTrial::kTopicId,
                                                   .leader_epoch = model::LeaderEpoch(0),
                                                   .partition_epoch = model::PartitionEpoch(1),
                                                   .isr = std::move(brokers),
                                                   .source = model::IsrSource::kAlterPartition});
    };
    trial.tell("broker-1", model::MinIsrChanged{.broker = model::BrokerId(1),
                                                .topic_id = ToldTrial::kTopicId,
                                                .leader_epoch = model::LeaderEpoch(0),
                                                .from = 1,
                                                .to = 2});
    trial.wait(1_s);
    isr({model::BrokerId(1)});
    trial.wait(4_s);
    isr({model::BrokerId(1), model::BrokerId(2)});
    trial.wait(9_s);
    const PartitionOutage outage = trial.finish().run_impact.outages.at(0);
    EXPECT_EQ(outage.longest_below_min_isr, 4_s);
    EXPECT_EQ(outage.longest_without_leader, 0_s);
}

TEST(Outages, an_unclean_election_is_counted_as_such) {
    ToldTrial trial;
    trial.begin();
    trial.fault();
    trial.crash("broker-1");
    trial.decide({.leader = 2, .leader_epoch = 1, .isr = {2}, .unclean = true});
    trial.lead(2, 1, {2});
    EXPECT_EQ(trial.finish().run_impact.outages.at(0).unclean_elections, 1);
}

TEST(Outages, the_latency_of_sends_is_told_before_during_and_after_the_faults) {
    ToldTrial trial;
    trial.begin();
    auto send = [&, n = 0](sim::Duration took) mutable {
        trial.invoke(n);
        trial.wait(took);
        trial.end_send(n, n);
        n += 1;
    };
    for (const sim::Duration took : {5_ms, 1_ms, 3_ms, 9_ms}) send(took);
    trial.fault();
    send(700_ms);
    trial.tell("broker-1", model::FaultEnded{.fault = 0,
                                             .action = "crash",
                                             .targets = "broker-1",
                                             .area = model::FaultArea::kDeath});
    send(2_ms);
    const std::vector<LatencySummary>& latency = trial.finish().run_impact.latency;
    ASSERT_EQ(latency.size(), 3u);
    EXPECT_EQ(latency[0].period, FaultPeriod::kBefore);
    EXPECT_EQ(latency[0].sends, 4);
    EXPECT_EQ(latency[0].median, 3_ms);
    EXPECT_EQ(latency[0].p99, 9_ms);
    EXPECT_EQ(latency[1].worst, 700_ms);
    EXPECT_EQ(latency[2].worst, 2_ms);
}

}  // namespace
}  // namespace assize::checkers
