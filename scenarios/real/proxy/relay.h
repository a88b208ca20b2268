#pragma once

#include <cstdint>
#include <functional>
#include <span>

#include "scenarios/real/proxy/real_socket.h"
#include "sim/network/connection.h"

namespace assize::scenarios::real {

/// The protocol of a connection, and the role of the real node in it.
enum class Relayed : std::uint8_t {
    kKafkaServer,
    kKafkaClient,
    kFrames,  // Frames with a four-byte size prefix, as used between ZooKeeper and its clients.
    kBytes,
};

/// Relays bytes in both directions between a real node and a simulated connection, until both
/// streams have ended or one of them is broken. The end of a stream and a reset are also relayed.
///
/// Each frame from the node becomes one simulated frame. The relay changes no bytes, so even a
/// wrong size prefix reaches the receiver. Each direction buffers one frame, and reads no more
/// until that frame has been accepted. For Kafka's messages, the relay emits the same events as a
/// simulated node. If `on_first_frame` is set, it is called with the first frame that is sent to
/// the node.
void relay(sim::Fiber& fiber, RealSocket& node, sim::Connection& connection, Relayed kind,
           std::function<void(std::span<const std::byte>)> on_first_frame = {});

}  // namespace assize::scenarios::real
