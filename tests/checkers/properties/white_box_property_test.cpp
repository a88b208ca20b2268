#include "checkers/properties/white_box_property.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using namespace model;

/// A history, and what it means for one property.
struct Case {
    const char* what;
    std::function<void(ScriptedTrial&)> tell;
};

void expect(Property property, Status status, const std::vector<Case>& histories) {
    for (const Case& script : histories) {
        ScriptedTrial trial;
        trial.begin();
        script.tell(trial);
        const PropertyVerdict verdict = trial.about(property);
        EXPECT_EQ(verdict.status, status) << to_string(property) << ": " << script.what;
        EXPECT_EQ(verdict.guaranteed, Guaranteed::kYes) << script.what;
        if (status != Status::kViolated) continue;
        EXPECT_EQ(verdict.caveat, nullptr) << script.what;
        EXPECT_FALSE(verdict.summary.empty()) << script.what;
        EXPECT_FALSE(verdict.expected.empty()) << script.what;
        EXPECT_FALSE(verdict.observed.empty()) << script.what;
        ASSERT_FALSE(verdict.witness.empty()) << script.what;
        EXPECT_EQ(verdict.witness.back().role, "violated here") << script.what;
        EXPECT_LE(verdict.witness.size(), 7u) << script.what;
        EXPECT_FALSE(verdict.subjects.empty()) << script.what;
    }
}

void write(ScriptedTrial& trial, std::int64_t records) {
    for (std::int64_t n = 0; n < records; ++n) trial.write(n);
}

void load_again(ScriptedTrial& trial, std::int32_t broker, std::int64_t end) {
    const std::string name = "broker-" + std::to_string(broker);
    trial.crash(name);
    trial.start(name);
    trial.load(broker, end);
}

void produce_committed(ScriptedTrial& trial, std::int64_t last, std::int64_t high_watermark,
                       std::int32_t in_sync) {
    trial.tell("broker-1", ProduceCommitted{.broker = BrokerId(1),
                                            .topic_id = ScriptedTrial::kTopicId,
                                            .leader_epoch = LeaderEpoch(0),
                                            .first_offset = Offset(last),
                                            .last_offset = Offset(last),
                                            .high_watermark = Offset(high_watermark),
                                            .maximal_isr = in_sync,
                                            .min_isr = 2});
}

void note_follower(ScriptedTrial& trial, std::int32_t follower, std::int64_t end) {
    trial.tell("broker-1", FollowerStateUpdated{.broker = BrokerId(1),
                                                .topic_id = ScriptedTrial::kTopicId,
                                                .leader_epoch = LeaderEpoch(0),
                                                .follower = BrokerId(follower),
                                                .broker_epoch = std::nullopt,
                                                .end_offset = Offset(end)});
}

void follow(ScriptedTrial& trial, std::int32_t broker, std::int32_t epoch, std::int32_t leader) {
    trial.tell("broker-" + std::to_string(broker),
               BecameFollower{.broker = BrokerId(broker),
                              .topic_id = ScriptedTrial::kTopicId,
                              .leader_epoch = LeaderEpoch(epoch),
                              .partition_epoch = PartitionEpoch(0),
                              .leader = BrokerId(leader),
                              .log_end = Offset(0)});
}

TEST(LogMatching, accepts_copies_of_what_a_leader_wrote) {
    expect(Property::kLogMatching, Status::kHeld,
           {{"all have all", [](ScriptedTrial& t) { write(t, 3); }},
            {"one is behind",
             [](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 t.append(1, 1, 0);
                 t.copy(2, 0, 0);
             }},
            {"a new leader goes on",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.elect(2, 1);
                 t.append(2, 2, 1);
                 t.copy(3, 2, 1);
             }},
            {"what was not committed is cut and replaced",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.append(1, 2, 0);
                 t.elect(2, 1);
                 t.append(2, 2, 1);
                 t.truncate(1, 2);
                 t.copy(1, 2, 1);
             }},
            {"one begins again from nothing", [](ScriptedTrial& t) {
                 write(t, 2);
                 t.wipe("broker-3");
                 t.start("broker-3");
                 t.tell("broker-3", LogCreated{.broker = 3,
                                               .topic_id = ScriptedTrial::kTopicId,
                                               .log_start = 0,
                                               .path = "orders-0"});
                 t.copy(3, 0, 0);
                 t.copy(3, 1, 0);
             }}});
}

