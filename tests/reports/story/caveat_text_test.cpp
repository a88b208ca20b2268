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
    return {id, kind, evidence, "A replica is elected too early", "KIP-966", "4.4.0", "wait", "x"};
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
        property.promise = checkers::Promise::kNone;
        run.verdict.result = checkers::Result::kHeld;
    }
    if (choice == CaveatChoice::kAllowed) run.verdict.result = checkers::Result::kHeld;
    return run;
}

// Returns the lines from the headline to the witness, without those about the first case.
std::string explanation_of(const RunSummary& run) {
    std::string text = terminal_report(run, losing_events());
    EXPECT_LE(std::ranges::count(text, '\n'), 40);
    text.erase(0, text.find("\n\n") + 1);
    text.erase(text.find("\n\n") + 1);
    const std::size_t first_case = text.find("          record producer-1/41");
    return text.erase(first_case, text.find('\n', text.find("observed")) + 1 - first_case);
}

TEST(CaveatText, ABugOfKafkaIsAViolationWithItsWorkaround) {
    EXPECT_EQ(explanation_of(caused_by(kSampleBug)), R"(
VIOLATED  durability.acked-survives   LOST 1 of 42 acknowledged records
          known Kafka bug a-bug: broker-2 was elected
cause      A replica is elected too early
evidence   reproduced on a real Kafka: KIP-966
versions   4.4.0
workaround wait
to accept  --allow a-bug
)");
}

TEST(CaveatText, ALimitIsNotPromised) {
    EXPECT_EQ(explanation_of(caused_by(kSampleLimit)), R"(
LOST 1 of 42 acknowledged records  durability.acked-survives
          not promised: a-limit: broker-2 was elected
cause      A replica is elected too early
evidence   documented: KIP-966
workaround wait
)");
}

TEST(CaveatText, ABugWithoutEvidenceIsUndecidedAndNotBlamedOnKafka) {
    EXPECT_EQ(explanation_of(caused_by(kSampleGuess)), R"(
LOST 1 of 42 acknowledged records  durability.acked-survives
          undecided: a-guess: broker-2 was elected
also      UNDECIDED record producer-1/41 of orders-0 was acknowledged and then lost
cause      A replica is elected too early
evidence   only the model is known to do this: KIP-966
workaround wait
to accept  --allow a-guess
)");
}

TEST(CaveatText, TheHeadlineNamesTheChoiceOfTheUser) {
    RunSummary run = caused_by(kSampleLimit, CaveatChoice::kDenied);
    EXPECT_EQ(headline_of(run.verdict).label, "VIOLATED, denied");
    run = caused_by(kSampleBug, CaveatChoice::kAllowed);
    EXPECT_EQ(headline_of(run.verdict).sentence, "1 of 42 acknowledged records, allowed");
    run.verdict.expectations = {{"", checkers::Status::kViolated, true, "a-bug"}};
    EXPECT_EQ(headline_of(run.verdict).sentence, "1 of 42 acknowledged records, as expected");
}

TEST(CaveatText, AViolationWithAKnownCauseIsNeverGreen) {
    for (const CaveatInfo* caveat : {&kSampleBug, &kSampleLimit, &kSampleGuess}) {
        for (const CaveatChoice choice : {CaveatChoice::kNone, CaveatChoice::kAllowed}) {
            RunSummary run = caused_by(*caveat, choice);
            EXPECT_NE(headline_of(run.verdict).tone, Tone::kGood) << caveat->id;
            run.verdict.run_impact.impacts.clear();
            EXPECT_NE(headline_of(run.verdict).tone, Tone::kGood) << caveat->id;
            EXPECT_NE(terminal_report(run, losing_events()).find(caveat_label(*caveat)),
                      std::string::npos);
        }
    }
}

TEST(CaveatText, OtherCausesFollowAnUnexplainedViolationWithBugsFirst) {
    RunSummary run = losing_run();
    run.verdict.properties[1].caveats = {&kSampleLimit, &kSampleGuess, &kSampleBug};
    EXPECT_EQ(explanation_of(run), R"(
VIOLATED  durability.acked-survives   LOST 1 of 42 acknowledged records
also      known Kafka bug a-bug, undecided: a-guess, not promised: a-limit
)");
}

TEST(CaveatText, AnExpectedCaveatThatCausedNothingIsNotAsExpected) {
    RunSummary run = quiet_run();
    run.verdict.result = checkers::Result::kViolated;
    run.verdict.expectations = {{"", checkers::Status::kViolated, false, "a-bug"}};
    EXPECT_EQ(headline_of(run.verdict).tone, Tone::kBad);
    EXPECT_NE(terminal_report(run, losing_events())
                  .find("\nNOT AS EXPECTED the scenario expects a violation caused by a-bug, and "
                        "the run has none"),
              std::string::npos);
}

TEST(CaveatText, IsTheSameAfterTheVerdictWasWrittenAndRead) {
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
        EXPECT_EQ(terminal_report(*again, losing_events()), terminal_report(run, losing_events()));
        EXPECT_EQ(
            read_verdict_json(text, "verdict.json", {&kSampleBug}).error(),
            "verdict.json: properties[1].caveats[1] is not a caveat of this version of Assize");
    }
}

}  // namespace
}  // namespace assize::reports
