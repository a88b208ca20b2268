#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "tests/checkers/properties/transaction/transaction_script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

constexpr auto kIsolation = Property::kReadCommitted;

/// Writes a committed transaction at 0 and 1, an aborted one at 2 and 3, and a record without one.
void write_all(TransactionScript& script) {
    script.assign("consumer-1", 0);
    script.begin(1);
    script.put(0, 0);
    script.end(true);
    script.marker(1, true);
    script.begin(2);
    script.put(1, 2);
    script.end(false);
    script.marker(3, false);
    script.begin(3);
    script.put(2, 4);
    script.end(true);
    script.marker(5, true);
}

// --- Histories that it accepts.

TEST(ReadCommittedTest, a_consumer_leaves_out_what_is_aborted) {
    TransactionScript script;
    write_all(script);
    script.read("consumer-1", {{0, 0}, {4, 2}});
    script.final_read(0, 6, {{0, 0}, {2, 1}, {4, 2}});
    EXPECT_EQ(script.status(kIsolation), "held*");
    EXPECT_EQ(script.status(Property::kNoSkip), "held*");
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
    EXPECT_EQ(script.status(Property::kAckedSurvives), "held*");
}

TEST(ReadCommittedTest, a_consumer_with_read_uncommitted_gets_all_and_is_guaranteed_nothing) {
    RunConfig setup = TransactionScript::transactional();
    setup.consumers[0].reads_committed = false;
    TransactionScript script(setup);
    write_all(script);
    script.read("consumer-1", {{0, 0}, {2, 1}, {4, 2}});
    EXPECT_EQ(script.status(kIsolation), "violated");
    EXPECT_EQ(script.status(Property::kNoSkip), "held*");
}

/// The consumer passes offset 0 while the marker at 1 is in the log. That marker is lost, and a
/// later one commits the record.
Status skip_before_lost_marker(bool is_commit) {
    TransactionScript script;
    script.assign("consumer-1", 0);
    script.begin(1);
    script.put(0, 0);
    script.marker(1, is_commit);
    script.begin(2);
    script.put(1, 2);
    script.marker(3, true);
    script.read("consumer-1", {{2, 1}});
    script.truncate(1, 4, 1);
    script.lead(1, 1, 1);
    script.marker(1, true);
    script.final_read(0, 2, {{0, 0}});
    return script.verdict(Property::kNoSkip).status;
}

TEST(ReadCommittedTest, a_consumer_may_have_passed_a_record_only_if_the_lost_marker_aborted_it) {
    EXPECT_EQ(skip_before_lost_marker(false), Status::kHeld);
    EXPECT_EQ(skip_before_lost_marker(true), Status::kViolated);
}

// --- Histories that it rejects.

TEST(ReadCommittedTest, is_a_violation_if_an_aborted_record_is_delivered) {
    TransactionScript script;
    write_all(script);
    script.read("consumer-1", {{0, 0}, {2, 1}, {4, 2}});
    EXPECT_EQ(script.status(kIsolation), "violated*");
    const PropertyVerdict& verdict = script.verdict(kIsolation);
    EXPECT_EQ(verdict.summary, "consumer-1 read record producer-1/1 of orders-0, which is aborted");
    EXPECT_EQ(verdict.expected, "no record of transaction 2 of producer-1 (epoch 2)");
    EXPECT_EQ(verdict.cases, 1);
    EXPECT_EQ(verdict.witness.size(), 3u);
}

TEST(ReadCommittedTest, a_loss_of_offsets_shows_no_aborted_record_as_one_of_states_may) {
    const auto status_after_loss_in = [](const char* partition) {
        TransactionScript script;
        script.state({"Empty", "Ongoing"});
        script.elect_uncleanly_in(partition);
        write_all(script);
        script.read("consumer-1", {{0, 0}, {2, 1}, {4, 2}});
        return script.status(kIsolation);
    };
    EXPECT_EQ(status_after_loss_in("__transaction_state-0"), "violated unclean-leader-election");
    EXPECT_EQ(status_after_loss_in("__consumer_offsets-0"), "violated*");
}

TEST(ReadCommittedTest,
     is_a_violation_if_a_record_is_delivered_before_its_transaction_is_committed) {
    TransactionScript script;
    script.assign("consumer-1", 0);
    script.begin(1);
    script.put(0, 0);
    script.read("consumer-1", {{0, 0}});
    script.end(true);
    script.marker(1, true);
    EXPECT_EQ(script.status(kIsolation), "violated*");
    EXPECT_EQ(script.verdict(kIsolation).summary,
              "consumer-1 read offset 0 of orders-0 before transaction 1 of producer-1 (epoch 1) "
              "had ended");
}

