#include "checkers/state/ledger.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "checkers/check.h"
#include "checkers/core/property_table.h"
#include "tests/checkers/state/legal_run.h"
#include "tests/checkers/state/script.h"

namespace assize::checkers {
namespace {

using model::SendOutcome;
using state::OffsetFate;
using state::OffsetRow;
using state::SendFate;

/// "0:read 1:cut"
std::string offsets(const Script& script, const char* partition = "orders-0") {
    std::string text;
    const std::uint32_t number = script.ledger().find_partition(partition);
    script.ledger().record_index().offsets(number).for_each(
        [&](std::int64_t offset, const OffsetRow& row) {
            if (!text.empty()) text += " ";
            text += std::to_string(offset) + ":" + std::string(to_string(row.fate));
        });
    return text;
}

TEST(Ledger, each_send_ends_in_one_row_and_each_offset_in_one) {
    Script script;
    script.lead(1, 0, 0);
    script.whole(0, 0);
    script.whole(1, 1);
    script.whole(2, 2);
    script.delete_below(1);
    script.final_read(1, 3, {{1, 1}, {2, 2}});
    EXPECT_EQ(script.fate(0), SendFate::kDeleted);
    EXPECT_EQ(script.fate(1), SendFate::kAtOneOffset);
    EXPECT_EQ(script.fate(2), SendFate::kAtOneOffset);
    EXPECT_EQ(offsets(script), "0:deleted 1:read 2:read");
}

TEST(Ledger, a_record_that_was_read_is_in_no_batch_that_was_written_later) {
    Script script;
    script.lead(1, 0, 0);
    script.assign("consumer-1", 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0, Script::Altered::kSilently);
    script.high_watermark(1, 1);
    script.read("consumer-1", {{0, 0}});
    script.lead(2, 1, 0);  // Without it.
    script.send(1);
    script.batch(2, {1});
    script.append(2, 2, 0, 1, Script::Altered::kSilently);
    script.final_read(0, 1, {});
    const auto locations = script.ledger().record_index().locations_of({0, 0});
    ASSERT_EQ(locations.size(), 1u);
    EXPECT_EQ(script.ledger().logs().written()[locations.front().written].leader_epoch, 0);
}

TEST(Ledger, a_batch_is_known_by_the_checksum_of_each_producer_epoch) {
    Script script;
    script.identity(7, 0);
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.identity(7, 1);
    script.again(1);
    script.append(1, 1, 0);
    const auto locations = script.ledger().record_index().locations_of({0, 0});
    ASSERT_EQ(locations.size(), 1u);
    EXPECT_EQ(locations.front().offset, 0);
}

TEST(Ledger, a_batch_that_was_lost_replaces_no_record_that_was_read) {
    Script script;
    script.lead(1, 0, 0);
    script.lead(2, 1, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(2, 1, 0, 1);
    script.high_watermark(2, 1);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.send(1);
    script.batch(2, {1});
    script.append(1, 2, 0, 0);  // It has not heard of the new leader.
    script.truncate(1, 1, 0);
    script.delete_below(1);
    script.final_read(1, 1, {});
    const auto row = script.ledger().record_index().offsets(0).find(0);
    ASSERT_TRUE(row);
    EXPECT_EQ(row->send.number, 0u);
}

TEST(Ledger, a_topic_that_is_created_again_is_another_one) {
    Script script;
    script.lead(1, 0, 0);
    script.whole(0, 0);
    script.whole(1, 1);
    script.send(2);
    script.batch(3, {2});
    script.write(3, 2);
    script.assign("consumer-1", 0);
    script.read("consumer-1", {{0, 0}});
    script.recreate_topic();
    script.ack(3, 2);  // On its way when the topic was deleted, as is what the consumer reads.
    script.read("consumer-1", {{1, 1}});
    script.whole(3, 0);
    script.read("consumer-1", {{0, 3}});
    script.final_read(0, 1, {{0, 3}});
    for (const std::int64_t send : {0, 1, 2}) EXPECT_EQ(script.fate(send), SendFate::kDeleted);
    EXPECT_EQ(script.fate(3), SendFate::kAtOneOffset);
    EXPECT_EQ(offsets(script), "0:read");
    for (const Property property :
         {Property::kAckedSurvives, Property::kAtLeastOnce, Property::kAtMostOnce,
          Property::kOffsetStable, Property::kNoSkip, Property::kOrderPartition}) {
        EXPECT_NE(script.status(property).substr(0, 8), "violated")
            << to_string(property) << ": " << script.verdict(property).summary;
    }
}

TEST(Ledger, a_topic_that_is_created_again_loses_nothing_either) {
    Script script;
    script.lead(1, 0, 0);
    script.whole(0, 0);
    script.recreate_topic();
    script.whole(1, 0);
    script.whole(2, 1);
    script.final_read(0, 2, {{0, 1}});
    EXPECT_EQ(script.fate(2), SendFate::kLost);
    EXPECT_EQ(script.status(Property::kAckedSurvives), "violated*");
}

TEST(Ledger, a_batch_is_found_in_the_log_by_its_checksum) {
    Script script;
    script.lead(1, 0, 0);
    for (int i = 0; i < 3; ++i) script.send(i);
    script.batch(1, {0, 2});
    script.batch(2, {1});
    script.append(1, 2, 0);
    script.append(1, 1, 1);
    const auto& record_index = script.ledger().record_index();
    const auto place_of = [&](std::uint32_t send) {
        const auto locations = record_index.locations_of({0, send});
        return locations.size() == 1 ? locations[0].offset : -1;
    };
    EXPECT_EQ(place_of(0), 1);
    EXPECT_EQ(place_of(1), 0);
    EXPECT_EQ(place_of(2), 2);
}

TEST(Ledger, that_no_leader_wrote_a_batch_proves_that_its_sends_are_in_no_log) {
    Script script;
    script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    script.give_up(2);
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.fate(1), SendFate::kNeverWritten);
    EXPECT_EQ(script.ledger().record_index().row_of({0, 1}).because,
              "no leader ever wrote its batch");
}

TEST(Ledger, a_send_in_no_batch_never_left_its_producer) {
    Script script;
    script.whole(0, 0);
    script.send(1);
    script.end_send(1, SendOutcome::kInfo, std::nullopt, "REQUEST_TIMED_OUT");
    EXPECT_EQ(script.fate(1), SendFate::kNeverWritten);
    EXPECT_EQ(script.ledger().record_index().row_of({0, 1}).because, "it never left its producer");
}

TEST(Ledger, a_leader_that_alters_a_batch_says_which_one_it_was) {
    Script script;
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0, Script::Altered::kAsReported);
    script.lead(2, 1, 0);
    script.send(1);
    script.batch(2, {1});
    script.append(2, 2, 0, 1, Script::Altered::kAsReported);
    const auto& record_index = script.ledger().record_index();
    const auto& written = script.ledger().logs().written();
    ASSERT_EQ(record_index.locations_of({0, 0}).size(), 1u);
    EXPECT_EQ(written[record_index.locations_of({0, 0})[0].written].leader_epoch, 0);
    ASSERT_EQ(record_index.locations_of({0, 1}).size(), 1u);
    EXPECT_EQ(written[record_index.locations_of({0, 1})[0].written].leader_epoch, 1);
}

TEST(Ledger, where_a_log_alters_batches_silently_the_location_of_a_send_is_unknown) {
    Script script;
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0, 0, Script::Altered::kSilently);
    script.give_up(1);
    EXPECT_EQ(script.fate(0), SendFate::kOpen);
}

