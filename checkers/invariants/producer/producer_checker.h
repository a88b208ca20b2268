#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "checkers/core/event_of.h"
#include "checkers/invariants/producer/producer_fold.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"
#include "sim/cached_map.h"

namespace assize::checkers {

/// Checks that a log's producer state matches the log's batches. The state is checked after each
/// batch and after each rebuild. The same rule applies to all replicas, so replicas with equal
/// offsets have equal states.
///
/// A log rebuilds its state after a load or a truncation. The rebuilt state may leave out these
/// batches, because they may no longer be on the disk:
/// - batches below an earlier log start offset;
/// - batches from before the producer expired;
/// - any batch in the compacted part of the log, if the log was truncated within that part.
///
/// After a rebuild, the checker continues from the state that the log reported. The checker also
/// accepts the reported state after disk damage, and for a log that is older than the trace.
///
/// Memory: 24 bytes for each batch of an idempotent producer in each log.
class ProducerChecker {
public:
    using Events =
        EventOf<model::BatchAppended, model::TxnMarkerAppended, model::ProducerStateChanged,
                model::ProducerStatesRebuilt, model::ProducersExpired, model::LogCreated,
                model::LogLoaded, model::LogTruncated, model::LogTruncationFlushed,
                model::LogRestarted, model::LogStartMoved, model::LogCleaned, model::LogClosed,
                model::LogSetAside>;

    ProducerChecker(PartitionHistory& shadows, const ProcessHistory& processes,
                    Violations& violations)
        : shadows_(shadows), processes_(processes), violations_(violations) {}

    /// Requires: The ReplicaShadows have not been updated for this event yet.
    void on_event(const Events& event);

private:
    struct Producer {
        ProducerHistory history = {};
        /// The state that the log last reported, updated with all later batches.
        std::optional<ProducerMemory> memory = std::nullopt;
        std::int64_t expired_below = 0;  // The log end offset when the producer expired.
        /// Any of the producer's batches below this offset may be missing.
        std::int64_t compacted_below = 0;
        /// The end offset of the producer's last batch at the time of the last compaction.
        std::int64_t cleaned_to = 0;
        sim::EventId appended_at{0};
        /// The state before the last batch, if this log appended that batch as the leader.
        std::optional<ProducerMemory> before_append = std::nullopt;
    };
    struct Known {
        std::map<std::int64_t, Producer> producers = {};
        std::int64_t log_start_max = 0;
        std::int64_t cleaned_end = 0;
    };
    struct Log {
        Known known = {};
        /// The state before a truncation that is not durable yet. A restart may undo the
        /// truncation.
        std::optional<Known> before_cut = std::nullopt;
        bool complete = true;  // True if the checker knows all batches of this log.
        /// True if the log has rebuilt its state, but has not reported the new state yet.
        bool is_rebuilt = false;
        sim::EventId rebuilt_at{0};
    };
    using ReplicaRef = ReplicaLocation;

    void on(const model::BatchAppended& event, const ReplicaRef& replica_ref);
    void on(const model::TxnMarkerAppended& event, const ReplicaRef& replica_ref);
    void on(const model::ProducerStateChanged& event, const ReplicaRef& replica_ref);
    void on(const model::ProducerStatesRebuilt& event, const ReplicaRef& replica_ref);
    void on(const model::ProducersExpired& event, const ReplicaRef& replica_ref);
    void on(const model::LogCreated& event, const ReplicaRef& replica_ref);
    void on(const model::LogLoaded& event, const ReplicaRef& replica_ref);
    void on(const model::LogTruncated& event, const ReplicaRef& replica_ref);
    void on(const model::LogTruncationFlushed& event, const ReplicaRef& replica_ref);
    void on(const model::LogRestarted& event, const ReplicaRef& replica_ref);
    void on(const model::LogStartMoved& event, const ReplicaRef& replica_ref);
    void on(const model::LogCleaned& event, const ReplicaRef& replica_ref);
    void on(const model::LogClosed& event, const ReplicaRef& replica_ref);
    void on(const model::LogSetAside& event, const ReplicaRef& replica_ref);

    using Memories = std::map<std::int64_t, ProducerMemory>;
    Log* find(const ReplicaRef& replica_ref);
    static void cut(Known& known, std::int64_t end);
    void begin_rebuild(Log& log, const ReplicaRef& replica_ref);
    void settle(const ReplicaRef& replica_ref);
    void check_rebuilt(Log& log, const Memories& reported, const ReplicaRef& replica_ref);
    void violate(const ReplicaRef& replica_ref, std::int64_t producer,
                 const std::optional<ProducerMemory>& expected,
                 const std::optional<ProducerMemory>& observed, sim::EventId witness);

    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    Violations& violations_;
    sim::CachedMap<ReplicaKey, Log> logs_;  // Contains only logs with idempotent producers.
    std::set<ReplicaKey> open_;  // The logs that have rebuilt their state since their last batch.
};

}  // namespace assize::checkers