TEST(ReadCommittedTest, a_marker_counts_when_it_is_committed) {
    TransactionScript script;
    script.assign("consumer-1", 0);
    script.begin(1);
    script.put(0, 0);
    script.end(true);
    script.marker_without_commit(1, true);
    script.read("consumer-1", {{0, 0}});
    script.high_watermark(1, 2);
    EXPECT_EQ(script.status(kIsolation), "violated*");
}

TEST(ReadCommittedTest, is_a_violation_if_a_record_behind_the_last_stable_offset_is_delivered) {
    RunConfig setup = TransactionScript::transactional();
    setup.producers.push_back({.name = "producer-2", .enable_idempotence = true});
    TransactionScript script(setup);
    script.assign("consumer-1", 0);
    script.begin(1);
    script.put(0, 0);
    script.producer("producer-2").begin(1);
    script.put(0, 1);
    script.end(true);
    script.marker(2, true);
    script.read("consumer-1", {{1, 0}});
    EXPECT_EQ(script.status(kIsolation), "violated*");
    EXPECT_EQ(script.verdict(kIsolation).expected,
              "nothing from orders-0@0 on, the last stable offset");
}

// --- Transactions that never end.

TEST(TransactionsCloseTest, holds_when_each_transaction_has_its_marker) {
    TransactionScript script;
    write_all(script);
    script.heal();
    EXPECT_EQ(script.status(Property::kTransactionsClose), "held*");
}

TEST(TransactionsCloseTest, a_transaction_that_is_in_flight_at_the_end_has_its_time) {
    TransactionScript script;
    script.heal();
    script.begin(1);
    script.state({"Empty", "Ongoing"});
    script.put(0, 0);
    EXPECT_EQ(script.status(Property::kTransactionsClose), "held*");
}

TEST(TransactionsCloseTest, rejects_a_transaction_that_its_coordinator_does_not_end_in_time) {
    TransactionScript script;
    script.heal();
    script.begin(1);
    script.state({"Empty", "Ongoing"});
    script.put(0, 0);
    script.wait(sim::Duration::seconds(100));
    EXPECT_EQ(script.status(Property::kTransactionsClose), "violated*");
    EXPECT_EQ(script.verdict(Property::kTransactionsClose).observed, "it is still Ongoing");
}

TEST(TransactionsCloseTest, rejects_a_transaction_that_a_late_record_opened_again) {
    TransactionScript script;
    script.heal();
    script.begin(1);
    script.state({"Empty", "Ongoing"});
    script.put(0, 0);
    script.end(true);
    script.state({"Ongoing", "PrepareCommit"});
    script.marker(1, true);
    script.state({"PrepareCommit", "CompleteCommit", ""});
    script.put(1, 2);
    EXPECT_EQ(script.status(Property::kTransactionsClose), "violated*");
    const PropertyVerdict& verdict = script.verdict(Property::kTransactionsClose);
    EXPECT_EQ(verdict.summary,
              "the transaction of id of producer-1 never ends, and blocks read_committed consumers "
              "of orders-0 at offset 2");
    EXPECT_EQ(verdict.observed, "its coordinator has it as CompleteCommit, without this partition");
    EXPECT_EQ(script.verdict(Property::kTransactionProtocol).status, Status::kViolated);
}

TEST(TransactionsCloseTest, closing_a_reopened_transaction_is_not_guaranteed_without_verification) {
    RunConfig setup = TransactionScript::transactional();
    setup.transaction_version = 0;
    setup.verifies_transactions = false;
    TransactionScript script(setup);
    script.heal();
    script.begin(1);
    script.put(0, 0);
    EXPECT_EQ(script.status(Property::kTransactionsClose), "violated");
}

// --- Without the events of nodes.

/// The final read with read_committed receives a transaction that consumer-1 has left out.
class DisputedTransaction : public TransactionScript {
public:
    DisputedTransaction(bool is_commit, model::TransactionOutcome outcome)
        : TransactionScript(setup()) {
        assign("consumer-1", 0);
        begin(1);
        put(0, 0);
        end(is_commit, outcome);
        begin(2);
        put(1, 2);
        end(true);
        read("consumer-1", {{2, 1}});
        final_read(0, 4, {{0, 0}, {2, 1}});
        assign(kCommittedReader, 0);
        read(kCommittedReader, {{0, 0}, {2, 1}});
    }

