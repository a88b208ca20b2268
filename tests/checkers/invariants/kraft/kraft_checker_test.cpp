#include "checkers/invariants/kraft/kraft_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

constexpr const char* kMetadataLog = "__cluster_metadata-0";
constexpr const char* kLogId = "AAAAAAAAAAAAAAAAAAAAAQ";

/// Nodes 1, 2 and 3 vote, or only node 1; node 1 led epoch 1, and [0, 2) of the log is committed on
/// 1 and 2.
class KraftCheckerTest : public testing::Test {
protected:
    explicit KraftCheckerTest(const std::vector<std::int32_t>& voters = {1, 2, 3}) {
        for (const std::int32_t node : {1, 2, 3}) {
            tell(node, KraftStarted{.node = node,
                                    .directory_id = "d",
                                    .voters = voters,
                                    .log_start = 0,
                                    .log_end = 0,
                                    .log_end_epoch = 0,
                                    .snapshot_ends = {},
                                    .stored_epoch = 0});
        }
        const bool has_others = voters.size() > 1;
        elect(1, 0, 1, has_others ? std::vector{2} : std::vector<std::int32_t>());
        append(1, 0, 2, 1, AppendedBy::kRaftLeader);
        append(2, 0, 2, 1, AppendedBy::kReplication);
        commit(1, 1, 2);
        EXPECT_EQ(script.violated(), "");
    }

    template <class F>
    void tell(std::int32_t node, const F& event) {
        script.tell(node, event, kMetadataLog);
    }
    void store(std::int32_t node, std::int32_t epoch, std::optional<std::int32_t> leader,
               std::optional<std::int32_t> voted) {
        tell(node, KraftElectionStored{.node = node,
                                       .epoch = epoch,
                                       .leader = leader,
                                       .voted = voted,
                                       .voted_directory = ""});
    }
    struct Change {
        KraftRole from;
        std::int32_t from_epoch;
        KraftRole to;
        std::int32_t epoch;
        std::optional<std::int32_t> leader = std::nullopt;
        std::optional<std::int32_t> voted = std::nullopt;
    };
    void change(std::int32_t node, Change change) {
        store(node, change.epoch, change.leader, change.voted);
        tell(node, KraftStateChanged{.node = node,
                                     .from = change.from,
                                     .from_epoch = change.from_epoch,
                                     .to = change.to,
                                     .epoch = change.epoch,
                                     .leader = change.leader,
                                     .voted = change.voted,
                                     .reason = KraftReason::kEpochLearned});
    }
    void grant(std::int32_t voter, std::int32_t candidate, std::int32_t epoch, bool pre_vote,
               std::int32_t own_epoch, std::int64_t candidate_end, std::int64_t own_end) {
        tell(voter, KraftVoteDecided{.node = voter,
                                     .candidate = candidate,
                                     .pre_vote = pre_vote,
                                     .granted = true,
                                     .error = 0,
                                     .epoch = epoch,
                                     .own_epoch = own_epoch,
                                     .candidate_last_epoch = candidate_end > 0 ? 1 : 0,
                                     .candidate_log_end = candidate_end,
                                     .own_last_epoch = own_end > 0 ? 1 : 0,
                                     .own_log_end = own_end});
    }
    void won(std::int32_t node, std::int32_t epoch, bool pre_vote,
             std::vector<std::int32_t> granted) {
        tell(node, KraftElectionWon{.node = node,
                                    .epoch = epoch,
                                    .pre_vote = pre_vote,
                                    .granted = std::move(granted),
                                    .log_end = 0});
    }
    /// By the book, from unattached nodes with equal logs.
    void elect(std::int32_t node, std::int32_t from_epoch, std::int32_t epoch,
               const std::vector<std::int32_t>& voters, std::int64_t end = 0) {
        using enum KraftRole;
        change(node, {kUnattached, from_epoch, kProspective, from_epoch});
        std::vector<std::int32_t> granted = voters;
        granted.push_back(node);
        for (const std::int32_t v : voters) grant(v, node, from_epoch, true, from_epoch, end, end);
        won(node, from_epoch, true, granted);
        change(node, {kProspective, from_epoch, kCandidate, epoch, std::nullopt, node});
        for (const std::int32_t v : voters) {
            change(v, {kUnattached, from_epoch, kUnattached, epoch, std::nullopt, node});
            grant(v, node, epoch, false, epoch, end, end);
        }
        won(node, epoch, false, granted);
        change(node, {kCandidate, epoch, kLeader, epoch, node, node});
    }
    void append(std::int32_t node, std::int64_t base, std::int64_t end, std::int32_t epoch,
                AppendedBy origin, std::uint32_t crc = 0) {
        script.append(node, {.base = base, .end = end, .epoch = epoch, .crc = crc}, origin,
                      kMetadataLog, kLogId);
    }
    void commit(std::int32_t node, std::int32_t epoch, std::int64_t to, bool as_leader = true) {
        tell(node, KraftHighWatermarkAdvanced{.node = node,
                                              .epoch = epoch,
                                              .as_leader = as_leader,
                                              .from = std::nullopt,
                                              .to = to,
                                              .log_end = to});
    }
    void cut(std::int32_t node, std::int64_t from, std::int64_t to) {
        tell(node, LogTruncated{.broker = node,
                                .topic_id = kLogId,
                                .from = from,
                                .to = to,
                                .log_start = 0,
                                .high_watermark = 0,
                                .recovery_point = 0});
    }
    void load(std::int32_t node, std::int64_t log_end) {
        tell(node, LogLoaded{.broker = node,
                             .topic_id = kLogId,
                             .path = kMetadataLog,
                             .log_start = 0,
                             .log_end = log_end,
                             .high_watermark = 0,
                             .recovery_point = 0,
                             .clean_shutdown = false,
                             .segments_scanned = 1,
                             .bytes_cut = 0,
                             .segments_cut = 0});
    }
    std::string first() const { return script.violated().substr(0, script.violated().find(' ')); }

