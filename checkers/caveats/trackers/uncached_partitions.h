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

/// Tracks transactions whose coordinator had to send a marker to a partition that no UpdateMetadata
/// had named since the start of its broker.
class UncachedPartitions {
public:
    using Events = EventOf<model::PartitionMetadataCached, model::TransactionStateChanged,
                           model::TransactionCoordinatorLoaded>;

    struct Marker {
        std::string transactional_id;
        std::string partition;
        sim::EventId decided;
        sim::EventId due;  // The decision, or the later load of it.
    };

    explicit UncachedPartitions(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    /// Leaves out partitions that no broker cached afterwards: those were really deleted.
    std::vector<Marker> markers() const;

private:
    struct Decision {
        std::set<std::string> partitions;
        sim::EventId event;
    };

    const RunState& run_;
    std::map<std::pair<sim::ProcessId, sim::IncarnationId>, std::set<std::string>> caches_;
    std::map<std::string, sim::EventId> last_cached_;  // By partition.
    std::map<std::string, Decision> decisions_;        // Incomplete ones, by transactional id.
    std::vector<Marker> markers_;
};

}  // namespace assize::checkers
