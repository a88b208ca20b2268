#pragma once

// The frames that stand for the messages of a service in the simulated network. The real bytes stay
// outside the simulation, so a frame has only the command by which a fault can select it.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/events/node_values.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// The simulated port of each service.
inline constexpr sim::Port kServicePort{5000};

/// No frame of Kafka or ZooKeeper starts with this text.
inline constexpr std::string_view kServiceFramePrefix = "service ";

/// An HTTP request to a service, or its response, that is about to be sent.
struct HttpMessage {
    sim::HostId from;
    sim::HostId to;
    model::MessageSide side;
    std::string_view method;
};
/// Returns the status that takes the place of the service's response, or std::nullopt.
using StatusRule = std::function<std::optional<std::int32_t>(const HttpMessage&)>;

/// `command` is empty for a frame that only continues a message.
inline std::vector<std::byte> service_frame(std::string_view command) {
    const std::string text = std::string(kServiceFramePrefix) + std::string(command);
    const auto bytes = std::as_bytes(std::span(text));
    return {bytes.begin(), bytes.end()};
}

/// Returns the argument of service_frame(), or an empty string for any other frame.
inline std::string_view command_in(std::span<const std::byte> frame) {
    const std::string_view text(reinterpret_cast<const char*>(frame.data()), frame.size());
    return text.starts_with(kServiceFramePrefix) ? text.substr(kServiceFramePrefix.size()) : "";
}

}  // namespace assize::scenarios
