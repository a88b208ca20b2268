#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/caveats/trackers/skipped_marker.h"
#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the transaction markers that a coordinator skipped because the partition was missing from
/// the coordinator's metadata cache. A partition is missing if no UpdateMetadata request has named
/// it since the broker started.
class UncachedPartitions {
public:
    using Events = EventOf<model::PartitionMetadataCached, model::TransactionStateChanged,
                           model::TransactionCoordinatorLoaded>;

    explicit UncachedPartitions(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    /// Returns the skipped markers. A marker is left out if no broker cached its partition
    /// afterwards. Such a partition really was deleted, so it needs no marker.
    std::vector<SkippedMarker> markers() const;

private:
    struct Decision {
        std::set<std::string> partitions;
        sim::EventId event;
    };

    const RunState& run_;
    std::map<std::pair<sim::ProcessId, sim::IncarnationId>, std::set<std::string>> caches_;
    std::map<std::string, sim::EventId> last_cached_;  // By partition.
    /// The decisions of incomplete transactions, by transactional id.
    std::map<std::string, Decision> decisions_;
    std::vector<SkippedMarker> markers_;
};

}  // namespace assize::checkers
