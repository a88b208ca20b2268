#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/core/witness.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the writes that a partition of __consumer_offsets rejects after the deletion of a topic
/// has begun. A coordinator tries only once to write the tombstones for the offsets of that topic.
/// Source: Kafka, GroupCoordinatorService.onPartitionsDeleted, which only logs a failure.
class RejectedTombstones {
public:
    using Events =
        EventOf<model::TopicDeleted, model::PartitionMetadataCached, model::ProduceFailed>;

    /// Requires: `trace` outlives this object.
    explicit RejectedTombstones(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event) {
        if (const auto* deleted = event.as<model::TopicDeleted>()) {
            deletions_.insert_or_assign(deleted->topic, event.id);
        } else if (const auto* cached = event.as<model::PartitionMetadataCached>()) {
            // With ZooKeeper, a broker learns of a deletion before the controller completes it.
            if (cached->leader == -2) deletions_.insert_or_assign(cached->topic, event.id);
        } else if (const auto partition = partition_of(event)) {
            const std::string log(trace_.name(*partition));
            if (event.as<model::ProduceFailed>()->first_offset ||
                !log.starts_with("__consumer_offsets-"))
                return;
            for (const auto& [topic, deletion] : deletions_)
                rejections_[{log, topic}].try_emplace(deletion, event.id);
        }
    }

    /// Returns the first write that `log` rejected after a deletion of `topic` that follows the
    /// event `after`.
    std::optional<sim::EventId> first(const std::string& log, const std::string& topic,
                                      sim::EventId after) const {
        const auto known = rejections_.find({log, topic});
        if (known == rejections_.end()) return std::nullopt;
        const auto found = known->second.upper_bound(after);
        return found == known->second.end() ? std::nullopt : std::optional(found->second);
    }

private:
    const sim::Trace& trace_;
    std::map<std::string, sim::EventId> deletions_;  // The last sign of a deletion, by topic.
    /// The first rejection after each of these signs, by log and topic.
    std::map<std::pair<std::string, std::string>, std::map<sim::EventId, sim::EventId>> rejections_;
};

}  // namespace assize::checkers
