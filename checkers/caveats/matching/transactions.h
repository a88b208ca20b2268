#pragma once

#include <cstdint>
#include <string>

#include "checkers/caveats/matching/observation.h"

namespace assize::checkers {

// The consequences of transactions that were not ended as their producers asked.

inline constexpr Anomalies kOfBrokenTransactions =
    kDirtyReads | kProcessing | Anomalies{Anomaly::kTornTransaction, Anomaly::kWrongResult};

/// A transaction may take effect in part, which its readers and its pipeline see. `transaction` is
/// an index in the ledger, or kNoNumber.
void add_broken_transaction(Observation& seen, std::uint32_t transaction, const Cause& cause);
/// The same for the transactions of an id from the one in progress at the event `from` up to the
/// first one that began after `to`.
void add_broken_transactions(Observation& seen, const std::string& transactional_id,
                             sim::EventId from, sim::EventId to, const Cause& cause);
/// Returns the transaction of the records of a batch, or kNoNumber.
std::uint32_t transaction_of(const state::Ledger& ledger, const state::WrittenBatch& batch);

}  // namespace assize::checkers
