#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/transaction/transaction_script.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using model::TransactionOutcome;
using testing::HasSubstr;

// --- Histories that it accepts.

TEST(Atomicity, accepts_a_committed_transaction_and_an_aborted_one) {
    TransactionScript script;
    script.begin(1);
    script.put(0, 0);
    script.put(1, 1);
    script.end(true);
    script.marker(2, true);
    script.begin(2);
    script.put(2, 3);
    script.end(false);
    script.marker(4, false);
    script.final_read(0, 5, {{0, 0}, {1, 1}, {3, 2}});
    EXPECT_EQ(script.status(Property::kAtomicity), "held*");
    EXPECT_EQ(script.verdict(Property::kAtomicity).exposure.at("committed"), 1);
    EXPECT_EQ(script.verdict(Property::kAtomicity).exposure.at("aborted"), 1);
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "held*");
}

TEST(Atomicity, a_commit_without_a_response_may_go_either_way) {
    TransactionScript script;
    script.begin(1);
    script.put(0, 0);
    script.end(true, TransactionOutcome::kUnknown, "REQUEST_TIMED_OUT");
    script.marker(1, false);
    script.final_read(0, 2, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtomicity), "held*");
}

TEST(Atomicity, a_marker_that_has_yet_to_come_tears_nothing) {
    TransactionScript script;
    script.begin(1);
    script.put(0, 0);
    script.partition("orders-1").put(1, 0);
    script.end(true);
    script.marker(1, true);
    script.partition("orders-0");
    script.final_read(0, 1, {{0, 0}});
    EXPECT_EQ(script.status(Property::kAtomicity), "held*");
}

TEST(Atomicity, nothing_is_tested_without_transactions) {
    TransactionScript script;
    EXPECT_EQ(script.status(Property::kAtomicity), "vacuous*");
}

// --- Histories that it rejects.

TEST(Atomicity, rejects_a_transaction_that_is_committed_in_one_partition_only) {
    TransactionScript script;
    script.begin(7);
    script.put(0, 0);
    script.partition("orders-1").put(1, 0);
    script.end(true);
    script.marker(1, false);
    script.partition("orders-0").marker(1, true);
    EXPECT_EQ(script.status(Property::kAtomicity), "violated*");
    const PropertyVerdict& verdict = script.verdict(Property::kAtomicity);
    EXPECT_EQ(verdict.summary, "transaction 7 of producer-1 is only partly committed");
    EXPECT_EQ(verdict.expected,
              "all or nothing of transaction 7 of producer-1 (producer id 1000, epoch 7)");
    EXPECT_EQ(verdict.observed,
              "producer-1/0 at orders-0@0 is committed, producer-1/1 at orders-1@0 is aborted; its "
              "producer was told: commit done");
    EXPECT_LE(verdict.witness.size(), 7u);
    EXPECT_THAT(verdict.subjects,
                testing::Contains(SubjectRange{"transaction", "id of producer-1", 7, 8}));
}

TEST(Atomicity, reports_a_late_request_that_ends_the_next_transaction) {
    RunConfig setup = TransactionScript::transactional();
    setup.transaction_version = 1;
    TransactionScript script(setup);
    script.begin(1);
    script.put(0, 0);
    const sim::EventId late = script.send_end_request(1);
    script.send_end_request(2);
    script.receive_end_request(2);
    script.end(true);
    script.marker(1, true);
    script.begin(2, 1);
    script.state({"Empty", "Ongoing"});
    script.put(1, 2);
    const sim::EventId arrived = script.receive_end_request(1);
    script.state(
        {.from = "Ongoing", .to = "PrepareCommit", .reason = model::kEndedByProducerReason});
    script.marker(3, true);
    script.put(2, 4);
    script.end(false);
    script.marker(5, false);
    EXPECT_EQ(script.status(Property::kAtomicity), "violated* late-end-txn");
    const PropertyVerdict& verdict = script.verdict(Property::kAtomicity);
    EXPECT_THAT(verdict.reason, HasSubstr("transactional.id id of producer-1 arrived late"));
    std::vector<sim::EventId> witness;
    for (const WitnessStep& step : verdict.witness) witness.push_back(step.event);
    EXPECT_THAT(witness, testing::IsSupersetOf({late, arrived}));
}

/// Returns the roles for an abort that is committed, after a request of the epoch before it.
std::string roles_after_old_request(bool has_own_request) {
    TransactionScript script;
    script.begin(1);
    script.send_end_request(1);
    script.end(true);
    script.begin(2);
    script.put(0, 0);
    script.send_end_request(2);
    if (has_own_request) script.receive_end_request(2);
    script.receive_end_request(1);
    script.state({.from = "Ongoing", .to = "PrepareCommit", .reason = "its producer ended it"});
    script.marker(1, true);
    script.end(false);
    std::string roles;
    for (const WitnessStep& step : script.verdict(Property::kAtomicity).witness) roles += step.role;
    return roles;
}

