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
            if (led.epoch == led.partition->latest->epoch) continue;
            const std::string topic(topic_of(trace_.name(partition)));
            reached_[{sent->peer, topic}].push_back(event.id);
        }
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        const auto partition = partition_of(event);
        if (!partition) return;
        led_[incarnation].insert_or_assign(
            *partition,
            Led{history_.known(trace_.name(*partition), leader->topic_id), leader->leader_epoch});
    } else if (event.as<model::BecameFollower>() || event.as<model::ReplicaStopped>()) {
        if (const auto partition = partition_of(event)) led_[incarnation].erase(*partition);
    }
}

std::optional<sim::EventId> StaleEndOffsets::find(std::optional<sim::HostId> host,
                                                  const std::string& topic, sim::EventId from,
                                                  sim::EventId to) const {
    const auto all = reached_.find({host, topic});
    if (all == reached_.end()) return std::nullopt;
    const auto next = std::ranges::lower_bound(all->second, to);
    if (next == all->second.begin() || *std::prev(next) < from) return std::nullopt;
    return *std::prev(next);
}

}  // namespace assize::checkers
