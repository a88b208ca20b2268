#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/trace/producer_ids.h"

namespace assize::reports {

/// The transactions of a log over time, as each party knows them: the producer, the coordinator,
/// the partitions that were written to, and the groups whose offsets are in them. Where two parties
/// disagree about the end of one, it is torn.
/// Units: places in the log. Intervals are half-open; the end of one that lasts is log.size().
/// Invariant: the periods of one party and one transactional id neither overlap nor are out of
/// order. Requires: the log is complete; log and producers outlive it.
class TransactionHistory {
public:
    enum class Party : std::uint8_t { kProducer, kCoordinator, kPartition, kGroup };
    enum class Phase : std::uint8_t {
        kOpen,        // Open, and no end of it is known to the party.
        kCommitted,   // Open until it is committed.
        kAborted,     // Open until it is aborted.
        kCommitting,  // The commit is asked for, or decided, and not complete.
        kAborting,    // The same for an abort.
    };
    struct Period {
        Party party;
        std::string_view name;  // Of the process, the transactional id, the partition or the group.
        std::string_view transactional_id;
        std::size_t from;
        std::size_t to;
        Phase phase;
        std::int64_t transaction = 0;  // To a producer: which of its transactions, from 1.
    };

    TransactionHistory(const EventLog& log, const ProducerIds& producers);

    /// In the order of their begins.
    const std::vector<Period>& periods() const { return periods_; }
    /// Returns which of its transactions a process had begun last; 0 if none.
    std::int64_t transaction_of(std::string_view process, std::size_t index) const;

private:
    enum class Outcome : std::uint8_t { kCommitted, kAborted, kUnknown };
    struct Key {
        Party party;
        std::string_view name;
        std::string_view transactional_id;
        auto operator<=>(const Key&) const = default;
    };
    /// A transaction that has not ended: which of `periods_` it has.
    struct Open {
        std::size_t first;
        std::optional<std::size_t> ending = {};  // Committing or aborting.
        std::int64_t offset = 0;                 // Of its first record in a partition.
    };

    void take(std::size_t index);
    void on_producer(std::size_t index);
    void on_state(std::size_t index);
    void on_batch(std::size_t index);
    void on_marker(std::size_t index);
    void on_offsets(std::size_t index, bool decided);
    void on_death(std::string_view process, std::size_t index);

    Open* find(const Key& key);
    void begin(const Key& key, std::size_t index, std::int64_t transaction, std::int64_t offset);
    void begin_to_end(const Key& key, std::size_t index, bool commit);
    void end(const Key& key, std::size_t index, Outcome outcome);
    std::string_view partition_of(std::size_t index) const;

    const EventLog& log_;
    const ProducerIds& producers_;
    std::vector<Period> periods_;
    std::map<Key, Open> open_;
};

}  // namespace assize::reports
