#include "checkers/unread_markers.h"

#include <algorithm>

#include "checkers/properties/witness.h"

namespace assize::checkers {

void UnreadMarkers::on_event(const Events& event) {
    const auto* fact = event.as<model::BecameLeader>();
    const auto name = partition_of(event);
    if (!fact || !name) return;
    const std::string_view partition = trace_.name(*name);
    if (const auto damaged = losses_.damaged_at(partition, fact->broker.value())) {
        leaders_.push_back({.partition = std::string(partition),
                            .broker = fact->broker.value(),
                            .damaged_at = *damaged,
                            .since = event.id});
    }
}

const UnreadMarkers::Leader* UnreadMarkers::find(const Marker& marker, sim::EventId until) const {
    const auto found = std::ranges::find_if(leaders_, [&](const Leader& leader) {
        return leader.partition == marker.partition && leader.damaged_at <= marker.offset &&
               marker.written < leader.since && leader.since < until;
    });
    return found == leaders_.end() ? nullptr : &*found;
}

}  // namespace assize::checkers
