#include "model/zookeeper/jute.h"

#include "model/wire/big_endian.h"
#include "model/zookeeper/archive.h"

namespace assize::model::zookeeper {

namespace {

constexpr std::int32_t kProtocolVersion = 0;
constexpr std::int32_t kSyncConnected = 3;  // The state in each event of a server.

/// Precedes each operation and each result of a multi. The default ends the list.
struct MultiHeader {
    OpCode op = OpCode::kError;
    bool done = true;
    Error error = static_cast<Error>(-1);
};

void transfer(auto& archive, MaybeConst<MultiHeader> auto& header) {
    archive(header.op, header.done, header.error);
}

bool may_be_in_multi(OpCode op) {
    return is_write(op) && op != OpCode::kMulti && op != OpCode::kCloseSession;
}

// The body of a request other than a multi.
void transfer_arguments(auto& archive, auto& request) {
    switch (request.op) {
        case OpCode::kCreate:
        case OpCode::kCreate2:
            return archive(request.path, request.data, request.acl, request.mode);
        case OpCode::kDelete:
        case OpCode::kCheck: return archive(request.path, request.version);
        case OpCode::kSetData: return archive(request.path, request.data, request.version);
        case OpCode::kExists:
        case OpCode::kGetData:
        case OpCode::kGetChildren:
        case OpCode::kGetChildren2: return archive(request.path, request.watch);
        case OpCode::kGetAcl:
        case OpCode::kSync: return archive(request.path);
        case OpCode::kSetWatches:
            return archive(request.watched.last_zxid, request.watched.data, request.watched.exist,
                           request.watched.children);
        default: return;
    }
}

// The body of a reply other than that of a multi.
void transfer_result(auto& archive, auto& reply) {
    switch (reply.op) {
        case OpCode::kCreate:
        case OpCode::kSync: return archive(reply.path);
        case OpCode::kCreate2: return archive(reply.path, reply.stat);
        case OpCode::kExists:
        case OpCode::kSetData: return archive(reply.stat);
        case OpCode::kGetData: return archive(reply.data, reply.stat);
        case OpCode::kGetAcl: return archive(reply.acl, reply.stat);
        case OpCode::kGetChildren: return archive(reply.children);
        case OpCode::kGetChildren2: return archive(reply.children, reply.stat);
        case OpCode::kError: return archive(reply.error);
        default: return;
    }
}

// Returns an archive with room for the size, and the first fields of a frame.
OutputArchive begin_frame(const auto&... fields) {
    OutputArchive archive;
    archive(std::int32_t{0}, fields...);
    return archive;
}

Frame end_frame(OutputArchive archive) {
    Frame frame = archive.take();
    wire::store_big_endian(frame.data(), static_cast<std::int32_t>(frame.size() - 4));
    return frame;
}

// Reads a frame of the handshake. Old peers omit the flag `readOnly` at its end.
bool read_handshake(const wire::Bytes& bytes, auto&... fields) {
    InputArchive archive(bytes);
    std::int32_t version = 0;
    bool read_only = false;
    archive(version, fields...);
    if (!archive.is_complete()) archive(read_only);
    return archive.is_complete() && version == kProtocolVersion;
}

}  // namespace

bool is_implemented(OpCode op) {
    return to_string(op) != "unknown" && op != OpCode::kCreateSession && op != OpCode::kError;
}

Frame encode(const ConnectRequest& request) {
    return end_frame(begin_frame(kProtocolVersion, request.last_zxid, request.timeout_ms,
                                 request.session, request.password, false));
}

Frame encode(const ConnectResponse& response) {
    return end_frame(begin_frame(kProtocolVersion, response.timeout_ms, response.session,
                                 response.password, false));
}

Frame encode(std::int32_t xid, const Request& request) {
    OutputArchive archive = begin_frame(xid, request.op);
    transfer_arguments(archive, request);
    if (request.op == OpCode::kMulti) {
        for (const Request& operation : request.operations) {
            archive(MultiHeader{.op = operation.op, .done = false});
            transfer_arguments(archive, operation);
        }
        archive(MultiHeader{});
    }
    return end_frame(std::move(archive));
}

Frame encode(std::int32_t xid, const Reply& reply) {
    // A failed multi has its error only in its results.
    const Error error = reply.results.empty() ? reply.error : Error::kOk;
    OutputArchive archive = begin_frame(xid, reply.zxid, error);
    if (error != Error::kOk) return end_frame(std::move(archive));
    transfer_result(archive, reply);
    if (reply.op == OpCode::kMulti) {
        for (const Reply& result : reply.results) {
            archive(MultiHeader{.op = result.op, .done = false, .error = result.error});
            transfer_result(archive, result);
        }
        archive(MultiHeader{});
    }
    return end_frame(std::move(archive));
}

Frame encode(const WatchEvent& event) {
    return end_frame(begin_frame(kEventXid, std::int64_t{-1}, Error::kOk, event.type,
                                 kSyncConnected, event.path));
}

std::optional<ConnectRequest> decode_connect_request(const wire::Bytes& bytes) {
    ConnectRequest request;
    const bool valid = read_handshake(bytes, request.last_zxid, request.timeout_ms, request.session,
                                      request.password);
    return valid ? std::optional(request) : std::nullopt;
}

std::optional<ConnectResponse> decode_connect_response(const wire::Bytes& bytes) {
    ConnectResponse response;
    const bool valid =
        read_handshake(bytes, response.timeout_ms, response.session, response.password);
    return valid ? std::optional(response) : std::nullopt;
}

std::optional<NumberedRequest> decode_request(const wire::Bytes& bytes) {
    InputArchive archive(bytes);
    NumberedRequest numbered;
    Request& request = numbered.request;
    archive(numbered.xid, request.op);
    if (archive.ok() && !is_implemented(request.op)) return numbered;
    transfer_arguments(archive, request);
    while (request.op == OpCode::kMulti) {
        MultiHeader header;
        archive(header);
        if (header.done) break;
        if (!may_be_in_multi(header.op)) return std::nullopt;
        transfer_arguments(archive, request.operations.emplace_back(Request{.op = header.op}));
    }
    if (!archive.is_complete()) return std::nullopt;
    return numbered;
}

std::optional<std::int32_t> decode_xid(const wire::Bytes& bytes) {
    if (bytes.size() < sizeof(std::int32_t)) return std::nullopt;
    return wire::load_big_endian<std::int32_t>(bytes.data());
}

std::optional<Reply> decode_reply(OpCode op, const wire::Bytes& bytes) {
    InputArchive archive(bytes);
    std::int32_t xid = 0;
    Reply reply{.op = op};
    archive(xid, reply.zxid, reply.error);
    const bool has_body = reply.ok();
    if (has_body) transfer_result(archive, reply);
    while (has_body && op == OpCode::kMulti) {
        MultiHeader header;
        archive(header);
        if (header.done) break;
        if (!may_be_in_multi(header.op) && header.op != OpCode::kError) return std::nullopt;
        Reply& result = reply.results.emplace_back(Reply{.op = header.op});
        transfer_result(archive, result);
        if (reply.ok()) reply.error = result.error;
    }
    if (!archive.is_complete()) return std::nullopt;
    return reply;
}

std::optional<WatchEvent> decode_event(const wire::Bytes& bytes) {
    InputArchive archive(bytes);
    std::int32_t xid = 0;
    std::int64_t zxid = 0;
    Error error = Error::kOk;
    std::int32_t state = 0;
    WatchEvent event{};
    archive(xid, zxid, error, event.type, state, event.path);
    if (!archive.is_complete() || to_string(event.type) == "unknown") return std::nullopt;
    return event;
}

std::optional<OpCode> op_of_request(std::span<const std::byte> frame) {
    if (frame.size() < 12) return std::nullopt;
    if (wire::load_big_endian<std::int32_t>(&frame[4]) == 0) return OpCode::kCreateSession;
    return static_cast<OpCode>(wire::load_big_endian<std::int32_t>(&frame[8]));
}

}  // namespace assize::model::zookeeper