    ScriptedCluster script;
};

class KraftCheckerOfOneVoter : public KraftCheckerTest {
protected:
    KraftCheckerOfOneVoter() : KraftCheckerTest({1}) {}
};

TEST_F(KraftCheckerOfOneVoter, takes_nothing_back_when_a_broker_loses_its_log) {
    script.lose_power(2);
    script.start(2);
    load(2, 0);
    append(2, 0, 2, 1, AppendedBy::kReplication);
    commit(2, 1, 2, false);
    EXPECT_EQ(script.violated(), "");
    EXPECT_FALSE(script.box().quorum().metadata_lost());
}

/// It commits records before they are on its disk.
TEST_F(KraftCheckerOfOneVoter, loses_committed_metadata_with_its_power) {
    script.lose_power(1);
    script.start(1);
    load(1, 0);
    EXPECT_EQ(script.violated(), "");
    EXPECT_TRUE(script.box().quorum().metadata_lost());
}

TEST_F(KraftCheckerOfOneVoter, loses_nothing_when_it_crashes) {
    script.crash(1);
    script.start(1);
    load(1, 0);
    EXPECT_NE(script.violated(), "");
    EXPECT_FALSE(script.box().quorum().metadata_lost());
}

TEST_F(KraftCheckerTest, an_epoch_has_one_leader) {
    store(3, 1, 1, std::nullopt);
    EXPECT_EQ(script.violated(), "");
    store(3, 1, 2, std::nullopt);
    EXPECT_EQ(script.violated(), "one_quorum_leader");
}

TEST_F(KraftCheckerTest, nobody_wins_without_a_majority) {
    won(3, 0, true, {3});
    EXPECT_EQ(script.violated(), "one_quorum_leader");
}

TEST_F(KraftCheckerTest, epochs_never_go_down) {
    store(3, 5, std::nullopt, std::nullopt);
    store(3, 4, std::nullopt, std::nullopt);
    EXPECT_EQ(script.violated(), "quorum_epoch_stored");
}

TEST_F(KraftCheckerTest, an_epoch_is_stored_before_a_node_is_in_it) {
    tell(3, KraftStateChanged{.node = 3,
                              .from = KraftRole::kUnattached,
                              .from_epoch = 0,
                              .to = KraftRole::kUnattached,
                              .epoch = 1,
                              .leader = std::nullopt,
                              .voted = std::nullopt,
                              .reason = KraftReason::kEpochLearned});
    EXPECT_EQ(first(), "quorum_epoch_stored");
}

TEST_F(KraftCheckerTest, a_voter_votes_once_in_an_epoch) {
    store(3, 1, std::nullopt, 1);
    EXPECT_EQ(script.violated(), "");
    store(3, 1, std::nullopt, 2);
    EXPECT_EQ(script.violated(), "one_valid_vote");
}

TEST_F(KraftCheckerTest, a_voter_votes_for_no_candidate_with_a_shorter_log) {
    store(2, 2, std::nullopt, 3);
    grant(2, 3, 2, false, 2, 0, 2);
    EXPECT_EQ(script.violated(), "one_valid_vote");
}

TEST_F(KraftCheckerTest, votes_are_counted_that_were_given) {
    won(3, 0, true, {2, 3});
    EXPECT_EQ(script.violated(), "one_valid_vote");
}

