#include "checkers/state/clients/committed_read.h"

#include <algorithm>

#include "checkers/core/run_config.h"

namespace assize::checkers::state {

CommittedRead::CommittedRead(const Sends& sends, const Transactions& transactions,
                             const ReadSpans& read_spans, std::uint32_t partitions,
                             bool is_complete)
    : sends_(sends),
      transactions_(transactions),
      partitions_(partitions),
      is_visible_(transactions.all().size()) {
    for (const ReadSpan& read_span : read_spans.all()) {
        if (read_spans.reader_name(read_span.reader) != kCommittedReader) continue;
        Partition& read = partitions_[read_span.partition];
        if (!read_span.turns.empty()) read.begin = read_span.turns.back().position;
        for (const Delivery& delivery : read_span.deliveries) {
            read.delivered.push_back(delivery.offset);
            const std::uint32_t transaction =
                delivery.send.known() ? sends.at(delivery.send).transaction : kNoNumber;
            if (transaction != kNoNumber) is_visible_[transaction] = true;
        }
        std::ranges::sort(read.delivered);
        if (!is_complete)
            read.end = read.delivered.empty() ? read.begin : read.delivered.back() + 1;
    }
}

TransactionFate CommittedRead::fate_of(SendRef send, std::uint32_t partition, std::int64_t offset,
                                       Presence presence) const {
    using enum TransactionFate;
    const std::uint32_t number = sends_.at(send).transaction;
    if (number == kNoNumber) return kNone;
    const Partition& read = partitions_[partition];
    if (std::ranges::binary_search(read.delivered, offset)) return kCommitted;
    const bool is_gone = offset < read.begin || presence == Presence::kCompacted;
    const bool is_passed = !is_gone && offset < read.end;
    if (is_passed && presence == Presence::kKept) return kAborted;

    const Transaction& transaction = transactions_.all()[number];
    if (transaction.is_reported(Transaction::End::kCommit)) return kCommitted;
    if (transaction.is_reported(Transaction::End::kAbort)) return kAborted;
    if (is_visible_[number]) return kCommitted;
    const bool is_rejected = transaction.outcome == model::TransactionOutcome::kRefused;
    const bool is_abandoned = is_gone && transaction.asked != Transaction::End::kCommit;
    return is_passed || is_rejected || is_abandoned ? kAborted : kOpen;
}

}  // namespace assize::checkers::state
