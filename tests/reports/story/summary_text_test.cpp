#include "reports/story/summary_text.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace assize::reports {
namespace {

using checkers::GroupAnomaly;

TEST(Accounts, name_each_class_that_is_not_empty) {
    const checkers::ReaderAccount all{
        .reader = "g", .acknowledged = 36, .records = {8, 1, 2, 3, 4, 5, 6, 7}};
    EXPECT_EQ(in_words(all, {}).text,
              "group g processed 8 of 36 acknowledged records. 2 records were skipped, 3 records "
              "were lost, 4 records were deleted before it got there, 6 records were not processed "
              "yet, 7 records were not checked, 5 records were aborted and 1 record was written "
              "before it started");
}

TEST(Accounts, say_exactly_once_only_if_the_reader_got_nothing_wrong) {
    const checkers::ReaderAccount clean{.reader = "g", .acknowledged = 1, .records = {1}};
    EXPECT_EQ(in_words(clean, {}).text, "group g processed 1 record exactly once");
    EXPECT_EQ(in_words(clean, {.group = "g", .skipped = 1}).text,
              "group g processed 1 of 1 acknowledged record");
    for (const auto count :
         {&checkers::ReaderAccount::repeated, &checkers::ReaderAccount::aborted_reads}) {
        checkers::ReaderAccount wrong = clean;
        wrong.*count = 1;
        EXPECT_TRUE(in_words(wrong, {}).text.starts_with(
            "group g processed 1 of 1 acknowledged record. 1 record was"));
    }
}

TEST(Accounts, a_slow_group_has_the_time_that_it_needs_and_both_rates) {
    checkers::GroupSummary slow{.group = "g",
                                .backlog = {.needs = sim::Duration::seconds(75),
                                            .written_per_second = 10.2,
                                            .processed_per_second = 0.5}};
    EXPECT_TRUE(in_words({.reader = "g"}, slow)
                    .text.ends_with("slow, not stuck: it needs 75 s more. It processes 0.5 records "
                                    "a second, while 10 are "
                                    "written"));
    slow.backlog.retention = "retention.ms=90000";
    slow.backlog.retention_after = sim::Duration::seconds(95);
    EXPECT_TRUE(
        in_words({.reader = "g"}, slow)
            .text.ends_with(
                "before retention.ms=90000 deletes any record, unless this load lasts for 95 s"));
    slow.backlog.is_overtaken = true;
    EXPECT_TRUE(in_words({.reader = "g"}, slow)
                    .text.ends_with("retention.ms=90000 would delete records first"));
}

TEST(Accounts, say_what_became_of_the_inputs_of_a_pipeline) {
    checkers::PipelineSummary enrich{.group = "enrich", .output = "totals", .processed_once = 812};
    enrich.repeated = 3;
    enrich.wrong_folds = 9;
    enrich.committed = 80;
    enrich.causes = {{GroupAnomaly::kRepeated, 3, "enrich-1 crashed"},
                     {GroupAnomaly::kSkipped, 1, "enrich-2 skipped it"}};
    const SummaryText words = in_words(enrich);
    EXPECT_EQ(words.text,
              "the pipeline enrich processed 812 inputs once, with its results in topic totals. 3 "
              "inputs were duplicated. 9 results were wrong, because each result depends on all "
              "earlier inputs with its key. 80 transactions were committed");
    EXPECT_EQ(words.causes, (std::vector<std::string>{
                                "enrich-1 crashed. In all, 3 inputs were duplicated in this way",
                                "enrich-2 skipped it. In all, 1 input was lost in this way"}));
}

TEST(Accounts, errors_are_told_where_a_failure_took_effect) {
    const checkers::Verdict verdict{
        .properties = {},
        .errors = {{"commit_transaction", "PRODUCER_FENCED", "fail", 0, 4, 0},
                   {"send", "REQUEST_TIMED_OUT", "info", 2, 1, 0},
                   {"send", "NOT_ENOUGH_REPLICAS", "fail", 3, 13, 1}}};
    const std::vector<SummaryText> reported = summaries_of(verdict);
    ASSERT_EQ(reported.size(), 1u);
    EXPECT_EQ(reported.front().text,
              "3 of 17 sends that failed with NOT_ENOUGH_REPLICAS took effect");
}

}  // namespace
}  // namespace assize::reports
