#include "checkers/caveats/trackers/stale_partition_counts.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers {

void StalePartitionCounts::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->side != model::MessageSide::kResponse || sent->api != "Metadata") return;
        for (const auto& [id, topic] : topics_) {
            if (!lacks_partitions(topic, applied_[event.emitter->process])) continue;
            reached_.try_emplace({sent->peer, topic.name}, event.id);
        }
    } else if (const auto* applied = event.as<model::MetadataApplied>()) {
        applied_[event.emitter->process] = applied->end;
        committed_ = std::max(committed_, applied->end);
    } else if (const auto* cached = event.as<model::PartitionMetadataCached>()) {
        std::int64_t& end = applied_[event.emitter->process];
        for (const auto& [id, topic] : topics_) {
            const auto index = static_cast<std::size_t>(cached->partition);
            if (topic.name != cached->topic || index >= topic.created_at.size()) continue;
            end = std::max(end, topic.created_at[index] + 1);
        }
        committed_ = std::max(committed_, end);
    } else if (const auto* changed = event.as<model::PartitionChanged>()) {
        Topic& topic = topics_[changed->topic_id];
        if (changed->partition != std::ssize(topic.created_at)) return;
        topic.name = changed->topic;
        topic.created_at.push_back(changed->offset);
    }
}

bool StalePartitionCounts::lacks_partitions(const Topic& topic, std::int64_t applied) const {
    const auto unknown = std::ranges::find_if(
        topic.created_at, [&](std::int64_t offset) { return offset >= applied; });
    const bool knows_topic = unknown != topic.created_at.begin();
    return knows_topic && unknown != topic.created_at.end() && *unknown < committed_;
}

}  // namespace assize::checkers
