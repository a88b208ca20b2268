#include "scenarios/tools/serve/recorder/observed_transactions.h"

#include <algorithm>

#include "model/facts/transaction_client.h"
#include "sim/simulation.h"

namespace assize::scenarios::serve {

template <class Fact>
void ObservedTransactions::emit(const Fact& fact, std::int64_t epoch) const {
    const sim::NameId name = incarnation_.process().simulation().trace().intern(id_);
    incarnation_.emit(fact, {.changed = sim::Changed::kYes,
                             .subjects = {{"transaction", name, epoch, epoch + 1}}});
}

std::int64_t ObservedTransactions::join(const model::wire::ProducerStamp& stamp) {
    const std::int64_t epoch = stamp.epoch.value();
    const auto found = open_.find(epoch);
    if (found != open_.end() && !found->second.is_ending) return found->second.number;
    open_.insert_or_assign(epoch, Open{++count_});
    emit(model::TransactionBegan{.transactional_id = id_,
                                 .transaction = count_,
                                 .producer_id = stamp.id.value(),
                                 .producer_epoch = epoch},
         epoch);
    return count_;
}

/// Returns null if no transaction is open in the epoch of the batch.
ObservedTransactions::Open* ObservedTransactions::transaction_of(const ObservedBatch& batch) {
    const auto found = batch.epoch ? open_.find(batch.epoch->value()) : open_.end();
    return found == open_.end() ? nullptr : &found->second;
}

void ObservedTransactions::on_attempt(const ObservedBatch& batch) {
    Open* open = transaction_of(batch);
    if (!open) return;
    if (!open->has_acknowledged) open->in_flight.push_back(&batch);
    for (std::size_t i = 0; i < batch.sends.size() && !open->abandoned.empty(); ++i)
        open->abandoned.erase(batch.sends[i]);
}

void ObservedTransactions::on_acknowledged(const ObservedBatch& batch) {
    if (Open* open = transaction_of(batch)) open->has_acknowledged = true;
}

void ObservedTransactions::on_failed(const ObservedBatch& batch) {
    Open* open = transaction_of(batch);
    if (!open || open->has_acknowledged) return;
    const auto attempt = std::ranges::find(open->in_flight, &batch);
    if (attempt == open->in_flight.end()) return;
    open->in_flight.erase(attempt);
    open->failed.push_back(&batch);
    if (!open->in_flight.empty()) return;
    for (const ObservedBatch* each : std::exchange(open->failed, {})) {
        for (std::size_t i = 0; i < each->sends.size(); ++i) open->abandoned[each->sends[i]] = each;
    }
}

std::map<std::int64_t, const ObservedBatch*> ObservedTransactions::take_abandoned(
    std::int64_t epoch) {
    const auto found = open_.find(epoch);
    if (found == open_.end()) return {};
    return std::exchange(found->second.abandoned, {});
}

std::optional<ObservedTransactions::Ending> ObservedTransactions::begin_to_end(Ending ending) {
    const auto found = open_.find(ending.epoch);
    if (found == open_.end()) return std::nullopt;
    found->second.is_ending = true;
    ending.transaction = found->second.number;
    emit(
        model::TransactionEndBegan{
            .transactional_id = id_, .transaction = ending.transaction, .commit = ending.commits},
        ending.epoch);
    return ending;
}

void ObservedTransactions::on_ended(const Ending& ending) {
    const auto found = open_.find(ending.epoch);
    if (found == open_.end() || found->second.number != ending.transaction) return;
    open_.erase(found);
    emit(model::TransactionEnded{.transactional_id = id_,
                                 .transaction = ending.transaction,
                                 .commit = ending.commits,
                                 .outcome = model::TransactionOutcome::kDone,
                                 .error = {}},
         ending.epoch);
}

}  // namespace assize::scenarios::serve
