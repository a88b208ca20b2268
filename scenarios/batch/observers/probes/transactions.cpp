#include <algorithm>

#include "model/facts.h"
#include "scenarios/batch/observers/probes/rule.h"

namespace assize::scenarios::probes {

namespace {

/// Returns true if any transaction that the new coordinator has loaded was in this state.
bool has_transaction_in(ProbeState::Transaction::State state, const sim::Event& event,
                        const ProbeState& probe_state) {
    return std::ranges::any_of(event.about.subjects, [&](const sim::Subject& subject) {
        return subject.kind == "transaction" &&
               probe_state.transactions.at(subject.name).state == state;
    });
}

constexpr Rule kTransactionRules[]{
    rule<model::TransactionStateChanged>(
        "transactions.timed-out", "a coordinator aborted a transaction that timed out",
        [](const auto& fact) { return fact.reason == model::kTransactionTimeoutReason; }),
    rule<model::TransactionCoordinatorLoaded>(
        "transactions.coordinator-moved-while-open", "the coordinator of an open transaction moved",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return has_transaction_in(ProbeState::Transaction::State::kOngoing, event, probe_state);
        }),
    rule<model::TransactionCoordinatorLoaded>(
        "transactions.coordinator-moved-during-end",
        "the coordinator of a transaction moved between its decision and its last marker",
        [](const auto&, const sim::Event& event, const ProbeState& probe_state) {
            return has_transaction_in(ProbeState::Transaction::State::kDecided, event, probe_state);
        }),
    rule<model::TransactionStateChanged>(
        "transactions.producer-id-replaced",
        "a transactional id got a new producer id: its epochs were used up, or its state was lost",
        [](const auto& fact, const sim::Event& event, const ProbeState& probe_state) {
            const auto name = subject_of(event, "transaction");
            const std::int64_t before = name ? probe_state.transactions.at(*name).producer_id : -1;
            return before >= 0 && before != fact.producer_id;
        }),
    rule<model::TransactionVerified>(
        "transactions.verification-failed",
        "a leader refused records, because its partition was not in the transaction (KIP-890)",
        [](const auto& fact) { return !fact.error.empty(); }),
    rule<model::PendingOffsetsDecided>("transactions.offsets-aborted",
                                       "the offsets of a group were aborted with a transaction",
                                       [](const auto& fact) { return !fact.commit; }),
    rule<model::TransactionEnded>(
        "transactions.end-unknown",
        "a producer did not learn whether its transaction was committed",
        [](const auto& fact) { return fact.outcome == model::TransactionOutcome::kUnknown; }),
    rule<model::ProducerFailed>(
        "transactions.producer-fenced",
        "a producer was fenced by a newer one with the same transactional id",
        [](const auto& fact) {
            return fact.error == "PRODUCER_FENCED" || fact.error == "INVALID_PRODUCER_EPOCH";
        }),
};

}  // namespace

std::span<const Rule> transaction_rules() {
    return kTransactionRules;
}

}  // namespace assize::scenarios::probes
