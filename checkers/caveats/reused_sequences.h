#pragma once

#include "checkers/contract/contract.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns the guarantee, unless the acknowledgement of the send may be that of another batch with
/// the same producer id, epoch and sequence number. Kafka uses these twice in two cases:
/// - After a final error a transactional producer gives the numbers of that batch to the next ones,
///   even if an earlier attempt was written, or a log without that producer took the next ones.
/// - A producer gets the id or the epoch of another one, if the record of that was lost.
///
/// Source: Kafka, TxnPartitionEntry.adjustSequencesDueToFailedBatch;
/// docs/kafka/rules.md#promises-after-faults.
Guarantee unless_renumbered(Guarantee guarantee, const Contract& contract,
                            const ledger::Ledger& ledger, ledger::SendRef send);

}  // namespace assize::checkers
