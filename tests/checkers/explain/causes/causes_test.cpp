#include "checkers/explain/causes/causes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using testing::Contains;
using testing::Not;

std::vector<std::string> roles_of(const PropertyVerdict& verdict) {
    std::vector<std::string> roles;
    for (const WitnessStep& step : verdict.witness) roles.push_back(step.role);
    return roles;
}

sim::EventId truncate_to_high_watermark(ScriptedTrial& trial, std::int32_t broker) {
    const sim::EventId decided =
        trial.tell("broker-" + std::to_string(broker),
                   model::TruncationDecided{.broker = model::BrokerId(broker),
                                            .topic_id = ScriptedTrial::kTopicId,
                                            .leader_epoch = model::LeaderEpoch(0),
                                            .to = model::Offset(2),
                                            .log_end = model::Offset(3),
                                            .high_watermark = model::Offset(2),
                                            .cause = "unknown_epoch"});
    trial.truncate(broker, 2);
    return decided;
}

TEST(Causes, later_truncations_do_not_hide_the_one_that_lost_the_record) {
    ScriptedTrial trial;
    trial.begin();
    for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    const sim::EventId cause = truncate_to_high_watermark(trial, 2);
    trial.elect(2, 1);
    truncate_to_high_watermark(trial, 3);
    truncate_to_high_watermark(trial, 1);
    trial.read({0, 1}, 2);

    const auto witness = trial.about(Property::kAckedSurvives).witness;
    EXPECT_THAT(witness, testing::Contains(testing::Field(&WitnessStep::event, cause)));
    EXPECT_THAT(witness, testing::Contains(testing::Field(&WitnessStep::role, "the promise")));
}

TEST(Causes, a_truncation_that_is_the_violation_is_not_hidden_by_earlier_precursors) {
    const std::vector<CausalEvent> causes = {{.steps = {{sim::EventId(1), "earlier"}}},
                                             {.steps = {{sim::EventId(5), "decided"}},
                                              .kind = CausalEvent::Kind::kTruncation,
                                              .effect = sim::EventId(6)}};
    EXPECT_EQ(causes_among(causes, sim::EventId(6)).back().role, "decided");
    EXPECT_EQ(causes_among(causes, sim::EventId(7)).back().role, "earlier");
}

/// Returns the roles for a leader that commits a record without broker 2, after it has asked to
/// remove it from the ISR.
std::vector<std::string> commit_without_broker_2(bool is_rejected) {
    ScriptedTrial trial;
    trial.begin();
    trial.propose(1, 0, {1, 3});
    if (is_rejected) {
        trial.tell("broker-1",
                   model::IsrChangeReverted{
                       .broker = model::BrokerId(1),
                       .topic_id = ScriptedTrial::kTopicId,
                       .leader_epoch = model::LeaderEpoch(0),
                       .partition_epoch = model::PartitionEpoch(0),
                       .isr = {model::BrokerId(1), model::BrokerId(2), model::BrokerId(3)},
                       .error = "INELIGIBLE_REPLICA"});
    }
    trial.write(0, 1, 0, {1, 3});
    return roles_of(trial.about(Property::kHighWatermark));
}

TEST(Causes, a_smaller_isr_is_a_cause_only_until_its_response) {
    EXPECT_THAT(commit_without_broker_2(false), Contains("not confirmed by the controller yet"));
    EXPECT_THAT(commit_without_broker_2(true), testing::ElementsAre("violated here"));
}

TEST(Causes, a_deleted_topic_does_not_explain_a_violation_in_its_successor) {
    ScriptedTrial trial;
    trial.begin();
    for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    trial.tell("broker-3", model::TopicDeleted{3, 1, 2, "orders", ScriptedTrial::kTopicId});
    trial.use_topic("second-id");
    trial.begin();
    trial.append(1, 0, 0);
    trial.high_watermark(1, 1);
    EXPECT_THAT(roles_of(trial.about(Property::kHighWatermark)),
                testing::ElementsAre("violated here"));
}

TEST(Causes, a_second_deletion_does_not_bring_back_the_causes_from_before_the_first) {
    ScriptedTrial trial;
    const RunState& run = trial.judge().run_state();
    ReplicationCauses causes(trial.trace(), run.processes(), run.partition_history());
    Tap tap(trial, causes);
    trial.begin();
    for (std::int64_t n = 0; n < 3; ++n) trial.write(n);
    truncate_to_high_watermark(trial, 2);
    const sim::EventId in_first = trial.append(1, 3, 0);
    trial.tell("broker-3", model::TopicDeleted{3, 1, 2, "orders", ScriptedTrial::kTopicId});
    trial.use_topic("second-id");
    trial.begin();
    const sim::EventId in_second = trial.append(1, 0, 0);
    trial.tell("broker-3", model::TopicDeleted{3, 1, 4, "orders", "second-id"});

    const std::vector<SubjectRange> subjects{{"partition", "orders-0", 0, 1}};
    EXPECT_FALSE(causes.about(subjects, in_first).empty());
    EXPECT_TRUE(causes.about(subjects, in_second).empty());
}

/// Returns the causes of a restart that loses the only record of the metadata log.
std::vector<CausalEvent> lose_committed_metadata(bool is_synced) {
    ScriptedTrial trial;
    MetadataCauses causes(trial.trace());
    Tap tap(trial, causes);
    const char* log = kMetadataLabel.data();
    model::BatchAppended appended{};
    appended.broker = 2;
    appended.end = 1;
    trial.tell("broker-2", appended, log);
    if (is_synced) trial.tell("broker-2", model::RecoveryPointMoved{2, "", 0, 1}, log);
    trial.tell("broker-1", model::KraftHighWatermarkAdvanced{1, 1, true, std::nullopt, 1, 1}, log);
    model::LogLoaded loaded{};
    loaded.broker = 2;
    trial.tell("broker-2", loaded, log);
    return {causes.all().begin(), causes.all().end()};
}

TEST(Causes, a_commit_is_a_cause_of_lost_metadata_only_if_it_came_before_the_sync) {
    EXPECT_EQ(lose_committed_metadata(false).at(0).steps.front().role,
              "node 2 has not synced that");
    EXPECT_EQ(lose_committed_metadata(true).at(0).steps.front().role, "has lost metadata");
}

TEST(Causes, a_later_violation_without_precursors_shows_the_first_one) {
    ScriptedTrial trial;
    trial.begin();
    trial.write(0, 1, 0, {1, 3});
    trial.elect(2, 1);
    trial.read({}, 0);

    const Verdict& verdict = trial.finish();
    const auto first = Contains("first violation: replication.high-watermark");
    EXPECT_THAT(roles_of(*verdict.find(Property::kAckedSurvives)), first);
    EXPECT_THAT(roles_of(*verdict.find(Property::kHighWatermark)), Not(first));
}

}  // namespace
}  // namespace assize::checkers
