#include "checkers/precursors.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/checkers/properties/told_trial.h"

namespace assize::checkers {
namespace {

sim::EventId truncate_to_high_watermark(ToldTrial& trial, std::int32_t broker) {
    const sim::EventId decided =
        trial.tell("broker-" + std::to_string(broker),
                   model::TruncationDecided{.broker = model::BrokerId(broker),
                                            .topic_id = ToldTrial::kTopicId,
                                            .leader_epoch = model::LeaderEpoch(0),
                                            .to = model::Offset(2),
                                            .log_end = model::Offset(3),
                                            .high_watermark = model::Offset(2),
                                            .cause = "unknown_epoch"});
    trial.truncate(broker, 2);
    return decided;
}

TEST(Precursors, later_truncations_do_not_hide_the_one_that_lost_the_record) {
    ToldTrial trial;
    trial.begin();
    for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    const sim::EventId cause = truncate_to_high_watermark(trial, 2);
    trial.elect(2, 1);
    truncate_to_high_watermark(trial, 3);
    truncate_to_high_watermark(trial, 1);
    trial.read({0, 1}, 2);

    const auto witness = trial.about(property::kAckedSurvives).witness;
    EXPECT_THAT(witness, testing::Contains(testing::Field(&WitnessStep::event, cause)));
    EXPECT_THAT(witness, testing::Contains(testing::Field(&WitnessStep::role, "the promise")));
}

}  // namespace
}  // namespace assize::checkers
