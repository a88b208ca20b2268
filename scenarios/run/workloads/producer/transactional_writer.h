#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "scenarios/run/workloads/client_library.h"
#include "sim/fiber.h"
#include "sim/random.h"

namespace assize::scenarios {

/// Uses a transactional producer as Kafka's documentation requires. It retries a call whose outcome
/// is unknown, and aborts a transaction that cannot be committed.
class TransactionalWriter {
public:
    /// The ways in which a transaction can end.
    enum class Ending : std::uint8_t {
        kCommitted,
        kAborted,
        /// The producer failed. The caller should create a new one, unless is_fenced() is true.
        kFailed,
    };

    TransactionalWriter(sim::Fiber& owner, const ProducerRecipe& recipe)
        : producer_(recipe.library.open(owner, recipe)) {}

    ProducerClient& producer() { return *producer_; }

    /// Obtains the producer id. Returns false if the producer has failed.
    bool init(sim::Fiber& fiber);
    /// Begins a transaction. Returns false if the producer has failed.
    bool begin(sim::Fiber& fiber);
    /// Adds the offsets of a group to the transaction. If that fails, commit() aborts the
    /// transaction.
    void add_offsets(sim::Fiber& fiber, const model::client::Offsets& offsets,
                     const model::client::GroupMetadata& group);
    /// Commits the transaction, or aborts it if it cannot be committed.
    Ending commit(sim::Fiber& fiber);
    Ending abort(sim::Fiber& fiber);

    /// Returns the number of the open transaction, counted from 1. Returns std::nullopt if no
    /// transaction is open.
    std::optional<std::int64_t> transaction() const { return open_; }
    /// Returns true if another producer uses the transactional id.
    bool is_fenced() const { return fenced_; }

private:
    Ending end(const model::client::TransactionCallResult& done, Ending ending);
    void note_failure(const model::client::TransactionError& error);

    const std::unique_ptr<ProducerClient> producer_;
    std::int64_t begun_ = 0;
    std::optional<std::int64_t> open_;
    bool must_abort_ = false;
    bool fenced_ = false;
};

/// Selects the transactions that an application aborts on purpose, without any error. The selection
/// depends only on the seed of the run.
class ChosenAborts {
public:
    ChosenAborts(std::uint64_t seed, const std::string& process, sim::Chance ratio)
        : random_(sim::Random(seed).split("aborts").split(process)), ratio_(ratio) {}

    /// Returns true if the application should abort the next transaction instead of committing it.
    bool next() { return random_.happens(ratio_); }

private:
    sim::Random random_;
    sim::Chance ratio_;
};

}  // namespace assize::scenarios
