#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "model/events/rpc.h"
#include "model/wire/api_key.h"
#include "model/wire/error_code.h"
#include "sim/id.h"
#include "sim/process.h"

namespace assize::model::rpc {

/// A request or response, as described by events.
struct Message {
    wire::ApiKey api;
    MessageSide side;
    sim::HostId peer;
    std::int32_t correlation_id;
    std::size_t bytes;                                     // Including the four bytes of its size.
    wire::ErrorCode error = wire::ErrorCode::kNone;        // The first error in a response.
    std::optional<sim::MessageId> request = std::nullopt;  // At a server: the request's frame.
    CarriedEpochs epochs = {};
    bool has_records = false;  // See has_records().
};

/// Returns true if requests or responses of that API change state. False for APIs that only read,
/// and for Fetch and BrokerHeartbeat, which are sent continuously: other events report their
/// effects.
bool changes_something(wire::ApiKey api);

/// Emit message_sent and message_received. `frame` carries the message.
void emit_sent(const sim::Incarnation& incarnation, const Message& message, sim::MessageId frame);
void emit_received(const sim::Incarnation& incarnation, const Message& message,
                   std::optional<sim::MessageId> frame);

}  // namespace assize::model::rpc
