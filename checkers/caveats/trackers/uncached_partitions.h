#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/caveats/trackers/skipped_marker.h"
#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks what brokers do while a partition is missing from their metadata cache: they skip
/// transaction markers, and send incomplete Metadata responses. A partition is missing if no
/// UpdateMetadata request has named it since the broker started.
class UncachedPartitions {
public:
    using Events = EventOf<model::PartitionMetadataCached, model::TransactionStateChanged,
                           model::TransactionCoordinatorLoaded>;

    using Messages = EventOf<model::MessageSent, model::MessageReceived>;

    /// A Metadata response that lists only some partitions of a topic.
    struct Incomplete {
        sim::HostId receiver;
        std::string topic;
        sim::EventId sent;
        /// The complete responses that were sent later, and the arrival of the first of them.
        std::set<sim::MessageId> complete = {};
        std::optional<sim::EventId> replaced = {};
    };

    explicit UncachedPartitions(const RunState& run) : run_(run) {}

    void on_event(const Events& event);
    void on_message(const Messages& event);

    const std::vector<Incomplete>& incomplete_responses() const { return incomplete_; }
    /// Returns the skipped markers. A marker is left out if no broker cached its partition
    /// afterwards. Such a partition really was deleted, so it needs no marker.
    std::vector<SkippedMarker> markers() const;

private:
    struct Decision {
        std::set<std::string> partitions;
        sim::EventId event;
    };

    /// The names of partitions, by topic.
    using Partitions = std::map<std::string, std::set<std::string>, std::less<>>;

    Partitions& cache_of(const sim::Event& event) {
        return caches_[{event.emitter->process, event.emitter->incarnation}];
    }

    const RunState& run_;
    std::map<std::pair<sim::ProcessId, sim::IncarnationId>, Partitions> caches_;
    Partitions existing_;  // What any broker has cached since the last deletion of the topic.
    std::vector<Incomplete> incomplete_;
    std::map<std::string, sim::EventId> last_cached_;  // By partition.
    /// The decisions of incomplete transactions, by transactional id.
    std::map<std::string, Decision> decisions_;
    std::vector<SkippedMarker> markers_;
};

}  // namespace assize::checkers
