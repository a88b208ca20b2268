#pragma once

#include <map>
#include <optional>

#include "checkers/core/event_of.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks when each host last got a response to a Metadata request, and when it last got a response
/// to a group member's request.
class MetadataResponses {
public:
    using Events = EventOf<model::MessageSent>;

    void on_event(const Events& event) {
        const auto* sent = event.as<model::MessageSent>();
        if (!sent || sent->side != model::MessageSide::kResponse) return;
        if (sent->api == "Metadata") {
            last_[sent->peer].metadata = event.id;
        } else if (sent->api == "JoinGroup" || sent->api.ends_with("Heartbeat")) {
            last_[sent->peer].of_member = event.id;
        }
    }

    /// Returns true if the consumer on `host` got a response after `since`. If the host also runs a
    /// producer, a Metadata response does not count, because it may have been for the producer.
    bool has_responded_since(std::optional<sim::HostId> host, bool has_producer,
                             sim::EventId since) const {
        const auto last = last_.find(host);
        return last != last_.end() &&
               (has_producer ? last->second.of_member : last->second.metadata) > since;
    }

private:
    struct Last {
        sim::EventId metadata{0};
        sim::EventId of_member{0};
    };
    std::map<sim::HostId, Last, std::less<>> last_;
};

}  // namespace assize::checkers
