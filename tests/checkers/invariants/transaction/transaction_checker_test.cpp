#include "checkers/invariants/transaction/transaction_checker.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/transaction/transaction_fixture.h"

namespace assize::checkers {
namespace {

using namespace model;

// --- What it accepts.

TEST_F(TransactionCheckerTest, accepts_a_transaction_from_its_first_record_to_its_markers) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    stable(0);
    state({"Ongoing", "PrepareCommit", 1});
    send_markers(true, 1);
    append_marker(true, 1);
    stable(2);
    state({"PrepareCommit", "CompleteCommit", 1, ""});
    state({"CompleteCommit", "Ongoing", 1});
    append(1);
    state({"Ongoing", "PrepareAbort", 2});
    send_markers(false, 2);
    append_marker(false, 2);
    state({"PrepareAbort", "CompleteAbort", 2, ""});
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, accepts_transactions_that_share_an_epoch_before_version_2) {
    begin();
    for (int i = 0; i < 2; ++i) {
        state({i == 0 ? "Empty" : "CompleteCommit", "Ongoing", 0});
        append(0);
        state({"Ongoing", "PrepareCommit", 0});
        send_markers(true, 0);
        append_marker(true, 0);
        state({"PrepareCommit", "CompleteCommit", 0, ""});
    }
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, accepts_an_operator_aborting_a_hanging_transaction) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    append_marker(false, 0, -1);
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, a_restart_may_forget_a_transaction_that_began_below_the_log_start) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    append(0);
    script.crash(1);
    script.load(1, {.log_end = 2, .log_start = 1, .high_watermark = 2});
    stable(2);
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, a_log_that_restarted_has_no_transactions_of_before) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    script.restart(1, 1, 5);
    script.lose_power(1);
    script.load(1, {.log_end = 5, .log_start = 5, .high_watermark = 5});
    script.tell(1, LastStableOffsetChanged{.broker = 1,
                                           .topic_id = ScriptedCluster::kTopicId,
                                           .last_stable_offset = 9,
                                           .high_watermark = 9});
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, a_truncation_into_its_first_batch_removes_a_transaction) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0, 2);
    script.truncate(1, {.from = 2, .to = 1});
    stable(1);
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, accepts_a_replaced_leader_that_writes_a_marker_nobody_commits) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    state({"Ongoing", "PrepareCommit", 1});
    append_at_replaced_leader(5, 1, true);
    leader_epoch = 1;
    append_marker(true, 1);
    append_at_replaced_leader(6, 1, true);
    state({"PrepareCommit", "CompleteCommit", 1, ""});
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, accepts_a_replaced_leader_that_appends_late_records) {
    begin();
    state({"Empty", "Ongoing", 0});
    leader_epoch = 1;
    append(0);
    state({"Ongoing", "PrepareCommit", 1});
    append_marker(true, 1);
    state({"PrepareCommit", "CompleteCommit", 1, ""});
    append_at_replaced_leader(1, 0, false);
    EXPECT_EQ(violated(), "");
}

// --- What it rejects.

TEST_F(TransactionCheckerTest, rejects_a_second_coordinator_in_an_epoch) {
    const auto load = [&](std::int32_t broker, std::int32_t epoch) {
        script.tell(broker, TransactionCoordinatorLoaded{.partition = "__transaction_state-0",
                                                         .coordinator_epoch = epoch,
                                                         .end = 0,
                                                         .transactions = 0});
    };
    load(1, 0);
    load(1, 0);
    load(2, 1);
    EXPECT_EQ(violated(), "");
    load(1, 1);
    EXPECT_EQ(violated(), "one_coordinator_per_epoch");
}

TEST_F(TransactionCheckerTest, rejects_a_commit_that_becomes_an_abort) {
    begin();
    state({"Empty", "Ongoing", 0});
    state({"Ongoing", "PrepareCommit", 1});
    state({"PrepareCommit", "CompleteAbort", 1, ""});
    EXPECT_EQ(violated(), "valid_transaction_states");
}

TEST_F(TransactionCheckerTest, rejects_two_transactional_ids_with_one_producer_id) {
    begin();
    state({.from = "", .to = "Empty", .epoch = 0, .partitions = "", .id = "other"});
    EXPECT_EQ(violated(), "unique_producer_id");
}

