#include "checkers/invariants/group/group_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;

/// A group that broker 1 coordinates.
class GroupCheckerTest : public testing::Test {
protected:
    void enter(std::string_view from, std::string_view to, std::int32_t generation) {
        script.tell(1, GroupStateChanged{.group = "billing",
                                         .protocol = protocol,
                                         .coordinator_epoch = 0,
                                         .from = from,
                                         .to = to,
                                         .generation = generation,
                                         .members = 1,
                                         .reason = "test"});
    }
    void rebalance(std::int32_t generation) {
        enter("Stable", "PreparingRebalance", generation - 1);
        enter("PreparingRebalance", "CompletingRebalance", generation);
        enter("CompletingRebalance", "Stable", generation);
    }
    void add(std::string_view member, std::string_view instance = "") {
        script.tell(
            1, GroupMemberAdded{
                   .group = "billing", .member = member, .instance = instance, .generation = 1});
    }
    void remove(std::string_view member) {
        script.tell(1, GroupMemberRemoved{.group = "billing",
                                          .member = member,
                                          .generation = 1,
                                          .reason = MemberRemoval::kSessionExpired});
    }
    void assign(std::string_view member, std::int32_t generation, std::string_view partitions) {
        script.tell(1, MemberAssigned{.group = "billing",
                                      .member = member,
                                      .coordinator_epoch = 0,
                                      .generation = generation,
                                      .partitions = partitions});
    }
    void commit(std::string_view member, std::int32_t generation,
                std::string_view partition = "orders-0") {
        script.tell(1, OffsetCommitted{.group = "billing",
                                       .partition = partition,
                                       .offset = 7,
                                       .member = member,
                                       .generation = generation,
                                       .coordinator_epoch = 0,
                                       .written_at = 0});
    }
    void expire() {
        script.tell(1, CommittedOffsetRemoved{.group = "billing",
                                              .partition = "orders-0",
                                              .reason = OffsetRemoval::kExpired,
                                              .coordinator_epoch = 0,
                                              .written_at = 1});
    }

    ScriptedCluster script;
    std::string_view protocol = "classic";
};

TEST_F(GroupCheckerTest, rejects_an_offset_in_a_transaction_only_from_an_old_generation) {
    enter("", "Stable", 1);
    add("ann");
    rebalance(2);
    script.tell(1, OffsetPending{"billing", "orders-0", 7, "ann", 2, 9, 0, 0, 0});
    EXPECT_EQ(script.violated(), "");
    script.tell(1, OffsetPending{"billing", "orders-0", 7, "ann", 1, 9, 0, 0, 1});
    EXPECT_EQ(script.violated(), "only_current_members_commit");
}

// --- What it accepts.

