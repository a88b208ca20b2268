#include "model/controller/broker_heartbeats.h"

#include <algorithm>

namespace assize::model::controller {

void BrokerHeartbeats::start(const MetadataImage& image, sim::MonotonicInstant now) {
    brokers_.clear();
    for (const auto& [id, broker] : *image.brokers) {
        on_registered(id);
        if (!broker.fenced) brokers_[id].last_contact = now;
    }
}

void BrokerHeartbeats::touch(BrokerId broker, Offset metadata_offset, sim::MonotonicInstant now) {
    Broker& known = brokers_[broker];
    known.last_contact = now;
    known.metadata_offset = metadata_offset;
}

void BrokerHeartbeats::on_registered(BrokerId broker) {
    brokers_.insert_or_assign(broker, Broker{});
}

void BrokerHeartbeats::on_controlled_shutdown(BrokerId broker, Offset offset) {
    const auto found = brokers_.find(broker);
    if (found == brokers_.end()) return;
    auto& known = found->second.controlled_shutdown_offset;
    if (!known) known = offset;
}

void BrokerHeartbeats::end_controlled_shutdown(BrokerId broker) {
    brokers_[broker].controlled_shutdown_offset.reset();
}

bool BrokerHeartbeats::has_valid_session(BrokerId broker, sim::MonotonicInstant now) const {
    const auto* found = sim::lookup(brokers_, broker);
    return found && found->last_contact && now <= *found->last_contact + session_timeout_;
}

std::optional<BrokerId> BrokerHeartbeats::find_stale(const MetadataImage& image,
                                                     sim::MonotonicInstant now) const {
    std::optional<BrokerId> stale;
    sim::MonotonicInstant earliest = sim::MonotonicInstant::never();
    for (const auto& [id, broker] : brokers_) {
        const BrokerRegistration* registration = image.broker(id);
        if (!registration || registration->fenced || has_valid_session(id, now)) continue;
        if (!broker.last_contact || *broker.last_contact >= earliest) continue;
        earliest = *broker.last_contact;
        stale = id;
    }
    return stale;
}

bool BrokerHeartbeats::is_known_to_all_active(const MetadataImage& image, Offset offset) const {
    return std::all_of(brokers_.begin(), brokers_.end(), [&](const auto& each) {
        return !image.is_active(each.first) || each.second.metadata_offset >= offset;
    });
}

BrokerControlState BrokerHeartbeats::state_of(const BrokerRegistration& broker) const {
    if (broker.fenced) return BrokerControlState::kFenced;
    const auto* found = sim::lookup(brokers_, broker.id);
    return found && found->controlled_shutdown_offset ? BrokerControlState::kControlledShutdown
                                                      : BrokerControlState::kUnfenced;
}

BrokerControlState BrokerHeartbeats::next_state(const MetadataImage& image,
                                                const BrokerRegistration& broker,
                                                const wire::BrokerHeartbeatRequest& request,
                                                bool leads_partitions) const {
    const BrokerControlState state = state_of(broker);
    if (state == BrokerControlState::kControlledShutdown) {
        const Offset since = *brokers_.at(broker.id).controlled_shutdown_offset;
        const bool is_done = !leads_partitions && is_known_to_all_active(image, since);
        return is_done ? BrokerControlState::kShutdownNow : state;
    }
    if (request.want_shut_down) {
        // A fenced broker, or one that does not want to wait, transfers no leaderships.
        if (state == BrokerControlState::kFenced || request.want_fence || !leads_partitions) {
            return BrokerControlState::kShutdownNow;
        }
        return BrokerControlState::kControlledShutdown;
    }
    if (request.want_fence) return BrokerControlState::kFenced;
    if (state == BrokerControlState::kUnfenced) return state;
    const bool caught_up = request.current_metadata_offset >= broker.epoch.value();
    return caught_up ? BrokerControlState::kUnfenced : BrokerControlState::kFenced;
}

}  // namespace assize::model::controller