TEST_F(TransactionCheckerTest, rejects_markers_before_the_decision_is_committed) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    write({"Ongoing", "PrepareCommit", 1});
    send_markers(true, 1);
    EXPECT_EQ(violated(), "markers_follow_decision");
}

TEST_F(TransactionCheckerTest, accepts_early_markers_after_a_reload_in_the_same_epoch) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    write({"Ongoing", "PrepareCommit", 1});
    script.tell(1, TransactionCoordinatorLoaded{"__transaction_state-0", 0, 100, 1});
    send_markers(true, 1);
    EXPECT_EQ(violated(), "");
}

TEST_F(TransactionCheckerTest, rejects_a_marker_without_a_decision) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    append_marker(true, 1);
    EXPECT_EQ(violated(), "markers_follow_decision");
}

TEST_F(TransactionCheckerTest, rejects_a_transaction_that_is_complete_without_its_marker) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    state({"Ongoing", "PrepareCommit", 1});
    state({"PrepareCommit", "CompleteCommit", 1, ""});
    EXPECT_EQ(violated(), "markers_follow_decision");
}

/// The coordinator has decided to commit a record at offset 0, and sends its marker twice.
class RepeatedMarker : public TransactionCheckerTest {
protected:
    RepeatedMarker() {
        begin();
        state({"Empty", "Ongoing", 0});
        append(0);
        state({"Ongoing", "PrepareCommit", 1});
        append_uncommitted_marker(1);
        append_uncommitted_marker(2);
    }
    void append_uncommitted_marker(std::int64_t base) {
        script.tell(1, BatchAppended{.broker = 1,
                                     .topic_id = ScriptedCluster::kTopicId,
                                     .base = base,
                                     .end = base + 1,
                                     .leader_epoch = 0,
                                     .crc = static_cast<std::uint32_t>(base + 1),
                                     .bytes = 100,
                                     .origin = AppendedBy::kCoordinator,
                                     .producer_id = 7,
                                     .producer_epoch = 1,
                                     .base_sequence = std::nullopt,
                                     .transactional = true,
                                     .control = true});
        script.tell(1, TxnMarkerAppended{.broker = 1,
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .base = base,
                                         .producer_id = 7,
                                         .producer_epoch = 1,
                                         .coordinator_epoch = 0,
                                         .commit = true});
    }
};

TEST_F(RepeatedMarker, completes_a_transaction_when_the_first_one_is_committed) {
    script.high_watermark(1, 1, 2);
    state({"PrepareCommit", "CompleteCommit", 1, ""});
    EXPECT_EQ(violated(), "");
}

TEST_F(RepeatedMarker, does_not_complete_a_transaction_while_neither_is_committed) {
    state({"PrepareCommit", "CompleteCommit", 1, ""});
    EXPECT_EQ(violated(), "markers_follow_decision");
}

/// The marker is at offset 1, and a late request appends it again in the next leader epoch.
class MarkerInTwoEpochs : public TransactionCheckerTest {
protected:
    std::string complete(bool is_truncated) {
        begin();
        state({"Empty", "Ongoing", 0});
        append(0);
        state({"Ongoing", "PrepareCommit", 1});
        write_marker(true, 1);
        leader_epoch = 1;
        if (is_truncated) {
            truncate_to(1);
            append(0);
        } else {
            script.high_watermark(1, 1, 2);
        }
        write_marker(true, 1);
        state({"PrepareCommit", "CompleteCommit", 1, ""});
        return violated();
    }
};

TEST_F(MarkerInTwoEpochs, completes_a_transaction_when_the_first_one_is_committed) {
    EXPECT_EQ(complete(false), "");
}

TEST_F(MarkerInTwoEpochs, does_not_complete_a_transaction_if_the_first_one_was_truncated) {
    EXPECT_NE(complete(true).find("markers_follow_decision"), std::string::npos);
}

/// The topic "orders" was deleted, and has the id Told::kTopicId now.
class MarkerInNewTopic : public TransactionCheckerTest {
protected:
    MarkerInNewTopic() {
        delete_topic("old-id");
        script.tell(1, TopicCreated{.controller = 1,
                                    .epoch = 1,
                                    .offset = 0,
                                    .topic = "orders",
                                    .topic_id = ScriptedCluster::kTopicId});
        begin();
        state({"Empty", "Ongoing", 0});
    }
    void delete_topic(const char* id) {
        script.tell(
            1, TopicDeleted{
                   .controller = 1, .epoch = 1, .offset = 0, .topic = "orders", .topic_id = id});
    }
    void decide() { state({"Ongoing", "PrepareCommit", 1}); }
    std::string complete() {
        state({"PrepareCommit", "CompleteCommit", 1, ""});
        return violated();
    }
};

