#include "scenarios/kafka/inside/replica_files.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "model/wire/record_batch.h"
#include "tests/model/text_equality.h"

namespace assize::scenarios::real {
namespace {

using checkers::Property;
using checkers::Result;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using enum ReplicaFiles::Role;

/// Returns a batch with the record "p/NUMBER". By default, the number is the offset.
std::string stored(int offset, int epoch = 0, int number = -1) {
    model::wire::RecordBatchBuilder builder(
        {.base_offset = model::Offset(offset), .leader_epoch = model::LeaderEpoch(epoch)});
    const std::string value = fmt::format("p/{} text", number < 0 ? offset : number);
    builder.append(1000, std::nullopt, std::as_bytes(std::span(value)));
    return std::string(model::wire::Bytes(builder.build()).text());
}

class ReplicaFilesTest : public ::testing::Test {
protected:
    ReplicaFiles& add(ReplicaFiles::Role role, const std::string& segment, int base = 0) {
        ReplicaFiles replica{fmt::format("broker-{}", partition_.replicas.size() + 1), role};
        replica.files.emplace()[fmt::format("{:020}.log", base)] = segment;
        (*replica.files)["partition.metadata"] = "version: 0\ntopic_id: new";
        return partition_.replicas.emplace_back(replica);
    }
    Result result() {
        FileFindings findings;
        examine(partition_, findings);
        sim::Trace trace;
        checkers::RunConfig setup;
        setup.sees_nodes = false;
        checkers::CheckerSet checked(setup, trace);
        checkers::OutsideEvidence outside;
        notes_ = report_files(findings, checked, outside);
        refuted_.clear();
        for (const auto& each : checked.run_state().found_in_files)
            refuted_.push_back(each.first.number);
        verdict_ = checked.finish({}, std::move(outside));
        return verdict_.result;
    }

    const std::string whole_ = stored(0) + stored(1) + stored(2);
    PartitionFiles partition_{.name = "orders-0", .topic_id = "new", .read_end = 3};
    checkers::Verdict verdict_;
    std::vector<std::string> notes_;
    std::vector<std::uint32_t> refuted_;  // The numbers of the sends that are not lost.
};

TEST_F(ReplicaFilesTest, log_starts_and_uncommitted_tails_may_differ) {
    add(kLeader, whole_ + stored(3, 2, 7));
    add(kInSync, stored(2) + stored(3, 1), 2);
    add(kInSync, whole_ + stored(3).substr(0, 30));
    add(kInSync, whole_ + std::string(100, '\0'));
    add(kOther, stored(0, 0, 9));
    add(kInSync, "").is_serving = false;
    EXPECT_EQ(result(), Result::kHeld);
    EXPECT_THAT(notes_, ElementsAre(HasSubstr("agree in 1 partition")));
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

TEST_F(ReplicaFilesTest, agreement_is_not_promised_after_an_unclean_election) {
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

TEST_F(ReplicaFilesTest, logs_that_cannot_be_read_leave_the_run_undecided) {
    std::string damaged = whole_;
    damaged[damaged.size() - 2] = '!';
    add(kLeader, damaged);
    add(kInSync, whole_).files->at("partition.metadata") = "version: 0\ntopic_id: old";
    add(kInSync, "").files.reset();
    EXPECT_EQ(result(), Result::kUndecided);
    EXPECT_THAT(notes_, ElementsAre(HasSubstr("invalid batch"), HasSubstr("no folder"),
                                    HasSubstr("no folder")));
}

TEST_F(ReplicaFilesTest, a_new_partition_needs_no_folder_yet) {
    partition_.read_end = 0;
    add(kLeader, "");
    add(kInSync, "").files.reset();
    EXPECT_EQ(result(), Result::kHeld);
}

TEST_F(ReplicaFilesTest, a_record_that_no_possible_leader_has_is_lost) {
    add(kOther, stored(0, 0, 8));
    add(kLeader, whole_);
    partition_.lost = {{"p/8", 0, {0, 8}}, {"p/9", 1, {0, 9}}};
    result();
    EXPECT_THAT(refuted_, ElementsAre());
    EXPECT_THAT(notes_.at(0), HasSubstr("1 missing record is gone from all 2 replicas"));
    EXPECT_THAT(notes_.at(0), HasSubstr("still on broker-1, which is not in the ISR"));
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
}  // namespace assize::scenarios::real
