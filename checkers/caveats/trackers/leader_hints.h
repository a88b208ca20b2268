#pragma once

#include <map>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the Fetch responses that can name another leader (KIP-951), and the responses that reject
/// a client's leader epoch as too high.
class LeaderHints {
public:
    using Events = EventOf<model::MessageSent, model::MessageReceived>;

    struct Hint {
        sim::EventId sent;
        sim::EventId received;
        sim::EventId metadata;  // The last Metadata response to the same host before it.
    };
    struct Host {
        std::vector<Hint> hints = {};
        sim::EventId metadata{0};
        sim::EventId unknown_epoch{0};  // The last response with UNKNOWN_LEADER_EPOCH.
    };

    void on_event(const Events& event);

    const std::map<sim::HostId, Host>& hosts() const { return hosts_; }

private:
    std::map<sim::HostId, Host> hosts_;
    /// The receiver and the sending of each hint.
    std::map<sim::MessageId, std::pair<sim::HostId, sim::EventId>> in_flight_;
};

}  // namespace assize::checkers