TEST_F(MarkerInNewTopic, completes_a_transaction) {
    append(0);
    decide();
    append_marker(true, 1);
    EXPECT_EQ(complete(), "");
}

TEST_F(MarkerInNewTopic, is_needed_if_the_coordinator_had_the_topic_before_the_decision) {
    append(0);
    decide();
    EXPECT_EQ(complete(), "markers_follow_decision");
}

TEST_F(MarkerInNewTopic, may_be_missing_if_the_coordinator_got_the_topic_after_the_decision) {
    decide();
    append(0);
    EXPECT_EQ(complete(), "");
}

TEST_F(MarkerInNewTopic, may_be_missing_if_that_topic_is_deleted_too) {
    append(0);
    decide();
    delete_topic(ScriptedCluster::kTopicId);
    EXPECT_EQ(complete(), "");
}

TEST_F(TransactionCheckerTest, rejects_a_marker_against_the_decision) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    state({"Ongoing", "PrepareCommit", 1});
    append_marker(false, 1);
    EXPECT_EQ(violated(), "markers_agree");
}

TEST_F(TransactionCheckerTest, rejects_a_last_stable_offset_behind_the_begin_of_a_transaction) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    stable(1);
    EXPECT_EQ(violated(), "valid_last_stable_offset");
}

TEST_F(TransactionCheckerTest, a_truncation_into_a_later_batch_leaves_a_transaction_open) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(0);
    append(0, 2);
    script.truncate(1, {.from = 3, .to = 2});
    stable(1);
    EXPECT_EQ(violated(), "valid_last_stable_offset");
}

TEST_F(TransactionCheckerTest, rejects_an_epoch_that_goes_down) {
    begin();
    state({"Empty", "Empty", 3, ""});
    state({"Empty", "Ongoing", 2});
    EXPECT_EQ(violated(), "producer_epochs_increase");
}

TEST_F(TransactionCheckerTest, accepts_a_timeout_only_if_it_raises_the_epoch) {
    begin();
    state({"Empty", "Ongoing", 0});
    state({"Ongoing", "PrepareAbort", 1, "", "pay", kTransactionTimeoutReason});
    state({"PrepareAbort", "CompleteAbort", 1, ""});
    state({"CompleteAbort", "Ongoing", 1});
    EXPECT_EQ(violated(), "");
    state({"Ongoing", "PrepareAbort", 1, "orders-0", "pay", kTransactionTimeoutReason});
    EXPECT_EQ(violated(), "producer_epochs_increase");
}

TEST_F(TransactionCheckerTest, rejects_a_reset_into_an_open_transaction_with_read_committed) {
    const RunConfig setup{.consumers = {{.name = "b2"}, {.name = "b3", .reads_committed = true}}};
    script.box().set_config(setup);
    const auto reset = [&](std::int32_t process, std::int64_t to) {
        script.tell(process, ConsumerPositionSet{"orders-0", std::nullopt, Offset(to),
                                                 PositionReason::kReset});
    };
    begin();
    script.tell(1, BecameLeader{BrokerId(1),
                                ScriptedCluster::kTopicId,
                                LeaderEpoch(0),
                                PartitionEpoch(0),
                                Offset(0),
                                {BrokerId(1)},
                                {BrokerId(1)},
                                1});
    state({"Empty", "Ongoing", 0});
    append(0);
    reset(2, 1);
    reset(3, 0);
    EXPECT_EQ(violated(), "");
    reset(3, 1);
    EXPECT_EQ(violated(), "valid_last_stable_offset");
}

TEST_F(TransactionCheckerTest, a_coordinator_ignores_only_the_epoch_that_it_could_not_commit) {
    begin();
    state({"Empty", "Empty", 2, ""});
    write({"Empty", "Empty", 3, ""});
    time_out(2);
    state({"Empty", "Empty", 2, ""});
    EXPECT_EQ(violated(), "");
    write({"Empty", "Empty", 3, ""});
    time_out(4);
    state({"Empty", "Ongoing", 1});
    EXPECT_EQ(violated(), "producer_epochs_increase");
}

