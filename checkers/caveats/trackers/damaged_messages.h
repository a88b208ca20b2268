#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/network/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Messages in which bits flipped on the network, and which their receivers accepted. Kafka checks
/// the record batches in a message (CRC-32C) and relies on TCP for the rest: a damaged offset,
/// epoch or high watermark is believed.
class DamagedMessages {
public:
    using Events = EventOf<sim::FrameCorrupted, model::MessageReceived>;

    /// Requires: the trace outlives this.
    explicit DamagedMessages(const sim::Trace& trace) : trace_(trace) {}

    struct Message {
        std::string api;       // "Fetch"
        std::string side;      // "request", "response", or "frame" in either direction
        std::string sender;    // The host.
        std::string receiver;  // The process.
        sim::EventId received_at;
    };

    void on_event(const Events& event);

    /// In order of time.
    const std::vector<Message>& all() const { return all_; }

private:
    const sim::Trace& trace_;
    std::map<sim::MessageId, std::string> under_way_;  // With the name of the connection.
    std::vector<Message> all_;
};

/// "bits flipped in a Fetch response from broker-3 to broker-5".
std::string to_string(const DamagedMessages::Message& message);

}  // namespace assize::checkers
