#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "model/wire/record_batch_view.h"
#include "sim/process.h"

namespace assize::scenarios::serve {

/// The transactions of one real producer. Each begins with its first record, and ends with a
/// successful EndTxn. After an error its outcome stays unknown.
class ObservedTransactions {
public:
    ObservedTransactions(sim::Incarnation incarnation, std::string id)
        : incarnation_(incarnation), id_(std::move(id)) {}

    /// Returns the number of the transaction that a new record belongs to, from 1.
    std::int64_t join(const model::wire::ProducerStamp& stamp);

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
    };
    template <class Fact>
    void emit(const Fact& fact, std::int64_t epoch) const;

    sim::Incarnation incarnation_;
    std::string id_;
    std::map<std::int64_t, Open> open_;  // By epoch: a fenced producer may still be at work.
    std::int64_t count_ = 0;
};

}  // namespace assize::scenarios::serve
