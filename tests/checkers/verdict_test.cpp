#include "checkers/verdict.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "checkers/check.h"

namespace assize::checkers {
namespace {

PropertyVerdict judged(std::string name, Status status, Guaranteed guaranteed = Guaranteed::kYes) {
    return {.name = std::move(name), .guaranteed = guaranteed, .reason = "", .status = status};
}

ImpactTotal impact(Impact kind, std::string property = "") {
    return {.impact = kind,
            .records = 3,
            .of = 10,
            .what = "records",
            .property = std::move(property),
            .sentence = ""};
}

/// The kind of the lead, and the property that explains it.
std::pair<Lead::Kind, std::string> lead(std::vector<PropertyVerdict> properties,
                                        std::vector<ImpactTotal> impacts,
                                        std::vector<Expectation> expectations = {}) {
    Verdict verdict = sum_up(std::move(properties), std::move(expectations));
    verdict.run_impact.impacts = std::move(impacts);
    const Lead found = lead_of(verdict);
    EXPECT_EQ(verdict.leading(), found.property);
    return {found.kind, found.property ? found.property->name : ""};
}

using Found = std::pair<Lead::Kind, std::string>;

TEST(Lead, is_nothing_when_nobody_was_harmed) {
    EXPECT_EQ(lead({judged("a", Status::kHeld)}, {}), Found(Lead::Kind::kNothing, ""));
}

TEST(Lead, is_the_broken_guarantee_that_did_the_worst_harm) {
    const std::vector<PropertyVerdict> broken{judged("control", Status::kViolated),
                                              judged("loss", Status::kViolated),
                                              judged("order", Status::kViolated)};
    EXPECT_EQ(lead(broken, {impact(Impact::kLost, "loss"), impact(Impact::kReordered, "order")}),
              Found(Lead::Kind::kBroken, "loss"));
    EXPECT_EQ(lead(broken, {}), Found(Lead::Kind::kBroken, "control"));
}

TEST(Lead, is_a_loss_that_nothing_guaranteed_to_prevent) {
    const auto loss = judged("loss", Status::kViolated, Guaranteed::kNo);
    EXPECT_EQ(lead({loss, judged("a", Status::kHeld)}, {impact(Impact::kLost, "loss")}),
              Found(Lead::Kind::kRecords, "loss"));
    EXPECT_EQ(lead({loss, judged("a", Status::kViolated)}, {impact(Impact::kLost, "loss")}),
              Found(Lead::Kind::kBroken, "a"));
}

TEST(Lead, is_what_the_scenario_expects_unless_records_were_lost) {
    const std::vector<PropertyVerdict> broken{judged("once", Status::kViolated, Guaranteed::kNo),
                                              judged("order", Status::kViolated, Guaranteed::kNo)};
    const std::vector<Expectation> expected{{"order", Status::kViolated}};
    const ImpactTotal repeated = impact(Impact::kRepeated, "once");
    const ImpactTotal reordered = impact(Impact::kReordered, "order");
    EXPECT_EQ(lead(broken, {repeated, reordered}), Found(Lead::Kind::kRecords, "once"));
    EXPECT_EQ(lead(broken, {repeated, reordered}, expected), Found(Lead::Kind::kRecords, "order"));
    EXPECT_EQ(lead(broken, {repeated}, expected), Found(Lead::Kind::kExpected, "order"));
    EXPECT_EQ(lead(broken, {impact(Impact::kLost), reordered}, expected),
              Found(Lead::Kind::kRecords, ""));
}

TEST(Lead, is_an_expectation_that_is_not_met) {
    EXPECT_EQ(
        lead({judged("a", Status::kHeld)}, {impact(Impact::kRefused)}, {{"a", Status::kViolated}}),
        Found(Lead::Kind::kNotAsExpected, "a"));
    EXPECT_EQ(lead({judged("a", Status::kHeld)}, {}, {{"b", Status::kViolated}}),
              Found(Lead::Kind::kNotAsExpected, ""));
}

TEST(Lead, is_an_open_question_before_what_is_stuck_or_rejected) {
    const auto open = judged("a", Status::kUndecided);
    EXPECT_EQ(lead({open}, {impact(Impact::kStuck, "a"), impact(Impact::kRefused)}),
              Found(Lead::Kind::kUndecided, "a"));
    EXPECT_EQ(lead({open}, {impact(Impact::kRepeated)}), Found(Lead::Kind::kRecords, ""));
    EXPECT_EQ(lead({}, {impact(Impact::kRefused)}), Found(Lead::Kind::kImpact, ""));
}

TEST(Lead, is_a_failed_command_before_a_loss_and_a_stopped_command_after_it) {
    Verdict verdict = sum_up({}, {});
    verdict.run_impact.impacts = {impact(Impact::kLost)};
    verdict.command_failure = {.exit_status = 3};
    EXPECT_EQ(lead_of(verdict).kind, Lead::Kind::kCommand);
    verdict.command_failure = {.was_stopped = true};
    EXPECT_EQ(lead_of(verdict).kind, Lead::Kind::kRecords);
}

TEST(UncheckedRecords, are_not_hidden_by_a_loss_that_kafka_allows) {
    Verdict verdict =
        sum_up({judged("durability.acked-survives", Status::kViolated, Guaranteed::kNo)}, {});
    verdict.readers.emplace_back()[RecordClass::kUnchecked] = 1;
    EXPECT_NE(why_undecided(verdict), "");
}

}  // namespace
}  // namespace assize::checkers
