#include "reports/story/run_impact_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <string>

namespace assize::reports {
namespace {

using namespace sim::literals;
using checkers::FaultPeriod;
using checkers::RunImpact;

std::string text_of(const RunImpact& run_impact) {
    std::string text;
    for (const ImpactLine& line : in_lines(run_impact)) {
        text += fmt::format("{}: {}\n", line.of, fmt::join(line.phrases, "; "));
    }
    return text;
}

TEST(RunImpact, IsOneLineWhenNothingWentWrong) {
    EXPECT_EQ(text_of({.sent = 1205, .acknowledged = 1205}), "records: 1 205 acknowledged\n");
}

TEST(RunImpact, CountsWhatBecameOfRecords) {
    EXPECT_EQ(
        text_of({.sent = 210,
                 .acknowledged = 205,
                 .lost = 113,
                 .repeated = 2,
                 .reordered = 4,
                 .skipped = 8,
                 .deleted_unread = {{"retention.ms", 40}}}),
        "records: 205 of 210 acknowledged; 113 lost; 2 duplicated; 4 out of order; 8 skipped; "
        "40 deleted unread (retention.ms)\n");
}

TEST(RunImpact, NamesTheErrorsOfSendsAndTheRecordsThatAreInTheLogAllTheSame) {
    EXPECT_EQ(text_of({.sent = 9,
                       .acknowledged = 2,
                       .unanswered = 1,
                       .failed = {{"REQUEST_TIMED_OUT", 5, 2}, {"NOT_ENOUGH_REPLICAS", 1, 0}}}),
              "records: 2 of 9 acknowledged\n"
              "sends: 5 failed with REQUEST_TIMED_OUT (2 of them are in the log); 1 failed with "
              "NOT_ENOUGH_REPLICAS; 1 without an answer to the end of the run\n");
}

TEST(RunImpact, HasTheLongestOutageOfEachKindWithItsCauseAndTheWaitsOfClients) {
    using checkers::OutageKind;
    const auto lasting = [](sim::Duration length) {
        return checkers::TimeSpan{sim::Instant::origin(), sim::Instant::at(length)};
    };
    RunImpact run_impact{.outages = {{.partition = "t-0", .unclean_elections = 1}}, .elections = 3};
    run_impact.cluster_outages = {
        {OutageKind::kRebalance, "g", lasting(12_s), "g was in a rebalance", "one was late"},
        {OutageKind::kNoLeader, "t-0", lasting(9600_ms), "t-0 had no leader", "it crashed", "", 2},
        {OutageKind::kNoLeader, "t-1", lasting(300_ms), "t-1 had no leader", "it crashed"}};
    run_impact.longest_write_outage = {lasting(9_s), "p",     "t",
                                       "t-0",        "above", OutageKind::kNoLeader};
    run_impact.longest_read_outage = {lasting(20_s), "c", "t", "t-1", "c was paused"};
    EXPECT_EQ(text_of(run_impact),
              "records: 0 acknowledged\n"
              "outages: g was in a rebalance for 12 s: one was late\n"
              ": t-0 had no leader for 9.6 s: it crashed; 2 other outages, 3 leader elections (1 "
              "unclean)\n"
              "waits: p could not write to t-0 for 9.0 s; c got nothing from t-1 for 20 s: c was "
              "paused\n");
    EXPECT_EQ(in_lines(run_impact, OutageLines::kLongest).size(), 2u);
}

TEST(RunImpact, ComparesLatenciesWithThoseOfTheFaults) {
    RunImpact run_impact{.latency = {{FaultPeriod::kBefore, 40, 2100_us, 5_ms, 9_ms}}};
    EXPECT_EQ(text_of(run_impact),
              "records: 0 acknowledged\nlatency: median/99%/worst 2.1/5.0/9.0 ms\n");
    run_impact.latency.push_back({FaultPeriod::kDuring, 40, 2_ms, 9_s, 10_s});
    EXPECT_EQ(text_of(run_impact),
              "records: 0 acknowledged\nlatency: median/99%/worst 2.1/5.0/9.0 ms before faults; "
              "2.0 ms/9.0/10 s during\n");
}

TEST(RunImpact, HasRatesAndTheLatencyFromEndToEndUnderLoad) {
    const RunImpact run_impact{.sent = 10'000,
                               .acknowledged = 10'000,
                               .end_to_end = {{FaultPeriod::kBefore, 40, 2_s, 5_s, 9_s}},
                               .throughput = {19'999.7, 100, 9'000}};
    EXPECT_EQ(text_of(run_impact),
              "records: 10 000 acknowledged\nrates: 20 000 records a second acknowledged; 100 "
              "processed; 9 000 behind when the producers stopped\n"
              "latency: from end to end 2.0/5.0/9.0 s\n");
}

TEST(Advice, NamesTheChangeItsPlacesAndItsCost) {
    checkers::Advice acks{.property = "durability.acked-survives",
                          .where = "producer-1",
                          .key = "acks",
                          .present = "1",
                          .proposed = "all",
                          .cost = "a send waits for all in-sync replicas"};
    checkers::Advice same = acks;
    same.where = "producer-2";
    EXPECT_EQ(in_words(std::vector{acks, same}),
              (std::vector<std::string>{"acks=all instead of 1 (producer-1, producer-2): a send "
                                        "waits for all in-sync replicas"}));
    EXPECT_TRUE(in_words(std::vector<checkers::Advice>()).empty());
    const checkers::Advice voters{"", "cluster", "zookeeper.connect", "1 node", "3 nodes", "hosts"};
    EXPECT_EQ(in_words(std::vector{voters}).at(0),
              "run the quorum on 3 nodes instead of 1 node (see zookeeper.connect): hosts");
}

}  // namespace
}  // namespace assize::reports
