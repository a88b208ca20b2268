#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the partitions of __consumer_offsets that reject the first write after their leader has
/// learned of the deletion of a topic. That write has the tombstones for the topic's offsets, and a
/// coordinator does not repeat it.
/// Source: Kafka, GroupCoordinatorService.handleTopicsDeletion, which only logs a failure.
/// The model also uses that coordinator with ZooKeeper. Kafka 3.9 does not: its
/// GroupCoordinator.handleDeletedPartitions drops the offsets from memory before it writes.
class RejectedTombstones {
public:
    using Events = EventOf<model::TopicDeleted, model::MetadataApplied,
                           model::PartitionMetadataCached, model::ProduceFailed>;

    /// Requires: `run` outlives this object.
    explicit RejectedTombstones(const RunState& run) : run_(run) {}

    void on_event(const Events& event);

    /// Returns the first such rejection by `log` for a deletion of `topic` that its leader learned
    /// of after the event `after`.
    std::optional<sim::EventId> first(const std::string& log, const std::string& topic,
                                      sim::EventId after) const;

private:
    void on(const model::ProduceFailed& payload, const sim::Event& event);

    const RunState& run_;
    /// The offset of the metadata record that last deleted each topic.
    std::map<std::string, std::int64_t> deleted_at_;
    /// The last event in which a broker learned of a deletion, by broker and topic.
    std::map<std::int32_t, std::map<std::string, sim::EventId>> learned_;
    /// The rejection that followed each of these events, by log and topic.
    std::map<std::pair<std::string, std::string>, std::map<sim::EventId, sim::EventId>> rejections_;
};

}  // namespace assize::checkers