TEST_F(GroupCheckerTest, accepts_a_group_that_rebalances_and_commits) {
    enter("", "Stable", 1);
    add("ann");
    assign("ann", 1, "orders-0 orders-1");
    commit("ann", 1);
    rebalance(2);
    add("bob");
    assign("ann", 2, "orders-1");
    assign("bob", 2, "orders-0");
    commit("bob", 2);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(GroupCheckerTest,
       accepts_an_older_epoch_in_a_commit_only_for_partitions_that_the_member_still_has) {
    protocol = "consumer";
    enter("", "Stable", 2);
    add("ann");
    assign("ann", 2, "orders-0 orders-1");
    assign("ann", 3, "orders-0");
    commit("ann", 2);
    EXPECT_EQ(script.violated(), "");
    commit("ann", 2, "orders-1");
    EXPECT_EQ(script.violated(), "only_current_members_commit");
}

TEST_F(GroupCheckerTest, accepts_a_group_that_begins_anew_after_its_coordinator_lost_it) {
    enter("", "Stable", 3);
    script.tell(1,
                CoordinatorLoaded{
                    .partition = "", .coordinator_epoch = 1, .end = 0, .groups = 0, .offsets = 0});
    enter("Empty", "PreparingRebalance", 0);
    EXPECT_EQ(script.violated(), "");
}

// --- What it rejects.

TEST_F(GroupCheckerTest, rejects_a_step_that_the_protocol_does_not_have) {
    enter("", "Empty", 0);
    enter("Empty", "Stable", 1);
    EXPECT_EQ(script.violated(), "valid_group_states");
}

TEST_F(GroupCheckerTest, rejects_a_generation_that_is_used_twice) {
    enter("", "Stable", 3);
    enter("Stable", "PreparingRebalance", 3);
    enter("PreparingRebalance", "CompletingRebalance", 3);
    EXPECT_EQ(script.violated(), "valid_group_states");
}

TEST_F(GroupCheckerTest, rejects_a_partition_that_two_members_get_in_one_generation) {
    enter("", "Stable", 1);
    assign("ann", 1, "orders-0");
    assign("bob", 1, "orders-0 orders-1");
    EXPECT_EQ(script.violated(), "one_member_per_partition");
}

TEST_F(GroupCheckerTest, rejects_commits_of_an_old_generation_and_of_a_removed_member) {
    enter("", "Stable", 1);
    add("ann");
    rebalance(2);
    commit("ann", 1);
    EXPECT_EQ(script.violated(), "only_current_members_commit");
    remove("ann");
    commit("ann", 2);
    EXPECT_EQ(script.violated(), "only_current_members_commit only_current_members_commit");
}

TEST_F(GroupCheckerTest, rejects_a_member_id_that_comes_back_and_an_instance_id_of_two) {
    enter("", "Stable", 1);
    add("ann", "first");
    add("bob", "first");
    EXPECT_EQ(script.violated(), "unique_member_ids");
    remove("ann");
    add("ann");
    EXPECT_EQ(script.violated(), "unique_member_ids unique_member_ids");
}

TEST_F(GroupCheckerTest, accepts_a_new_group_that_is_dropped_and_made_again) {
    for (const char* member : {"ann", "bob"}) {
        script.tell(1, GroupMemberAdded{"billing", member, "first", 0});
        enter("Empty", "PreparingRebalance", 0);
    }
    EXPECT_EQ(script.violated(), "");
}

TEST_F(GroupCheckerTest, a_group_that_is_made_again_has_none_of_the_dropped_members) {
    for (const char* member : {"ann", "bob"}) {
        script.tell(1, GroupMemberAdded{"billing", member, member, 0});
        enter("Empty", "PreparingRebalance", 0);
        enter("PreparingRebalance", "CompletingRebalance", 1);
    }
    add("ann-2", "ann");
    EXPECT_EQ(script.violated(), "");
    add("bob-2", "bob");
    EXPECT_EQ(script.violated(), "unique_member_ids");
}

TEST_F(GroupCheckerTest, a_new_group_may_be_dropped_after_its_first_join_phase_but_not_later) {
    for (int attempt = 0; attempt < 2; ++attempt) {
        enter("Empty", "PreparingRebalance", 0);
        enter("PreparingRebalance", "CompletingRebalance", 1);
    }
    enter("CompletingRebalance", "Stable", 1);
    EXPECT_EQ(script.violated(), "");
    enter("Empty", "PreparingRebalance", 0);
    EXPECT_TRUE(script.violated().starts_with("valid_group_states"));
}

TEST_F(GroupCheckerTest, rejects_a_stable_group_with_a_member_that_lags_behind) {
    protocol = "consumer";
    enter("", "Reconciling", 3);
    assign("ann", 2, "orders-0");
    enter("Reconciling", "Stable", 3);
    EXPECT_EQ(script.violated(), "member_epochs_increase");
}

TEST_F(GroupCheckerTest, only_a_static_member_may_leave_for_a_while) {
    protocol = "consumer";
    enter("", "Reconciling", 3);
    add("ann", "instance-1");
    assign("ann", 3, "orders-0");
    assign("ann", -2, "");
    assign("ann", 3, "orders-0");
    EXPECT_EQ(script.violated(), "");
    add("bob");
    assign("bob", 3, "orders-1");
    assign("bob", -2, "");
    EXPECT_EQ(script.violated(), "member_epochs_increase");
}

TEST_F(GroupCheckerTest, rejects_an_offset_that_expires_while_a_member_reads_the_partition) {
    enter("", "Stable", 1);
    assign("ann", 1, "orders-0");
    expire();
    EXPECT_EQ(script.violated(), "used_offsets_never_expire");
}

TEST_F(GroupCheckerTest, rejects_a_stable_read_of_an_offset_that_a_transaction_may_replace) {
    const auto fetch = [&](std::string_view partition, bool require_stable) {
        script.tell(1, CommittedOffsetFetched{.group = "billing",
                                              .partition = partition,
                                              .offset = 7,
                                              .coordinator_epoch = 0,
                                              .require_stable = require_stable});
    };
    script.tell(1, OffsetPending{.group = "billing",
                                 .partition = "orders-0",
                                 .offset = 9,
                                 .member = "ann",
                                 .generation = 1,
                                 .producer_id = 7,
                                 .producer_epoch = 0,
                                 .coordinator_epoch = 0,
                                 .written_at = 0});
    fetch("orders-0", false);
    fetch("orders-1", true);
    EXPECT_EQ(script.violated(), "");
    fetch("orders-0", true);
    EXPECT_EQ(script.violated(), "stable_offset_fetch_waits");
}

TEST_F(GroupCheckerTest, rejects_a_coordinator_that_loads_less_than_was_committed) {
    enter("", "Stable", 1);
    commit("ann", 1);
    script.tell(2,
                CoordinatorLoaded{
                    .partition = "", .coordinator_epoch = 1, .end = 1, .groups = 1, .offsets = 1});
    EXPECT_EQ(script.violated(), "");
    script.tell(2,
                CoordinatorLoaded{
                    .partition = "", .coordinator_epoch = 2, .end = 1, .groups = 1, .offsets = 0});
    EXPECT_EQ(script.violated(), "loaded_offsets_match_log");
}

/// Broker 1 stores two offsets of one partition, and compacts its log if `compacts`. It loses the
/// second offset if `loses`, and then loads no offset. Returns the violated invariants.
std::string violated_by_empty_load(bool compacts, bool loses) {
    constexpr const char* kOffsets = "__consumer_offsets-0";
    ScriptedCluster script;
    PartitionChanged created{};
    created.topic = "__consumer_offsets";
    script.tell(1, created, kOffsets);
    const ScriptedReplicaLog log{1, "offsets-id", kOffsets};
    for (const std::int64_t at : {0, 1}) {
        script.tell(1, log.appended({at, at + 1, 0}), kOffsets);
        script.tell(1, OffsetCommitted{.group = "billing",
                                       .partition = "orders-0",
                                       .offset = 7,
                                       .member = "",
                                       .generation = -1,
                                       .coordinator_epoch = 0,
                                       .written_at = at});
    }
    script.tell(1, log.high_watermark_moved(0, 2), kOffsets);
    if (compacts) script.tell(1, log.cleaned(2, 1), kOffsets);
    script.tell(1, CoordinatorLoaded{.partition = kOffsets,
                                     .coordinator_epoch = 1,
                                     .end = loses ? 1 : 2,
                                     .groups = 0,
                                     .offsets = 0});
    return script.violated();
}

TEST(LoadedOffsets, may_lack_an_offset_only_if_it_was_compacted_and_its_successor_is_lost) {
    EXPECT_EQ(violated_by_empty_load(true, true), "");
    EXPECT_EQ(violated_by_empty_load(true, false), "loaded_offsets_match_log");
    EXPECT_EQ(violated_by_empty_load(false, true), "loaded_offsets_match_log");
}

}  // namespace
}  // namespace assize::checkers
