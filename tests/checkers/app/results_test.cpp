#include "checkers/app/results.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "tests/checkers/app/app_script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers::app {
namespace {

using testing::HasSubstr;
using Lines = std::vector<std::string>;
using enum ResultRule::Comparison;

/// Returns the status and the summary of app.result, for a result that a command prints.
std::string judge_lines(ResultRule::Comparison compare, const std::vector<Lines>& references,
                        const Lines& found) {
    AppScript script({});
    script.app().results = {{"`rows`", compare, 0}};
    for (const Lines& lines : references) {
        auto& records = script.app().references.emplace_back().results.emplace_back();
        for (const std::string& each : lines) records.push_back(record_of_line(each, compare));
    }
    script.complete();
    script.list(found);
    script.judge();
    const PropertyVerdict& result = *script.judged.find(Property::kAppResult);
    return fmt::format("{} {}", to_string(result.status), result.summary);
}

TEST(AppResult, must_equal_the_result_without_faults_in_the_chosen_sense) {
    const std::vector<Lines> both{{"a|1", "b|2"}, {"a|1", "b|2"}};
    EXPECT_EQ(judge_lines(kRecords, both, {"b|2", "a|1"}), "held ");
    EXPECT_EQ(judge_lines(kRecords, both, {"a|1", "b|2", "a|1"}),
              R"(violated in `rows`, the record "a|1" is repeated)");
    EXPECT_EQ(judge_lines(kDistinctRecords, both, {"a|1", "b|2", "a|1"}), "held ");
    EXPECT_EQ(judge_lines(kDistinctRecords, both, {"a|1"}),
              R"(violated in `rows`, the record "b|2" is missing)");
    EXPECT_EQ(judge_lines(kLastValuePerKey, both, {"a|7", "b|2", "a|1"}), "held ");
    EXPECT_EQ(judge_lines(kLastValuePerKey, both, {"a|1", "b|2", "a|7"}),
              R"(violated in `rows`, the key "a" has the value 7 instead of 1)");
}

TEST(AppResult, is_undecided_unless_two_runs_without_faults_agree_on_some_records) {
    EXPECT_THAT(judge_lines(kRecords, {{"a"}, {"b"}}, {"a"}),
                testing::StartsWith("undecided the result of `rows` is not stable"));
    EXPECT_EQ(judge_lines(kRecords, {{}, {}}, {}),
              "undecided `rows` is empty in a run without faults");
    EXPECT_EQ(judge_lines(kRecords, {}, {"a"}), "undecided there was no run without faults");
}

TEST(AppResult, is_undecided_if_the_input_was_different) {
    AppScript script({});
    script.app().results = {{"`rows`", kRecords, 0}};
    script.app().references = {{.results = {{{"", "a"}}}}};
    script.add("orders", {"a"});
    script.complete();
    script.list({"b"});
    script.judge();
    EXPECT_EQ(script.judged.find(Property::kAppResult)->status, Status::kUndecided);
}

TEST(AppCheck, fails_only_if_it_has_run_and_exited_with_an_error) {
    const std::pair<std::optional<std::int32_t>, Status> rows[] = {
        {0, Status::kHeld},
        {3, Status::kViolated},
        {127, Status::kUndecided},
        {std::nullopt, Status::kUndecided}};
    for (const auto& [code, status] : rows) {
        AppScript script({});
        script.app().check = "`check`";
        script.complete();
        script.end_command(model::AppCommand::kCheck, code);
        script.judge();
        EXPECT_EQ(script.judged.find(Property::kAppCheck)->status, status);
    }
}

const DeliveryRule kToRows{.from = "orders", .to = "`rows`", .to_listing = 0};

std::string judge_rows(const Lines& rows, std::int32_t status) {
    AppScript script({kToRows});
    script.add("orders", {"a", "b"});
    script.fetch(0, 2);
    script.commit(2);
    script.complete();
    script.list(rows, status);
    return script.judge();
}

TEST(ListedDelivery, counts_the_lines_of_a_command_that_has_succeeded) {
    EXPECT_EQ(judge_rows({"b", "a"}, 0), "held held, 2 once");
    EXPECT_EQ(judge_rows({"a"}, 0), "violated held, 1 once, 1 lost");
    EXPECT_EQ(judge_rows({"a", "b", "a"}, 0), "held violated, 1 once, 1 repeated");
    EXPECT_EQ(judge_rows({}, 1), "undecided undecided, 2 unchecked");
}

TEST(ListedDelivery, names_the_command_that_was_answered_before_the_crash) {
    AppScript script({kToRows});
    script.add("orders", {"a"});
    script.fetch(0, 1);
    script.execute("COMMIT");
    script.crash();
    script.fetch(0, 1);
    script.commit(1);
    script.complete();
    script.list({"a", "a"});
    script.judge();
    EXPECT_THAT(script.cause(), HasSubstr("app-1 crashed after `COMMIT`"));
}

TEST(ListedDelivery, needs_an_output_for_each_line_of_its_input) {
    AppScript script({{.from = "`rows`", .to = "invoices", .from_listing = 0}});
    script.add("invoices", {"a"});
    script.complete();
    script.list({"a", "b"});
    EXPECT_EQ(script.judge(), "violated held, 1 once, 1 lost");
}

TEST(PostponedOutput, is_lost_only_after_its_time_has_passed) {
    for (const int seconds : {0, 3'600}) {
        DeliveryRule delivery = kPipeline;
        delivery.within = sim::Duration::seconds(seconds);
        AppScript script({delivery});
        script.app().timeout = sim::Duration::seconds(60);
        script.add("orders", {"a", "b"});
        script.fetch(0, 2);
        script.add("invoices", {"a"});
        script.commit(2);
        script.interrupt();
        EXPECT_EQ(script.judge(), seconds == 0 ? "violated held, 1 once, 1 lost"
                                               : "undecided held, 1 once, 1 behind");
    }
}

TEST(RepeatedOutput, shows_the_crash_after_the_first_output_although_more_fetches_followed) {
    AppScript script({kOfGroup});
    script.add("orders", {"a"});
    script.fetch(0, 1);
    script.process({0});
    script.crash();
    script.fetch(0, 1);
    script.fetch(0, 1);
    script.process({0});
    script.commit(1);
    script.complete();
    script.judge();
    EXPECT_THAT(script.cause(), HasSubstr("app-1 crashed before its offset was committed"));
}

}  // namespace
}  // namespace assize::checkers::app