TEST_F(KraftCheckerTest, a_majority_has_what_is_committed) {
    append(1, 2, 3, 1, AppendedBy::kRaftLeader);
    commit(1, 1, 3);
    EXPECT_EQ(script.violated(), "majority_has_committed");
}

TEST_F(KraftCheckerTest, a_leader_commits_only_with_a_record_of_its_own_epoch) {
    using enum KraftRole;
    append(1, 2, 3, 1, AppendedBy::kRaftLeader);
    append(2, 2, 3, 1, AppendedBy::kReplication);
    change(1, {kLeader, 1, kResigned, 1, 1, 1});
    change(1, {kResigned, 1, kUnattached, 2});
    change(2, {kUnattached, 1, kUnattached, 2});
    elect(2, 2, 3, {1}, 3);
    EXPECT_EQ(script.violated(), "");
    commit(2, 3, 3);
    EXPECT_EQ(script.violated(), "majority_has_committed");
}

TEST_F(KraftCheckerTest, the_high_watermark_never_goes_down) {
    commit(1, 1, 1);
    EXPECT_EQ(first(), "valid_quorum_high_watermark");
}

TEST_F(KraftCheckerTest, the_high_watermark_is_within_the_log) {
    commit(2, 1, 2, false);
    EXPECT_EQ(script.violated(), "");
    commit(3, 1, 1, false);
    EXPECT_EQ(script.violated(), "valid_quorum_high_watermark");
}

TEST_F(KraftCheckerTest, all_have_the_same_at_what_is_committed) {
    append(3, 0, 2, 1, AppendedBy::kReplication, 77);
    commit(3, 1, 2, false);
    EXPECT_EQ(script.violated(), "logs_match metadata_logs_match");
}

TEST_F(KraftCheckerTest, a_leader_has_all_that_is_committed) {
    change(2, {KraftRole::kUnattached, 1, KraftRole::kUnattached, 1, std::nullopt, 1});
    using enum KraftRole;
    change(3, {kUnattached, 0, kUnattached, 1});
    EXPECT_EQ(script.violated(), "");
    elect(3, 1, 2, {2}, 0);
    EXPECT_NE(script.violated().find("quorum_leader_has_committed"), std::string::npos);
}

TEST_F(KraftCheckerTest, a_resumed_leader_of_an_old_epoch_need_not_know_later_commits) {
    using enum KraftRole;
    // Node 2 wins epoch 2, and sleeps before it says so.
    change(2, {kUnattached, 1, kProspective, 1});
    change(3, {kUnattached, 0, kUnattached, 1});
    grant(3, 2, 1, true, 1, 2, 0);
    won(2, 1, true, {2, 3});
    change(2, {kProspective, 1, kCandidate, 2, std::nullopt, 2});
    change(3, {kUnattached, 1, kUnattached, 2, std::nullopt, 2});
    grant(3, 2, 2, false, 2, 2, 0);
    won(2, 2, false, {2, 3});
    // Meanwhile node 1 leads epoch 3, in which more is committed.
    change(1, {kLeader, 1, kUnattached, 2});
    append(3, 0, 2, 1, AppendedBy::kReplication);
    elect(1, 2, 3, {3}, 2);
    append(1, 2, 4, 3, AppendedBy::kRaftLeader);
    append(3, 2, 4, 3, AppendedBy::kReplication);
    commit(1, 3, 4);
    change(2, {kCandidate, 2, kLeader, 2, 2, 2});
    EXPECT_EQ(script.violated(), "");
}

TEST_F(KraftCheckerTest, what_is_committed_is_on_some_voter) {
    cut(2, 2, 0);
    EXPECT_EQ(script.violated(), "majority_has_committed");  // Node 1 has it yet.
    cut(1, 2, 0);
    EXPECT_EQ(script.violated().find("some_voter_has_committed"),
              script.violated().rfind("some_voter_has_committed"));
    EXPECT_NE(script.violated().find("some_voter_has_committed"), std::string::npos);
}

TEST_F(KraftCheckerTest, all_name_the_same_voters) {
    const auto start = [&](std::int32_t node, std::vector<std::int32_t> voters) {
        tell(node, KraftStarted{.node = node,
                                .directory_id = "d",
                                .voters = std::move(voters),
                                .log_start = 0,
                                .log_end = node == 3 ? 0 : 2,
                                .log_end_epoch = 0,
                                .snapshot_ends = {},
                                .stored_epoch = node == 3 ? 0 : 1,
                                .stored_leader = std::nullopt,
                                .stored_vote = node == 3 ? std::nullopt : std::optional(1)});
    };
    start(1, {3, 2, 1});
    start(2, {1, 2, 3});
    EXPECT_EQ(script.violated(), "");
    start(3, {1, 2, 3, 4});
    EXPECT_EQ(script.violated(), "voter_lists_match");
}

