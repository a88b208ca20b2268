#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/state/script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

// --- Histories that it accepts.

TEST(OffsetStable, accepts_the_same_record_for_all_readers) {
    Script script;
    script.whole(0, 0);
    script.read("consumer-1", {{0, 0}});
    script.read("consumer-2", {{0, 0}});
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "held*");
}

TEST(OffsetStable, without_a_delivery_the_property_is_vacuous) {
    Script script;
    script.whole(0, 0);
    EXPECT_EQ(script.status(Property::kOffsetStable), "vacuous*");
}

TEST(OffsetStable, partitions_have_offsets_of_their_own) {
    Script script;
    script.whole(0, 0);
    script.partition("orders-1").whole(1, 0);
    script.read("consumer-1", {{0, 1}});
    script.partition("orders-0").read("consumer-1", {{0, 0}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "held*");
}

TEST(OffsetStable, what_nobody_saw_may_be_replaced) {
    Script script;
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0);
    script.lead(2, 1, 0);
    script.truncate(1, 1, 0);
    script.send(1);
    script.batch(2, {1});
    script.append(2, 2, 0, 1);
    script.final_read(0, 1, {{0, 1}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "held*");
}

TEST(OffsetStable, a_record_may_be_at_two_offsets) {
    Script script;
    script.whole(0, 0);
    script.write(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 0}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "held*");
}

/// Send 1 is at offset 1 of a topic. A late attempt writes it at offset 0 of the next topic of that
/// name, which has send 2 at offset 1. A consumer then gets send 1 at that offset.
std::string status_with_copy_in_next_topic(bool is_acknowledged_first, std::int64_t offset) {
    Script script;
    script.lead(1, 0, 0);
    script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    script.again(2);
    script.write(2, 1);
    if (is_acknowledged_first) script.ack(2, 1);
    script.recreate_topic();
    script.write(2, 0);
    if (!is_acknowledged_first) script.ack(2, 1);
    script.whole(2, 1);
    script.whole(3, 2);
    script.read("consumer-1", {{offset, 1}});
    script.final_read(0, 3, {{0, 1}, {1, 2}, {2, 3}});
    return script.status(Property::kOffsetStable);
}

TEST(OffsetStable, a_record_in_two_topics_of_one_name_has_its_offset_in_each_and_no_other) {
    for (const bool is_acknowledged_first : {false, true}) {
        EXPECT_EQ(status_with_copy_in_next_topic(is_acknowledged_first, 0), "held*");
        EXPECT_EQ(status_with_copy_in_next_topic(is_acknowledged_first, 1), "held*");
        // No controller has elected the leaders of this history, so they count as unclean.
        EXPECT_EQ(status_with_copy_in_next_topic(is_acknowledged_first, 2),
                  "violated unclean-leader-election");
    }
}

// --- Histories with a caveat: an offset is reused after an allowed loss (C2, 10.0 O2 and O3).

// Broker 2 leads from epoch 1 on without what broker 1 wrote in epoch 0. Nobody decided that it is
// to lead: that is an unclean election.
void lose_the_first(Script& script, Script::Altered altered) {
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0, altered);
    script.high_watermark(1, 1);
    script.ack(1, 0);
    script.lead(2, 1, 0);
}

void write_the_second(Script& script, Script::Altered altered) {
    script.send(1);
    script.batch(2, {1});
    script.append(2, 2, 0, 1, altered);
    script.high_watermark(2, 1);
    script.ack(2, 0);
}

TEST(OffsetStable, an_offset_may_be_given_anew_after_a_legal_loss) {
    using Altered = Script::Altered;
    for (const Altered altered : {Altered::kNo, Altered::kAsReported}) {
        Script script;
        lose_the_first(script, altered);
        script.read("consumer-1", {{0, 0}});
        write_the_second(script, altered);
        script.final_read(0, 1, {{0, 1}});
        EXPECT_EQ(script.status(Property::kOffsetStable), "violated unclean-leader-election");
        EXPECT_EQ(script.verdict(Property::kOffsetStable).reason,
                  "broker-2 became the leader of orders-0 in epoch 1, although it was neither in "
                  "the ISR nor in the ELR");
    }
}

