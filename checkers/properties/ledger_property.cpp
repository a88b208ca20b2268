#include "checkers/properties/ledger_property.h"

#include "checkers/properties/at_least_once.h"
#include "checkers/properties/at_most_once.h"
#include "checkers/properties/atomicity.h"
#include "checkers/properties/exactly_once.h"
#include "checkers/properties/no_phantom.h"
#include "checkers/properties/no_skip.h"
#include "checkers/properties/offset_stable.h"
#include "checkers/properties/partition_order.h"
#include "checkers/properties/producer_order.h"
#include "checkers/properties/read_committed.h"

namespace assize::checkers {

using ledger::Ledger;
using ledger::SendRef;

std::vector<std::unique_ptr<PropertyChecker>> ledger_properties(const Ledger& ledger,
                                                                const GroupDelivery& groups) {
    std::vector<std::unique_ptr<PropertyChecker>> all;
    all.push_back(std::make_unique<AtLeastOnce>(ledger, groups));
    all.push_back(std::make_unique<AtMostOnce>(ledger, groups));
    all.push_back(std::make_unique<ExactlyOnce>(ledger, groups));
    all.push_back(std::make_unique<Atomicity>(ledger));
    all.push_back(std::make_unique<ReadCommitted>(ledger));
    all.push_back(std::make_unique<NoPhantom>(ledger));
    all.push_back(std::make_unique<NoSkip>(ledger));
    all.push_back(std::make_unique<OffsetStable>(ledger));
    all.push_back(std::make_unique<PartitionOrder>(ledger));
    all.push_back(std::make_unique<ProducerOrder>(ledger));
    return all;
}

bool saw_records(const Ledger& ledger) {
    return !ledger.logs().written().empty() || ledger.readings().delivered() > 0;
}

PropertyVerdict calm_verdict(std::string_view property, const Contract& contract, bool tested) {
    Clause clause = contract.of(property);
    return {.name = std::string(property),
            .promise = clause.promise,
            .reason = std::move(clause.reason),
            .status = tested ? Status::kHeld : Status::kVacuous};
}

bool reads_committed(const Contract& contract, const Ledger& ledger,
                     const ledger::Reading& reading) {
    const ConsumerSetup* consumer =
        contract.setup().consumer(ledger.readings().reader_name(reading.reader));
    return consumer && consumer->reads_committed;
}

Clause clause_for(const Contract& contract, std::string_view property, const Ledger& ledger,
                  SendRef send) {
    const std::string& name = ledger.sends().producer_name(send.producer);
    const ProducerSetup* producer = contract.setup().producer(name);
    return producer ? contract.of(property, *producer) : contract.of(property);
}

Clause clause_for_place(const Contract& contract, std::string_view property, const Ledger& ledger,
                        SendRef send, const ledger::Place& place) {
    auto excuse = contract.excuse_for_loss(ledger.partition_name(place.partition), place.offset,
                                           epoch_of(ledger, place.written));
    if (excuse) return {.promise = Promise::kNone, .reason = std::move(*excuse)};
    return clause_for(contract, property, ledger, send);
}

Clause clause_for_offset(const Contract& contract, std::string_view property, const Ledger& ledger,
                         std::uint32_t partition, std::int64_t offset,
                         std::optional<std::int32_t> leader_epoch) {
    auto excuse = contract.excuse_for_loss(ledger.partition_name(partition), offset, leader_epoch);
    if (excuse) return {.promise = Promise::kNone, .reason = std::move(*excuse)};
    return contract.of(property);
}

namespace {

/// Returns true if another producer had the same id and epoch. Each counts its transactions from 1.
bool has_epoch_of_earlier_producer(const Ledger& ledger, std::uint32_t transaction) {
    const auto& all = ledger.transactions().all();
    const ledger::Transaction& own = all[transaction];
    return std::any_of(all.begin(), all.begin() + transaction,
                       [&](const ledger::Transaction& each) {
                           return each.producer_id == own.producer_id &&
                                  each.producer_epoch == own.producer_epoch &&
                                  (each.producer != own.producer || each.number >= own.number);
                       });
}

/// Returns true if a record was written at the offset that was reported for another send.
bool is_at_offset_of(const Ledger& ledger, SendRef ref, const ledger::Send& other) {
    return std::ranges::any_of(ledger.account().places_of(ref), [&](const ledger::Place& at) {
        return at.partition == other.partition && at.offset == other.offset;
    });
}

/// Returns true if a send got the offset of one that failed in an earlier transaction of the same
/// producer epoch, which happens only during a commit. A producer asks for no new epoch then, but
/// uses the sequence numbers again. Source: Kafka, TransactionManager.maybeTransitionToErrorState
/// and handleFailedBatch.
bool has_numbers_of_failed_commit(const Ledger& ledger, SendRef ref) {
    const auto& sends = ledger.sends().of(ref.producer);
    const auto& transactions = ledger.transactions().all();
    const ledger::Send& send = sends[ref.number];
    const ledger::Transaction& own = transactions[send.transaction];
    for (std::uint32_t i = 0; i < ref.number; ++i) {
        const ledger::Send& before = sends[i];
        // A send behind the failed one may itself have been acknowledged at a wrong offset.
        const bool is_sound = before.error == ledger::kNoNumber && before.offset == send.offset;
        if (is_sound || before.transaction == ledger::kNoNumber) continue;
        const ledger::Transaction& failed = transactions[before.transaction];
        const bool is_same_epoch =
            failed.producer_id == own.producer_id && failed.producer_epoch == own.producer_epoch;
        if (!is_same_epoch || before.transaction == send.transaction) continue;
        if (is_at_offset_of(ledger, {ref.producer, i}, send)) return true;
    }
    return false;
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

/// Returns true if a failure in the transaction and partition of a send gave it lower sequence
/// numbers, and a send that has failed there was written. These need not be the same one.
bool follows_failed_batches(const Contract& contract, const Ledger& ledger, SendRef ref) {
    const auto& sends = ledger.sends().of(ref.producer);
    const ledger::Send& send = sends[ref.number];
    if (send.transaction == ledger::kNoNumber) return false;
    bool is_renumbered = false, is_written = false;
    for (std::uint32_t i = ref.number; i-- > 0 && sends[i].transaction == send.transaction;) {
        const ledger::Send& before = sends[i];
        const bool has_failed = before.partition == send.partition &&
                                before.error != ledger::kNoNumber && before.ended < send.ended;
        if (!has_failed) continue;
        is_renumbered = is_renumbered || !has_expired(contract, ledger, {ref.producer, i});
        is_written = is_written || !ledger.account().places_of({ref.producer, i}).empty();
    }
    return is_renumbered && is_written;
}

/// Returns why a send may have been taken for a duplicate of an earlier one.
std::optional<std::string> excuse_for_taken_numbers(const Contract& contract, const Ledger& ledger,
                                                    SendRef ref) {
    const ledger::Send& send = ledger.sends().at(ref);
    const ProducerSetup* producer =
        contract.setup().producer(ledger.sends().producer_name(ref.producer));
    if (auto loss = contract.excuse_by_lost_metadata(send.ended);
        loss && producer && producer->enable_idempotence) {
        return "its producer may have got the id of another one, since " + *loss;
    }
    if (send.transaction == ledger::kNoNumber) return std::nullopt;
    if (contract.setup().transaction_version < 2 && has_numbers_of_failed_commit(ledger, ref)) {
        return "it got the sequence numbers of a batch that was written, but had failed during an "
               "earlier commit: with transaction.version below 2 the epoch stays";
    }
    if (!has_epoch_of_earlier_producer(ledger, send.transaction)) return std::nullopt;
    const auto loss = contract.excuse_for_topic("__transaction_state");
    if (!loss) return std::nullopt;
    return "its producer got the epoch of an earlier one, since " + *loss;
}

}  // namespace

Clause unless_renumbered(Clause clause, const Contract& contract, const Ledger& ledger,
                         SendRef ref) {
    if (clause.promise == Promise::kNone || !ref.known()) return clause;
    const auto is_written = [](const ledger::Place& at) { return at.written != ledger::kNoNumber; };
    if (std::ranges::none_of(ledger.account().places_of(ref), is_written)) {
        if (auto why = excuse_for_taken_numbers(contract, ledger, ref)) {
            return {.promise = Promise::kNone, .reason = std::move(*why)};
        }
    }
    if (!follows_failed_batches(contract, ledger, ref)) return clause;
    return {.promise = Promise::kNone,
            .reason =
                "an earlier batch of its transaction had failed, and it took over its sequence "
                "numbers: the transaction cannot be committed"};
}

std::optional<std::int32_t> epoch_of(const Ledger& ledger, std::uint32_t written) {
    if (written == ledger::kNoNumber) return std::nullopt;
    return ledger.logs().written()[written].leader_epoch;
}

void count_risks(PropertyVerdict& verdict, const Ledger& ledger) {
    std::int64_t sends = 0;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        sends += static_cast<std::int64_t>(ledger.sends().of(producer).size());
    }
    std::int64_t retried = 0;
    std::int64_t lost = 0;
    for (const ledger::SentBatch& batch : ledger.sends().batches()) {
        if (batch.retried == ledger::kNoEvent) continue;
        retried += 1;
        // The connection was closed, or the request timed out: the batch may have been written.
        const std::string& error = ledger.word(batch.retry_error);
        if (error == "NETWORK_EXCEPTION" || error == "REQUEST_TIMED_OUT") lost += 1;
    }
    std::int64_t elections = 0;
    for (const auto& partition : ledger.logs().partitions()) {
        // The first leader replaced no other.
        const auto count = static_cast<std::int64_t>(partition.elections.size());
        elections += count > 0 ? count - 1 : 0;
    }
    verdict.exposure["sends"] = sends;
    verdict.exposure["batches_retried"] = retried;
    verdict.exposure["answers_lost"] = lost;
    verdict.exposure["elections"] = elections;
}

}  // namespace assize::checkers