TEST_F(KraftCheckerTest, a_snapshot_is_of_what_is_committed) {
    KraftSnapshotCreated event{.node = 1,
                               .end = 2,
                               .epoch = 1,
                               .bytes = 10,
                               .fetched = false,
                               .high_watermark = 2,
                               .log_end = 2};
    tell(1, event);
    EXPECT_EQ(script.violated(), "");
    event.end = 3;
    tell(1, event);
    EXPECT_EQ(first(), "snapshot_is_committed");
}

TEST_F(KraftCheckerTest, there_is_a_snapshot_where_the_log_begins) {
    tell(1, LogStartMoved{.broker = 1,
                          .topic_id = kLogId,
                          .from = 0,
                          .to = 2,
                          .reason = LogStartReason::kSnapshot});
    EXPECT_NE(script.violated().find("snapshot_is_committed"), std::string::npos);
}

TEST_F(KraftCheckerTest, a_leader_loads_no_snapshot) {
    tell(1, KraftSnapshotCreated{.node = 1,
                                 .end = 2,
                                 .epoch = 1,
                                 .bytes = 10,
                                 .fetched = false,
                                 .high_watermark = 2,
                                 .log_end = 2});
    KraftSnapshotLoaded event{
        .node = 1, .end = 2, .epoch = 1, .role = KraftRole::kLeader, .writable = false};
    tell(1, event);
    EXPECT_EQ(script.violated(), "");
    event.writable = true;
    tell(1, event);
    EXPECT_EQ(script.violated(), "leader_loads_no_snapshot");
}

TEST_F(KraftCheckerTest, no_leader_asks_to_truncate_committed_records) {
    tell(3, KraftFailed{.node = 3, .why = "cannot truncate the metadata log"});
    EXPECT_EQ(script.violated(), "");
    tell(2, KraftFailed{.node = 2, .why = "", .truncates_committed = true});
    EXPECT_EQ(first(), "quorum_keeps_committed");
}

TEST_F(KraftCheckerTest, nobody_drops_what_it_knows_to_be_committed) {
    append(3, 0, 2, 1, AppendedBy::kReplication);
    cut(3, 2, 1);
    EXPECT_EQ(script.violated(), "");
    commit(2, 1, 2, false);
    cut(2, 2, 1);
    EXPECT_EQ(first(), "quorum_keeps_committed");
}

TEST_F(KraftCheckerTest, a_leader_does_not_follow_in_its_epoch) {
    change(1, {KraftRole::kLeader, 1, KraftRole::kFollower, 1, 1, std::nullopt});
    EXPECT_EQ(first(), "valid_quorum_roles");
}

TEST_F(KraftCheckerTest, only_the_leader_appends) {
    append(2, 2, 3, 1, AppendedBy::kRaftLeader);
    EXPECT_EQ(first(), "valid_quorum_roles");
}

TEST_F(KraftCheckerTest, no_epoch_begins_without_a_majority_in_sight) {
    using enum KraftRole;
    change(3, {kUnattached, 0, kProspective, 0});
    EXPECT_EQ(script.violated(), "");
    change(3, {kProspective, 0, kCandidate, 1, std::nullopt, 3});
    EXPECT_EQ(script.violated(), "epoch_needs_pre_vote");
}

// --- What a node finds on its disk.

class KraftRestartTest : public KraftCheckerTest {
protected:
    struct Found {
        std::int32_t epoch;
        std::optional<std::int32_t> leader = std::nullopt;
        std::optional<std::int32_t> vote = std::nullopt;
    };
    void start(std::int32_t node, Found found, std::int64_t log_end = 2) {
        tell(node, KraftStarted{.node = node,
                                .directory_id = "d",
                                .voters = {1, 2, 3},
                                .log_start = 0,
                                .log_end = log_end,
                                .log_end_epoch = log_end > 0 ? 1 : 0,
                                .snapshot_ends = {},
                                .stored_epoch = found.epoch,
                                .stored_leader = found.leader,
                                .stored_vote = found.vote});
    }
};

/// It died after it had replaced the file, and before it said so.
TEST_F(KraftRestartTest, a_vote_counts_that_is_on_disk_though_nobody_said_so) {
    start(2, {.epoch = 2, .vote = 3});
    EXPECT_EQ(script.violated(), "");
    grant(2, 3, 2, false, 2, 2, 2);
    EXPECT_EQ(script.violated(), "");
    store(2, 2, std::nullopt, 1);
    EXPECT_EQ(script.violated(), "one_valid_vote");
}

