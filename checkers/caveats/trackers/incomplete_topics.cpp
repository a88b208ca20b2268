#include "checkers/caveats/trackers/incomplete_topics.h"

namespace assize::checkers {

void IncompleteTopics::on_event(const Events& event) {
    constexpr std::int32_t kLeaderOfDeletedPartition = -2;
    if (!event.emitter) return;
    if (const auto* cached = event.as<model::PartitionMetadataCached>()) {
        const std::string topic(cached->topic);
        if (cached->leader == kLeaderOfDeletedPartition) {
            known_.erase(topic);
            caches_[event.emitter->process].erase(topic);
        } else {
            known_[topic].insert(cached->partition);
            caches_[event.emitter->process][topic].insert(cached->partition);
        }
    } else if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->api != "Metadata" || sent->side != model::MessageSide::kResponse) return;
        for (const auto& [topic, partitions] : caches_[event.emitter->process]) {
            if (partitions.size() < known_[topic].size())
                responses_.try_emplace({sent->peer, topic}, event.id);
        }
    } else {
        caches_.erase(event.emitter->process);
    }
}

}  // namespace assize::checkers
