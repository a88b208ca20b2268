#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"
#include "sim/network/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the messages that were accepted although bits had flipped on the network. Kafka checks
/// only the record batches in a message (CRC-32C), and relies on TCP for the rest. The receiver
/// therefore accepts a damaged offset, epoch or high watermark.
class DamagedMessages {
public:
    using Events = EventOf<sim::ConnectionOpened, sim::FrameCorrupted, model::MessageReceived>;

    /// Requires: `run` outlives this object.
    explicit DamagedMessages(const RunState& run) : run_(run) {}

    struct Message {
        std::string api;  // "Fetch"
        /// "request" or "response". For ZooKeeper, the value is "frame" in both directions.
        std::string side;
        std::string sender;    // The name of the sending host.
        std::string receiver;  // The name of the receiving process.
        sim::EventId received_at;
        /// True if the server is the listener of a broker, and not a controller or ZooKeeper.
        bool is_for_broker = false;
    };

    void on_event(const Events& event);

    /// Returns the messages in chronological order.
    const std::vector<Message>& all() const { return all_; }

private:
    struct Connection {
        sim::ConnectionId id;
        std::string name;
    };

    const RunState& run_;
    std::set<sim::ConnectionId> to_controllers_;
    /// The damaged messages that are still in flight, each with its connection.
    std::map<sim::MessageId, Connection> under_way_;
    std::vector<Message> all_;
};

/// Returns a text such as "bits flipped in a Fetch response from broker-3 to broker-5".
std::string to_string(const DamagedMessages::Message& message);

}  // namespace assize::checkers
