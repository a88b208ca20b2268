#include "checkers/properties/group/delivery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/group/group_script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using model::CommitOutcome;
using model::PositionReason;

constexpr auto kAtLeastOnce = Property::kAtLeastOnce;
constexpr auto kAtMostOnce = Property::kAtMostOnce;

/// "8 crash_before_commit: consumer-1 ...", for the first cause.
std::string cause_of(const GroupSummary& summary) {
    if (summary.causes.empty()) return "none";
    const GroupCause& cause = summary.causes.front();
    return std::to_string(cause.records) + " " + cause.kind + ": " + cause.cause;
}

// --- Histories that both properties accept.

TEST(GroupDelivery, a_partition_that_moves_after_the_commit_repeats_and_skips_nothing) {
    GroupScript script;
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 4);
    script.commit("consumer-1", 4);
    script.give_back("consumer-1");
    script.take("consumer-2", 4);
    script.work("consumer-2", 4, 6);
    const GroupSummary summary = script.end(6);
    EXPECT_EQ(summary.processed_once, 6);
    EXPECT_EQ(summary.repeated + summary.skipped + summary.behind, 0);
    EXPECT_EQ(script.status(kAtLeastOnce), "held*");
    EXPECT_EQ(script.status(kAtMostOnce), "held");
    EXPECT_THAT(script.verdict(kAtMostOnce).reason,
                testing::StartsWith("group billing commits offsets after processing"));
}

TEST(GroupDelivery, a_group_is_not_behind_in_a_deleted_topic) {
    GroupScript script;
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 6);
    script.process("consumer-1", 0, 4);
    script.recreate_topic();
    const GroupSummary summary = script.end(0);
    EXPECT_EQ(summary.never_seen, 2);
    EXPECT_EQ(summary.skipped + summary.behind, 0);
}

/// A member has processed three records. Their topic is created again, and it commits two offsets.
std::string status_of_commits_after_deletion(std::int64_t first, bool has_left_before) {
    GroupScript script;
    script.write(3);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 3);
    if (has_left_before) script.give_back("consumer-1");
    script.recreate_topic();
    script.commit("consumer-1", first);
    script.commit("consumer-1", 1);
    script.end(0);
    return script.status(Property::kCommitMonotonic);
}

TEST(GroupDelivery, a_deleted_topic_explains_only_an_offset_that_a_member_carried_over) {
    EXPECT_EQ(status_of_commits_after_deletion(3, false), "violated offset-of-deleted-topic");
    EXPECT_EQ(status_of_commits_after_deletion(4, false), "violated*");
    EXPECT_EQ(status_of_commits_after_deletion(3, true), "violated*");
}

/// consumer-1 commits offset 3, and the topic is created again with five records. consumer-2 starts
/// at `position`, which is truncated to `from`, and processes the remaining records.
std::string status_of_start_in_new_topic(std::int64_t position, PositionReason reason,
                                         std::int64_t from, bool from_earliest = true) {
    struct : GroupScript {
        using GroupScript::GroupScript;
        using GroupScript::value_of;
    } script(GroupScript::members(CommitTime::kAfterProcessing, true, from_earliest));
    for (std::int64_t n = 0; n < 3; ++n) script.whole(10 + n, n);
    script.take("consumer-1", 0, PositionReason::kReset);
    for (std::int64_t n = 0; n < 3; ++n) {
        script.read("consumer-1", {{n, 10 + n}});
        const std::string value = script.value_of(10 + n);
        script.tell("consumer-1",
                    model::RecordProcessed{
                        .group = "billing", .partition = "orders-0", .offset = n, .value = value},
                    {});
    }
    script.commit("consumer-1", 3);
    script.give_back("consumer-1");
    script.recreate_topic();
    script.write(5);
    script.take("consumer-2", position, reason);
    if (from != position) script.move_to("consumer-2", from, PositionReason::kTruncation);
    script.work("consumer-2", from, 5);
    script.end(5);
    return script.status(kAtLeastOnce);
}

TEST(GroupDelivery, a_start_at_the_offset_of_a_deleted_topic_skips_the_earlier_records) {
    using enum PositionReason;
    EXPECT_EQ(status_of_start_in_new_topic(3, kCommitted, 3), "violated offset-of-deleted-topic");
    EXPECT_EQ(status_of_start_in_new_topic(3, kCommitted, 2), "violated offset-of-deleted-topic");
    EXPECT_EQ(status_of_start_in_new_topic(3, kCommitted, 3, false),
              "violated offset-of-deleted-topic")
        << "with auto.offset.reset=latest";
}

