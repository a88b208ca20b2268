#include "checkers/caveats/matching/transactions.h"

#include <utility>
#include <vector>

#include "checkers/caveats/matching/stalls.h"

namespace assize::checkers {

void add_broken_transaction(Observation& seen, std::uint32_t transaction, const Cause& cause) {
    if (transaction == state::kNoNumber) return;
    const state::Transactions& transactions = seen.ledger().transactions();
    seen.add(kOfBrokenTransactions, scope_of_transaction(seen.ledger(), transaction), cause);
    if (!seen.wants({Anomaly::kWrongResult})) return;
    // If the producer is a pipeline worker, its later results can be wrong too. The worker
    // continues from a state that includes uncommitted results or is missing committed results.
    const ConsumerSetup* worker =
        seen.setup().consumer(transactions.producer_name(transactions.all()[transaction]));
    if (worker && worker->membership)
        seen.add({Anomaly::kWrongResult}, {.group = worker->membership->group}, cause);
}

void add_broken_transactions(Observation& seen, const std::string& transactional_id,
                             sim::EventId from, sim::EventId to, const Cause& cause) {
    if (!seen.wants(kOfBrokenTransactions)) return;
    const std::vector<state::Transaction>& all = seen.ledger().transactions().all();
    std::vector<std::uint32_t> touched;
    for (std::uint32_t i = 0; i < all.size(); ++i) {
        if (seen.ledger().word(all[i].id) != transactional_id) continue;
        if (all[i].began < from) touched.clear();
        touched.push_back(i);
        if (all[i].began > to) break;
    }
    for (const std::uint32_t each : touched) add_broken_transaction(seen, each, cause);
}

void add_skipped_marker(Observation& seen, const SkippedMarker& marker, std::string why) {
    const Cause cause{marker.due, std::move(why)};
    const std::string& id = marker.transactional_id;
    seen.add(kTransactionInvariants, {.partition = marker.partition, .transactional_id = id},
             cause);
    add_broken_transactions(seen, id, marker.decided, marker.decided, cause);
    add_stuck_transaction(seen, id, cause);
}

std::uint32_t transaction_of(const state::Ledger& ledger, const state::WrittenBatch& batch) {
    std::uint32_t transaction = state::kNoNumber;
    if (batch.sent == state::kNoNumber) return transaction;
    const state::SentBatch& sent = ledger.sends().batches()[batch.sent];
    ledger.sends().for_each_send_in(sent, [&](std::uint32_t, std::uint32_t number) {
        transaction = ledger.sends().at({sent.producer, number}).transaction;
    });
    return transaction;
}

}  // namespace assize::checkers
