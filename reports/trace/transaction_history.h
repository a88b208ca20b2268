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
#include "reports/trace/timeline.h"

namespace assize::reports {

/// The history of the transactions in an event log, as each party sees them. The parties are the
/// producer, the coordinator, the partitions that were written to, and the groups whose offsets are
/// in the transaction. The parties can disagree about the outcome (a "torn" transaction).
/// Units: positions are event indexes. Ranges are half-open. A range that never ended has
/// log.size() as its end.
/// Invariant: the periods of one party and one transactional id are sorted and do not overlap.
/// Requires: the log is complete. The log and `producers` outlive this object.
class TransactionHistory {
public:
    enum class Party : std::uint8_t { kProducer, kCoordinator, kPartition, kGroup };
    /// Only the kinds for which concerns_transaction() is true occur.
    using Phase = Timeline::PeriodKind;
    struct Period {
        Party party;
        /// The party's name, which is a process, a transactional id, a partition or a group.
        std::string_view name;
        std::string_view transactional_id;
        std::size_t from;
        std::size_t to;
        Phase phase;
        /// The producer's number for the transaction, starting at 1. Set only for Party::kProducer.
        std::int64_t transaction = 0;
    };

    TransactionHistory(const EventLog& log, const ProducerIds& producers);

    /// Returns the periods, sorted by their start.
    const std::vector<Period>& periods() const { return periods_; }
    /// Returns the number of the last transaction that the process had started at event `index`, or
    /// 0 if it had not started any.
    std::int64_t transaction_of(std::string_view process, std::size_t index) const;

private:
    enum class Outcome : std::uint8_t { kCommitted, kAborted, kUnknown };
    struct Key {
        Party party;
        std::string_view name;
        std::string_view transactional_id;
        auto operator<=>(const Key&) const = default;
    };
    /// A transaction that has not ended yet. `first` is the index of its first period in
    /// `periods_`.
    struct Open {
        std::size_t first;
        /// The index in `periods_` of the committing or aborting period, once that period has
        /// begun.
        std::optional<std::size_t> ending = {};
        std::int64_t offset = 0;  // The offset of the transaction's first record in the partition.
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
