#include "checkers/files/replica_files.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/model/text_equality.h"

namespace assize::checkers::files {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using enum ReplicaFiles::Role;

/// Returns a segment with the record "p/NUMBER". By default, the number is the offset.
StoredSegment stored(int offset, int epoch = 0, int number = -1) {
    return {.records = {{offset, epoch, fmt::format("p/{}", number < 0 ? offset : number)}},
            .end = offset + 1,
            .is_empty = false};
}

StoredSegment operator+(const StoredSegment& first, StoredSegment second) {
    second.records.insert(second.records.begin(), first.records.begin(), first.records.end());
    return second;
}

StoredSegment torn_after(StoredSegment segment) {
    segment.is_torn = true;
    return segment;
}

class ReplicaFilesTest : public ::testing::Test {
protected:
    ReplicaFiles& add(ReplicaFiles::Role role, const StoredSegment& segment, int base = 0) {
        ReplicaFiles replica{fmt::format("broker-{}", partition_.replicas.size() + 1), role};
        replica.segments.emplace()[fmt::format("{:020}.log", base)] = segment;
        replica.topic_id = "new";
        return partition_.replicas.emplace_back(replica);
    }
    Result result() {
        findings_ = {};
        examine(partition_, findings_);
        sim::Trace trace;
        RunConfig setup;
        setup.sees_nodes = false;
        CheckerSet checked(setup, trace);
        OutsideEvidence outside;
        report_files(findings_, checked, outside);
        refuted_.clear();
        for (const auto& each : checked.run_state().found_in_files)
            refuted_.push_back(each.first.number);
        verdict_ = checked.finish({.policy = {.allowed = {"unchecked"}}}, std::move(outside));
        return verdict_.result;
    }

