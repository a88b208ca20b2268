#include "checkers/caveats/reused_sequences.h"

#include <optional>
#include <string>
#include <utility>

namespace assize::checkers {
namespace {

using ledger::kNoNumber;
using ledger::Ledger;
using ledger::SendRef;

/// Returns a send of the batch for whose duplicate a send was taken: one with the same numbers, at
/// the offset that was reported.
std::optional<SendRef> find_original(const Ledger& ledger, const ledger::Send& send) {
    if (send.batch == kNoNumber) return std::nullopt;
    const auto& batches = ledger.sends().batches();
    const ledger::SentBatch& own = batches[send.batch];
    if (own.producer_id < 0) return std::nullopt;
    std::optional<SendRef> original;
    for (const ledger::WrittenBatch& written : ledger.logs().written()) {
        const bool is_there = written.base <= send.offset && send.offset < written.end();
        const bool has_numbers = written.producer_id == own.producer_id &&
                                 written.producer_epoch == own.producer_epoch &&
                                 written.base_sequence == own.base_sequence;
        if (!is_there || !has_numbers || written.sent == kNoNumber) continue;
        const ledger::SentBatch& other = batches[written.sent];
        if (other.partition != own.partition || other.first_run == own.first_run) continue;
        ledger.sends().for_each_send_in(other, [&](std::uint32_t, std::uint32_t number) {
            original = SendRef{other.producer, number};
        });
    }
    return original;
}

/// Returns true if a send failed by delivery.timeout.ms, and not because its last request timed
/// out. Only then do later batches keep their sequence numbers. Source: Kafka, Sender.failBatch.
bool has_expired(const Contract& contract, const Ledger& ledger, SendRef ref) {
    const ledger::Send& send = ledger.sends().at(ref);
    if (ledger.word(send.error) != "REQUEST_TIMED_OUT") return false;
    const ProducerSetup* producer =
        contract.setup().producer(ledger.sends().producer_name(ref.producer));
    return !producer || send.batch == ledger::kNoNumber ||
           ledger.sends().batches()[send.batch].waited < producer->request_timeout;
}

/// The earlier sends that count: those of the same transaction, or of the same producer epoch.
enum class Within : std::uint8_t { kTransaction, kEpoch };

/// The sends that failed before a send, in its partition.
struct EarlierFailures {
    bool has_renumbered = false;  // One of them gave the send lower sequence numbers.
    bool was_written = false;     // One of them is in a log. It need not be the same one.
};

EarlierFailures failures_before(const Contract& contract, const Ledger& ledger, SendRef ref,
                                Within within) {
    const auto& sends = ledger.sends().of(ref.producer);
    const auto& transactions = ledger.transactions().all();
    const ledger::Send& send = sends[ref.number];
    if (send.transaction == kNoNumber) return {};
    const ledger::Transaction& own = transactions[send.transaction];
    const auto counts = [&](std::uint32_t transaction) {
        if (transaction == send.transaction) return true;
        return within == Within::kEpoch && transaction != kNoNumber &&
               transactions[transaction].producer_id == own.producer_id &&
               transactions[transaction].producer_epoch == own.producer_epoch;
    };
    EarlierFailures found;
    for (std::uint32_t i = 0; i < ref.number; ++i) {
        const ledger::Send& before = sends[i];
        const bool has_failed = before.partition == send.partition && before.error != kNoNumber &&
                                before.ended < send.ended;
        if (!has_failed || !counts(before.transaction)) continue;
        // Otherwise the producer asks for a new epoch before its next transaction.
        const sim::EventId ending = transactions[before.transaction].end_began;
        const bool keeps_epoch = before.transaction == send.transaction ||
                                 (ending != ledger::kNoEvent && ending < before.ended);
        if (keeps_epoch && !has_expired(contract, ledger, {ref.producer, i}))
            found.has_renumbered = true;
        if (!ledger.record_index().locations_of({ref.producer, i}).empty())
            found.was_written = true;
    }
    return found;
}

/// An application creates a new producer after a fatal error. Each counts its transactions from 1.
bool are_of_two_producers(const Ledger& ledger, SendRef earlier, SendRef later) {
    const ledger::Send& one = ledger.sends().at(earlier);
    const ledger::Send& other = ledger.sends().at(later);
    if (earlier.producer != later.producer || one.incarnation != other.incarnation) return true;
    if (one.transaction == kNoNumber || other.transaction == kNoNumber) return false;
    const auto& all = ledger.transactions().all();
    for (std::uint32_t i = one.transaction + 1; i <= other.transaction; ++i) {
        if (all[i].producer == all[one.transaction].producer &&
            all[i].number <= all[one.transaction].number)
            return true;
    }
    return false;
}

/// Returns why a send may have got the numbers of the batch of `original`.
std::optional<std::string> excuse_for_numbers_of(SendRef original, const Contract& contract,
                                                 const Ledger& ledger, SendRef ref) {
    const ledger::Send& send = ledger.sends().at(ref);
    // A producer asks for no new epoch after a failure during a commit.
    // Source: Kafka, TransactionManager.maybeTransitionToErrorState.
    if (contract.setup().transaction_version < 2 && original.producer == ref.producer &&
        failures_before(contract, ledger, ref, Within::kEpoch).has_renumbered) {
        return "it got the sequence numbers of a written batch, since one had failed during an "
               "earlier commit: with transaction.version below 2 the epoch stays";
    }
    if (!are_of_two_producers(ledger, original, ref)) return std::nullopt;
    if (const auto loss = contract.excuse_by_lost_metadata(send.ended)) {
        return "its producer got the id of another one, since " + *loss;
    }
    if (send.transaction == kNoNumber) return std::nullopt;
    const auto loss = contract.excuse_for_topic("__transaction_state");
    if (!loss) return std::nullopt;
    return "its producer got the epoch of an earlier one, since " + *loss;
}

}  // namespace

Guarantee unless_renumbered(Guarantee guarantee, const Contract& contract, const Ledger& ledger,
                            SendRef send) {
    if (guarantee.promise == Promise::kNone || !send.known()) return guarantee;
    const auto original = find_original(ledger, ledger.sends().at(send));
    const EarlierFailures failures = failures_before(contract, ledger, send, Within::kTransaction);
    if (failures.has_renumbered && (failures.was_written || original)) {
        return {.promise = Promise::kNone,
                .reason =
                    "an earlier batch of its transaction had failed, and it got the sequence "
                    "numbers of a written one: the transaction cannot be committed"};
    }
    auto why = original ? excuse_for_numbers_of(*original, contract, ledger, send) : std::nullopt;
    if (!why) return guarantee;
    return {.promise = Promise::kNone, .reason = std::move(*why)};
}

}  // namespace assize::checkers
