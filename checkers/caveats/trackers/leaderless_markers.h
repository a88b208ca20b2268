#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "checkers/caveats/trackers/skipped_marker.h"
#include "checkers/core/event_of.h"
#include "checkers/invariants/transaction/transaction_checker.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the transaction markers that a coordinator skipped because the partition had no leader.
/// A marker counts as skipped if the coordinator completes the transaction without that marker, and
/// the coordinator's own metadata showed no leader while the marker was due.
/// Source: docs/findings/marker-skipped-without-leader.md.
class LeaderlessMarkers {
public:
    using Events = EventOf<model::PartitionChanged, model::MetadataApplied,
                           model::TransactionStateChanged, model::TransactionCoordinatorLoaded>;

    /// Requires: `transactions` outlives this object.
    explicit LeaderlessMarkers(const TransactionChecker& transactions)
        : transactions_(transactions) {}

    void on_event(const Events& event);
    const std::vector<SkippedMarker>& markers() const { return markers_; }

private:
    /// A decision of a controller. It may never have been committed.
    struct Change {
        std::int64_t offset;
        std::int32_t epoch;
        bool has_leader;
    };
    /// The time at which a marker became due for a coordinator.
    struct Due {
        sim::EventId event{0};
        std::int64_t metadata_end = 0;  // The coordinator had applied the metadata below it.
    };

    void on_completed(const std::string& id, sim::ProcessId coordinator);
    /// Returns true if the partition had no leader in a metadata image that ends in [from, to].
    bool was_leaderless(const std::string& partition, std::int64_t from, std::int64_t to) const;

    const TransactionChecker& transactions_;
    std::map<std::string, std::vector<Change>> changes_;  // By partition, oldest first.
    /// The committed epochs of the metadata log, each with its first offset.
    std::map<std::int64_t, std::int64_t> epoch_begins_;
    /// The offsets [from, end) of the last update that each node has started to apply.
    std::map<sim::ProcessId, std::pair<std::int64_t, std::int64_t>> applied_;
    /// The last decision or load, by transactional id and coordinator.
    std::map<std::pair<std::string, sim::ProcessId>, Due> due_;
    std::vector<SkippedMarker> markers_;
};

}  // namespace assize::checkers
