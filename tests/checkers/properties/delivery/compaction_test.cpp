// Records deleted by compaction are not lost, as long as the last value of each key stays.

#include <gtest/gtest.h>

#include <string_view>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

RunConfig compacted(bool compacts) {
    RunConfig setup = Script::usual();
    for (TopicSetup& topic : setup.topics) topic.compacts = compacts;
    return setup;
}

/// Values 0 and 2 of one key, and 1 of another, at these offsets.
void write_three(Script& script) {
    script.lead(1, 0, 0);
    script.whole(0, 0, {.key = "a"});
    script.whole(1, 1, {.key = "b"});
    script.whole(2, 2, {.key = "a"});
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{1, 1}, {2, 2}});
}

constexpr Property kProperties[] = {Property::kAckedSurvives, Property::kAtLeastOnce,
                                    Property::kNoSkip};

TEST(Compaction, may_take_a_value_that_a_later_one_replaced) {
    Script script(compacted(true));
    write_three(script);
    script.final_read(0, 3, {{1, 1}, {2, 2}});
    for (const Property property : kProperties) {
        EXPECT_EQ(script.status(property), "held*") << script.verdict(property).summary;
    }
}

TEST(Compaction, may_not_take_the_last_value_of_a_key) {
    Script script(compacted(true));
    write_three(script);
    script.final_read(0, 3, {{1, 1}});
    EXPECT_EQ(script.status(Property::kAckedSurvives), "violated*");
    EXPECT_EQ(script.verdict(Property::kAckedSurvives).cases, 1);
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
}

TEST(Compaction, took_nothing_from_behind_the_end_of_the_log) {
    Script script(compacted(true));
    script.lead(1, 0, 0);
    script.whole(0, 0, {.key = "b"});
    script.whole(1, 1, {.key = "a"});
    script.whole(2, 2, {.key = "a"});
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}, {1, 1}, {2, 2}});
    script.truncate(1, 3, 0);
    script.lead(1, 1, 0);
    script.whole(3, 0, {.key = "b"});
    script.final_read(0, 1, {{0, 3}});
    EXPECT_EQ(script.verdict(Property::kOrderProducer).cases, 0)
        << script.verdict(Property::kOrderProducer).summary;
}

/// A value of a key, its tombstone, and a value of another key.
void write_tombstone(Script& script) {
    script.lead(1, 0, 0);
    script.whole(0, 0, {.key = "a"});
    script.whole(1, 1, {.key = "a", .is_tombstone = true});
    script.whole(2, 2, {.key = "b"});
    script.compact_follower(2);
}

RunConfig with_short_delete_retention() {
    RunConfig setup = compacted(true);
    setup.topics[0].delete_retention = sim::Duration::milliseconds(1);
    return setup;
}

TEST(Compaction, may_take_an_expired_tombstone) {
    Script script(with_short_delete_retention());
    write_tombstone(script);
    script.final_read(0, 3, {{2, 2}});
    for (const Property property : kProperties) {
        EXPECT_EQ(script.status(property), "held*") << script.verdict(property).summary;
    }
}

TEST(Compaction, may_not_take_a_tombstone_before_delete_retention_ms) {
    Script script(compacted(true));
    write_tombstone(script);
    script.final_read(0, 3, {{2, 2}});
    EXPECT_EQ(script.status(Property::kAckedSurvives), "violated*");
    EXPECT_EQ(script.verdict(Property::kAckedSurvives).cases, 1);
}

TEST(Compaction, may_not_take_a_tombstone_and_leave_the_value_before_it) {
    Script script(with_short_delete_retention());
    write_tombstone(script);
    script.final_read(0, 3, {{0, 0}, {2, 2}});
    EXPECT_EQ(script.status(Property::kAckedSurvives), "violated*");
}

/// The final read gets the value and misses its tombstone. Broker 3 becomes the leader either
/// before the read has got the value, or afterwards.
std::int64_t lost_after_election_in_final_read(bool is_after_value) {
    Script script(with_short_delete_retention());
    script.create_partition(0);
    script.apply_metadata();
    script.lead(1, 0, 0);
    script.whole(0, 0, {.key = "a"});
    script.whole(1, 1, {.key = "a", .is_tombstone = true});
    script.whole(2, 2, {.key = "b"});
    for (std::int64_t n = 0; n < 3; ++n) script.copy(3, static_cast<std::uint64_t>(n + 1), n);
    script.compact_follower(2);
    script.assign("reader-1", 0);
    if (!is_after_value) script.lead(3, 1, 3);
    script.read("reader-1", {{0, 0}});
    if (is_after_value) script.lead(3, 1, 3);
    script.read("reader-1", {{2, 2}});
    script.final_read_ended(0, 3);
    return script.verdict(Property::kAckedSurvives).cases;
}