TEST(LogMatching, rejects_logs_that_part_ways) {
    const auto copy_other = [](ScriptedTrial& t, std::int64_t offset, std::uint32_t crc) {
        t.tell("broker-2", BatchAppended{.broker = 2,
                                         .topic_id = ScriptedTrial::kTopicId,
                                         .base = offset,
                                         .end = offset + 1,
                                         .leader_epoch = 0,
                                         .crc = crc,
                                         .bytes = 100,
                                         .origin = AppendedBy::kReplication,
                                         .producer_id = std::nullopt,
                                         .producer_epoch = std::nullopt,
                                         .base_sequence = std::nullopt,
                                         .transactional = false,
                                         .control = false});
    };
    expect(Property::kLogMatching, Status::kViolated,
           {{"other bytes than the leader's",
             [&](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 copy_other(t, 0, 77);
             }},
            {"bytes of the record before",
             [&](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 t.append(1, 1, 0);
                 t.copy(2, 0, 0);
                 copy_other(t, 1, 1000);
             }},
            {"the same epoch above another below",
             [](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 t.elect(2, 1);
                 t.append(2, 0, 1);
                 t.elect(1, 2);
                 t.append(1, 1, 2);
                 t.copy(2, 1, 2);  // Above its own record of epoch 1.
             }},
            {"a leader that writes one place twice",
             [](ScriptedTrial& t) {
                 write(t, 1);
                 t.append(1, 1, 0);
                 t.truncate(1, 1);
                 t.tell("broker-1", BatchAppended{.broker = 1,
                                                  .topic_id = ScriptedTrial::kTopicId,
                                                  .base = 1,
                                                  .end = 2,
                                                  .leader_epoch = 0,
                                                  .crc = 5,
                                                  .bytes = 100,
                                                  .origin = AppendedBy::kClient,
                                                  .producer_id = std::nullopt,
                                                  .producer_epoch = std::nullopt,
                                                  .base_sequence = std::nullopt,
                                                  .transactional = false,
                                                  .control = false});
             }},
            {"a copy of what nobody wrote", [&](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 t.copy(2, 0, 0);
                 copy_other(t, 1, 1);
                 t.append(1, 1, 0);
             }}});
}

TEST(HighWatermark, accepts_one_that_grows_with_what_all_in_sync_have) {
    expect(Property::kHighWatermark, Status::kHeld,
           {{"step by step", [](ScriptedTrial& t) { write(t, 3); }},
            {"several at once",
             [](ScriptedTrial& t) {
                 for (std::int64_t n = 0; n < 3; ++n) t.append(1, n, 0);
                 for (std::int64_t n = 0; n < 3; ++n) t.copy(2, n, 0);
                 for (std::int64_t n = 0; n < 3; ++n) t.copy(3, n, 0);
                 t.high_watermark(1, 3);
             }},
            {"below what all have",
             [](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 t.append(1, 1, 0);
                 for (const std::int32_t broker : {2, 3}) t.copy(broker, 0, 0);
                 t.high_watermark(1, 1);
             }},
            {"who is not in sync may lack it",
             [](ScriptedTrial& t) {
                 t.elect(1, 1, {1, 2});
                 t.append(1, 0, 1);
                 t.copy(2, 0, 1);
                 t.high_watermark(1, 1);
             }},
            {"an answer with enough in sync", [](ScriptedTrial& t) {
                 write(t, 1);
                 produce_committed(t, 0, 1, 3);
             }}});
}

TEST(HighWatermark, rejects_one_that_runs_ahead_or_back) {
    expect(Property::kHighWatermark, Status::kViolated,
           {{"ahead of one in sync",
             [](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 t.copy(2, 0, 0);
                 t.high_watermark(1, 1);
             }},
            {"ahead of all",
             [](ScriptedTrial& t) {
                 t.append(1, 0, 0);
                 t.high_watermark(1, 1);
             }},
            {"back",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.high_watermark(1, 1);
             }},
            {"beyond the log", [](ScriptedTrial& t) { t.high_watermark(1, 5); }},
            {"an answer before the high watermark",
             [](ScriptedTrial& t) {
                 write(t, 1);
                 t.append(1, 1, 0);
                 produce_committed(t, 1, 1, 3);
             }},
            {"an answer with too few in sync", [](ScriptedTrial& t) {
                 write(t, 1);
                 produce_committed(t, 0, 1, 1);
             }}});
}

