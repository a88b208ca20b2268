#include "checkers/explain/causes/transaction_causes.h"

#include <fmt/format.h>

#include <utility>

namespace assize::checkers {

void TransactionCauses::on_event(const EventOf<model::TransactionStateChanged>& event) {
    const auto& decision = *event.as<model::TransactionStateChanged>();
    if (decision.from != "Ongoing" || decision.reason != model::kEndedByProducerReason) return;
    // Identify the transaction by its producer id and epoch. With transaction version 2, the
    // decision to commit or abort increments the epoch (KIP-890), so subtract 1. This does not work
    // with older versions, in which several transactions share one epoch.
    const std::pair owner(decision.producer_id, decision.producer_epoch - 1);
    const auto& transactions = ledger_.transactions().all();
    const auto& requests = ledger_.transactions().end_requests();
    const state::EndRequest* late = nullptr;
    for (auto each = requests.rbegin(); each != requests.rend(); ++each) {
        if (each->received == state::kNoEvent || each->transaction == state::kNoNumber) continue;
        const state::Transaction& meant = transactions[each->transaction];
        if (ledger_.word(meant.id) != decision.transactional_id) continue;
        if (std::pair(meant.producer_id, meant.producer_epoch) >= owner) return;
        if (!late || each->received > late->received) late = &*each;
    }
    if (!late) return;
    const std::int64_t epoch = transactions[late->transaction].producer_epoch;
    causes_.push_back(
        {.steps = {{late->sent, fmt::format("the EndTxn of producer epoch {}", epoch)},
                   {event.id, fmt::format("accepted in epoch {}", owner.second)}}});
}

}  // namespace assize::checkers
