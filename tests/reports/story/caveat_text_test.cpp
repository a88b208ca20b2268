#include "reports/story/caveat_text.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "reports/json/verdict_json.h"
#include "reports/story/headline.h"
#include "reports/story/run_document.h"
#include "tests/reports/sample_events.h"
#include "tests/reports/sample_run.h"

namespace assize::reports {
namespace {

using checkers::CaveatChoice;
using checkers::CaveatInfo;
using checkers::CaveatKind;
using checkers::Evidence;

constexpr CaveatInfo sample_caveat(std::string_view id, CaveatKind kind, Evidence evidence) {
    return {id, kind, evidence, "A replica is elected too early", "KIP-966", "4.4.0", {}, "wait",
            {}, "",   "x"};
}
constexpr CaveatInfo kSampleBug =
    sample_caveat("a-bug", CaveatKind::kKafkaBug, Evidence::kReproduced);
constexpr CaveatInfo kSampleLimit =
    sample_caveat("a-limit", CaveatKind::kLimit, Evidence::kDocumented);
constexpr CaveatInfo kSampleGuess =
    sample_caveat("a-guess", CaveatKind::kKafkaBug, Evidence::kModelOnly);

// Returns the losing run as the checkers judge it with this cause.
RunSummary caused_by(const CaveatInfo& caveat, CaveatChoice choice = CaveatChoice::kNone) {
    RunSummary run = losing_run();
    checkers::PropertyVerdict& property = run.verdict.properties[1];
    property.caveat = &caveat;
    property.caveats = {&caveat};
    property.choice = choice;
    property.reason = "broker-2 was elected";
    if (choice == CaveatChoice::kDenied) return run;
    if (caveat.is_open()) {
        property.status = checkers::Status::kUndecided;
        run.verdict.result = checkers::Result::kUndecided;
    } else if (caveat.kind != CaveatKind::kKafkaBug) {
        property.guaranteed = checkers::Guaranteed::kNo;
        run.verdict.result = checkers::Result::kHeld;
    }
    if (choice == CaveatChoice::kAllowed) run.verdict.result = checkers::Result::kHeld;
    return run;
}

using Lines = std::vector<std::string>;

Story story_of(RunSummary& run) {
    run.exit_code = static_cast<int>(run.verdict.result);
    return make_story(run, losing_events());
}

std::string details_of(const RunSummary& run) {
    return to_text(run_document(run, losing_events()), {.level = Document::Level::kDetail});
}

TEST(CaveatText, a_bug_of_kafka_is_a_violation_with_its_workaround) {
    RunSummary run = caused_by(kSampleBug);
    const Story story = story_of(run);
    EXPECT_EQ(story.reasons,
              (Lines{"broker-2 was elected.",
                     "The cause is the known Kafka bug a-bug. A replica is elected too early."}));
    EXPECT_EQ(story.about_exit_code,
              "The exit code is 1, because a guarantee was violated. "
              "--allow a-bug accepts this cause.");
    EXPECT_EQ(sim::collect<std::string>(story.advice, &AdviceText::change),
              (Lines{"Wait.", "No release of Kafka is known to fix this bug."}));
    EXPECT_NE(details_of(run).find("reproduced on a real Kafka: KIP-966"), std::string::npos);
    EXPECT_NE(details_of(run).find("4.4.0"), std::string::npos);
}

TEST(CaveatText, a_limit_is_not_covered_by_the_guarantees) {
    RunSummary run = caused_by(kSampleLimit);
    const Story story = story_of(run);
    EXPECT_TRUE(
        story.reasons.at(1).starts_with("Kafka's guarantees do not cover this case (a-limit)"));
    EXPECT_TRUE(story.about_exit_code.starts_with("The exit code is 0"));
}

TEST(CaveatText, a_bug_without_evidence_is_undecided_and_not_blamed_on_kafka) {
    RunSummary run = caused_by(kSampleGuess);
    const Story story = story_of(run);
    EXPECT_TRUE(story.reasons.at(1).starts_with("The cause is a-guess, which no real Kafka has"));
    EXPECT_EQ(story.about_exit_code, "The exit code is 2, because the result is undecided.");
}

TEST(CaveatText, the_exit_code_names_the_choice_of_the_user) {
    RunSummary run = caused_by(kSampleLimit, CaveatChoice::kDenied);
    EXPECT_EQ(story_of(run).about_exit_code, "The exit code is 1, because a-limit is denied.");
    run = caused_by(kSampleBug, CaveatChoice::kAllowed);
    EXPECT_EQ(story_of(run).about_exit_code, "The exit code is 0, because a-bug is allowed.");
    run.verdict.expectations = {{"", checkers::Status::kViolated, true, "a-bug"}};
    EXPECT_EQ(story_of(run).about_exit_code,
              "The exit code is 0, because the scenario expects this result.");
}

TEST(CaveatText, a_violation_with_a_known_cause_is_never_green) {
    for (const CaveatInfo* caveat : {&kSampleBug, &kSampleLimit, &kSampleGuess}) {
        for (const CaveatChoice choice : {CaveatChoice::kNone, CaveatChoice::kAllowed}) {
            RunSummary run = caused_by(*caveat, choice);
            EXPECT_NE(headline_of(run.verdict).tone, Tone::kGood) << caveat->id;
            run.verdict.run_impact.impacts.clear();
            EXPECT_NE(headline_of(run.verdict).tone, Tone::kGood) << caveat->id;
            EXPECT_NE(to_text(story_document(story_of(run))).find(caveat->id), std::string::npos);
        }
    }
}

TEST(CaveatText, other_causes_follow_an_unexplained_violation_with_bugs_first) {
    RunSummary run = losing_run();
    run.verdict.properties[1].caveats = {&kSampleLimit, &kSampleGuess, &kSampleBug};
    const Lines reasons = story_of(run).reasons;
    ASSERT_EQ(reasons.size(), 4u);
    EXPECT_EQ(reasons[0], "This violates the guarantee durability.acked-survives.");
    EXPECT_NE(reasons[1].find("a-bug"), std::string::npos);
    EXPECT_NE(reasons[2].find("a-guess"), std::string::npos);
    EXPECT_NE(reasons[3].find("a-limit"), std::string::npos);
}

TEST(CaveatText, an_expected_caveat_that_caused_nothing_is_not_as_expected) {
    RunSummary run = quiet_run();
    run.verdict.result = checkers::Result::kViolated;
    run.verdict.expectations = {{"", checkers::Status::kViolated, false, "a-bug"}};
    EXPECT_EQ(headline_of(run.verdict).tone, Tone::kBad);
    EXPECT_EQ(headline_of(run.verdict).line(),
              "NOT AS EXPECTED: the scenario expects a violation caused by a-bug, but the run has "
              "none (the run fails)");
}

TEST(CaveatText, is_the_same_after_the_verdict_was_written_and_read) {
    for (const auto choice : {CaveatChoice::kNone, CaveatChoice::kAllowed, CaveatChoice::kDenied}) {
        RunSummary run = caused_by(kSampleBug, choice);
        run.verdict.properties[1].caveats.push_back(&kSampleLimit);
        run.verdict.expectations = {{"", checkers::Status::kViolated, true, "a-bug"}};
        run.verdict.has_unscoped_caveat = true;
        const std::string text = to_verdict_json(run);
        const auto properties = nlohmann::json::parse(text)["properties"];
        EXPECT_EQ(properties[0]["caveats"].dump(), "[]");
        EXPECT_EQ(properties[1]["caveats"].dump(), R"(["a-bug","a-limit"])");
        const auto again = read_verdict_json(text, "verdict.json", {&kSampleBug, &kSampleLimit});
        ASSERT_TRUE(again) << again.error();
        EXPECT_TRUE(again->verdict.has_unscoped_caveat);
        EXPECT_EQ(details_of(*again), details_of(run));
        EXPECT_EQ(
            read_verdict_json(text, "verdict.json", {&kSampleBug}).error(),
            "verdict.json: properties[1].caveats[1] is not a caveat of this version of Assize");
    }
}

}  // namespace
}  // namespace assize::reports