TEST(GroupDelivery, a_chosen_start_in_a_recreated_topic_skips_nothing) {
    using enum PositionReason;
    EXPECT_EQ(status_of_start_in_new_topic(3, kSeek, 3), "held*");
    EXPECT_EQ(status_of_start_in_new_topic(4, kCommitted, 4), "held*") << "no member committed 4";
}

TEST(GroupDelivery, a_group_that_began_at_the_end_has_no_claim_to_earlier_records) {
    GroupScript script(GroupScript::members(CommitTime::kAfterProcessing, true, false));
    script.write(6);
    script.take("consumer-1", 4, PositionReason::kReset);
    script.work("consumer-1", 4, 6);
    const GroupSummary summary = script.end(6);
    EXPECT_EQ(summary.processed_once, 2);
    EXPECT_EQ(summary.skipped, 0);
    EXPECT_EQ(script.status(kAtLeastOnce), "held*");
}

TEST(GroupDelivery, a_group_without_running_members_has_no_claim) {
    GroupScript script;
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 4);
    script.commit("consumer-1", 4);
    script.die("consumer-1");
    script.die("consumer-2");
    EXPECT_EQ(script.end(6).behind, 2);
    EXPECT_EQ(script.status(kAtLeastOnce), "held*");
}

TEST(GroupDelivery, records_that_were_deleted_before_the_group_came_to_them_were_never_seen) {
    GroupScript script;
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.commit("consumer-1", 2);
    script.delete_below(4);
    script.move_to("consumer-1", 4);
    script.work("consumer-1", 4, 6);
    script.final_read(4, 6, {{4, 4}, {5, 5}});
    const GroupSummary summary = script.groups().at(0);
    EXPECT_EQ(summary.never_seen, 2);
    EXPECT_EQ(summary.skipped, 0);
    EXPECT_EQ(script.status(kAtLeastOnce), "held*");
}

TEST(GroupDelivery, records_deleted_after_the_final_read_found_them_count_as_never_seen) {
    GroupScript script;
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.final_read(0, 6, {{0, 0}, {1, 1}, {2, 2}, {3, 3}, {4, 4}, {5, 5}});
    script.delete_below(4);
    script.move_to("consumer-1", 4);
    script.work("consumer-1", 4, 6);
    EXPECT_EQ(script.groups().at(0).never_seen, 2);
    EXPECT_EQ(script.groups().at(0).skipped, 0);
}

// --- Repeated records, and their causes.

/// The committed offset goes back from 6 to 1, which retention has deleted. `late`: consumer-1 had
/// asked for 1 first.
void go_back_out_of_range(GroupScript& script, bool late) {
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    if (late) script.begin_commit("consumer-1", 1);
    script.commit("consumer-1", 6);
    script.work("consumer-1", 0, 6);
    if (!late) script.begin_commit("consumer-1", 1);
    script.write_offset(1, 1);
    script.die("consumer-1");
    script.delete_below(4);
    script.take("consumer-2", 1);
    script.move_to("consumer-2", 4);
    script.work("consumer-2", 4, 6);
    script.final_read(4, 6, {{4, 4}, {5, 5}});
}

TEST(GroupDelivery, a_late_commit_is_the_cause_also_if_its_offset_is_out_of_range) {
    GroupScript script(CommitTime::kBeforeProcessing);
    go_back_out_of_range(script, true);
    EXPECT_THAT(cause_of(script.groups().at(0)), testing::StartsWith("2 offset_went_back"));
    EXPECT_EQ(script.status(kAtMostOnce), "violated late-offset-commit");
}

TEST(GroupDelivery, a_zombie_may_repeat_committed_records_only_after_a_late_commit) {
    for (const bool late : {true, false}) {
        GroupScript script(CommitTime::kBeforeProcessing);
        script.write(6);
        script.take("consumer-1", 0, PositionReason::kReset);
        if (late) script.begin_commit("consumer-1", 1);
        script.poll("consumer-1", 0, 6);
        script.commit("consumer-1", 6);
        script.process("consumer-1", 0, 1);
        if (!late) script.begin_commit("consumer-1", 1);
        script.write_offset(1, 1);
        script.take("consumer-2", 1);
        script.work("consumer-2", 1, 6);
        script.process("consumer-1", 1, 6);
        EXPECT_THAT(cause_of(script.end(6)), testing::StartsWith("5 zombie"));
        EXPECT_EQ(script.status(kAtMostOnce), late ? "violated late-offset-commit" : "violated*");
    }
}

