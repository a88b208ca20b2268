#include "checkers/caveats/trackers/rejected_tombstones.h"

#include "checkers/core/witness.h"

namespace assize::checkers {

void RejectedTombstones::on_event(const Events& event) {
    if (const auto* deleted = event.as<model::TopicDeleted>()) {
        deleted_at_.insert_or_assign(deleted->topic, deleted->offset);
    } else if (const auto* applied = event.as<model::MetadataApplied>()) {
        for (const auto& [topic, offset] : deleted_at_) {
            if (applied->from <= offset && offset < applied->end)
                learned_[applied->node].insert_or_assign(topic, event.id);
        }
    } else if (const auto* cached = event.as<model::PartitionMetadataCached>()) {
        // With ZooKeeper, a broker learns of a deletion before the controller completes it.
        if (cached->leader == -2)
            learned_[cached->broker].insert_or_assign(cached->topic, event.id);
    } else {
        on(*event.as<model::ProduceFailed>(), event);
    }
}

void RejectedTombstones::on(const model::ProduceFailed& payload, const sim::Event& event) {
    const auto partition = partition_of(event);
    if (!partition || payload.first_offset) return;
    const std::string log(run_.trace().name(*partition));
    if (topic_of(log) != "__consumer_offsets") return;
    const PartitionShadow* logs = run_.losses().logs_of(log);
    const ReplicaShadow* own = logs ? logs->find(payload.broker) : nullptr;
    if (!own) return;
    for (const auto& [topic, learned] : learned_[payload.broker.value()]) {
        if (own->appended_at < learned) rejections_[{log, topic}].try_emplace(learned, event.id);
    }
}

std::optional<sim::EventId> RejectedTombstones::first(const std::string& log,
                                                      const std::string& topic,
                                                      sim::EventId after) const {
    const auto known = rejections_.find({log, topic});
    if (known == rejections_.end()) return std::nullopt;
    const auto found = known->second.upper_bound(after);
    return found == known->second.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace assize::checkers
