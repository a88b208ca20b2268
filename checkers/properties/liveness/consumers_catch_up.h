#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/property.h"
#include "model/facts.h"

namespace assize::checkers {

/// liveness.consumers-catch-up: after the final read, each running consumer has read all its
/// partitions up to the end of that read.
///
/// A read_committed consumer must only reach the last committed record before the first open
/// transaction, which liveness.transactions-close checks.
///
/// A consumer that starts at the end of a partition need not have read anything. A consumer group
/// with a running member must have processed all records of its partitions, in any of its members,
/// unless their owner is slow and still processes new records.
/// Undecided if the cluster did not recover, without a final read, or if the run did not wait for
/// the consumers, or a client was throttled while it waited.
class ConsumersCatchUp final : public PropertyChecker {
public:
    using Events = EventOf<model::TopicDeleted, model::ReaderAssigned, model::RecordDelivered,
                           model::FinalReadEnded, model::ConsumerPositionSet, model::QuotaCharged>;

    /// Requires: the arguments outlive this object.
    ConsumersCatchUp(const sim::Trace& trace, const state::Ledger& ledger,
                     const GroupDelivery& groups)
        : trace_(trace), ledger_(ledger), groups_(groups) {}

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;
    /// Returns true if a running consumer has read records that were lost, and has not noticed it.
    bool is_pending(const RunState& run) const override;

private:
    struct Position {
        sim::EventId assigned_at{0};
        sim::EventId delivered_at{0};
        bool was_moved = false;                 // Its position was set after that delivery.
        std::optional<std::int64_t> next = {};  // After the last delivered record.
        bool topic_deleted = false;             // It may not exist again.
    };
    struct FinalRead {
        std::optional<std::int64_t> last = {};  // The last record that it found.
        std::optional<sim::EventId> ended_at = {};
        std::int64_t end = 0;
    };
    using Key = std::pair<std::string, std::string>;  // Consumer and partition.
    /// The first and the last of the records that a consumer has to get.
    struct Due {
        std::int64_t first;
        std::int64_t last;
    };

    /// Returns the records that a consumer has to get, unless it has.
    std::optional<Due> missed(const Key& key, const Position& position, const RunState& run) const;
    /// Returns the records of [from, end) that each consumer with that isolation level gets.
    std::optional<Due> due_in(std::string_view partition, std::int64_t from, std::int64_t end,
                              bool reads_committed) const;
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
