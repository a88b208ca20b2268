// Causes of broken transactions and pipelines: for each a history that has it, and one that just
// misses it.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/checkers/properties/transaction/pipeline_script.h"

namespace assize::checkers {
namespace {

RunConfig with_transaction_version(std::int32_t version) {
    RunConfig setup = TransactionScript::transactional();
    setup.transaction_version = version;
    return setup;
}

/// The time at which a second EndTxn of the first transaction arrives. With kBeforeNext it is
/// answered at once, and with kWaiting it arrives as early but gets no response.
enum class Arrival : std::uint8_t { kNever, kBeforeNext, kWaiting, kDuringNext, kAfterDecision };

/// The second transaction is committed after its first record, and aborted after its second.
std::string atomicity_after_end_request(Arrival arrival, std::int64_t second_epoch = 1) {
    TransactionScript script(with_transaction_version(1));
    const auto arrive_if = [&](Arrival now) {
        if (now == arrival) script.receive_end_request(1);
    };
    script.begin(1);
    script.put(0, 0);
    script.send_end_request(1);
    script.end(true);
    script.marker(1, true);
    script.begin(2, second_epoch);
    arrive_if(Arrival::kBeforeNext);
    arrive_if(Arrival::kWaiting);
    if (arrival == Arrival::kBeforeNext) {
        script.tell("broker-2",
                    model::MessageSent{.api = "EndTxn",
                                       .side = model::MessageSide::kResponse,
                                       .peer = sim::HostId(1),
                                       .correlation_id = 1,
                                       .bytes = 40,
                                       .error = std::nullopt,
                                       .responds_to = sim::MessageId(1)},
                    {});
    }
    script.state({"CompleteCommit", "Ongoing"});
    script.put(1, 2);
    arrive_if(Arrival::kDuringNext);
    script.state(
        {.from = "Ongoing", .to = "PrepareCommit", .reason = model::kEndedByProducerReason});
    arrive_if(Arrival::kAfterDecision);
    script.marker(3, true);
    script.put(2, 4);
    script.end(false);
    script.marker(5, false);
    return script.status(Property::kAtomicity);
}

TEST(TransactionCaveats, only_a_late_end_txn_that_decided_it_explains_a_torn_transaction) {
    EXPECT_EQ(atomicity_after_end_request(Arrival::kDuringNext), "violated* late-end-txn");
    EXPECT_EQ(atomicity_after_end_request(Arrival::kWaiting), "violated* late-end-txn");
    for (const Arrival arrival : {Arrival::kNever, Arrival::kBeforeNext, Arrival::kAfterDecision}) {
        EXPECT_EQ(atomicity_after_end_request(arrival), "violated*");
    }
    EXPECT_EQ(atomicity_after_end_request(Arrival::kDuringNext, 2), "violated*")
        << "the coordinator has to refuse an old epoch";
}

/// The coordinator sends the marker of the first transaction that many times before it completes
/// the transaction. A second commit marker follows the first record of the next transaction, which
/// is aborted.
std::string atomicity_after_second_marker(int requests, bool is_sent_afterwards,
                                          std::int64_t second_epoch = 1) {
    TransactionScript script(with_transaction_version(1));
    const auto send = [&] {
        script.tell(
            "broker-2",
            model::TransactionMarkersSent{"id of producer-1", 1000, 1, 0, true, "orders-0", 1}, {});
    };
    const auto append = [&](std::int64_t offset) {
        script.control(1, offset);
        script.tell_log(1, model::TxnMarkerAppended{1, "orders-id", offset, 1000, 1, 0, true});
        script.high_watermark(1, offset + 1);
    };
    script.begin(1);
    script.put(0, 0);
    script.end(true);
    for (int i = 0; i < requests; ++i) send();
    append(1);
    script.state({"PrepareCommit", "CompleteCommit"});
    script.begin(2, second_epoch);
    script.put(1, 2);
    if (is_sent_afterwards) send();
    append(3);
    script.put(2, 4);
    script.end(false);
    script.marker(5, false);
    return script.status(Property::kAtomicity);
}

TEST(TransactionCaveats, only_a_marker_that_its_retry_has_overtaken_may_end_the_next_transaction) {
    EXPECT_EQ(atomicity_after_second_marker(2, false),
              "violated* late-marker-ends-next-transaction");
    EXPECT_EQ(atomicity_after_second_marker(1, false), "violated*") << "nobody has asked for it";
    EXPECT_EQ(atomicity_after_second_marker(2, true), "violated*") << "it was sent too late";
    EXPECT_EQ(atomicity_after_second_marker(2, false, 2), "violated*")
        << "the leader has to refuse an old epoch";
}

TEST(TransactionCaveats, a_late_marker_may_end_a_transaction_whose_end_was_asked_for_before_it) {
    TransactionScript script(with_transaction_version(1));
    const auto append_abort = [&](std::int64_t offset) {
        script.control(1, offset);
        script.tell_log(1, model::TxnMarkerAppended{1, "orders-id", offset, 1000, 1, 0, false});
        script.high_watermark(1, offset + 1);
    };
    script.begin(1);
    script.put(0, 0);
    script.ask_for_end(false);
    script.state({"Ongoing", "PrepareAbort"});
    script.tell_end(false, model::TransactionOutcome::kDone, "");
    script.begin(2, 1);
    script.send(1);
    script.ask_for_end(true);
    for (int i = 0; i < 2; ++i) {
        script.tell(
            "broker-2",
            model::TransactionMarkersSent{"id of producer-1", 1000, 1, 0, false, "orders-0", 1},
            {});
    }
    append_abort(1);
    script.state({"PrepareAbort", "CompleteAbort"});
    script.batch(2, {1});
    script.write(2, 2);
    script.ack(2, 2);
    append_abort(3);
    script.tell_end(true, model::TransactionOutcome::kDone, "");
    script.marker(4, true);
    EXPECT_EQ(script.status(Property::kAtomicity), "violated* late-marker-ends-next-transaction");
}

/// The record of an aborted transaction is committed with the next one.
std::string atomicity_after_write(std::int32_t version, bool is_late) {
    TransactionScript script(with_transaction_version(version));
    script.begin(1);
    script.send(0);
    script.batch(1, {0});
    if (!is_late) script.write(1, 0);
    script.end(false);
    script.begin(2, 1);
    if (is_late) script.write(1, 0);
    script.end(true);
    script.marker(1, true);
    return script.status(Property::kAtomicity);
}

TEST(TransactionCaveats, only_a_write_after_the_abort_joins_the_next_transaction_in_version_1) {
    EXPECT_EQ(atomicity_after_write(1, true), "violated* late-write-joins-next-transaction");
    EXPECT_EQ(atomicity_after_write(1, false), "violated*");
    EXPECT_EQ(atomicity_after_write(2, true), "violated*");
}

/// A transaction is open from offset 2 on. consumer-1 gets a record of another one behind it.
std::string isolation_after_deletion_below(std::int64_t offset) {
    RunConfig setup = TransactionScript::transactional();
    setup.producers.push_back({.name = "producer-2", .enable_idempotence = true});
    TransactionScript script(setup);
    script.begin(1);
    script.put(0, 0);
    script.marker(1, true);
    script.begin(2);
    script.put(1, 2);
    script.producer("producer-2").begin(1);
    script.put(0, 3);
    script.end(true);
    script.marker(4, true);
    script.delete_below(offset, model::LogStartReason::kDeleteRecords);
    script.assign("consumer-1", 3);
    script.read("consumer-1", {{3, 0}});
    return script.status(Property::kReadCommitted);
}

TEST(TransactionCaveats, a_replica_misses_an_open_transaction_only_if_its_start_is_deleted) {
    EXPECT_EQ(isolation_after_deletion_below(3), "violated open-transaction-start-deleted");
    EXPECT_EQ(isolation_after_deletion_below(2), "violated*");
}

/// The first result is deleted. sums-2 takes over, and has a wrong fold.
std::string exactly_once_after_deletion(bool is_before_restore) {
    PipelineScript script;
    const auto delete_result = [&] {
        script.partition("totals-0").delete_below(1, model::LogStartReason::kDeleteRecords);
    };
    script.write_inputs(2);
    script.take("sums-1", 0);
    script.work("sums-1", 0, 1);
    script.send_offset(1);
    script.decide(true);
    script.lose("sums-1");
    if (is_before_restore) delete_result();
    script.take("sums-2", 1);
    script.break_fold();
    script.work("sums-2", 1, 2);
    script.send_offset(2);
    script.decide(true);
    if (!is_before_restore) delete_result();
    EXPECT_EQ(script.end(2).wrong_folds, 1);
    return script.status(Property::kExactlyOnce);
}

TEST(TransactionCaveats, a_worker_lacks_only_the_results_that_were_deleted_before_it_began) {
    EXPECT_EQ(exactly_once_after_deletion(true), "violated pipeline-records-deleted");
    EXPECT_EQ(exactly_once_after_deletion(false), "violated*");
}

/// sums-1 gets the first input, and is reset behind it. Later the topic is deleted.
std::string exactly_once_in_deleted_topic(bool is_deleted_before_reset) {
    PipelineScript script;
    script.write_inputs(2);
    script.take("sums-1", 0);
    script.read("sums-1", {{0, 0}});
    if (is_deleted_before_reset) script.delete_below(1, model::LogStartReason::kDeleteRecords);
    script.move_to("sums-1", 1);
    script.recreate_topic();
    script.end(0);
    return script.status(Property::kExactlyOnce);
}

TEST(TransactionCaveats, a_deleted_topic_explains_only_inputs_that_were_deleted_before_the_reset) {
    EXPECT_EQ(exactly_once_in_deleted_topic(true), "violated pipeline-records-deleted");
    EXPECT_EQ(exactly_once_in_deleted_topic(false), "violated*");
}

TEST(TransactionCaveats, a_coordinator_forgets_only_an_uncommitted_record_that_was_acted_on) {
    for (const std::string_view error : {"", "NOT_COORDINATOR"}) {
        constexpr const char* kStates = "__transaction_state-0";
        ScriptedTrial trial;
        const sim::EventId before = trial.decide({}, kStates);
        trial.open_transaction();
        trial.tell("broker-2", model::TransactionCoordinatorLoaded{kStates, 1, 1, 1});
        trial.tell("broker-2", model::TransactionVerified{"pay", 7, 0, "orders-0", error});
        trial.tell("broker-3", model::TransactionCoordinatorLoaded{kStates, 2, 0, 0});
        constexpr Anomaly kOpen = Anomaly::kOpenTransaction;
        EXPECT_EQ(trial.caveats(kOpen, {.transactional_id = "pay"}),
                  error.empty() ? "coordinator-loads-uncommitted-state" : "");
        EXPECT_EQ(trial.caveats(kOpen, {.transactional_id = "pay"}, before), "");
        EXPECT_EQ(trial.caveats(kOpen, {.transactional_id = "refunds"}), "");
    }
}

/// Broker 1 has a transaction with orders-0, which the coordinator in `next_epoch` completes.
/// Broker 1 then confirms to broker 3 that `partition` is in a transaction.
std::string caveats_after_verification(std::int32_t next_epoch, bool has_resigned,
                                       const char* partition = "orders-0") {
    constexpr const char* kStates = "__transaction_state-0";
    RunConfig setup = ScriptedTrial::usual();
    setup.transaction_version = 1;
    ScriptedTrial trial(setup);
    trial.decide({}, kStates);
    trial.tell("broker-1", model::TransactionCoordinatorLoaded{kStates, 0, 0, 0});
    trial.open_transaction();
    const char* next = next_epoch == 0 ? "broker-1" : "broker-2";
    trial.tell(next, model::TransactionCoordinatorLoaded{kStates, next_epoch, 1, 1});
    trial.tell(next, model::TransactionStateChanged{"pay", 7, 0, next_epoch, "Ongoing",
                                                    "PrepareCommit", "orders-0", 1, "test", 1});
    trial.tell(next, model::TransactionStateChanged{"pay", 7, 0, next_epoch, "PrepareCommit",
                                                    "CompleteCommit", "", 1, "test", 2});
    if (has_resigned) trial.tell("broker-1", model::TransactionCoordinatorUnloaded{kStates, 0});
    trial.respond("broker-1", "broker-3", "AddPartitionsToTxn");
    trial.tell("broker-3", model::TransactionVerified{"pay", 7, 0, partition, ""});
    constexpr Anomaly kWrite = Anomaly::kUnverifiedWrite;
    EXPECT_EQ(trial.caveats(kWrite, {.partition = "orders-2", .transactional_id = "pay"}), "");
    return trial.caveats(kWrite, {.partition = partition, .transactional_id = "pay"});
}

TEST(TransactionCaveats, only_the_old_state_of_a_replaced_coordinator_explains_a_verification) {
    EXPECT_EQ(caveats_after_verification(1, false), "replaced-coordinator-verifies-write");
    EXPECT_EQ(caveats_after_verification(0, false), "");
    EXPECT_EQ(caveats_after_verification(1, true), "");
    EXPECT_EQ(caveats_after_verification(1, false, "orders-1"), "");
}

/// Broker 1 has a record, its marker and a later record, and compacts the first two. Broker 2 had
/// copied the first record, and copies the last one.
std::string caveats_after_compacted_marker(bool has_copied_marker, sim::Duration age) {
    ScriptedTrial trial;
    const auto append = [&](std::int32_t broker, std::int64_t offset) {
        model::BatchAppended batch{};
        batch.broker = broker;
        batch.topic_id = ScriptedTrial::kTopicId;
        batch.base = offset;
        batch.end = offset + 1;
        batch.origin = broker == 1 ? model::AppendedBy::kClient : model::AppendedBy::kReplication;
        batch.producer_id = 7;
        batch.producer_epoch = 0;
        batch.transactional = true;
        batch.control = offset == 1;
        const std::string name = "broker-" + std::to_string(broker);
        trial.tell(name, batch);
        if (batch.control)
            trial.tell(name, model::TxnMarkerAppended{broker, ScriptedTrial::kTopicId, offset, 7, 0,
                                                      0, true});
    };
    trial.begin();
    for (const std::int64_t offset : {0, 1, 2}) append(1, offset);
    append(2, 0);
    if (has_copied_marker) append(2, 1);
    trial.wait(age);
    trial.compact(1, 2);
    append(2, 2);
    EXPECT_EQ(trial.caveats(Anomaly::kTransactionInvariant, {.partition = "orders-1"}), "");
    return trial.caveats(Anomaly::kTransactionInvariant, {.partition = "orders-0"});
}

TEST(TransactionCaveats, a_replica_differs_only_if_a_marker_was_compacted_before_its_copy) {
    const sim::Duration retention = TopicSetup().delete_retention;
    EXPECT_EQ(caveats_after_compacted_marker(false, retention), "marker-compacted-before-copy");
    EXPECT_EQ(caveats_after_compacted_marker(true, retention), "");
    EXPECT_EQ(caveats_after_compacted_marker(false, retention - sim::Duration::seconds(1)), "");
}

/// Broker 3 applies all metadata in a ScriptedTrial, and the other brokers apply none.
class SkippedMarkerTest : public testing::Test {
protected:
    SkippedMarkerTest() {
        trial.begin();
        trial.write(0);
    }
    void lose_leader() { trial.decide({.leader = std::nullopt, .leader_epoch = 1, .isr = {1}}); }
    void change(std::string_view broker, std::string_view from, std::string_view to) {
        trial.tell(broker, model::TransactionStateChanged{"pay", 7, 0, 0, from, to, "orders-0",
                                                          60'000, "", 0});
    }
    void prepare(std::string_view broker) { change(broker, "Ongoing", "PrepareCommit"); }
    std::string complete(std::string_view broker) {
        change(broker, "PrepareCommit", "CompleteCommit");
        return caveats_in("orders-0");
    }
    std::string caveats_in(const char* partition) {
        return trial.caveats(Anomaly::kTransactionInvariant,
                             {.partition = partition, .transactional_id = "pay"});
    }
    ScriptedTrial trial;
};

TEST_F(SkippedMarkerTest, is_explained_in_the_partition_that_had_no_leader) {
    prepare("broker-3");
    lose_leader();
    EXPECT_EQ(caveats_in("orders-0"), "");  // The coordinator may still send the marker.
    trial.elect(1, 2, {1});
    EXPECT_EQ(complete("broker-3"), "marker-skipped-without-leader");
    EXPECT_EQ(caveats_in("other-0"), "");
}

TEST_F(SkippedMarkerTest, is_not_explained_if_the_leader_had_returned_before_the_decision) {
    lose_leader();
    trial.elect(1, 2, {1});
    trial.decide({.leader_epoch = 2});
    prepare("broker-3");
    EXPECT_EQ(complete("broker-3"), "");
}

TEST_F(SkippedMarkerTest, is_not_explained_if_the_coordinator_still_sees_a_leader) {
    lose_leader();
    prepare("broker-2");
    EXPECT_EQ(complete("broker-2"), "");
}

}  // namespace
}  // namespace assize::checkers