enum class LowerCommit : std::uint8_t { kLate, kFromOutside, kWithoutReason };

/// The offset goes back from 6 to 1. Then one owner repeats two records, and the next one the rest.
std::string at_most_once_after(LowerCommit lower) {
    GroupScript script(CommitTime::kBeforeProcessing);
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    if (lower == LowerCommit::kLate) script.begin_commit("consumer-1", 1);
    script.commit("consumer-1", 6);
    script.work("consumer-1", 0, 6);
    script.write_offset(1, lower == LowerCommit::kFromOutside ? -1 : 1);
    script.give_back("consumer-1");
    script.take("consumer-2", 1);
    script.commit("consumer-2", 3);
    script.work("consumer-2", 1, 3);
    script.give_back("consumer-2");
    script.take("consumer-1", 3);
    script.commit("consumer-1", 6);
    script.work("consumer-1", 3, 6);
    EXPECT_EQ(script.end(6).repeated, 5);
    return script.status(kAtMostOnce);
}

TEST(GroupDelivery, the_commit_that_set_the_offset_back_decides_for_later_owners_too) {
    EXPECT_EQ(at_most_once_after(LowerCommit::kLate), "violated late-offset-commit");
    EXPECT_EQ(at_most_once_after(LowerCommit::kFromOutside),
              "violated position-set-by-application");
    EXPECT_EQ(at_most_once_after(LowerCommit::kWithoutReason), "violated*");
}

TEST(GroupDelivery, a_reset_does_not_exempt_an_offset_that_went_back_without_a_reason) {
    GroupScript script(CommitTime::kBeforeProcessing);
    go_back_out_of_range(script, false);
    EXPECT_EQ(script.status(kAtMostOnce), "violated*");
}

TEST(GroupDelivery, a_crash_between_processing_and_commit_repeats_records) {
    GroupScript script;
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.commit("consumer-1", 2);
    script.work("consumer-1", 2, 5);
    script.die("consumer-1");
    script.take("consumer-2", 2);
    script.work("consumer-2", 2, 6);
    const GroupSummary summary = script.end(6);
    EXPECT_EQ(summary.processed_once, 3);
    EXPECT_EQ(summary.repeated, 3);
    EXPECT_EQ(cause_of(summary),
              "3 crash_before_commit: consumer-1 crashed after it had processed offsets 2 to 4 of "
              "orders-0 and before it committed");
    EXPECT_EQ(script.status(kAtLeastOnce), "held*");
    EXPECT_EQ(script.status(kAtMostOnce), "violated");
    const PropertyVerdict& verdict = script.verdict(kAtMostOnce);
    EXPECT_EQ(verdict.cases, 3);
    EXPECT_EQ(verdict.summary,
              "group billing processed record producer-1/2 of orders-0 more than once");
    EXPECT_EQ(verdict.exposure.at("repeated"), 3);
    EXPECT_EQ(verdict.witness.size(), 4u);
}

TEST(GroupDelivery, a_partition_that_moves_before_the_commit_repeats_records) {
    GroupScript script;
    script.write(3);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 1);
    script.commit("consumer-1", 1);
    script.work("consumer-1", 1, 3);
    script.give_back("consumer-1");
    script.take("consumer-2", 1);
    script.work("consumer-2", 1, 3);
    EXPECT_THAT(cause_of(script.end(3)),
                testing::StartsWith("2 moved_before_commit: orders-0 "
                                    "moved from consumer-1 to consumer-2"));
}

/// consumer-1 gets two records, and consumer-2 takes the partition at that position. Then
/// consumer-1 gets them again before it notices that. Nobody processes them.
GroupSummary account_after_seek_of_zombie(std::int64_t position) {
    GroupScript script(CommitTime::kBeforeProcessing);
    script.write(2);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 2);
    script.begin_commit("consumer-1", position);
    script.write_offset(position, 1);
    script.take("consumer-2", position);
    script.move_to("consumer-1", 0, PositionReason::kSeek);
    script.poll("consumer-1", 0, 2);
    script.lose("consumer-1");
    return script.end(2);
}

