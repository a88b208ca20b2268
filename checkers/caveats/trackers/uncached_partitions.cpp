#include "checkers/caveats/trackers/uncached_partitions.h"

#include <fmt/format.h>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

void UncachedPartitions::on_event(const Events& event) {
    if (!event.emitter) return;
    Partitions& cache = cache_of(event);
    const auto look_up = [&](const std::string& id, const Decision& decision) {
        for (const std::string& partition : decision.partitions) {
            const auto* topic = sim::lookup(cache, topic_of(partition));
            if (!topic || !topic->contains(partition))
                markers_.push_back({id, partition, decision.event, event.id});
        }
    };
    if (const auto* cached = event.as<model::PartitionMetadataCached>()) {
        const std::string partition = fmt::format("{}-{}", cached->topic, cached->partition);
        constexpr std::int32_t kLeaderOfDeletedPartition = -2;
        const std::string topic(cached->topic);
        cache[topic].insert(partition);
        if (cached->leader == kLeaderOfDeletedPartition) {
            existing_.erase(topic);
        } else {
            existing_[topic].insert(partition);
            last_cached_.insert_or_assign(partition, event.id);
        }
    } else if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        const std::string id(changed->transactional_id);
        decisions_.erase(id);
        if (!changed->to.starts_with("Prepare")) return;
        const auto names = names_in(changed->partitions);
        look_up(
            id,
            decisions_.emplace(id, Decision{{names.begin(), names.end()}, event.id}).first->second);
    } else {
        const auto& loaded = *event.as<model::TransactionCoordinatorLoaded>();
        for (const auto& [id, decision] : decisions_)
            if (run_.state_partition_of(id) == loaded.partition) look_up(id, decision);
    }
}

void UncachedPartitions::on_message(const Messages& event) {
    const std::optional<sim::MessageId>& message = event.about.message;
    const auto* sent = event.as<model::MessageSent>();
    if (!event.emitter || !message) return;
    if (!sent) {
        for (Incomplete& each : incomplete_)
            if (!each.replaced && each.complete.contains(*message)) each.replaced = event.id;
        return;
    }
    if (sent->side != model::MessageSide::kResponse || sent->api != "Metadata") return;
    for (const auto& [topic, partitions] : cache_of(event)) {
        if (partitions.size() < existing_[topic].size()) {
            incomplete_.push_back({sent->peer, topic, event.id});
            continue;
        }
        for (Incomplete& each : incomplete_) {
            if (!each.replaced && each.receiver == sent->peer && each.topic == topic)
                each.complete.insert(*message);
        }
    }
}

std::vector<SkippedMarker> UncachedPartitions::markers() const {
    std::vector<SkippedMarker> result = markers_;
    std::erase_if(result, [&](const SkippedMarker& marker) {
        const auto cached = last_cached_.find(marker.partition);
        return cached == last_cached_.end() || cached->second < marker.due;
    });
    return result;
}

}  // namespace assize::checkers
