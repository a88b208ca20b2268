#pragma once

// The frames of ZooKeeper's client protocol. Encoded frames begin with their 4-byte size; decoders
// take the bytes after it, and return none for a damaged frame.
// Departs: bytes after the end of a message are damage; ZooKeeper ignores them.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/wire/bytes.h"
#include "model/zookeeper/protocol.h"

namespace assize::model::zookeeper {

/// Largest frame, without its size: `jute.maxbuffer`.
inline constexpr std::size_t kFrameBytesMax = 0xfffff;
inline constexpr std::size_t kPasswordBytes = 16;
inline constexpr std::int32_t kEventXid = -1;
inline constexpr std::int32_t kPingXid = -2;

using Frame = std::vector<std::byte>;

/// The first frame of a server. Its timeout is 0 if the session has expired.
struct ConnectResponse {
    std::int32_t timeout_ms = 0;
    std::int64_t session = 0;
    std::string password = std::string(kPasswordBytes, '\0');

    bool operator==(const ConnectResponse&) const = default;
};

/// The first frame of a client. Session 0 asks for a new one.
struct ConnectRequest {
    std::int64_t last_zxid = 0;
    std::int32_t timeout_ms = 0;
    std::int64_t session = 0;
    std::string password = std::string(kPasswordBytes, '\0');

    bool operator==(const ConnectRequest&) const = default;
};

struct NumberedRequest {
    std::int32_t xid = 0;
    Request request = {};

    bool operator==(const NumberedRequest&) const = default;
};

/// Returns true if a client may send this operation.
bool is_implemented(OpCode op);

Frame encode(const ConnectRequest& request);
Frame encode(const ConnectResponse& response);
Frame encode(std::int32_t xid, const Request& request);
Frame encode(std::int32_t xid, const Reply& reply);
Frame encode(const WatchEvent& event);

std::optional<ConnectRequest> decode_connect_request(const wire::Bytes& bytes);
std::optional<ConnectResponse> decode_connect_response(const wire::Bytes& bytes);
/// Reads only the header of an operation that is not implemented.
std::optional<NumberedRequest> decode_request(const wire::Bytes& bytes);
/// Returns the xid of a reply or event, on which its format depends.
std::optional<std::int32_t> decode_xid(const wire::Bytes& bytes);
/// Decodes the reply to a request with the operation `op`.
std::optional<Reply> decode_reply(OpCode op, const wire::Bytes& bytes);
std::optional<WatchEvent> decode_event(const wire::Bytes& bytes);

/// Returns the operation of a client's frame, given with its size; kCreateSession for a connect
/// request, whose first field is 0 and thus no xid of a client.
std::optional<OpCode> op_of_request(std::span<const std::byte> frame);

}  // namespace assize::model::zookeeper
