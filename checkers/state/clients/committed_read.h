#pragma once

#include <cstdint>
#include <vector>

#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/read_spans.h"
#include "checkers/state/clients/sends.h"
#include "checkers/state/clients/transactions.h"

namespace assize::checkers::state {

/// The outcomes of transactions as clients show them, for runs without facts of brokers.
///
/// A record is committed if the final read with read_committed got it, and aborted if that passed
/// it. If it was deleted, or lies behind an open transaction, the other records of its transaction
/// and the answer to its producer decide.
class CommittedRead {
public:
    /// `is_complete`: the reader came to the end of all partitions.
    /// Requires: the arguments outlive this object, and see no more facts.
    CommittedRead(const Sends& sends, const Transactions& transactions, const ReadSpans& read_spans,
                  std::uint32_t partitions, bool is_complete);

    /// Returns the first offset that the reader did not pass, or the largest number.
    std::int64_t stable_end(std::uint32_t partition) const { return partitions_[partition].end; }
    /// `is_kept`: the record is still in the log, and compaction cannot remove it.
    TransactionFate fate_of(SendRef send, std::uint32_t partition, std::int64_t offset,
                            bool is_kept) const;

private:
    struct Partition {
        std::int64_t begin = 0;
        std::int64_t end = INT64_MAX;
        std::vector<std::int64_t> delivered = {};  // Sorted offsets.
    };

    const Sends& sends_;
    const Transactions& transactions_;
    std::vector<Partition> partitions_;
    std::vector<bool> is_visible_;  // By transaction: the reader got one of its records.
};

}  // namespace assize::checkers::state
