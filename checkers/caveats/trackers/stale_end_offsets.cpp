#include "checkers/caveats/trackers/stale_end_offsets.h"

#include <algorithm>
#include <iterator>

#include "checkers/core/witness.h"

namespace assize::checkers {

void StaleEndOffsets::on_event(const Events& event) {
    if (!event.emitter) return;
    const Incarnation incarnation(event.emitter->process.value(),
                                  event.emitter->incarnation.value());
    if (const auto* sent = event.as<model::MessageSent>()) {
        const bool tells_end =
            sent->error ? *sent->error == "OFFSET_OUT_OF_RANGE" : sent->api == "ListOffsets";
        if (!tells_end) return;
        for (const auto& [partition, led] : led_[incarnation]) {
            if (led.epoch == latest_epochs_.at({partition, led.topic_id})) continue;
            const std::string topic(topic_of(trace_.name(partition)));
            reached_[{sent->peer.value(), topic}].push_back(event.id);
        }
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        const auto partition = partition_of(event);
        if (!partition) return;
        const std::int32_t epoch = leader->leader_epoch.value();
        const std::string topic_id(leader->topic_id);
        led_[incarnation][*partition] = {topic_id, epoch};
        std::int32_t& latest = latest_epochs_[{*partition, topic_id}];
        latest = std::max(latest, epoch);
    } else if (event.as<model::BecameFollower>() || event.as<model::ReplicaStopped>()) {
        if (const auto partition = partition_of(event)) led_[incarnation].erase(*partition);
    }
}

std::optional<sim::EventId> StaleEndOffsets::find(std::int64_t host, const std::string& topic,
                                                  sim::EventId from, sim::EventId to) const {
    const auto all = reached_.find({host, topic});
    if (all == reached_.end()) return std::nullopt;
    const auto next = std::ranges::lower_bound(all->second, to);
    if (next == all->second.begin() || *std::prev(next) < from) return std::nullopt;
    return *std::prev(next);
}

}  // namespace assize::checkers
