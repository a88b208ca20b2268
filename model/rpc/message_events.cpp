#include "model/rpc/message_events.h"

#include <string_view>

#include "sim/trace.h"

namespace assize::model::rpc {

namespace {

sim::About about(const Message& message, std::optional<sim::MessageId> frame) {
    const auto changed = changes_something(message.api) ? sim::Changed::kYes : sim::Changed::kNo;
    return {.changed = changed, .message = frame};
}

}  // namespace

bool changes_something(wire::ApiKey api) {
    switch (api) {
        case wire::ApiKey::kApiVersions:
        case wire::ApiKey::kBrokerHeartbeat:
        case wire::ApiKey::kDescribeCluster:
        case wire::ApiKey::kDescribeConfigs:
        case wire::ApiKey::kDescribeQuorum:
        case wire::ApiKey::kFetch:
        case wire::ApiKey::kListOffsets:
        case wire::ApiKey::kListPartitionReassignments:
        case wire::ApiKey::kMetadata:
        case wire::ApiKey::kOffsetForLeaderEpoch: return false;
        default: return true;
    }
}

void emit_sent(const sim::Incarnation& incarnation, const Message& message, sim::MessageId frame) {
    std::optional<std::string_view> error;
    if (wire::is_error(message.error)) error = to_string(message.error);
    incarnation.emit(MessageSent{.api = to_string(message.api),
                                 .side = message.side,
                                 .peer = message.peer,
                                 .correlation_id = message.correlation_id,
                                 .bytes = message.bytes,
                                 .error = error,
                                 .responds_to = message.request,
                                 .has_records = message.has_records},
                     about(message, frame));
}

void emit_received(const sim::Incarnation& incarnation, const Message& message,
                   std::optional<sim::MessageId> frame) {
    incarnation.emit(MessageReceived{.api = to_string(message.api),
                                     .side = message.side,
                                     .peer = message.peer,
                                     .correlation_id = message.correlation_id,
                                     .bytes = message.bytes,
                                     .epochs = message.epochs},
                     about(message, frame));
}

}  // namespace assize::model::rpc
