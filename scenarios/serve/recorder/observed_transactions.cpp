#include "scenarios/serve/recorder/observed_transactions.h"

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
