#include "checkers/caveats/trackers/leaderless_markers.h"

#include <algorithm>

#include "checkers/core/witness.h"

namespace assize::checkers {

void LeaderlessMarkers::on_event(const Events& event) {
    if (!event.emitter) return;
    const sim::ProcessId node = event.emitter->process;
    const Due due{event.id, applied_[node].first};
    if (const auto* change = event.as<model::PartitionChanged>()) {
        changes_[label_in(*change)].push_back(
            {change->offset, change->epoch, change->leader.has_value()});
    } else if (const auto* applied = event.as<model::MetadataApplied>()) {
        applied_[node] = {applied->from, applied->end};
        for (std::size_t i = 0; i < applied->epochs.size(); ++i)
            epoch_begins_.try_emplace(applied->epochs[i], applied->epoch_begins[i]);
    } else if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        const std::string id(changed->transactional_id);
        if (changed->to.starts_with("Prepare")) due_[{id, node}] = due;
        if (changed->to.starts_with("Complete")) on_completed(id, node);
    } else {
        const auto& loaded = *event.as<model::TransactionCoordinatorLoaded>();
        for (const auto& [id, known] : transactions_.by_id())
            if (known.log == loaded.partition) due_[{id, node}] = due;
    }
}

void LeaderlessMarkers::on_completed(const std::string& id, sim::ProcessId coordinator) {
    const auto due = due_.find({id, coordinator});
    const auto known = transactions_.by_id().find(id);
    if (due == due_.end() || known == transactions_.by_id().end()) return;
    // These steps leave out the decisions of replaced coordinators.
    const auto& steps = known->second.steps.present;
    const auto decision = std::find_if(steps.rbegin(), steps.rend(),
                                       [](const auto& step) { return step.is_prepared(); });
    if (decision == steps.rend()) return;
    for (const std::string& partition : decision->partitions) {
        if (!transactions_.has_committed_marker(decision->producer_id, partition,
                                                decision->event) &&
            was_leaderless(partition, due->second.metadata_end, applied_[coordinator].second))
            markers_.push_back({id, partition, decision->event, due->second.event});
    }
}

bool LeaderlessMarkers::was_leaderless(const std::string& partition, std::int64_t from,
                                       std::int64_t to) const {
    const auto changes = changes_.find(partition);
    if (changes == changes_.end()) return false;
    bool is_leaderless = false;
    for (const Change& each : changes->second) {
        const auto next = epoch_begins_.upper_bound(each.epoch);
        const bool is_committed = epoch_begins_.contains(each.epoch) &&
                                  (next == epoch_begins_.end() || each.offset < next->second);
        if (!is_committed || each.offset >= to) continue;
        is_leaderless = !each.has_leader || (is_leaderless && each.offset >= from);
    }
    return is_leaderless;
}

}  // namespace assize::checkers