    static RunConfig setup() {
        RunConfig made = transactional();
        made.sees_nodes = false;
        made.topics[0].unclean_leader_election = true;
        made.consumers.push_back({.name = std::string(kCommittedReader), .reads_committed = true});
        return made;
    }
};

TEST(ReadCommittedTest, a_skip_is_certain_only_if_the_producer_saw_the_commit) {
    using enum model::TransactionOutcome;
    for (const auto outcome : {kDone, kUnknown}) {
        DisputedTransaction script(true, outcome);
        EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
        const std::string& summary = script.verdict(Property::kAtLeastOnce).summary;
        EXPECT_EQ(summary.find("The consumer may be right") != summary.npos, outcome == kUnknown)
            << summary;
    }
}

TEST(ReadCommittedTest, an_aborted_transaction_in_the_final_read_counts_as_an_aborted_read) {
    DisputedTransaction script(false, model::TransactionOutcome::kDone);
    const ImpactTotal& worst = script.finish().run_impact.impacts.at(0);
    EXPECT_EQ(worst.unit, ImpactUnit::kAbortedTransactions);
    EXPECT_EQ(worst.of, 1);
}

TEST(ReadCommittedTest, a_transaction_in_a_deleted_topic_does_not_count_as_an_aborted_read) {
    DisputedTransaction script(false, model::TransactionOutcome::kDone);
    script.tell("controller-1", model::TopicDeleted{1, 1, 9, "orders", ""}, {});
    const PropertyVerdict& atomicity = script.verdict(Property::kAtomicity);
    EXPECT_FALSE(atomicity.has_violation());
    EXPECT_FALSE(atomicity.exposure.contains("aborted_but_read"));
}

TEST(ReadCommittedTest, a_producer_may_skip_numbers_in_a_run_that_deletes_a_topic) {
    DisputedTransaction script(false, model::TransactionOutcome::kDone);
    script.begin(3);
    script.put(5, 4);
    script.end(true);
    script.tell("controller-1", model::TopicDeleted{1, 1, 9, "orders", ""}, {});
    EXPECT_FALSE(script.verdict(Property::kAtomicity).has_violation());
}

void show_unclean_election(TransactionScript& script, std::int32_t partition) {
    model::PartitionChanged event{};
    event.topic = "orders";
    event.topic_id = TransactionScript::kTopicId;
    event.partition = partition;
    event.leader = 2;
    event.leader_epoch = event.partition_epoch = 1;
    event.leader_elected = event.unclean = true;
    event.replicas = {1, 2};
    event.isr = {2};
    script.partition(label_in(event)).tell_log(3, event);
    script.partition("orders-0");
}

TEST(ReadCommittedTest, an_unclean_election_puts_only_the_markers_of_its_partition_in_doubt) {
    for (const std::int32_t partition : {0, 1}) {
        const Status wanted = partition == 0 ? Status::kUndecided : Status::kViolated;
        for (const bool is_commit : {true, false}) {
            DisputedTransaction script(is_commit, model::TransactionOutcome::kDone);
            show_unclean_election(script, partition);
            const Property property = is_commit ? Property::kAtLeastOnce : Property::kAtomicity;
            EXPECT_EQ(script.verdict(property).status, wanted) << to_string(property);
        }
    }
}

TEST(ReadCommittedTest, an_unclean_election_cannot_lose_a_later_marker) {
    TransactionScript script(DisputedTransaction::setup());
    script.begin(1);
    script.put(0, 0);
    show_unclean_election(script, 0);
    script.end(false);
    script.final_read(0, 2, {{0, 0}});
    script.assign(kCommittedReader, 0);
    script.read(kCommittedReader, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtomicity), "violated*");
}

TEST(ReadCommittedTest, an_unclean_election_explains_an_old_transaction_whose_record_it_lost) {
    for (const std::int32_t partition : {0, 1}) {
        TransactionScript script(DisputedTransaction::setup());
        script.begin(1);
        script.put(0, 0);
        script.put(1, 1);
        script.end(true);
        script.begin(2);
        script.end(true);
        show_unclean_election(script, partition);
        script.final_read(0, 1, {{0, 0}});
        script.assign(kCommittedReader, 0);
        script.read(kCommittedReader, {{0, 0}});
        EXPECT_EQ(script.status(Property::kAtomicity),
                  partition == 0 ? "violated unclean-leader-election" : "violated*");
    }
}

}  // namespace
}  // namespace assize::checkers