TEST(LeaderCompleteness, accepts_leaders_that_have_what_is_committed) {
    expect(Property::kLeaderCompleteness, Status::kHeld,
           {{"all of it",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.elect(2, 1);
             }},
            {"and more",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.append(1, 2, 0);
                 t.copy(2, 2, 0);
                 t.elect(2, 1);
             }},
            {"none of what is not",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.append(1, 2, 0);
                 t.elect(2, 1);
             }},
            {"one after the other",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.elect(2, 1);
                 t.elect(3, 2);
                 t.elect(1, 3);
             }},
            {"who only crashed", [](ScriptedTrial& t) {
                 write(t, 2);
                 load_again(t, 1, 2);
                 t.elect(1, 1);
             }}});
}

TEST(LeaderCompleteness, rejects_leaders_that_lack_it) {
    expect(Property::kLeaderCompleteness, Status::kViolated,
           {{"the last record",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.truncate(2, 1);
                 t.elect(2, 1);
             }},
            {"all records",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.truncate(2, 0);
                 t.elect(2, 1);
             }},
            {"another in its place",
             [](ScriptedTrial& t) {
                 write(t, 1);
                 t.elect(3, 1);
                 t.write(1, 3, 1);
                 t.truncate(2, 1);
                 t.copy(2, 1, 0);
                 t.elect(2, 2);
             }},
            {"who lost it with its power, though others did not",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 t.lose_power("broker-2");
                 t.start("broker-2");
                 t.load(2, 1);
                 t.elect(2, 1);
             }},
            {"one in sync that drops it", [](ScriptedTrial& t) {
                 write(t, 2);
                 t.elect(1, 1);
                 t.truncate(3, 1);
             }}});
}

TEST(OneLeaderPerEpoch, accepts_one_leader_after_the_other) {
    expect(Property::kOneLeaderPerEpoch, Status::kHeld,
           {{"the first", [](ScriptedTrial& t) { write(t, 1); }},
            {"its successor",
             [](ScriptedTrial& t) {
                 t.elect(2, 1);
                 t.append(2, 0, 1);
             }},
            {"an old one that still writes in its own epoch",
             [](ScriptedTrial& t) {
                 t.elect(2, 1);
                 t.append(1, 0, 0);
             }},
            {"the same again in a later epoch", [](ScriptedTrial& t) { t.elect(1, 1); }},
            {"followers of the one", [](ScriptedTrial& t) {
                 follow(t, 2, 0, 1);
                 follow(t, 3, 0, 1);
             }}});
}

TEST(OneLeaderPerEpoch, rejects_two_in_one_epoch_and_epochs_that_go_back) {
    expect(Property::kOneLeaderPerEpoch, Status::kViolated,
           {{"two that lead", [](ScriptedTrial& t) { t.lead(2, 0); }},
            {"two that write", [](ScriptedTrial& t) { t.append(2, 0, 0); }},
            {"one that is followed though another leads",
             [](ScriptedTrial& t) { follow(t, 3, 0, 2); }},
            {"one that follows in the epoch in which it leads",
             [](ScriptedTrial& t) { follow(t, 1, 0, 1); }},
            {"one that goes back to an earlier epoch", [](ScriptedTrial& t) {
                 t.elect(1, 5);
                 t.lead(1, 4);
             }}});
}

TEST(InSyncReplicas, accepts_leaders_that_know_what_others_have) {
    expect(Property::kInSyncReplicas, Status::kHeld,
           {{"as much as it has",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 follow(t, 2, 0, 1);
                 note_follower(t, 2, 2);
             }},
            {"less than it has",
             [](ScriptedTrial& t) {
                 write(t, 2);
                 follow(t, 2, 0, 1);
                 note_follower(t, 2, 1);
             }},
            {"nothing yet",
             [](ScriptedTrial& t) {
                 follow(t, 2, 0, 1);
                 note_follower(t, 2, 0);
             }},
            {"what a fetch of an earlier epoch said",
             [](ScriptedTrial& t) {
                 follow(t, 2, 1, 1);
                 note_follower(t, 2, 2);
             }},
            {"an ISR that shrinks", [](ScriptedTrial& t) {
                 t.decide({.isr = {1, 2}});
                 follow(t, 2, 0, 1);
                 note_follower(t, 2, 0);
             }}});
}