    const StoredSegment whole_ = stored(0) + stored(1) + stored(2);
    PartitionFiles partition_{.name = "orders-0", .topic_id = "new", .read_end = 3};
    Verdict verdict_;
    FileFindings findings_;
    std::vector<std::uint32_t> refuted_;  // The numbers of the sends that are not lost.
};

TEST_F(ReplicaFilesTest, log_starts_and_uncommitted_tails_may_differ) {
    add(kLeader, whole_ + stored(3, 2, 7));
    add(kInSync, stored(2) + stored(3, 1), 2);
    add(kInSync, torn_after(whole_));
    add(kOther, stored(0, 0, 9));
    add(kInSync, {}).is_serving = false;
    EXPECT_EQ(result(), Result::kHeld);
    EXPECT_EQ(findings_.agreeing, 1);
}

TEST_F(ReplicaFilesTest, a_follower_must_keep_the_records_whose_deletion_is_not_due) {
    add(kLeader, whole_);
    add(kInSync, stored(2), 2);
    partition_.first_to_keep = 2;
    EXPECT_EQ(result(), Result::kHeld);
    partition_.first_to_keep = 1;
    ASSERT_EQ(result(), Result::kViolated);
    EXPECT_THAT(verdict_.find(Property::kLogMatching)->summary,
                HasSubstr("broker-1 has p/1 from leader epoch 0, and broker-2 has deleted it"));
}

TEST_F(ReplicaFilesTest, another_record_at_a_committed_offset_is_a_violation) {
    add(kLeader, whole_);
    add(kInSync, stored(0) + stored(1) + stored(2, 1, 7));
    ASSERT_EQ(result(), Result::kViolated);
    EXPECT_EQ(verdict_.find(Property::kLogMatching)->summary,
              "the in-sync replicas of orders-0 differ at offset 2: broker-1 has p/2 from leader "
              "epoch 0, and broker-2 has p/7 from leader epoch 1");
    EXPECT_FALSE(sim::contains(verdict_.not_checked, "replication.log-matching"));
}

TEST_F(ReplicaFilesTest, agreement_is_not_guaranteed_after_an_unclean_election) {
    partition_.had_unclean_election = true;
    add(kLeader, whole_);
    add(kInSync, stored(0) + stored(1) + stored(2, 1, 7));
    EXPECT_EQ(result(), Result::kHeld);
    EXPECT_TRUE(verdict_.find(Property::kLogMatching));
}

TEST_F(ReplicaFilesTest, without_a_final_read_an_equal_epoch_shows_what_must_agree) {
    partition_.read_end = 0;
    add(kLeader, stored(0) + stored(1, 2));
    add(kInSync, stored(0, 1, 7) + stored(1, 2));
    EXPECT_EQ(result(), Result::kViolated);
}

TEST_F(ReplicaFilesTest, only_compaction_explains_a_gap) {
    add(kLeader, stored(0) + stored(2));
    add(kInSync, whole_);
    partition_.is_compacted = true;
    EXPECT_EQ(result(), Result::kHeld);
    partition_.is_compacted = false;
    EXPECT_EQ(result(), Result::kViolated);
}

TEST_F(ReplicaFilesTest, an_in_sync_replica_must_reach_the_high_watermark) {
    partition_.is_compacted = true;
    add(kLeader, whole_);
    add(kInSync, stored(0));
    EXPECT_EQ(result(), Result::kViolated);
    EXPECT_TRUE(verdict_.find(Property::kHighWatermark));
}

TEST_F(ReplicaFilesTest, a_replica_must_reach_the_high_watermark_after_compaction_too) {
    partition_.is_compacted = true;
    partition_.read_end = 0;  // No reader gets to the end of such a log.
    add(kLeader, stored(0)).segments->emplace(fmt::format("{:020}.log", 3), StoredSegment());
    add(kInSync, stored(0));
    ASSERT_EQ(result(), Result::kViolated);
    EXPECT_THAT(verdict_.find(Property::kHighWatermark)->summary,
                HasSubstr("broker-1 ends at offset 3, and the log of broker-2 at offset 1"));
}

TEST_F(ReplicaFilesTest, logs_that_cannot_be_read_leave_the_run_undecided) {
    add(kLeader, torn_after(stored(0) + stored(1)));
    add(kInSync, whole_).topic_id = "old";
    add(kInSync, {}).segments.reset();
    EXPECT_EQ(result(), Result::kUndecided);
    EXPECT_THAT(findings_.unreadable, ElementsAre(HasSubstr("invalid batch"),
                                                  HasSubstr("no folder"), HasSubstr("no folder")));
}

TEST_F(ReplicaFilesTest, a_new_partition_needs_no_folder_yet) {
    partition_.read_end = 0;
    add(kLeader, {});
    add(kInSync, {}).segments.reset();
    EXPECT_EQ(result(), Result::kHeld);
}

TEST_F(ReplicaFilesTest, a_record_that_no_possible_leader_has_is_lost) {
    add(kOther, stored(0, 0, 8));
    add(kLeader, whole_);
    partition_.lost = {{"p/8", 0, {0, 8}}, {"p/9", 1, {0, 9}}};
    result();
    EXPECT_THAT(refuted_, ElementsAre());
    EXPECT_THAT(findings_.losses.at(1).where, HasSubstr("gone from all 2 replicas"));
    EXPECT_THAT(findings_.losses.at(0).where,
                HasSubstr("still on broker-1, which is not in the ISR"));
}

TEST_F(ReplicaFilesTest, a_record_that_a_possible_leader_has_is_not_lost) {
    add(kEligible, whole_ + stored(3));
    add(kLeader, whole_);
    partition_.lost = {{"p/1", 1, {0, 1}}, {"p/9", 2, {0, 9}}, {"p/3", -1, {0, 3}}};
    EXPECT_EQ(result(), Result::kUndecided);
    EXPECT_THAT(refuted_, ElementsAre(1, 3));
    EXPECT_THAT(why_undecided(verdict_), HasSubstr("still in the log of the leader, broker-2"));
}

}  // namespace
}  // namespace assize::checkers::files
