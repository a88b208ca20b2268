#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "tests/checkers/state/script.h"

namespace assize::checkers {

/// A Script with transactions. The transactional id of producer-1 is "id of producer-1", and the
/// number of its producer id is 1000. Each transaction has its own epoch, the number of the
/// transaction. consumer-1 reads with read_committed.
class TransactionScript : public Script {
public:
    static RunConfig transactional();

    explicit TransactionScript(RunConfig setup = transactional()) : Script(std::move(setup)) {}

    TransactionScript& partition(std::string name) {
        Script::partition(std::move(name));
        return *this;
    }
    TransactionScript& producer(std::string name) {
        Script::producer(std::move(name));
        return *this;
    }

    /// The producer begins the transaction of that number; sends are in it from now on.
    sim::EventId begin(std::int64_t number) { return begin(number, number); }
    sim::EventId begin(std::int64_t number, std::int64_t epoch);
    /// The producer asks for the end, and is told the outcome.
    void end(bool commit, model::TransactionOutcome outcome = model::TransactionOutcome::kDone,
             std::string_view error = "");
    sim::EventId ask_for_end(bool commit);
    sim::EventId tell_end(bool commit, model::TransactionOutcome outcome, std::string_view error);
    /// The leader of the partition writes the marker of the transaction, which is committed at
    /// once.
    sim::EventId marker(std::int64_t offset, bool commit);
    sim::EventId marker_without_commit(std::int64_t offset, bool commit);
    /// All of the way: the send alone in a batch, written and acknowledged.
    void put(std::int64_t send, std::int64_t offset) { whole(send, offset); }

    /// The coordinator, broker-2, writes the next state of the transactional id.
    struct State {
        std::string_view from;
        std::string_view to;
        std::string_view partitions = "orders-0";
        std::string_view reason = "test";
    };
    sim::EventId state(const State& state);
    /// An EndTxn of the producer leaves, and arrives.
    sim::EventId send_end_request(std::uint64_t message);
    sim::EventId receive_end_request(std::uint64_t message);
    /// The run goes on for that time.
    void wait(sim::Duration time);
    void heal();

    std::int64_t number() const { return number_; }
    std::int64_t producer_id() const;

private:
    std::string transactional_id() const { return "id of " + producer_name(); }

    std::int64_t number_ = 0;
    std::int64_t states_ = 0;  // In __transaction_state-0.
};

}  // namespace assize::checkers
