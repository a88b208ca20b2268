#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {

/// Tracks the hosts whose ConsumerGroupHeartbeat requests reached a coordinator out of order. The
/// member has already abandoned the late request, so it does not read the assignment in the
/// response.
/// Source: Kafka, GroupMetadataManager.consumerGroupHeartbeat, which sends an assignment only once.
class LateHeartbeats {
public:
    using Events = EventOf<sim::ProcessStarted, model::MessageReceived>;

    void on_event(const Events& event) {
        if (const auto* received = event.as<model::MessageReceived>()) {
            if (received->side != model::MessageSide::kRequest || !event.emitter) return;
            if (received->api != "ConsumerGroupHeartbeat") return;
            Host& host = hosts_[received->peer];
            std::int64_t& highest = host.highest_ids[event.emitter->process];
            if (received->correlation_id < highest) host.last_late = event.id;
            highest = std::max<std::int64_t>(highest, received->correlation_id);
        } else if (const auto* started = event.as<sim::ProcessStarted>()) {
            hosts_.erase(started->host);
        }
    }

    /// Returns the host's last late heartbeat since its process started, or 0 if no heartbeat was
    /// late.
    sim::EventId last_of(std::optional<sim::HostId> host) const {
        const auto found = hosts_.find(host);
        return found == hosts_.end() ? sim::EventId(0) : found->second.last_late;
    }

private:
    struct Host {
        /// The highest correlation id that each broker has received.
        std::map<sim::ProcessId, std::int64_t> highest_ids;
        sim::EventId last_late{0};
    };

    std::map<sim::HostId, Host, std::less<>> hosts_;
};

}  // namespace assize::checkers
