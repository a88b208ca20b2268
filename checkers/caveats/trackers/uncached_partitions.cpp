#include "checkers/caveats/trackers/uncached_partitions.h"

#include <fmt/format.h>

#include "checkers/core/field.h"

namespace assize::checkers {

void UncachedPartitions::on_event(const Events& event) {
    if (!event.emitter) return;
    std::set<std::string>& cache = caches_[{event.emitter->process, event.emitter->incarnation}];
    const auto look_up = [&](const std::string& id, const Decision& decision) {
        for (const std::string& partition : decision.partitions)
            if (!cache.contains(partition))
                markers_.push_back({id, partition, decision.event, event.id});
    };
    if (const auto* cached = event.as<model::PartitionMetadataCached>()) {
        const std::string partition = fmt::format("{}-{}", cached->topic, cached->partition);
        cache.insert(partition);
        if (cached->leader != -2) last_cached_.insert_or_assign(partition, event.id);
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

std::vector<SkippedMarker> UncachedPartitions::markers() const {
    std::vector<SkippedMarker> result = markers_;
    std::erase_if(result, [&](const SkippedMarker& marker) {
        const auto cached = last_cached_.find(marker.partition);
        return cached == last_cached_.end() || cached->second < marker.due;
    });
    return result;
}

}  // namespace assize::checkers
