#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/state/clients/entries.h"
#include "checkers/state/clients/names.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers::state {

/// A transaction as the user of its producer knows it.
struct Transaction {
    enum class End : std::uint8_t { kNone, kCommit, kAbort };

    sim::ProcessId producer;
    std::uint32_t id;      // Its transactional id.
    std::uint32_t number;  // Which of the producer's.
    std::int64_t producer_id;
    std::int64_t producer_epoch;
    sim::EventId began;
    sim::EventId end_began = kNoEvent;
    sim::EventId ended = kNoEvent;
    std::uint32_t error = kNoNumber;  // Kafka's name of the error.
    End asked = End::kNone;
    std::optional<model::TransactionOutcome> outcome = std::nullopt;

    bool is_told(End end) const {
        return asked == end && outcome == model::TransactionOutcome::kDone;
    }
};

/// An EndTxn request on its way from a producer to a coordinator.
struct EndRequest {
    sim::ProcessId producer;
    std::uint32_t transaction;  // The last one that the producer had begun, or kNoNumber.
    sim::EventId sent;
    sim::EventId received = kNoEvent;
};

/// The transactions of all producers, and the requests that end them.
class Transactions {
public:
    /// Requires: all outlive this.
    Transactions(const sim::Trace& trace, Names& words) : trace_(trace), words_(words) {}

    void on(const model::TransactionBegan& fact, const sim::Event& event);
    void on(const model::TransactionEndBegan& fact, const sim::Event& event);
    void on(const model::TransactionEnded& fact, const sim::Event& event);
    void on(const model::MessageSent& fact, const sim::Event& event);
    void on(const model::MessageReceived& fact, const sim::Event& event);

    /// In the order in which they began.
    const std::vector<Transaction>& all() const { return all_; }
    /// Returns the transaction that the emitter of an event calls by this number, or kNoNumber.
    std::uint32_t find(const sim::Event& event, std::int64_t number) const;
    std::string_view producer_name(const Transaction& transaction) const {
        return trace_.name(transaction.producer);
    }
    /// Returns the requests in the order in which they were sent.
    const std::vector<EndRequest>& end_requests() const { return requests_; }
    /// Returns the last request of a producer to end a transaction that had arrived before an
    /// event. Null if there is none.
    const EndRequest* end_request_before(sim::ProcessId producer, sim::EventId event) const;

private:
    using Session = std::pair<sim::ProcessId, std::uint32_t>;  // A process, and its incarnation.

    Transaction* slot(const sim::Event& event, std::int64_t number);

    const sim::Trace& trace_;
    Names& words_;
    std::vector<Transaction> all_;
    /// The latest transactions by number: a process with a new producer counts from 1 again.
    std::map<Session, std::vector<std::uint32_t>> of_session_;
    std::vector<EndRequest> requests_;
    std::map<sim::MessageId, std::uint32_t> under_way_;  // In requests_.
};

}  // namespace assize::checkers::state