TEST(GroupDelivery, the_seek_of_a_zombie_does_not_bring_back_what_the_next_owner_has_skipped) {
    const GroupSummary summary = account_after_seek_of_zombie(2);
    EXPECT_EQ(summary.skipped, 2);
    EXPECT_EQ(summary.behind, 0);
}

TEST(GroupDelivery, a_next_owner_that_began_before_the_records_of_a_zombie_is_behind) {
    const GroupSummary summary = account_after_seek_of_zombie(0);
    EXPECT_EQ(summary.skipped, 0);
    EXPECT_EQ(summary.behind, 2);
}

TEST(GroupDelivery, a_zombie_repeats_what_the_next_owner_processes) {
    GroupScript script;
    script.write(4);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 4);
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 4);
    script.commit("consumer-2", 4);
    script.process("consumer-1", 0, 4);
    const std::int64_t late = script.begin_commit("consumer-1", 4);
    script.end_commit("consumer-1", late, 4, CommitOutcome::kFail, "ILLEGAL_GENERATION");
    script.lose("consumer-1");
    EXPECT_EQ(cause_of(script.end(4)),
              "4 zombie: consumer-1 processed offsets 0 to 3 of orders-0 after consumer-2 had "
              "taken over orders-0");
    EXPECT_EQ(script.status(kAtLeastOnce), "held*");
}

TEST(GroupDelivery, a_rejected_commit_repeats_records) {
    GroupScript script;
    script.write(3);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 3);
    const std::int64_t commit = script.begin_commit("consumer-1", 3);
    script.end_commit("consumer-1", commit, 3, CommitOutcome::kFail, "REBALANCE_IN_PROGRESS");
    script.give_back("consumer-1");
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 3);
    EXPECT_EQ(cause_of(script.end(3)),
              "3 commit_refused: consumer-1 had processed offsets 0 to 2 of orders-0, and its "
              "commit of offset 3 was rejected (REBALANCE_IN_PROGRESS)");
}

TEST(GroupDelivery, an_expired_offset_repeats_records) {
    GroupScript script(CommitTime::kBeforeProcessing);
    script.write(3);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 3);
    script.commit("consumer-1", 3);
    script.process("consumer-1", 0, 3);
    script.give_back("consumer-1");
    script.remove_offset(model::OffsetRemoval::kExpired);
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 3);
    EXPECT_THAT(cause_of(script.end(3)), testing::StartsWith("3 offset_expired: "));
    EXPECT_EQ(script.status(kAtMostOnce), "violated offsets-removed");
    EXPECT_EQ(script.verdict(kAtMostOnce).reason,
              "the committed offset 3 had expired after offsets.retention.minutes=10080");
}

TEST(GroupDelivery, a_lost_offset_breaks_the_guarantee_of_a_group_that_commits_first) {
    GroupScript script(CommitTime::kBeforeProcessing);
    script.write(3);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 3);
    script.commit("consumer-1", 3);
    script.process("consumer-1", 0, 3);
    script.give_back("consumer-1");
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 3);
    EXPECT_THAT(cause_of(script.end(3)), testing::StartsWith("3 offset_lost: "));
    EXPECT_EQ(script.status(kAtMostOnce), "violated*");
}

// --- Skipped records, and their causes.

TEST(GroupDelivery, a_crash_between_commit_and_processing_skips_records) {
    GroupScript script(CommitTime::kBeforeProcessing);
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 4);
    script.commit("consumer-1", 4);
    script.process("consumer-1", 0, 1);
    script.die("consumer-1");
    script.take("consumer-2", 4);
    script.work("consumer-2", 4, 6);
    const GroupSummary summary = script.end(6);
    EXPECT_EQ(summary.skipped, 3);
    EXPECT_EQ(cause_of(summary),
              "3 commit_before_processing: consumer-1 committed offset 4, and crashed before it "
              "had processed offsets 1 to 3 of orders-0");
    EXPECT_EQ(script.status(kAtMostOnce), "held*");
    EXPECT_EQ(script.status(kAtLeastOnce), "violated");
    EXPECT_EQ(script.verdict(kAtLeastOnce).summary,
              "group billing skipped record producer-1/1 of orders-0");
}