TEST_F(TransactionCheckerTest, a_log_that_lost_a_marker_may_go_on_with_a_deleted_transaction) {
    begin_and_abort();
    script.tell(1, LogStartMoved{.broker = 1,
                                 .topic_id = ScriptedCluster::kTopicId,
                                 .from = 0,
                                 .to = 1,
                                 .reason = LogStartReason::kRetention});
    lose_from(1);
    append(0);
    EXPECT_EQ(violated(), "");
    append_marker(false, 1);
    append(1);
    EXPECT_EQ(violated(), "open_transaction_is_known") << "this one opens a transaction";
}

TEST_F(TransactionCheckerTest, a_log_that_began_anew_cannot_go_on_with_a_deleted_transaction) {
    begin_and_abort();
    lose_from(1);
    script.restart(1, 1, 1);
    append(0);
    EXPECT_EQ(violated(), "open_transaction_is_known");
}

/// The coordinator of epoch 1 loads the decision at offset 2.
class DecisionOfEarlierCoordinator : public TransactionCheckerTest {
protected:
    void decide(bool is_committed) {
        begin();
        state({"Empty", "Ongoing", 0});
        const State decision{"Ongoing", "PrepareCommit", 1};
        is_committed ? state(decision) : write(decision);
        load(1, 3);
    }
    void load(std::int32_t epoch, std::int64_t end) {
        TransactionCoordinatorLoaded loaded{};
        loaded.partition = "__transaction_state-0";
        loaded.coordinator_epoch = epoch;
        loaded.end = end;
        script.tell(epoch + 1, loaded);
    }
};

TEST_F(DecisionOfEarlierCoordinator, is_forgotten_if_the_next_one_lacks_it_after_its_markers) {
    decide(false);
    send_markers(true, 1, 1);
    load(2, 3);
    EXPECT_FALSE(is_forgotten());
    load(3, 2);
    EXPECT_TRUE(is_forgotten());
}

TEST_F(DecisionOfEarlierCoordinator, may_be_sent_by_one_that_is_replaced_already) {
    decide(false);
    load(2, 2);
    EXPECT_FALSE(is_forgotten()) << "without markers it has had no effect";
    send_markers(true, 1, 1);
    EXPECT_TRUE(is_forgotten());
}

TEST_F(DecisionOfEarlierCoordinator, must_not_be_forgotten_if_it_was_committed) {
    decide(true);
    send_markers(true, 1, 1);
    load(2, 2);
    EXPECT_FALSE(is_forgotten());
}

TEST_F(TransactionCheckerTest, rejects_a_late_record_that_opens_an_unknown_transaction) {
    begin_and_abort();
    append(1);
    EXPECT_EQ(violated(), "open_transaction_is_known");
}

TEST_F(TransactionCheckerTest, rejects_a_marker_with_the_epoch_of_the_records) {
    begin();
    state({"Empty", "Ongoing", 0});
    append(1);
    state({"Ongoing", "PrepareCommit", 1});
    append_marker(true, 1);
    EXPECT_EQ(violated(), "marker_has_later_epoch");
}

// --- Producers.

TEST_F(TransactionCheckerTest, rejects_two_producers_with_one_epoch) {
    for (const std::int32_t broker : {1, 2}) {
        script.tell(broker, ProducerIdObtained{.transactional_id = "pay",
                                               .producer_id = 7,
                                               .producer_epoch = 0,
                                               .reason = "test"});
    }
    EXPECT_EQ(violated(), "unique_producer_epoch");
}

TEST_F(TransactionCheckerTest, a_coordinator_that_cannot_commit_repeats_its_abort_many_times) {
    begin();
    state({"Empty", "Ongoing", 0});
    for (int i = 0; i < 20; ++i) write({"Ongoing", "PrepareAbort", 1});
    EXPECT_EQ(violated(), "");
    write({"CompleteCommit", "Ongoing", 1});
    EXPECT_EQ(violated(), "valid_transaction_states");
}

class CompactedMarker : public TransactionCheckerTest {
protected:
    CompactedMarker() {
        begin();
        script.create(2);
        append(0);
        append_marker(true, 0);
        append(0);
    }
};

TEST_F(CompactedMarker, makes_a_replica_differ_that_has_the_records_before_it) {
    EXPECT_TRUE(differs_after_copy(false));
}