TEST(Ledger, where_a_log_alters_batches_silently_reading_them_decides) {
    Script script;
    for (int i = 0; i < 2; ++i) {
        script.send(i);
        const auto batch = static_cast<std::uint64_t>(i + 1);
        script.batch(batch, {i});
        if (i == 0) script.append(1, batch, 0, 0, Script::Altered::kSilently);
        script.give_up(batch);
    }
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.fate(0), SendFate::kAtOneOffset);
    EXPECT_EQ(script.fate(1), SendFate::kNeverWritten);
}

TEST(Ledger, what_was_cut_before_it_was_acknowledged_is_no_loss) {
    Script script;
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0);
    script.lead(2, 1, 0);
    script.truncate(1, 1, 0);
    script.give_up(1);
    script.final_read(0, 0, {});
    EXPECT_EQ(script.fate(0), SendFate::kCut);
    EXPECT_EQ(offsets(script), "0:cut");
}

TEST(Ledger, what_was_acknowledged_and_cut_is_lost) {
    Script script;
    script.lead(1, 0, 0);
    script.whole(0, 0);
    script.lead(2, 1, 0);
    script.truncate(1, 1, 0);
    script.final_read(0, 0, {});
    EXPECT_EQ(script.fate(0), SendFate::kLost);
}

TEST(Ledger, a_truncation_that_power_loss_undid_took_nothing) {
    Script script;
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0);
    script.truncate(1, 1, 0);
    script.load(1, 1);
    EXPECT_EQ(script.fate(0), SendFate::kAtOneOffset);
}