// --- Histories that it rejects.

TEST(OffsetStable, a_legal_loss_exempts_none_of_the_records_written_after_it) {
    using Altered = Script::Altered;
    for (const Altered altered : {Altered::kNo, Altered::kAsReported}) {
        Script script;
        lose_the_first(script, altered);
        write_the_second(script, altered);
        script.read("consumer-2", {{0, 1}});
        script.send(2);
        script.batch(3, {2});
        script.append(2, 3, 0, 1, altered);
        script.read("consumer-3", {{0, 2}});
        // The election explains that the first record is gone, but not that the readers differ.
        EXPECT_EQ(script.status(Property::kOffsetStable), "violated*");
    }
}

TEST(OffsetStable, an_exempt_disagreement_hides_no_other_at_the_same_offset) {
    Script script;
    lose_the_first(script, Script::Altered::kNo);
    script.read("consumer-1", {{0, 0}});
    write_the_second(script, Script::Altered::kNo);
    script.read("consumer-2", {{0, 1}});
    script.send(2);
    script.batch(3, {2});
    script.append(2, 3, 0, 1);
    script.read("consumer-3", {{0, 2}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "violated*");
    EXPECT_EQ(script.verdict(Property::kOffsetStable).summary,
              "consumer-2 saw record producer-1/1 at offset 0 of orders-0, but consumer-3 saw "
              "record producer-1/2 there");
}

TEST(OffsetStable, is_a_violation_if_two_readers_are_given_different_records) {
    Script script;
    script.whole(0, 0);
    script.send(1);
    script.read("consumer-1", {{0, 0}});
    script.read("consumer-2", {{0, 1}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "violated*");
    EXPECT_EQ(script.verdict(Property::kOffsetStable).summary,
              "consumer-1 saw record producer-1/0 at offset 0 of orders-0, but consumer-2 saw "
              "record producer-1/1 there");
}

TEST(OffsetStable, is_a_violation_if_one_reader_is_given_another_record_later) {
    Script script;
    script.whole(0, 0);
    script.send(1);
    script.read("consumer-1", {{0, 0}});
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 1}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "violated*");
}

TEST(OffsetStable, is_a_violation_if_the_final_read_finds_another_record) {
    Script script;
    script.whole(0, 0);
    script.read("consumer-1", {{0, 0}});
    script.send(1);
    script.batch(2, {1});
    script.lead(2, 1, 0);
    script.append(2, 2, 0, 1);
    script.final_read(0, 1, {{0, 1}});
    // Nobody decided that broker 2 is to lead: that is an unclean election.
    EXPECT_EQ(script.status(Property::kOffsetStable), "violated unclean-leader-election");
    EXPECT_EQ(script.verdict(Property::kOffsetStable).reason,
              "broker-2 became the leader of orders-0 in epoch 1, although it was neither in the "
              "ISR nor in the ELR");
    EXPECT_EQ(script.verdict(Property::kOffsetStable).witness.size(), 6u);
}

TEST(OffsetStable, is_a_violation_if_a_user_was_told_that_another_record_is_there) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 0);
    script.final_read(0, 1, {{0, 1}});
    EXPECT_EQ(script.status(Property::kOffsetStable), "violated*");
    EXPECT_EQ(script.verdict(Property::kOffsetStable).summary,
              "producer-1 saw record producer-1/0 at offset 0 of orders-0, but the final read saw "
              "record producer-1/1 there");
}

TEST(OffsetStable, each_unstable_offset_is_counted) {
    Script script;
    for (int i = 0; i < 3; ++i) script.whole(i, i);
    script.read("consumer-1", {{0, 0}, {1, 1}, {2, 2}});
    script.read("consumer-2", {{0, 2}, {1, 0}, {2, 2}});
    EXPECT_EQ(script.verdict(Property::kOffsetStable).cases, 2);
}

}  // namespace
}  // namespace assize::checkers