TEST(Atomicity, a_request_of_an_older_epoch_is_the_cause_only_if_no_other_has_arrived) {
    EXPECT_THAT(roles_after_old_request(false), HasSubstr("accepted in epoch 2"));
    EXPECT_THAT(roles_after_old_request(true), testing::Not(HasSubstr("accepted in epoch")));
}

TEST(Atomicity, rejects_a_commit_that_was_reported_and_is_aborted) {
    TransactionScript script;
    script.begin(1);
    script.put(0, 0);
    script.end(true);
    script.marker(1, false);
    EXPECT_EQ(script.status(Property::kAtomicity), "violated*");
    EXPECT_EQ(script.verdict(Property::kAtomicity).summary,
              "transaction 1 of producer-1 was reported as committed, but is aborted");
}

TEST(Atomicity, a_loss_of_offsets_does_not_abort_records_as_one_of_transaction_states_may) {
    const auto status_after_loss_in = [](const char* partition) {
        TransactionScript script;
        script.begin(1);
        script.state({"Empty", "Ongoing"});
        script.put(0, 0);
        script.end(true);
        script.elect_uncleanly_in(partition);
        script.marker(1, false);
        return script.status(Property::kAtomicity);
    };
    EXPECT_EQ(status_after_loss_in("__transaction_state-0"), "violated unclean-leader-election");
    EXPECT_EQ(status_after_loss_in("__consumer_offsets-0"), "violated*");
}

TEST(Atomicity, rejects_a_definite_failure_that_took_effect) {
    TransactionScript script;
    script.begin(1);
    script.put(0, 0);
    script.end(true, TransactionOutcome::kRefused, "INVALID_TXN_STATE");
    script.marker(1, true);
    EXPECT_EQ(script.status(Property::kAtomicity), "violated*");
    EXPECT_EQ(script.verdict(Property::kAtomicity).summary,
              "transaction 1 of producer-1 was rejected, but is committed");
    const auto& errors = script.finish().errors;
    const auto found = std::ranges::find(errors, "commit_transaction", &ErrorSummary::request);
    ASSERT_NE(found, errors.end());
    EXPECT_EQ(found->error, "INVALID_TXN_STATE");
    EXPECT_EQ(found->outcome, "fail");
    EXPECT_EQ(found->applied, 1);
}

// --- The table of errors.

TEST(ErrorAccounts, tell_whether_requests_took_effect) {
    TransactionScript script(Script::usual());
    script.whole(0, 0);
    script.send(1);
    script.batch(2, {1});
    script.give_up(2);  // It never arrived.
    script.send(2);
    script.batch(3, {2});
    script.write(3, 1);
    script.give_up(3);  // It did.
    script.final_read(0, 2, {{0, 0}, {1, 2}});
    const auto& errors = script.finish().errors;
    ASSERT_EQ(errors.size(), 2u);
    EXPECT_EQ(errors[0].outcome + errors[0].error, "infoREQUEST_TIMED_OUT");
    EXPECT_EQ(errors[0].applied, 1);
    EXPECT_EQ(errors[0].not_applied, 1);
    EXPECT_EQ(errors[1].outcome + errors[1].error, "ok");
    EXPECT_EQ(errors[1].applied, 1);
}

/// Record 0 is written, but fails with the error. Then record 1 is acknowledged at its offset.
std::string survival_after_failure(std::string_view error,
                                   sim::Duration waited = sim::Duration::zero()) {
    TransactionScript script;
    script.lead(1, 0, 0);
    script.begin(1);
    script.send(0);
    script.send(1);
    script.set_sequence(1, 0);
    script.set_sequence(2, 1);
    script.batch(1, {0});
    script.batch(2, {1});
    script.write(1, 0);
    script.wait(waited);
    script.give_up(1, model::SendOutcome::kInfo, error);
    script.ack(2, 0);
    script.marker(1, false);
    script.final_read(0, 2, {{0, 0}});
    return script.status(Property::kAckedSurvives);
}

TEST(AcknowledgementsInTransactions, may_be_wrong_only_after_batches_were_renumbered) {
    EXPECT_EQ(survival_after_failure("OUT_OF_ORDER_SEQUENCE_NUMBER"),
              "violated* failed-batch-sequence-reused");
    EXPECT_EQ(survival_after_failure("REQUEST_TIMED_OUT"), "violated*") << "it expired";
    EXPECT_EQ(survival_after_failure("REQUEST_TIMED_OUT", sim::Duration::seconds(30)),
              "violated* failed-batch-sequence-reused");
}

}  // namespace
}  // namespace assize::checkers
