#include <fmt/format.h>

#include "checkers/attribution/transactions.h"
#include "checkers/caveats/catalogue.h"

namespace assize::checkers {

namespace {

void add_if_late(Observation& seen, std::uint32_t transaction, sim::EventId written,
                 std::string_view what) {
    if (transaction == ledger::kNoNumber) return;
    const ledger::Transaction& known = seen.ledger().transactions().all()[transaction];
    if (known.ended == ledger::kNoEvent || written < known.ended) return;
    add_broken_transaction(
        seen, transaction,
        {written,
         fmt::format("with transaction.version={} {} of {} arrived after the end of its "
                     "transaction, and became part of the next one",
                     seen.setup().transaction_version, what, seen.ledger().word(known.id)),
         {{written, "it is written late"}}});
}

void observe_late_write_joins_next_transaction(Observation& seen) {
    if (seen.setup().transaction_version >= 2) return;
    const ledger::Ledger& ledger = seen.ledger();
    for (const ledger::WrittenBatch& batch : ledger.logs().written()) {
        add_if_late(seen, transaction_of(ledger, batch), batch.written, "a batch");
    }
    for (const TransactionRequests::PendingOffset& each :
         seen.trackers().transaction_requests.offsets) {
        std::uint32_t transaction =
            ledger::kNoNumber;  // The last one that had asked for the offset.
        for (const ledger::CommitRequest& request :
             ledger.commits()
                 .find(ledger.find_group(each.group), ledger.find_partition(each.partition))
                 .requests) {
            if (request.transaction == ledger::kNoNumber || request.offset != each.offset ||
                each.event < request.began)
                continue;
            if (ledger.transactions().all()[request.transaction].producer_id == each.producer_id)
                transaction = request.transaction;
        }
        add_if_late(seen, transaction, each.event, "an offset");
    }
}

}  // namespace

const Caveat kLateWriteJoinsNextTransaction{
    .info = {.id = "late-write-joins-next-transaction",
             .kind = CaveatKind::kKafkaBug,
             .evidence = Evidence::kDocumented,
             .summary = "With transaction.version below 2 a delayed write of an aborted "
                        "transaction becomes part of the next one, and is committed with it",
             .reference = "KIP-890; KAFKA-14402",
             .versions = "all with transaction.version below 2",
             .workaround = "transaction.version=2, with clients of 4.0 or later",
             .scenario = "late_write_joins_next_transaction"},
    .explains = kOfBrokenTransactions,
    .observe = observe_late_write_joins_next_transaction};

}  // namespace assize::checkers