TEST(Ledger, what_a_restart_did_not_find_is_gone) {
    Script script;
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0);
    script.load(1, 0);
    script.give_up(1);
    EXPECT_EQ(script.fate(0), SendFate::kCut);
}

TEST(Ledger, what_the_final_read_could_not_see_is_in_the_log_all_the_same) {
    Script script;
    script.lead(1, 0, 0);
    script.send(0);
    script.batch(1, {0});
    script.append(1, 1, 0);
    script.final_read(0, 0, {});
    EXPECT_EQ(script.fate(0), SendFate::kAtOneOffset);
    EXPECT_EQ(offsets(script), "0:not_committed");
}

TEST(Ledger, an_offset_at_which_nobody_wrote_is_a_hole) {
    Script script;
    script.whole(0, 0);
    script.whole(1, 3);
    script.final_read(0, 5, {{0, 0}, {3, 1}});
    const auto& holes = script.ledger().record_index().holes();
    ASSERT_EQ(holes.size(), 2u);
    EXPECT_EQ(holes[0].begin, 1);
    EXPECT_EQ(holes[0].end, 3);
    EXPECT_EQ(holes[1].begin, 4);
    EXPECT_EQ(holes[1].end, 5);
}

TEST(Ledger, a_producer_that_restarts_numbers_its_batches_anew) {
    Script script;
    script.whole(0, 0);
    script.restart_producer();
    script.send(1);
    script.batch(1, {1});
    script.write(1, 1);
    script.ack(1, 1);
    script.final_read(0, 2, {{0, 0}, {1, 1}});
    EXPECT_EQ(script.fate(0), SendFate::kAtOneOffset);
    EXPECT_EQ(script.fate(1), SendFate::kAtOneOffset);
    EXPECT_EQ(script.ledger().sends().batches().size(), 2u);
}

TEST(Ledger, a_batch_keeps_its_entry_in_a_new_producer_epoch) {
    Script script(Script::idempotent());
    script.identity(7, 0);
    script.send(0);
    script.batch(1, {0});
    script.identity(7, 1);
    script.again(1);
    script.write(1, 0);
    ASSERT_EQ(script.ledger().sends().batches().size(), 1u);
    EXPECT_EQ(script.ledger().sends().batches()[0].appends, 1u);
    EXPECT_EQ(script.ledger().logs().written().at(0).sent, 0u);
}

TEST(Ledger, the_logs_of_the_cluster_itself_are_not_in_the_ledger) {
    Script script;
    script.whole(0, 0);
    script.partition("__cluster_metadata-0").control(1, 0);
    EXPECT_EQ(script.ledger().partitions(), 1u);
}

TEST(Ledger, a_long_legal_run_is_held_by_all_that_it_decides) {
    sim::Trace trace;
    CheckerSet judge(setup_of_legal_run(), trace);
    tell_legal_run(trace, 2000);
    const Verdict verdict = judge.finish({});
    for (const PropertyVerdict& property : verdict.properties) {
        if (!property.name.starts_with("delivery.") && !property.name.starts_with("order."))
            continue;
        EXPECT_EQ(property.status, Status::kHeld) << property.name << " " << property.summary;
        EXPECT_EQ(property.guaranteed, Guaranteed::kYes) << property.name;
    }
    const auto& balance = verdict.find(Property::kExactlyOnce)->exposure;
    EXPECT_EQ(balance.at("sends_at_one_offset"), 2000);
    EXPECT_EQ(balance.at("offsets_read"), 2000);
}

TEST(Ledger, an_offset_that_is_far_beyond_all_others_costs_no_more) {
    Script script;
    script.whole(0, 0);
    script.read("consumer-1", {{0, 0}, {INT64_MAX - 1, 0}});
    EXPECT_EQ(script.status(Property::kAtMostOnce), "violated");
    EXPECT_EQ(script.status(Property::kNoSkip), "held*");
}

}  // namespace
}  // namespace assize::checkers
