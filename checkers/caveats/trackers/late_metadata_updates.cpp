#include "checkers/caveats/trackers/late_metadata_updates.h"

#include "checkers/properties/run_state.h"

namespace assize::checkers {

void LateMetadataUpdates::on_event(const Events& event) {
    if (!event.emitter) return;
    const sim::ProcessId process = event.emitter->process;
    if (const auto* received = event.as<model::MessageReceived>()) {
        if (received->side != model::MessageSide::kRequest || received->api != "UpdateMetadata")
            return;
        Broker& broker = brokers_[process];
        broker.may_reorder =
            broker.unhandled_requests > 0 || received->correlation_id < broker.last_correlation_id;
        broker.unhandled_requests += 1;
        broker.last_correlation_id = received->correlation_id;
    } else if (const auto* handled = event.as<model::ControlRequestHandled>()) {
        if (handled->kind == model::ControlRequest::kUpdateMetadata)
            brokers_[process].unhandled_requests -= 1;
    } else if (const auto* cached = event.as<model::PartitionMetadataCached>()) {
        Broker& broker = brokers_[process];
        Entry& entry = broker.cache[label_in(*cached)];
        const bool is_deleted = cached->leader == -2;
        if (is_deleted) {
            entry = {};
        } else if (broker.may_reorder && cached->controller_epoch == entry.controller_epoch &&
                   cached->leader_epoch < entry.highest_leader_epoch) {
            entry.set_back_at = event.id;
        } else {
            entry = {cached->controller_epoch, cached->leader_epoch};
        }
    } else {
        brokers_.erase(process);
    }
}

}  // namespace assize::checkers
