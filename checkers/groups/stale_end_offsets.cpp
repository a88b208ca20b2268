#include "checkers/groups/stale_end_offsets.h"

#include <algorithm>

#include "checkers/properties/witness.h"

namespace assize::checkers {

void StaleEndOffsets::on_event(const Events& event) {
    if (!event.emitter) return;
    const Life life(event.emitter->process.value(), event.emitter->incarnation.value());
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->api != "ListOffsets" || sent->error) return;
        for (const auto& [partition, epoch] : led_[life]) {
            if (epoch == latest_epochs_.at(partition)) continue;
            reached_.emplace(sent->peer.value(), topic_of(trace_.name(partition)));
        }
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        const auto partition = partition_of(event);
        if (!partition) return;
        const std::int32_t epoch = leader->leader_epoch.value();
        led_[life][*partition] = epoch;
        std::int32_t& latest = latest_epochs_[*partition];
        latest = std::max(latest, epoch);
    } else if (event.as<model::BecameFollower>() || event.as<model::ReplicaStopped>()) {
        if (const auto partition = partition_of(event)) led_[life].erase(*partition);
    }
}

}  // namespace assize::checkers
