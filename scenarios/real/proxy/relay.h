#pragma once

#include <cstdint>
#include <functional>
#include <span>

#include "scenarios/real/proxy/real_socket.h"
#include "sim/network/connection.h"

namespace assize::scenarios::real {

/// The protocol of a connection, and the part that the real node has in it.
enum class Relayed : std::uint8_t {
    kKafkaServer,
    kKafkaClient,
    kFrames,  // Four bytes of size and the rest, as between ZooKeeper and its clients.
    kBytes,
};

/// Passes the bytes of a real node to a simulated connection and back, until both streams have
/// ended or one is broken. The end of a stream and a reset are passed on.
///
/// Each frame of the node becomes one simulated frame. No byte is changed, and a wrong size is left
/// to its receiver. Each direction holds one frame, and reads no more until that is taken. Kafka's
/// messages get the facts that a node of the model emits. `on_first_frame` may be empty; it is
/// called with the first frame for the node.
void relay(sim::Fiber& fiber, RealSocket& node, sim::Connection& connection, Relayed kind,
           std::function<void(std::span<const std::byte>)> on_first_frame = {});

}  // namespace assize::scenarios::real