TEST(InSyncReplicas, rejects_what_cannot_be_in_sync) {
    expect(
        Property::kInSyncReplicas, Status::kViolated,
        {{"a follower with less than its leader believes",
          [](ScriptedTrial& t) {
              follow(t, 2, 0, 1);
              note_follower(t, 2, 1);
          }},
         {"an ISR beyond the replicas", [](ScriptedTrial& t) { t.decide({.isr = {1, 4}}); }},
         {"somebody in ISR and ELR", [](ScriptedTrial& t) { t.decide({.isr = {1}, .elr = {1}}); }},
         {"an ELR though enough are in sync",
          [](ScriptedTrial& t) { t.decide({.isr = {1, 2}, .elr = {3}}); }},
         {"a leader that is not in sync", [](ScriptedTrial& t) { t.decide({.isr = {2, 3}}); }}});
}

TEST(LogIntegrity, accepts_logs_that_grow_and_come_back) {
    expect(Property::kLogIntegrity, Status::kHeld,
           {{"one after the other", [](ScriptedTrial& t) { write(t, 3); }},
            {"all of it after a crash",
             [](ScriptedTrial& t) {
                 write(t, 3);
                 load_again(t, 2, 3);
             }},
            {"less after a loss of power",
             [](ScriptedTrial& t) {
                 write(t, 3);
                 t.lose_power("broker-2");
                 t.start("broker-2");
                 t.load(2, 1);
             }},
            {"what was durable after a loss of power",
             [](ScriptedTrial& t) {
                 write(t, 3);
                 t.flush(2, 2);
                 t.lose_power("broker-2");
                 t.start("broker-2");
                 t.load(2, 2);
             }},
            {"epochs that go up", [](ScriptedTrial& t) {
                 write(t, 1);
                 t.elect(2, 3);
                 t.append(2, 1, 3);
             }}});
}

TEST(LogIntegrity, rejects_gaps_and_what_comes_back_wrong) {
    expect(Property::kLogIntegrity, Status::kViolated,
           {{"a gap",
             [](ScriptedTrial& t) {
                 write(t, 1);
                 t.append(1, 2, 0);
             }},
            {"an epoch that goes down",
             [](ScriptedTrial& t) {
                 t.elect(1, 2);
                 t.append(1, 0, 2);
                 t.append(1, 1, 1);
             }},
            {"less after a crash",
             [](ScriptedTrial& t) {
                 write(t, 3);
                 load_again(t, 2, 1);
             }},
            {"more than there was",
             [](ScriptedTrial& t) {
                 write(t, 3);
                 load_again(t, 2, 4);
             }},
            {"less than was durable", [](ScriptedTrial& t) {
                 write(t, 3);
                 t.flush(2, 2);
                 t.lose_power("broker-2");
                 t.start("broker-2");
                 t.load(2, 1);
             }}});
}

TEST(WhiteBoxProperty, is_vacuous_when_nothing_puts_it_to_the_test) {
    ScriptedTrial trial;
    for (const Property property : white_box_properties()) {
        EXPECT_EQ(trial.about(property).status, Status::kVacuous) << to_string(property);
    }
}

TEST(TimeoutsEnforced, rejects_a_leader_that_keeps_a_lagging_follower) {
    using namespace sim::literals;
    RunConfig setup = ScriptedTrial::usual();
    setup.nodes.front().timeouts = NodeTimeouts{2_s, 2_s, 2_s, 1_s};
    for (const auto& [lag, status] : {std::pair(1_s, Status::kVacuous), {9_s, Status::kViolated}}) {
        ScriptedTrial trial(setup);
        trial.begin();
        trial.append(1, 0, 0);
        trial.wait(lag);
        trial.tell("broker-1", MessageReceived{.api = "Metadata",
                                               .side = MessageSide::kRequest,
                                               .peer = trial.host("producer-1"),
                                               .correlation_id = 0,
                                               .bytes = 1});
        EXPECT_EQ(trial.about(Property::kTimeoutsEnforced).status, status);
    }
}

}  // namespace
}  // namespace assize::checkers
