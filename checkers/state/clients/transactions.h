#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// A transaction as the producer's application sees it.
struct Transaction {
    enum class End : std::uint8_t { kNone, kCommit, kAbort };

    sim::ProcessId producer;
    std::uint32_t id;      // The transactional id, as a number in Names.
    std::uint32_t number;  // The producer's own number for this transaction.
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    sim::EventId began;
    sim::EventId end_began = kNoEvent;
    sim::EventId ended = kNoEvent;
    std::uint32_t error = kNoNumber;  // Kafka's name of the error.
    End asked = End::kNone;
    std::optional<model::TransactionOutcome> outcome = std::nullopt;

    bool is_reported(End end) const {
        return asked == end && outcome == model::TransactionOutcome::kDone;
    }
};

/// An EndTxn request on its way from a producer to a coordinator.
struct EndRequest {
    sim::ProcessId producer;
    std::uint32_t transaction;  // The producer's most recent transaction, or kNoNumber.
    sim::EventId sent;
    sim::EventId received = kNoEvent;
    sim::EventId responded = kNoEvent;  // A broker sends no response on a closed connection.

    /// Returns true if a broker had received the request before `event`, and not yet answered it.
    bool is_in_broker_at(sim::EventId event) const {
        return received != kNoEvent && received < event &&
               (responded == kNoEvent || event < responded);
    }
};

/// The transactions of all producers, and the requests that end them.
class Transactions {
public:
    /// Requires: The arguments must outlive this object.
    Transactions(const sim::Trace& trace, Names& words) : trace_(trace), words_(words) {}

    void on(const model::TransactionBegan& payload, const sim::Event& event);
    void on(const model::TransactionEndBegan& payload, const sim::Event& event);
    void on(const model::TransactionEnded& payload, const sim::Event& event);
    void on(const model::MessageSent& payload, const sim::Event& event);
    void on(const model::MessageReceived& payload, const sim::Event& event);

    /// Returns all transactions in the order in which they started.
    const std::vector<Transaction>& all() const { return all_; }
    /// Returns the index in all() of the transaction `number` of the process that emitted `event`.
    /// Returns kNoNumber if the transaction is unknown.
    std::uint32_t find(const sim::Event& event, std::int64_t number) const;
    std::string_view producer_name(const Transaction& transaction) const {
        return trace_.name(transaction.producer);
    }
    /// Returns the requests in the order in which they were sent.
    const std::vector<EndRequest>& end_requests() const { return requests_; }

private:
    using Session = std::pair<sim::ProcessId, std::uint32_t>;  // A process, and its incarnation.

    Transaction* slot(const sim::Event& event, std::int64_t number);

    const sim::Trace& trace_;
    Names& words_;
    std::vector<Transaction> all_;
    /// Maps each session's transaction numbers to indexes in `all_`. Numbers restart at 1 when a
    /// process creates a new producer, so each number refers to its latest transaction.
    std::map<Session, std::vector<std::uint32_t>> of_session_;
    std::vector<EndRequest> requests_;
    /// The index in `requests_` of each request that has not been answered.
    std::map<sim::MessageId, std::uint32_t> under_way_;
};

}  // namespace assize::checkers::state
