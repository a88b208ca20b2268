#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/wire/record_batch_view.h"
#include "scenarios/tools/serve/recorder/record_names.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

/// The transactions of one real producer. Each begins with its first record, and ends with a
/// successful EndTxn. After an error its outcome stays unknown.
///
/// Produce itself opens the transaction with KIP-890, so a client whose batches have all failed can
/// abort without any request, and begin the next transaction in the same epoch. The two then have
/// one number here, and the sends of the first one are called abandoned unless they are sent again.
class ObservedTransactions {
public:
    ObservedTransactions(sim::Incarnation incarnation, std::string id)
        : incarnation_(incarnation), id_(std::move(id)) {}

    /// Returns the number of the transaction that a new record belongs to, from 1.
    std::int64_t join(const model::wire::ProducerStamp& stamp);

    /// Called for each attempt in a Produce request of a version that opens transactions.
    void on_attempt(const ObservedBatch& batch);
    /// Called for the result of any attempt. A lost response counts as a failure.
    void on_acknowledged(const ObservedBatch& batch);
    void on_failed(const ObservedBatch& batch);
    /// Returns the abandoned sends of the transaction of an epoch, by number, and forgets them.
    std::map<std::int64_t, const ObservedBatch*> take_abandoned(std::int64_t epoch);

    /// An EndTxn request.
    struct Ending {
        std::int64_t epoch;
        bool commits;
        std::int64_t transaction = 0;
    };
    /// Returns `ending` with its transaction, or none if no record is waiting for it.
    std::optional<Ending> begin_to_end(Ending ending);
    void on_ended(const Ending& ending);

    std::int64_t count() const { return count_; }

private:
    struct Open {
        std::int64_t number;
        bool is_ending = false;
        bool has_acknowledged = false;  // From then on, an abort needs an EndTxn.
        // The attempts before that.
        std::vector<const ObservedBatch*> in_flight = {};
        std::vector<const ObservedBatch*> failed = {};  // While others were in flight.
        std::map<std::int64_t, const ObservedBatch*> abandoned = {};  // By the number of the send.
    };
    Open* transaction_of(const ObservedBatch& batch);
    template <class Fact>
    void emit(const Fact& fact, std::int64_t epoch) const;

    sim::Incarnation incarnation_;
    std::string id_;
    std::map<std::int64_t, Open> open_;  // By epoch: a fenced producer may still be at work.
    std::int64_t count_ = 0;
};

}  // namespace assize::scenarios::serve
