#include "scenarios/search/confirm/confirmation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "scenarios/search/confirm/bug_report.h"

namespace assize::scenarios::confirm {
namespace {

using Ending = KafkaRun::Ending;
using testing::HasSubstr;

/// Returns a confirmation in virtual time whose attempts have the seeds 7, 8 and so on.
Confirmation with_attempts(const std::vector<Ending>& endings, bool is_replayable) {
    Confirmation all{};
    all.kafka.version = "4.4.0";
    for (const Ending ending : endings) {
        SavedRun run{};
        run.summary.target = {.has_virtual_time = true, .is_replayable = is_replayable};
        all.add_attempt(
            {.name = "attempt", .seed = 7 + all.attempts.size(), .ending = ending, .run = run});
    }
    return all;
}

TEST(ConfirmedSeed, is_that_of_the_attempt_that_shows_the_anomaly) {
    const Confirmation all = with_attempts({Ending::kMissed, Ending::kShown}, true);
    EXPECT_EQ(all.attempts_in_words(), "Kafka 4.4.0 shows the failure with seed 8");
    const auto json = nlohmann::json::parse(all.json());
    EXPECT_EQ(json.at("seed"), 8);
    EXPECT_EQ(json.at("clock"), "virtual");
    EXPECT_EQ(json.at("replayable"), true);
}

TEST(ConfirmedSeed, is_not_claimed_if_real_time_influenced_the_run) {
    const Confirmation all = with_attempts({Ending::kMissed, Ending::kShown}, false);
    EXPECT_EQ(all.attempts_in_words(), "Kafka 4.4.0 showed the failure in attempt 2");
    EXPECT_EQ(nlohmann::json::parse(all.json()).at("replayable"), false);
}

TEST(ConfirmedSeed, is_missing_if_no_attempt_shows_the_anomaly) {
    const Confirmation all = with_attempts({Ending::kMissed, Ending::kIdle}, true);
    EXPECT_EQ(all.attempts_in_words(),
              "Kafka 4.4.0 did not show the failure in 2 attempts; in 1 a fault had no effect");
    EXPECT_THAT(all.control_in_words(), HasSubstr("no attempt showed the failure"));
    EXPECT_TRUE(nlohmann::json::parse(all.json()).at("seed").is_null());
}

TEST(Quotations, depend_on_the_kind_of_violation_and_are_never_invented) {
    const auto quoted = [](const char* property, const char* kind) {
        return quotations_for({.symptoms = {{property, kind, checkers::Guaranteed::kYes}}}).at(0);
    };
    EXPECT_THAT(quoted("delivery.at-most-once", "duplicate-write"), HasSubstr("exactly one copy"));
    EXPECT_THAT(quoted("delivery.at-most-once", "repeated-processing"),
                HasSubstr("at-most-once delivery"));
    EXPECT_THAT(quoted("quota.respected", "broken-quota"), HasSubstr("We know of no statement"));
}

}  // namespace
}  // namespace assize::scenarios::confirm
