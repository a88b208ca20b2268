#include "checkers/caveats/trackers/late_markers.h"

#include <algorithm>
#include <iterator>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

void LateMarkers::on_event(const Events& event) {
    if (const auto* marker = event.as<model::TxnMarkerAppended>()) {
        if (coordinators_.is_marker_of_leader()) on(*marker, event);
    } else if (const auto* sent = event.as<model::TransactionMarkersSent>()) {
        on(*sent, event.id);
    } else if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        decisions_.erase(changed->producer_id);
        if (changed->to.starts_with("Prepare")) decisions_.emplace(changed->producer_id, event.id);
        if (!changed->to.starts_with("Complete")) return;
        std::vector<Marker>& markers = unserved_[changed->producer_id];
        std::erase_if(markers, [](const Marker& each) { return each.retried.value() == 0; });
        for (Marker& each : markers) {
            if (each.completed.value() == 0) each.completed = event.id;
        }
    }
}

void LateMarkers::on(const model::TransactionMarkersSent& payload, sim::EventId event) {
    std::vector<Marker>& markers = unserved_[payload.producer_id];
    const sim::EventId decided = sim::value_or(decisions_, payload.producer_id, event);
    for (const std::string& partition : names_in(payload.partitions)) {
        for (Marker& each : markers) {
            if (each.retried.value() == 0 && each.partition == partition) each.retried = event;
        }
        markers.push_back({std::string(payload.transactional_id), partition, payload.broker,
                           payload.producer_epoch, payload.commit, decided, event});
    }
}

void LateMarkers::on(const model::TxnMarkerAppended& payload, const sim::Event& event) {
    const auto partition = partition_of(event);
    if (!partition) return;
    std::vector<Marker>& markers = unserved_[payload.producer_id];
    const auto asked = std::find_if(markers.rbegin(), markers.rend(), [&](const Marker& each) {
        return each.broker == payload.broker && each.producer_epoch == payload.producer_epoch &&
               each.commit == payload.commit && each.partition == trace_.name(*partition);
    });
    if (asked == markers.rend()) return;
    asked->appended = event.id;
    if (asked->completed.value() != 0) late_.push_back(*asked);
    markers.erase(std::next(asked).base());
}

}  // namespace assize::checkers
