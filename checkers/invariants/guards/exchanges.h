#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/life.h"
#include "model/events.h"
#include "sim/cached_map.h"

namespace assize::checkers {

/// Tracks how recent the responses are that each process has received. A process that acts on a
/// response must have sent the request after the state that the response depends on last changed.
///
/// A response counts as the answer to the last request to its host. If several requests are in
/// flight, a stale response can therefore seem recent, but a recent one never seems stale.
class Exchanges {
public:
    void on_event(const EventOf<model::MessageSent, model::MessageReceived>& event);

    /// Returns true if the process uses `api`, but has no response to a request that it sent after
    /// `change`. If `peer` is set, only the responses from that host count.
    bool has_only_older(Life life, std::string_view api, sim::EventId change,
                        std::optional<sim::HostId> peer = std::nullopt) const;

private:
    struct Exchange {
        std::string_view api;
        sim::HostId peer;
        sim::EventId sent_at{0};
        sim::EventId responded{0};  // The value of `sent_at` at the last response.
    };

    void note(const sim::Event& event, std::string_view api, sim::HostId peer, bool is_request);

    sim::CachedMap<Life, std::vector<Exchange>> exchanges_;
};

}  // namespace assize::checkers
