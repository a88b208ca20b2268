#pragma once

#include <cstdint>
#include <vector>

#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/read_spans.h"
#include "checkers/state/clients/sends.h"
#include "checkers/state/clients/transactions.h"

namespace assize::checkers::state {

/// Infers the outcomes of transactions from what clients saw, for runs without broker events.
///
/// A record is committed if the final read with read_committed returned it. A record is aborted if
/// that read skipped it. The read cannot show the outcome of a record that was deleted or that
/// follows an open transaction. In this case, the outcome is inferred from the response to the
/// producer and from the other records of the transaction.
class CommittedRead {
public:
    /// `is_complete` is true if the reader reached the end of all partitions.
    /// Requires: The arguments must outlive this object and must not receive more events.
    CommittedRead(const Sends& sends, const Transactions& transactions, const ReadSpans& read_spans,
                  std::uint32_t partitions, bool is_complete);

    /// Returns the offset at which the reader stopped, or INT64_MAX if it read the whole partition.
    std::int64_t stable_end(std::uint32_t partition) const { return partitions_[partition].end; }

    /// What the final read with read_uncommitted shows about a record.
    enum class Presence : std::uint8_t {
        kKept,       // The record is in the log, and compaction cannot remove it.
        kCompacted,  // The record is missing where compaction may have removed it.
        kUncertain,
    };
    /// Returns the outcome of a record's transaction.
    TransactionFate fate_of(SendRef send, std::uint32_t partition, std::int64_t offset,
                            Presence presence) const;

private:
    struct Partition {
        std::int64_t begin = 0;
        std::int64_t end = INT64_MAX;
        std::vector<std::int64_t> delivered = {};  // Sorted offsets.
    };

    const Sends& sends_;
    const Transactions& transactions_;
    std::vector<Partition> partitions_;
    /// For each transaction, true if the reader received one of its records.
    std::vector<bool> is_visible_;
};

}  // namespace assize::checkers::state
