#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "sim/enum_names.h"
#include "sim/fact.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/time.h"

namespace assize::model {

// Facts about requests and responses. Their handlers emit the facts about their effects.

/// Reason why a server refused the bytes of a request.
enum class RefusalReason : std::uint8_t {
    kBadSize,              // Negative size, or above `socket.request.max.bytes`.
    kBadHeader,            // Invalid request header, or an unknown API.
    kUnsupportedApi,       // An API that this listener does not support.
    kUnsupportedVersion,   // An API version that this listener does not support.
    kBadBody,              // The body does not match the header.
    kFailedWithoutAnswer,  // A request without a response failed: Kafka closes the connection.
};
ENUM_NAMES(RefusalReason);

struct RequestRefused {
    static constexpr std::string_view kName = "request_refused";
    static constexpr std::string_view kMeaning =
        "a server closed a connection because of an invalid or unsupported request";
    sim::HostId peer;
    sim::Port peer_port;
    RefusalReason reason;
    std::int16_t api_key;
    std::int16_t api_version;
    std::string first_bytes;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &RequestRefused::peer, "host that sent it");
        field("peer_port", &RequestRefused::peer_port, "port that sent it");
        field("reason", &RequestRefused::reason, "reason for closing");
        field("api_key", &RequestRefused::api_key, "API key in the request, or -1");
        field("api_version", &RequestRefused::api_version, "API version in the request, or -1");
        field("first_bytes", &RequestRefused::first_bytes, "its first bytes, in hex");
    }
};

struct ResponseRefused {
    static constexpr std::string_view kName = "response_refused";
    static constexpr std::string_view kMeaning =
        "a client closed a connection because of an invalid response";
    sim::HostId peer;
    sim::Port peer_port;
    std::string first_bytes;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &ResponseRefused::peer, "host that sent it");
        field("peer_port", &ResponseRefused::peer_port, "port that sent it");
        field("first_bytes", &ResponseRefused::first_bytes, "its first bytes, in hex");
    }
};

struct RequestTimedOut {
    static constexpr std::string_view kName = "request_timed_out";
    static constexpr std::string_view kMeaning =
        "a client closed a connection because a request timed out";
    sim::HostId peer;
    sim::Port peer_port;
    std::int32_t correlation_id;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("peer", &RequestTimedOut::peer, "host of the server");
        field("peer_port", &RequestTimedOut::peer_port, "port of the server");
        field("correlation_id", &RequestTimedOut::correlation_id, "correlation id of the request");
    }
};

enum class MessageSide : std::uint8_t { kRequest, kResponse };
ENUM_NAMES(MessageSide);

/// Each message is received at most once. Both facts have the id of the frame (`About::message`),
/// which is the only link between them: correlation ids are unique only within a connection.
/// About::changed is kNo for APIs that only read, have no subject yet, or are called periodically.
struct MessageSent {
    static constexpr std::string_view kName = "message_sent";
    static constexpr std::string_view kMeaning =
        "a client sent a request, or a server sent a response";
    std::string_view api;
    MessageSide side;
    sim::HostId peer;
    std::int32_t correlation_id;
    std::uint64_t bytes;
    std::optional<std::string_view> error;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("api", &MessageSent::api, "Kafka's name of the API");
        field("side", &MessageSent::side, "request or response");
        field("peer", &MessageSent::peer, "host that it is sent to");
        field("correlation_id", &MessageSent::correlation_id, "correlation id");
        field("bytes", &MessageSent::bytes, "length, including the size field");
        field("error", &MessageSent::error,
              "Kafka's name of the first error in a response, if any");
    }
};

struct MessageReceived {
    static constexpr std::string_view kName = "message_received";
    static constexpr std::string_view kMeaning =
        "a server received a request, or a client received a response, with a valid header";
    std::string_view api;
    MessageSide side;
    sim::HostId peer;
    std::int32_t correlation_id;
    std::uint64_t bytes;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("api", &MessageReceived::api, "Kafka's name of the API");
        field("side", &MessageReceived::side, "request or response");
        field("peer", &MessageReceived::peer, "host that sent it");
        field("correlation_id", &MessageReceived::correlation_id, "correlation id");
        field("bytes", &MessageReceived::bytes, "length, including the size field");
    }
};

/// A response that carries an invented error for several partitions or groups has a fact for each.
struct AnswerInvented {
    static constexpr std::string_view kName = "answer_invented";
    static constexpr std::string_view kMeaning = "a fault made a broker answer with an error";
    std::string_view api;
    std::string_view error;
    bool is_retriable;
    sim::HostId peer;
    std::optional<std::int32_t> correlation_id;
    std::optional<std::string_view> replaced = std::nullopt;
    std::optional<std::string> partition = std::nullopt;
    std::optional<std::string> group = std::nullopt;
    std::optional<std::string> transactional_id = std::nullopt;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("api", &AnswerInvented::api, "Kafka's name of the API");
        field("error", &AnswerInvented::error, "Kafka's name of the invented error");
        field("retriable", &AnswerInvented::is_retriable, "true if Kafka's clients may retry");
        field("peer", &AnswerInvented::peer, "host that sent the request");
        field("correlation_id", &AnswerInvented::correlation_id,
              "correlation id; none with acks=0, where the error closes the connection");
        field("replaced", &AnswerInvented::replaced,
              "the true result: NONE or an error; none if the request was not executed");
        field("partition", &AnswerInvented::partition,
              "topic-partition or topic that has the error; none if it is about no single one");
        field("group", &AnswerInvented::group, "group id in the request, if any");
        field("transactional_id", &AnswerInvented::transactional_id,
              "transactional id in the request, if any");
    }
};

using RpcFacts = std::tuple<RequestRefused, ResponseRefused, RequestTimedOut, MessageSent,
                            MessageReceived, AnswerInvented>;

}  // namespace assize::model