TEST_F(KraftRestartTest, a_voter_does_not_forget_its_vote) {
    start(2, {.epoch = 1});
    EXPECT_EQ(script.violated(), "one_valid_vote");
}

TEST_F(KraftRestartTest, an_epoch_has_one_leader_on_all_disks) {
    start(3, {.epoch = 1, .leader = 1}, 0);
    EXPECT_EQ(script.violated(), "");
    start(3, {.epoch = 1, .leader = 2}, 0);
    EXPECT_EQ(script.violated(), "one_quorum_leader");
}

TEST_F(KraftRestartTest, a_power_loss_may_undo_the_restart_of_a_log_at_a_snapshot) {
    append(1, 2, 3, 1, AppendedBy::kRaftLeader);
    append(2, 2, 3, 1, AppendedBy::kReplication);
    tell(2, KraftSnapshotCreated{.node = 2,
                                 .end = 2,
                                 .epoch = 1,
                                 .bytes = 1,
                                 .fetched = true,
                                 .high_watermark = 2,
                                 .log_end = 3});
    tell(2, LogRestarted{.broker = 2, .topic_id = kLogId, .from = 3, .at = 2});
    script.lose_power(2);
    load(2, 3);
    EXPECT_EQ(script.violated(), "");
    load(2, 4);
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix metadata_logs_match");
}

TEST_F(KraftRestartTest, a_damaged_base_offset_may_lengthen_a_log) {
    load(2, 2);
    script.rot(2);
    load(2, 1 << 24);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(KraftRestartTest, a_damaged_record_may_be_cut_off_long_after_the_damage) {
    load(2, 2);
    script.rot(2);
    change(2, {KraftRole::kUnattached, 1, KraftRole::kFollower, 1, 1, 1});
    append(1, 2, 3, 1, AppendedBy::kRaftLeader);
    append(2, 2, 3, 1, AppendedBy::kReplication);
    commit(1, 1, 3);
    load(2, 0);
    EXPECT_EQ(script.violated(), "");
    load(1, 0);
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix majority_has_committed");
}

// --- Voters that lost their disks. [0, 2) is committed on nodes 1 and 2.

TEST_F(KraftRestartTest, a_voter_that_lost_its_disk_does_not_break_the_majority) {
    script.wipe(2);
    start(2, {.epoch = 0}, 0);
    append(3, 0, 2, 1, AppendedBy::kReplication);
    append(1, 2, 3, 1, AppendedBy::kRaftLeader);
    append(3, 2, 3, 1, AppendedBy::kReplication);
    commit(1, 1, 3);
    EXPECT_EQ(script.violated(), "");
    EXPECT_FALSE(script.box().quorum().metadata_lost());
}

TEST_F(KraftRestartTest, consequences_of_a_vote_by_a_wiped_voter_are_not_guaranteed) {
    script.wipe(2);
    start(2, {.epoch = 0}, 0);
    using enum KraftRole;
    change(2, {kUnattached, 0, kUnattached, 1});
    change(3, {kUnattached, 0, kUnattached, 1});
    elect(3, 1, 2, {2}, 0);
    EXPECT_EQ(script.violated(), "");
    const auto& lost = script.box().quorum().metadata_lost();
    ASSERT_TRUE(lost);
    EXPECT_EQ(lost->voter, 2);
    EXPECT_EQ(lost->leader, 3);
}

TEST_F(KraftRestartTest, violations_unrelated_to_a_wiped_voter_are_still_reported) {
    script.wipe(2);
    start(2, {.epoch = 0}, 0);
    store(3, 1, 2, std::nullopt);
    EXPECT_EQ(script.violated(), "one_quorum_leader");
    EXPECT_FALSE(script.box().quorum().metadata_lost());
}

TEST_F(KraftRestartTest, a_wiped_voter_that_has_caught_up_counts_as_a_normal_voter) {
    script.wipe(2);
    start(2, {.epoch = 0}, 0);
    using enum KraftRole;
    change(2, {kUnattached, 0, kFollower, 1, 1});
    append(2, 0, 2, 1, AppendedBy::kReplication);
    change(3, {kUnattached, 0, kUnattached, 1});
    change(2, {kFollower, 1, kProspective, 1});
    change(2, {kProspective, 1, kUnattached, 1});
    elect(3, 1, 2, {2}, 0);
    EXPECT_NE(script.violated().find("quorum_leader_has_committed"), std::string::npos);
    EXPECT_FALSE(script.box().quorum().metadata_lost());
}

}  // namespace
}  // namespace assize::checkers
