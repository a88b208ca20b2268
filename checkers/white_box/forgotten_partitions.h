#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/facts.h"

namespace assize::checkers {

/// Recognises a bug of Kafka 4.4: a coordinator confirms that a partition is in a transaction
/// because of an uncommitted record that it has loaded, and a later coordinator lacks that record.
/// Source: docs/kafka/lost-partition-of-transaction.md.
class ForgottenPartitions {
public:
    /// A record of __transaction_state that adds a partition to a transaction.
    struct Addition {
        std::string id;  // transactional.id
        std::int64_t producer_epoch;
        std::string partition;
        sim::EventId written;
        sim::EventId loaded;  // By the next coordinator, while it could still be replaced.
        std::optional<sim::EventId> confirmed = std::nullopt;
        std::optional<sim::EventId> forgotten = std::nullopt;
    };

    void on_loaded_uncommitted(Addition addition) { additions_.push_back(std::move(addition)); }
    /// Whether the latest coordinator has the partition in the transaction. If it lacks it, the
    /// answer is taken for that of a replaced one.
    enum class Latest : std::uint8_t { kHasIt, kLacksIt };
    void on(const model::TransactionVerified& fact, sim::EventId event, Latest latest);
    /// Called when a coordinator has loaded a log in which the record of the event `written` is
    /// missing or overwritten.
    void on_absent(sim::EventId written, sim::EventId loaded);

    /// Returns the first addition that was confirmed and then forgotten, or null. An empty id
    /// stands for all.
    const Addition* find(std::string_view id) const;

private:
    std::vector<Addition> additions_;
};

}  // namespace assize::checkers
