#include "model/rpc/server.h"

#include "model/rpc/carried_epochs.h"
#include "model/rpc/frame_reader.h"
#include "model/rpc/message_events.h"
#include "model/rpc/server_channel.h"
#include "model/rpc/tls.h"
#include "model/wire/messages/api_versions.h"
#include "sim/network/listener.h"
#include "sim/network/network.h"
#include "sim/process.h"
#include "sim/simulation.h"
#include "sim/sync/task_group.h"

namespace assize::model::rpc {

namespace {

const wire::RequestHeader kNoHeader{.api_key = static_cast<wire::ApiKey>(-1),
                                    .api_version = -1,
                                    .correlation_id = -1,
                                    .client_id = std::nullopt};

Message message(const RequestContext& context, MessageSide side, std::size_t bytes,
                wire::ErrorCode error, CarriedEpochs epochs = {}) {
    return {.api = context.header.api_key,
            .side = side,
            .peer = context.peer.host,
            .correlation_id = context.header.correlation_id,
            .bytes = bytes,
            .error = error,
            .request = context.message,
            .epochs = epochs};
}

}  // namespace

sim::Result<void, sim::NetworkError> Server::serve(sim::Fiber& fiber) {
    auto listener = TRY(fiber.process().simulation().network().listen(fiber, options_.port));
    if (options_.security) {
        nonces_ = fiber.process()
                      .simulation()
                      .random("sasl.server")
                      .split(fiber.process().name(), fiber.incarnation().id().value())
                      .split("port", options_.port.value());
        for (const auto& [user, password] : options_.security->listener.plain_passwords) {
            fiber.incarnation().emit(PasswordConfigured{options_.port, user, fingerprint(password)},
                                     {.changed = sim::Changed::kYes});
        }
    }
    sim::TaskGroup connections(fiber);
    for (;;) {
        auto accepted = TRY(listener.accept(fiber));
        connections.spawn([this, connection = std::make_shared<sim::Connection>(
                                     std::move(accepted))](sim::Fiber& served) {
            serve_connection(served, *connection);
            connection->close();
        });
    }
}

void Server::serve_connection(sim::Fiber& fiber, sim::Connection& connection) {
    RequestContext context{.header = {},
                           .peer = connection.remote(),
                           .message = {},
                           .size_bytes = 0,
                           .listener = options_.listener};
    if (!options_.security) return serve_requests(fiber, connection, context, nullptr);
    ServerChannel channel(options_, context, *nonces_);
    if (channel.open(fiber, connection)) serve_requests(fiber, connection, context, &channel);
    fiber.incarnation().emit(ChannelClosed{context.peer.host, context.peer.port},
                             {.changed = sim::Changed::kNo});
}

void Server::serve_requests(sim::Fiber& fiber, sim::Connection& connection, RequestContext& context,
                            ServerChannel* channel) const {
    FrameReader frames(options_.request_bytes_max);
    while (!channel || !channel->has_failed()) {
        if (channel) frames.limit_to(channel->frame_bytes_max());
        auto frame = frames.next(
            fiber, connection, channel ? channel->deadline(fiber) : fiber.after(options_.idle_max));
        context.message = connection.last_received();
        if (!frame) {
            if (frame.error() == FrameError::kBadSize) {
                context.header = kNoHeader;
                reject(fiber, context, RejectionReason::kBadSize, frames.first_bytes());
            }
            return;
        }
        context.size_bytes = frame->size();
        wire::Reader reader(*frame);
        HandlerResult response = channel && channel->expects_bare_token()
                                     ? channel->on_bare_token(fiber, frame->text())
                                     : response_to(fiber, context, reader, channel);
        if (response.rejection()) {
            return reject(fiber, context, *response.rejection(), hex_of_first(frame->span()));
        }
        if (!send(fiber, connection, context, response)) return;
        if (response.muted() > sim::Duration::zero()) fiber.sleep(response.muted());
    }
}

// Returns true if the connection is still usable.
bool Server::send(sim::Fiber& fiber, sim::Connection& connection, const RequestContext& context,
                  HandlerResult& reply) const {
    std::vector<std::byte> response = reply.take_frame();
    const std::size_t bytes = response.size();
    if (const auto& secured = options_.security;
        secured && secured->compute && uses_tls(secured->listener.protocol)) {
        secured->compute(fiber, encryption_time(context.size_bytes + bytes));
    }
    if (response.empty()) return true;
    const auto sent = connection.send(fiber, std::move(response));
    if (!sent) return false;
    Message described = message(context, MessageSide::kResponse, bytes, reply.error());
    described.has_records = reply.has_records();
    emit_sent(fiber.incarnation(), described, *sent);
    return true;
}

HandlerResult Server::response_to(sim::Fiber& fiber, RequestContext& context, wire::Reader& reader,
                                  ServerChannel* channel) const {
    auto header = wire::decode_request_header(reader);
    if (!header) {
        context.header = kNoHeader;
        return HandlerResult::close(RejectionReason::kBadHeader);
    }
    context.header = std::move(*header);
    const std::size_t bytes = wire::kFramePrefixSize + context.size_bytes;
    emit_received(fiber.incarnation(),
                  message(context, MessageSide::kRequest, bytes, wire::ErrorCode::kNone,
                          carried_epochs(context.header, reader)),
                  context.message);
    if (channel) {
        if (auto response = channel->on_request(fiber, reader)) return std::move(*response);
    }
    const wire::ApiKey key = context.header.api_key;
    const ApiVersionRange* range = options_.apis.find(key);
    if (!range) return HandlerResult::close(RejectionReason::kUnsupportedApi);
    if (!options_.apis.offers(key, context.header.api_version)) {
        if (key == wire::ApiKey::kApiVersions) return unsupported_version_response(context);
        return HandlerResult::close(RejectionReason::kUnsupportedVersion);
    }
    if (channel) {
        const std::string principal = context.principal.text();
        fiber.incarnation().emit(
            RequestAdmitted{context.peer.host, context.peer.port, to_string(key), principal},
            {.changed = sim::Changed::kNo, .message = context.message});
    }
    if (options_.interceptors && !options_.interceptors->empty()) [[unlikely]] {
        return intercepted_handler()(fiber, context, reader);
    }
    return handler_(fiber, context, reader);
}

Handler Server::intercepted_handler() const {
    Handler chain = [this](auto&... arguments) { return handler_(arguments...); };
    for (const auto& interceptor : *options_.interceptors) {
        chain = [interceptor, next = chain](sim::Fiber& fiber, const RequestContext& context,
                                            wire::Reader& body) {
            return (*interceptor)(fiber, context, body, next);
        };
    }
    return chain;
}

// Returns the supported versions, so that the client can repeat the request with one of them.
HandlerResult Server::unsupported_version_response(const RequestContext& context) const {
    wire::ApiVersionsResponse response;
    response.error_code = wire::ErrorCode::kUnsupportedVersion;
    const ApiVersionRange& own = *options_.apis.find(wire::ApiKey::kApiVersions);
    response.api_keys.push_back({.api_key = static_cast<std::int16_t>(own.key),
                                 .min_version = own.min,
                                 .max_version = own.max});
    return HandlerResult(wire::encode_response(context.header.correlation_id, 0, response),
                         response.error_code);
}

void Server::reject(sim::Fiber& fiber, const RequestContext& context, RejectionReason reason,
                    std::string first_bytes) const {
    // A frame that is out of place may be a token, with a password.
    if (context.header.api_key == wire::ApiKey::kSaslAuthenticate ||
        (options_.security && uses_sasl(options_.security->listener.protocol))) {
        first_bytes.clear();
    }
    fiber.incarnation().emit(
        RequestRejected{.peer = context.peer.host,
                        .peer_port = context.peer.port,
                        .reason = reason,
                        .api_key = static_cast<std::int16_t>(context.header.api_key),
                        .api_version = context.header.api_version,
                        .first_bytes = std::move(first_bytes)},
        {.changed = sim::Changed::kYes, .message = context.message});
}

}  // namespace assize::model::rpc
