#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/log_files.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"
#include "sim/cached_map.h"

namespace assize::checkers {

/// Checks that each index entry describes the batch at its position. An entry is checked when it is
/// added, and again when its index is loaded or truncated. Also checks that a search by timestamp
/// returns the same record as a scan of the first segment that contains a match.
///
/// The checker skips disks with bit rot, segments that are older than the trace, and compacted
/// segments. It does not check which record within a batch a search returns.
class IndexChecker {
public:
    using Events =
        EventOf<model::BatchAppended, model::IndexEntriesAdded, model::SegmentIndexed,
                model::TimestampLookedUp, model::LogCreated, model::LogLoaded, model::LogTruncated,
                model::LogTruncationFlushed, model::LogRestarted, model::SegmentRolled,
                model::SegmentDeleted, model::LogCleaned, model::LogSetAside>;

    IndexChecker(PartitionHistory& shadows, const ProcessHistory& processes, Violations& violations)
        : shadows_(shadows), processes_(processes), violations_(violations) {}

    /// Requires: The ReplicaShadow has not been updated for this event yet.
    void on_event(const Events& event);

    /// Returns LogFiles::offset_at() for the log of a replica.
    std::optional<std::int64_t> offset_at(const ReplicaKey& replica, std::int64_t segment,
                                          std::int64_t position) const;
    /// Returns LogFiles::sum() for the log of a replica.
    std::optional<LogFiles::Sum> sum(const ReplicaKey& replica, const LogFiles::Range& range) const;

private:
    /// The batches that a truncation removed. While the truncation is not durable, a restart may
    /// restore these batches.
    struct Taken {
        std::vector<LogFiles::Batch> batches;
        std::int64_t known_from;
    };
    struct Log {
        LogFiles files;
        std::optional<Taken> taken = std::nullopt;
        bool is_loading = false;  // True while the log reports the segments that it has loaded.
        std::int64_t last_indexed = -1;
        std::int64_t last_timestamp = -1;
    };
    using ReplicaRef = ReplicaLocation;

    void on(const model::BatchAppended& event, const ReplicaRef& replica_ref);
    void on(const model::IndexEntriesAdded& event, const ReplicaRef& replica_ref);
    void on(const model::SegmentIndexed& event, const ReplicaRef& replica_ref);
    void on(const model::TimestampLookedUp& event, const ReplicaRef& replica_ref);
    void on(const model::LogCreated& event, const ReplicaRef& replica_ref);
    void on(const model::LogLoaded& event, const ReplicaRef& replica_ref);
    void on(const model::LogTruncated& event, const ReplicaRef& replica_ref);
    void on(const model::LogTruncationFlushed& event, const ReplicaRef& replica_ref);
    void on(const model::LogRestarted& event, const ReplicaRef& replica_ref);
    void on(const model::SegmentRolled& event, const ReplicaRef& replica_ref);
    void on(const model::SegmentDeleted& event, const ReplicaRef& replica_ref);
    void on(const model::LogCleaned& event, const ReplicaRef& replica_ref);
    void on(const model::LogSetAside& event, const ReplicaRef& replica_ref);

    Log* find(const ReplicaRef& replica_ref);
    bool is_judged(const ReplicaRef& replica_ref) const;
    void violate(const ReplicaRef& replica_ref, std::string_view what, const WrongMark& wrong);

    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    Violations& violations_;
    sim::CachedMap<ReplicaKey, Log> logs_;
};

}  // namespace assize::checkers
