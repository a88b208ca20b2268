#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/facts.h"

namespace assize::checkers {

/// Tracks the transactions whose coordinator had to send a marker to a partition that was missing
/// from its metadata cache. No UpdateMetadata request had named the partition since the broker
/// started.
class UncachedPartitions {
public:
    using Events = EventOf<model::PartitionMetadataCached, model::TransactionStateChanged,
                           model::TransactionCoordinatorLoaded>;

    struct Marker {
        std::string transactional_id;
        std::string partition;
        sim::EventId decided;
        /// The event that made the marker due: the decision, or a later load of the decision.
        sim::EventId due;
    };

    explicit UncachedPartitions(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    /// Returns the skipped markers. A partition that no broker cached afterwards is left out,
    /// because that partition really was deleted.
    std::vector<Marker> markers() const;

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
    std::vector<Marker> markers_;
};

}  // namespace assize::checkers
