#include "reports/story/summary_text.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace assize::reports {
namespace {

using checkers::GroupAnomaly;

checkers::GroupSummary group_summary(std::string group, int causes) {
    checkers::GroupSummary summary{
        .group = std::move(group), .processed_once = 1812, .repeated = causes};
    for (int i = 1; i <= causes; ++i) {
        summary.causes.push_back({.anomaly = GroupAnomaly::kRepeated,
                                  .records = 1,
                                  .cause = fmt::format("consumer-{} crashed", i)});
    }
    return summary;
}

std::string text_of(const std::vector<checkers::GroupSummary>& groups, std::size_t lines) {
    std::string text;
    for (const std::string& line :
         summaries_in_lines(summaries_of({.properties = {}, .groups = groups}), 7, 70, lines)) {
        text += line + '\n';
    }
    return text;
}

TEST(Accounts, SayWhatBecameOfTheRecordsOfAGroup) {
    checkers::GroupSummary billing{
        .group = "billing", .processed_once = 1, .repeated = 14, .skipped = 2};
    EXPECT_EQ(in_words(billing).text, "billing: 1 record processed once, 14 duplicated, 2 skipped");
    billing.never_seen = 1200;
    billing.behind = 3;
    EXPECT_EQ(in_words(billing).text,
              "billing: 1 record processed once, 14 duplicated, 2 skipped, 1 200 deleted before it "
              "read them, 3 not processed yet");
}

TEST(Accounts, ASlowGroupHasTheTimeThatItNeedsAndBothRates) {
    const checkers::GroupSummary slow{.group = "g",
                                      .processed_once = 85,
                                      .behind = 75,
                                      .before_start = 2,
                                      .backlog = {.needs = sim::Duration::seconds(75),
                                                  .written_per_second = 10.2,
                                                  .processed_per_second = 0.5}};
    EXPECT_EQ(in_words(slow).text,
              "g: 85 records processed once, 0 duplicated, 0 skipped, 2 from before it began, 75 "
              "not processed yet; slow, not stuck: it needs 75 s "
              "more, and processes 0.5 a second of 10 written");
    checkers::GroupSummary limited = slow;
    limited.backlog.retention = "retention.ms=90000";
    limited.backlog.retention_after = sim::Duration::seconds(95);
    EXPECT_TRUE(in_words(limited).text.ends_with(
        "catch up before retention.ms=90000 deletes any, but not after 95 s of such load"));
    limited.backlog.is_overtaken = true;
    EXPECT_TRUE(in_words(limited).text.ends_with("retention.ms=90000 would delete records first"));
}

TEST(Accounts, EachCauseIsALineWithItsRecords) {
    EXPECT_EQ(text_of({group_summary("billing", 2)}, 8),
              R"(group  billing: 1 812 records processed once, 2 duplicated, 0 skipped
       consumer-1 crashed: 1 record duplicated
       consumer-2 crashed: 1 record duplicated
)");
}

TEST(Accounts, CausesWithoutRoomAreCounted) {
    EXPECT_EQ(text_of({group_summary("a", 5), group_summary("b", 1)}, 5),
              R"(group  a: 1 812 records processed once, 5 duplicated, 0 skipped
       consumer-1 crashed: 1 record duplicated
group  b: 1 812 records processed once, 1 duplicated, 0 skipped
       consumer-1 crashed: 1 record duplicated
       and 4 more causes, in report.html
)");
}

TEST(Accounts, ManyGroupsTakeNoMoreLinesThanThereAre) {
    const std::vector<checkers::GroupSummary> many(20, group_summary("a", 1));
    for (std::size_t lines = 2; lines < 30; ++lines) {
        EXPECT_LE(summaries_in_lines(summaries_of({.properties = {}, .groups = many}), 7, 60, lines)
                      .size(),
                  lines);
    }
    EXPECT_TRUE(summaries_in_lines({}, 7, 60, 8).empty());
}

TEST(Accounts, SayWhatBecameOfTheInputsOfAPipeline) {
    checkers::PipelineSummary enrich{.group = "enrich", .output = "totals", .processed_once = 812};
    EXPECT_EQ(in_words(enrich).text,
              "enrich writes totals: 812 inputs took effect once, 0 duplicated, 0 lost");
    enrich.repeated = 3;
    enrich.behind = 1;
    enrich.wrong_folds = 9;
    enrich.committed = 80;
    enrich.causes = {{GroupAnomaly::kRepeated, 3, "enrich-1 crashed"},
                     {GroupAnomaly::kSkipped, 1, "enrich-2 skipped it"}};
    const SummaryText words = in_words(enrich);
    EXPECT_EQ(words.text,
              "enrich writes totals: 812 inputs took effect once, 3 duplicated, 0 lost, 1 not "
              "processed yet, 9 wrong results; 80 transactions committed, 0 aborted");
    EXPECT_EQ(words.causes, (std::vector<std::string>{"enrich-1 crashed: 3 inputs duplicated",
                                                      "enrich-2 skipped it: 1 input lost"}));
}

TEST(Accounts, ErrorsAreToldWhereAFailureTookEffect) {
    const checkers::Verdict verdict{
        .properties = {},
        .errors = {{"commit_transaction", "PRODUCER_FENCED", "fail", 0, 4, 0},
                   {"send", "REQUEST_TIMED_OUT", "info", 2, 1, 0},
                   {"send", "NOT_ENOUGH_REPLICAS", "fail", 3, 13, 1}}};
    const std::vector<SummaryText> told = summaries_of(verdict);
    ASSERT_EQ(told.size(), 1u);
    EXPECT_EQ(told.front().of, "errors");
    EXPECT_EQ(told.front().text, "3 of 17 sends that failed with NOT_ENOUGH_REPLICAS took effect");
}

}  // namespace
}  // namespace assize::reports
