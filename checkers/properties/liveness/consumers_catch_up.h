#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/property.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks liveness.consumers-catch-up: each running consumer must read all its partitions up to the
/// offset at which the final read ended.
///
/// A read_committed consumer only has to reach the last committed record before the first open
/// transaction. Open transactions are checked by liveness.transactions-close. A consumer that
/// starts at the end of a partition does not have to read anything.
///
/// A consumer has not caught up while its position is beyond the end of a truncated log. After it
/// has moved back, it must read from its new position. Without the events of nodes, a position
/// beyond the end is only a doubt, because the high watermark may have fallen without a truncation.
///
/// If a consumer group has a running member, its members together must have processed all records
/// in the group's partitions. A partition is exempt if its owner is slow but is still processing
/// new records.
///
/// The result is undecided if the cluster did not recover, if there was no final read, if the run
/// did not wait for the consumers, or if a client was throttled during that wait.
class ConsumersCatchUp final : public PropertyChecker {
public:
    using Events = EventOf<model::TopicDeleted, model::ReaderAssigned, model::RecordDelivered,
                           model::FinalReadEnded, model::ConsumerPositionSet, model::QuotaCharged,
                           model::PartitionRevoked, model::RecordsConsumed>;

    /// Requires: The arguments must outlive this object.
    ConsumersCatchUp(const sim::Trace& trace, const state::Ledger& ledger,
                     const GroupDelivery& groups)
        : trace_(trace), ledger_(ledger), groups_(groups) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    /// Returns true if a running consumer has read records that were later lost, and has not yet
    /// detected the truncation and continued. The same applies to the records of a deleted topic.
    bool is_pending(const RunState& run) const override;

private:
    struct Position {
        sim::EventId assigned_at{0};
        sim::EventId delivered_at{0};
        bool was_moved_back = false;  // True if `next` has fallen since the last delivery.
        std::optional<std::int64_t> next = {};  // The offset after the last delivered record.
        /// True if the topic was deleted. It is then possible that the topic no longer exists.
        bool topic_deleted = false;
        /// The position in the deleted topic, until the consumer receives a record below it.
        std::optional<std::int64_t> in_deleted = {};
        bool was_revoked = false;  // True if a member has given up the partition.
        /// The position after the last poll, unless it was set since then. It is above `next` if
        /// the consumer has passed markers or aborted records.
        std::optional<std::int64_t> polled = {};
        sim::EventId polled_at{0};
        sim::EventId moved_at{0};  // The last event that set the position.
    };
    struct FinalRead {
        /// The offset of the last record that the read found.
        std::optional<std::int64_t> last = {};
        std::optional<sim::EventId> ended_at = {};
        std::int64_t end = 0;
    };
    using Key = std::pair<std::string, std::string>;  // Consumer and partition.
    /// The offsets of the first and the last record that a consumer must receive.
    struct Due {
        std::int64_t first;
        std::int64_t last;
    };

    /// Returns the records that a consumer has not received but must receive. Returns std::nullopt
    /// if the consumer has caught up.
    std::optional<Due> missed(const Key& key, const Position& position, const RunState& run) const;
    /// Returns the records in [from, end) that every consumer with the given isolation level
    /// receives.
    std::optional<Due> due_in(std::string_view partition, std::int64_t from, std::int64_t end,
                              bool reads_committed) const;
    /// Returns true if a consumer's position in a deleted topic makes it seem to have caught up.
    bool seems_caught_up(const std::string& partition, const Position& position) const;
    /// Returns the offsets between the end of a truncated log and a position beyond that end.
    std::optional<Due> beyond_end(const Key& key, const Position& position,
                                  const RunState& run) const;
    static void on_move(Position& position, const model::ConsumerPositionSet& move,
                        sim::EventId event);
    static void on_poll(Position& position, const model::RecordsConsumed& poll, sim::EventId event);
    void forget(std::string_view topic);
    void add_consumers(Findings& findings, const RunState& run) const;
    void add_groups(Findings& findings, const RunState& run) const;
    void explain(const Key& key, const RunState& run, PropertyVerdict& verdict) const;
    void explain(const GroupDelivery::Part& part, const RunState& run,
                 PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const state::Ledger& ledger_;
    const GroupDelivery& groups_;
    std::map<Key, Position> positions_;
    sim::Instant throttled_until_ = sim::Instant::origin();
    std::map<std::string, FinalRead, std::less<>> final_reads_;
};

}  // namespace assize::checkers
