#pragma once

#include <map>
#include <optional>
#include <string>

#include "checkers/core/event_of.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the producers that never got a producer id, and therefore sent nothing.
class RejectedProducers {
public:
    using Events = EventOf<model::ProducerIdObtained, model::ProducerFailed>;

    /// Requires: The trace must outlive this object.
    explicit RejectedProducers(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event) {
        const auto* failed = event.as<model::ProducerFailed>();
        if (!event.emitter || (!failed && !event.as<model::ProducerIdObtained>())) return;
        Start& start = starts_[std::string(trace_.name(event.emitter->process))];
        start.has_id = start.has_id || !failed;
        if (failed) start.error = failed->error;
    }

    /// Returns std::nullopt if the producer got an id. Otherwise, returns Kafka's name for the
    /// producer's last error, or an empty string if the producer is still retrying.
    std::optional<std::string> error_of(const std::string& producer) const {
        const auto start = starts_.find(producer);
        if (start == starts_.end()) return std::string();
        return start->second.has_id ? std::nullopt : std::optional(start->second.error);
    }

private:
    struct Start {
        bool has_id = false;
        std::string error = {};
    };

    const sim::Trace& trace_;
    std::map<std::string, Start> starts_;  // By process.
};

}  // namespace assize::checkers
