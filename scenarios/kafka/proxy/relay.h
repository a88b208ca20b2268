#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "model/rpc/message_events.h"
#include "scenarios/kafka/proxy/real_socket.h"
#include "scenarios/kafka/traffic/frames.h"
#include "sim/network/connection.h"

namespace assize::scenarios::real {

/// The protocol of a connection, and the role of the real node in it.
enum class Relayed : std::uint8_t {
    kKafkaServer,
    kKafkaClient,
    kFrames,  // Frames with a four-byte size prefix, as used between ZooKeeper and its clients.
    kBytes,
};

inline bool is_within_ensemble(Service service) {
    return service == Service::kZooKeeperQuorum || service == Service::kZooKeeperElection;
}

/// Returns how a service is relayed. `with_kafka` is the role of the process in Kafka's protocol.
inline Relayed relayed_as(Service service, Relayed with_kafka) {
    if (is_within_ensemble(service)) return Relayed::kBytes;
    return service == Service::kZooKeeperClient ? Relayed::kFrames : with_kafka;
}

/// Receives a response. The response is lost if the connection has ended first.
using OnResponse = std::function<void(const ResponseFrame&)>;

/// Functions that look at the frames of a connection. Each of them may be empty.
struct RelayTaps {
    /// Receives the first frame that is sent to the real process.
    std::function<void(std::span<const std::byte>)> on_first_frame = {};
    /// Receives each whole request of a Kafka client. The result may be empty.
    std::function<OnResponse(const RequestFrame&)> on_request = {};
    /// May change a whole request before a Kafka server gets it.
    std::function<void(std::vector<std::byte>&)> rewrite_request = {};
    /// Returns the time for which a message from the real process is held back.
    std::function<sim::Duration(const model::rpc::Message&)> delay_of = {};
};

/// Relays bytes in both directions between a real node and a simulated connection, until both
/// streams have ended or one of them is broken. The end of a stream and a reset are also relayed.
///
/// Each frame from the node becomes one simulated frame. The relay itself changes no bytes, so even
/// a wrong size prefix reaches the receiver. Each direction buffers one frame, and reads no more
/// until that frame has been accepted. For Kafka's messages, the relay emits the same events as a
/// simulated node.
void relay(sim::Fiber& fiber, RealSocket& node, sim::Connection& connection, Relayed kind,
           RelayTaps taps = {});

}  // namespace assize::scenarios::real