TEST(GroupDelivery, a_commit_of_records_that_were_not_returned_breaks_the_guarantee) {
    GroupScript script(CommitTime::kAutomatic);
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.commit("consumer-1", 4);
    script.give_back("consumer-1");
    script.take("consumer-2", 4);
    script.work("consumer-2", 4, 6);
    EXPECT_THAT(cause_of(script.end(6)), testing::StartsWith("2 commit_ahead: consumer-1 committed "
                                                             "offset 4 although"));
    EXPECT_EQ(script.status(kAtLeastOnce), "violated*");
}

/// consumer-1 dies with the first of two values of a key. consumer-2 begins at 0, is given the
/// records from `given_from` on, and processes the second. Returns the number of skipped records.
std::int64_t skipped_in_compacted_topic(bool has_cleaner_run, std::int64_t given_from) {
    RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing);
    setup.topics[0].compacts = true;
    GroupScript script(setup);
    script.lead(1, 0, 0);
    script.whole(0, 0, {.key = "a"});
    script.whole(1, 1, {.key = "a"});
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 1);
    script.restart("consumer-1");
    if (has_cleaner_run) script.compact_follower(2);
    script.take("consumer-2", 0, PositionReason::kReset);
    script.poll("consumer-2", given_from, 2);
    script.process("consumer-2", 1, 2);
    return script.end(2).skipped;
}

TEST(GroupDelivery, a_record_that_is_compacted_before_it_is_read_again_is_not_skipped) {
    EXPECT_EQ(skipped_in_compacted_topic(true, 1), 0);
    EXPECT_EQ(skipped_in_compacted_topic(false, 1), 1);
    EXPECT_EQ(skipped_in_compacted_topic(true, 0), 1);
}

TEST(GroupDelivery, a_later_unclean_election_does_not_explain_the_skip_of_a_committed_record) {
    RunConfig setup = GroupScript::members(CommitTime::kAutomatic);
    setup.topics[0].unclean_leader_election = true;
    GroupScript script(setup);
    script.lead(1, 0, 0);
    script.write(4);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.commit("consumer-1", 4);
    script.give_back("consumer-1");
    script.take("consumer-2", 4);
    script.lead(2, 1, 0);
    script.lead(1, 2, 4);
    script.high_watermark(1, 4);
    EXPECT_EQ(script.end(4).skipped, 2);
    EXPECT_EQ(script.status(kAtLeastOnce), "violated*");
}

TEST(GroupDelivery, the_deletion_of_a_topic_does_not_explain_a_commit_of_unprocessed_records) {
    GroupScript script;
    script.lead(1, 0, 0);
    script.write(4);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 4);
    script.commit("consumer-1", 4);
    script.lose("consumer-1");
    script.recreate_topic();
    EXPECT_EQ(script.status(kAtLeastOnce), "violated*");
}

TEST(GroupDelivery, a_group_without_committed_offset_skips_records_with_reset_to_latest) {
    GroupScript script(GroupScript::members(CommitTime::kAfterProcessing, true, false));
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.die("consumer-1");
    script.take("consumer-2", 5, PositionReason::kReset);
    script.work("consumer-2", 5, 6);
    EXPECT_EQ(cause_of(script.end(6)),
              "3 no_offset: consumer-2 found no committed offset, and started at offset 5");
    EXPECT_EQ(script.status(kAtLeastOnce), "violated reset-to-latest");
    EXPECT_EQ(script.verdict(kAtLeastOnce).reason,
              "the group had no committed offset, and auto.offset.reset=latest starts at the end "
              "of the log");
}

TEST(GroupDelivery, a_record_that_was_delivered_and_not_processed_is_skipped) {
    GroupScript script;
    script.write(4);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 4);
    script.process("consumer-1", 0, 1);
    script.process("consumer-1", 2, 4);
    EXPECT_EQ(cause_of(script.end(4)),
              "1 not_processed: consumer-1 read but never processed offset 1 of orders-0");
    EXPECT_EQ(script.status(kAtLeastOnce), "violated*");
}

TEST(GroupDelivery, a_group_that_is_behind_has_skipped_nothing) {
    GroupScript script;
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 4);
    EXPECT_EQ(script.end(6).behind, 2);
    EXPECT_EQ(script.status(kAtLeastOnce), "undecided*");
    EXPECT_EQ(script.verdict(kAtLeastOnce).summary,
              "group billing had not reached the end of orders-0 when the run ended");
}

}  // namespace
}  // namespace assize::checkers
