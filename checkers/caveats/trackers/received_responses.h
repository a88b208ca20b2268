#pragma once

#include <map>
#include <optional>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the responses that tell the clients on each host about the state of the cluster. Unless a
/// field says otherwise, a response counts when it is sent, even if it is then lost.
class ReceivedResponses {
public:
    using Events = EventOf<model::MessageSent, model::MessageReceived>;

    /// A Fetch response that says that the partition has another leader. It can name that leader
    /// (KIP-951).
    struct Redirection {
        sim::EventId sent;
        std::optional<sim::MessageId> message;
        std::optional<sim::EventId> received = {};
        sim::EventId metadata{0};  // The last Metadata response to the same host before `received`.
    };
    /// Each event is the last one in which a broker sent such a response to the host, or 0.
    struct Host {
        sim::EventId metadata{0};
        sim::EventId of_member{0};                   // A response to JoinGroup or to a heartbeat.
        sim::EventId unknown_epoch{0};               // A response with UNKNOWN_LEADER_EPOCH.
        std::vector<Redirection> redirections = {};  // Oldest first.
    };

    void on_event(const Events& event);

    /// Returns an empty Host for a host that got no response, and for std::nullopt.
    const Host& of(std::optional<sim::HostId> host) const;
    /// Returns true if a broker responded to the consumer on `host` after `since`. If the host also
    /// runs a producer, a Metadata response does not count, because it may have been for the
    /// producer.
    bool has_responded_since(std::optional<sim::HostId> host, bool has_producer,
                             sim::EventId since) const {
        return (has_producer ? of(host).of_member : of(host).metadata) > since;
    }

private:
    std::map<sim::HostId, Host, std::less<>> hosts_;
    /// The receiver of each redirection that has not arrived.
    std::map<sim::MessageId, sim::HostId> in_flight_;
};

}  // namespace assize::checkers