TEST_F(CompactedMarker, may_be_removed_only_after_the_delete_retention) {
    script.box().set_retention_rule([](std::string_view, std::int32_t, sim::Instant) {
        return RetentionTerms{.marker_age = sim::Duration::seconds(1)};
    });
    script.wait(sim::Duration::milliseconds(900));
    EXPECT_FALSE(differs_after_copy(false));
}

TEST_F(CompactedMarker, does_not_make_a_replica_differ_that_has_copied_it) {
    EXPECT_FALSE(differs_after_copy(true));
}

class CoordinatorMovesTwice : public TransactionCheckerTest {
protected:
    CoordinatorMovesTwice() { begin(); }

    /// The second coordinator has the record at offset 1, and the third one lacks it.
    bool is_known_bug(std::string_view error_of_second, std::string_view id = "pay") {
        script.tell(2, TransactionCoordinatorLoaded{"__transaction_state-0", 1, 2, 1});
        script.tell(1, TransactionVerified{"pay", 7, 0, "orders-0", error_of_second});
        script.tell(3, TransactionCoordinatorLoaded{"__transaction_state-0", 2, 1, 1});
        return is_forgotten(id);
    }
};

TEST_F(CoordinatorMovesTwice, kafka_forgets_an_uncommitted_partition_that_it_has_confirmed) {
    write({"Empty", "Ongoing", 0});
    EXPECT_TRUE(is_known_bug(""));
}

TEST_F(CoordinatorMovesTwice,
       a_forgotten_uncommitted_partition_does_not_explain_the_loss_of_a_committed_one) {
    state({"Empty", "Ongoing", 0});
    EXPECT_FALSE(is_known_bug(""));
}

TEST_F(CoordinatorMovesTwice,
       a_forgotten_partition_does_not_explain_a_batch_that_was_not_confirmed) {
    write({"Empty", "Ongoing", 0});
    EXPECT_FALSE(is_known_bug("NOT_COORDINATOR"));
}

TEST_F(CoordinatorMovesTwice, a_forgotten_partition_does_not_explain_another_transactional_id) {
    write({"Empty", "Ongoing", 0});
    EXPECT_FALSE(is_known_bug("", "other"));
}

/// A new coordinator loads two uncommitted records of the first one, and orders-0 is confirmed by
/// the earlier of them.
class AdditionIsFollowed : public TransactionCheckerTest {
protected:
    bool is_known_bug(std::string_view partitions_of_next) {
        begin();
        write({"Empty", "Ongoing", 0});
        write({"Ongoing", "Ongoing", 0, partitions_of_next});
        script.tell(2, TransactionCoordinatorLoaded{"__transaction_state-0", 1, 3, 1});
        script.tell(1, TransactionVerified{"pay", 7, 0, "orders-0", ""});
        return is_forgotten();
    }
};

TEST_F(AdditionIsFollowed, by_a_record_without_its_partition_which_forgets_it) {
    EXPECT_TRUE(is_known_bug("orders-1"));
}

TEST_F(AdditionIsFollowed, by_a_record_with_more_partitions_which_forgets_nothing) {
    EXPECT_FALSE(is_known_bug("orders-0 orders-1"));
}

TEST_F(TransactionCheckerTest, rejects_a_sixth_batch_in_flight_unless_it_repeats_a_sequence) {
    ProducerBatchSent sent{"orders-0", 0, BrokerId(1), 1, 1, 1, -1, 7};
    for (const int sequence : {0, 0, 0, 0, 0, 0, 1, 2, 3, 4, 5}) {
        sent.batch += 1;
        sent.base_sequence = sequence;
        script.tell(1, sent);
        EXPECT_EQ(violated(), sequence < 5 ? "" : "at_most_five_in_flight");
    }
}

TEST_F(TransactionCheckerTest, counts_each_batch_in_flight_once_and_until_its_own_outcome) {
    const auto send = [&](std::uint64_t batch) {
        script.tell(1, ProducerBatchSent{"orders-0", batch, BrokerId(1), 1, 1, 1, -1, 7});
    };
    for (const std::uint64_t batch : {1U, 1U, 2U, 3U, 4U, 5U}) send(batch);
    EXPECT_EQ(violated(), "");
    script.tell(1, model::ProducerBatchFailed{"orders-0", 9, 1, "REQUEST_TIMED_OUT", false});
    send(6);
    EXPECT_EQ(violated(), "at_most_five_in_flight");
}

}  // namespace
}  // namespace assize::checkers
