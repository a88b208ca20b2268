#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the errors that faults injected into responses and that clients received.
class InventedErrors {
public:
    using Events = EventOf<model::ResponseInvented, model::MessageSent, model::MessageReceived>;

    /// Requires: The trace outlives this object.
    explicit InventedErrors(const sim::Trace& trace) : trace_(trace) {}

    /// An injected error (see model::ResponseInvented). An empty string means that a field is not
    /// set.
    struct Response {
        std::string api;
        std::string error;
        bool is_retriable;
        std::string replaced;
        std::string partition;
        std::string group;
        std::string transactional_id;
        std::string broker;  // The name of the broker's process.
        /// The name of the client's process. The client may be another broker.
        std::string client = {};
        sim::EventId invented;
        sim::EventId received = sim::EventId(0);
        sim::Instant received_at = sim::Instant::origin();
    };

    void on_event(const Events& event);

    /// Returns the errors in the order in which clients received them.
    const std::vector<Response>& all() const { return all_; }

private:
    /// Identifies a request by the broker's process, the client's host and the correlation id.
    using Call = std::tuple<sim::ProcessId, sim::HostId, std::int32_t>;

    const sim::Trace& trace_;
    std::map<Call, std::vector<Response>> unsent_;
    std::map<sim::MessageId, std::vector<Response>> under_way_;
    std::vector<Response> all_;
};

}  // namespace assize::checkers
