#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <span>

#include "model/rpc/message_facts.h"
#include "model/wire/frame.h"

namespace assize::scenarios::real {

/// Whether a response is decoded to find its first error. Those of APIs that only describe or list,
/// and of those for security, never are.
enum class ErrorOfResponse : bool { kSkipped, kRead };

/// Describes the frames of one connection with Kafka's protocol, for facts. Both functions take a
/// frame with its size, and return none if it is cut short or its header is unknown.
class RelayedMessages {
public:
    explicit RelayedMessages(sim::HostId peer) : peer_(peer) {}

    std::optional<model::rpc::Message> on_request(std::span<const std::byte> frame);
    std::optional<model::rpc::Message> on_response(std::span<const std::byte> frame,
                                                   ErrorOfResponse error);

private:
    sim::HostId peer_;
    std::deque<model::wire::RequestPeek> unanswered_;  // Oldest first.
};

}  // namespace assize::scenarios::real
