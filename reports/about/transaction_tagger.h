#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reports/about/tags.h"
#include "reports/trace/event_log.h"

namespace assize::reports {

/// Tags the events of transactions, and links each transaction to its records and its markers.
///   transaction:ledger      all transactions of the transactional id "ledger"
///   transaction:worker-1/9  transaction 9 of the process worker-1. A producer counts from 1 again
///                           after a restart, so its second start has transaction:worker-1:2/9.
///   outcome:worker-1/9      its decision and its first markers. Its records lead here.
class TransactionTagger {
public:
    /// Both arguments must outlive this object. take() appends to `tags`.
    TransactionTagger(TagNames& names, std::vector<EventTag>& tags) : names_(names), tags_(tags) {}

    /// Must be called for all events in order, after RecordTagger has tagged the event.
    void take(const EventLog& log, std::size_t index);

private:
    struct Transaction {
        EventTag whole;
        EventTag outcome;
    };
    struct OfId {
        std::uint32_t name;
        std::optional<Transaction> begun = {};    // The last one that a producer has started.
        std::optional<Transaction> opened = {};   // The last one that the coordinator has opened.
        std::optional<Transaction> decided = {};  // The last one that the coordinator has decided.
    };

    void on_producer(const EventLog& log, std::size_t index, std::int64_t number);
    void on_state(const EventLog& log, std::size_t index, OfId& id);
    OfId* id_of(const EventLog& log, std::size_t index);

    TagNames& names_;
    std::vector<EventTag>& tags_;
    std::map<std::string, OfId, std::less<>> ids_;
    std::map<std::int64_t, OfId*> by_producer_id_;
    TagSet markers_;  // The markers that a transaction leads to.
};

}  // namespace assize::reports
