#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/facts.h"

namespace assize::checkers {

/// A reason why the log of a replica may differ from the committed records below its end. Kafka
/// does not notice that: the replica can join the ISR, and be elected.
struct UndetectedDivergence {
    enum class Cause : std::uint8_t {
        kFalseSync,     // Its disk lost writes or a truncation that it had reported as synced.
        kMissedMarker,  // Compaction removed a marker before the replica had copied it.
        kSecondLog,     // It has another log in a directory that had failed.
        kEmptyEnd,      // It was truncated where compaction had left no record, and then restarted.
        kDeletedEpoch,  // It kept divergent records, since the leader had deleted those offsets.
        kDeletedDivergence,  // It deleted divergent records, so no epoch made it truncate.
        kCompactedEpoch,     // It kept divergent records, since its leader never got those offsets.
        kReusedEpoch,        // Its leader lost records, and went on in the same epoch.
    };
    Cause cause;
    std::int64_t from;  // The offsets [from, end) may differ.
    std::int64_t end;
    sim::EventId since;
};

/// Returns a phrase about the replica: "its disk had lost ...".
std::string_view to_string(UndetectedDivergence::Cause cause);

/// The replicas with an UndetectedDivergence. Source: docs/caveats.md.
class UndetectedDivergences {
public:
    using Events = EventOf<model::LogTruncated, model::LogCreated, model::LogRestarted,
                           model::LogStartMoved, model::BecameLeader>;

    /// Requires: `shadows` outlives this object.
    explicit UndetectedDivergences(PartitionHistory& shadows) : shadows_(shadows) {}

    /// Returns true if committed records of the partition were lost where that is allowed.
    using LossRule = std::function<bool(const PartitionShadow& partition)>;
    /// Compacted offsets are committed, so only such a loss allows the truncation of kEmptyEnd.
    void set_loss_rule(LossRule rule) { has_allowed_loss_ = std::move(rule); }

    /// Adds the differences among deleted records, and removes all that a replica has truncated.
    /// Requires: the shadows do not show the event yet.
    void on_event(const Events& event);
    /// Adds the differences of followers that have more records of a leader's epoch than it has.
    /// Only Kafka with ZooKeeper lets a broker go on in its epoch after a restart.
    void on_leader(const EventOf<model::BecameLeader>& event);
    /// Adds a difference of all offsets from `from` on that any replica has now.
    void add(const PartitionShadow& partition, std::int32_t broker,
             UndetectedDivergence::Cause cause, std::int64_t from, sim::EventId now);

    /// Returns null if the replica has no difference now.
    const UndetectedDivergence* find(const PartitionShadow& partition, std::int32_t broker) const;
    /// Returns the first difference that any replica of "orders-0" ever had, or null. Followers may
    /// have copied it.
    const UndetectedDivergence* first_in(std::string_view partition) const;

private:
    void compare_deleted(const PartitionShadow& partition, std::int32_t broker, std::int64_t below,
                         sim::EventId now);
    void compare_own_deleted(const PartitionShadow& partition, std::int32_t broker,
                             sim::EventId now);
    void compare_compacted(const PartitionShadow& partition, std::int32_t broker, sim::EventId now);
    void add_first_conflict(ReplicaKey replica, const EpochRuns& own, const EpochRuns& of_leader,
                            UndetectedDivergence difference);

    PartitionHistory& shadows_;
    LossRule has_allowed_loss_;
    std::map<ReplicaKey, UndetectedDivergence> of_replicas_;
    std::map<std::string, UndetectedDivergence, std::less<>> first_;  // By partition.
};

}  // namespace assize::checkers