TEST(Compaction, may_have_taken_a_tombstone_whose_value_the_final_read_got_from_another_leader) {
    EXPECT_EQ(lost_after_election_in_final_read(true), 0);
    EXPECT_EQ(lost_after_election_in_final_read(false), 1);
}

/// Broker 3 has the value, and copies the record after the tombstone when broker 2 has compacted
/// its log. Returns true if that explains why the final read finds the value.
bool is_explained_by_late_copy(RunConfig setup, bool is_elected) {
    Script script(std::move(setup));
    script.create_partition(0);  // Broker 3 is in the ISR, so its election is clean.
    script.apply_metadata();
    script.lead(1, 0, 0);
    script.whole(0, 0, {.key = "a"});
    script.copy(3, 1, 0);
    script.whole(1, 1, {.key = "a", .is_tombstone = true});
    script.whole(2, 2, {.key = "b"});
    script.compact_follower(2);
    script.copy(3, 3, 2);
    if (is_elected) script.lead(3, 1, 3);
    script.final_read(0, 3, {{0, 0}, {2, 2}});
    const std::string status = script.status(Property::kAckedSurvives);
    EXPECT_TRUE(status.starts_with("violated")) << status;
    return status.find("tombstone-compacted-before-copy") != std::string::npos;
}

TEST(Compaction, explains_a_value_that_is_back_only_if_a_leader_missed_an_expired_tombstone) {
    EXPECT_TRUE(is_explained_by_late_copy(with_short_delete_retention(), true));
    EXPECT_FALSE(is_explained_by_late_copy(with_short_delete_retention(), false));
    EXPECT_FALSE(is_explained_by_late_copy(compacted(true), true));
}

TEST(Compaction, a_value_whose_offset_is_deleted_later_is_skipped_only_if_no_cleaner_had_run) {
    for (const bool has_run : {true, false}) {
        Script script(compacted(true));
        script.lead(1, 0, 0);
        script.whole(0, 0, {.key = "a"});
        script.whole(1, 1, {.key = "a"});
        if (has_run) script.compact_follower(2);
        script.assign("consumer-1", 0);
        script.read("consumer-1", {{1, 1}});
        script.delete_below(2);
        script.final_read(2, 2, {});
        EXPECT_EQ(script.status(Property::kNoSkip), has_run ? "held*" : "violated*");
    }
}

enum class Cleaner : std::uint8_t { kBeforeElection, kAfterElection };

/// Broker 3 has an uncommitted record of epoch 0 at offset 0. In epoch 1, broker 1 commits a value
/// of the key "a" at that offset, and then a value of `second_key`. Broker 3 keeps its old record,
/// copies only the second value, and is elected. Returns true if the first value counts as lost.
bool is_lost_under_old_record(Cleaner cleaner, const std::string& second_key) {
    Script script(compacted(true));
    script.lead(3, 0, 0);
    script.receiver(3).send(0, {.key = second_key});
    script.batch(1, {0});
    script.append(3, 1, 0);
    script.give_up(1);
    script.receiver(1).lead(1, 1, 0);
    for (const std::int64_t number : {1, 2}) {
        const auto batch = static_cast<std::uint64_t>(number) + 1;
        script.send(number, {.key = number == 1 ? "a" : second_key});
        script.batch(batch, {number});
        script.append(1, batch, number - 1, 1);
        script.high_watermark(1, number);
        script.ack(batch, number - 1);
    }
    if (cleaner == Cleaner::kBeforeElection) script.compact_follower(2);
    script.copy(3, 3, 1, 1);
    script.lead(3, 2, 2);
    if (cleaner == Cleaner::kAfterElection) script.compact_follower(2);
    script.final_read(0, 2, {{1, 2}});
    script.finish();
    const state::Ledger& ledger = script.judge().run_state().ledger();
    return ledger.record_index().is_lost(ledger.sends().find("producer-1/1"));
}

TEST(Compaction, explains_an_older_record_at_an_offset_only_if_it_emptied_the_offset_in_time) {
    EXPECT_FALSE(is_lost_under_old_record(Cleaner::kBeforeElection, "a"));
    EXPECT_TRUE(is_lost_under_old_record(Cleaner::kAfterElection, "a"));
    EXPECT_TRUE(is_lost_under_old_record(Cleaner::kBeforeElection, "b"));
}

TEST(Compaction, is_for_topics_that_ask_for_it) {
    Script script(compacted(false));
    write_three(script);
    script.final_read(0, 3, {{1, 1}, {2, 2}});
    for (const Property property : kProperties) {
        EXPECT_EQ(script.status(property), "violated*") << to_string(property);
    }
}

TEST(Compaction, hides_no_value_from_a_reader_before_a_cleaner_has_run) {
    Script script(compacted(true));
    write_three(script);
    script.final_read(0, 3, {{0, 0}, {1, 1}, {2, 2}});
    EXPECT_EQ(script.status(Property::kNoSkip), "violated*");
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
}

}  // namespace
}  // namespace assize::checkers
