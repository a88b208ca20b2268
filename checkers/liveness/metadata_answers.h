#pragma once

#include <cstdint>
#include <map>

#include "checkers/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// Tracks when each host last got an answer to a Metadata request.
class MetadataAnswers {
public:
    using Events = EventOf<model::MessageSent>;

    void on_event(const Events& event) {
        const auto* sent = event.as<model::MessageSent>();
        if (sent && sent->side == model::MessageSide::kResponse && sent->api == "Metadata") {
            last_.insert_or_assign(sent->peer.value(), event.id);
        }
    }

    bool has_answered_since(std::int64_t host, sim::EventId since) const {
        const auto last = last_.find(host);
        return last != last_.end() && last->second > since;
    }

private:
    std::map<std::int64_t, sim::EventId> last_;
};

}  // namespace assize::checkers
