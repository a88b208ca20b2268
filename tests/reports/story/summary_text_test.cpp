#include "reports/story/summary_text.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace assize::reports {
namespace {

using checkers::GroupAnomaly;

TEST(Accounts, say_what_became_of_the_records_of_a_group) {
    checkers::GroupSummary billing{.group = "billing", .processed_once = 1};
    EXPECT_EQ(in_words(billing).text, "group billing processed 1 record exactly once");
    billing.repeated = 1400;
    billing.skipped = 1;
    EXPECT_EQ(in_words(billing).text,
              "group billing processed 1 record exactly once. 1,400 records were duplicated and 1 "
              "record was skipped");
}

TEST(Accounts, a_slow_group_has_the_time_that_it_needs_and_both_rates) {
    checkers::GroupSummary slow{.group = "g",
                                .backlog = {.needs = sim::Duration::seconds(75),
                                            .written_per_second = 10.2,
                                            .processed_per_second = 0.5}};
    EXPECT_TRUE(in_words(slow).text.ends_with(
        "slow, not stuck: it needs 75 s more. It processes 0.5 records a second, while 10 are "
        "written"));
    slow.backlog.retention = "retention.ms=90000";
    slow.backlog.retention_after = sim::Duration::seconds(95);
    EXPECT_TRUE(in_words(slow).text.ends_with(
        "before retention.ms=90000 deletes any record, unless this load lasts for 95 s"));
    slow.backlog.is_overtaken = true;
    EXPECT_TRUE(in_words(slow).text.ends_with("retention.ms=90000 would delete records first"));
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
              "the pipeline enrich wrote one result to topic totals for each of 812 inputs. 3 "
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
    const std::vector<SummaryText> told = summaries_of(verdict);
    ASSERT_EQ(told.size(), 1u);
    EXPECT_EQ(told.front().text, "3 of 17 sends that failed with NOT_ENOUGH_REPLICAS took effect");
}

}  // namespace
}  // namespace assize::reports
