#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/events/rpc.h"
#include "model/rpc/api_versions.h"
#include "model/rpc/has_records.h"
#include "model/security/certificate.h"
#include "model/security/principal.h"
#include "model/security/sasl_server.h"
#include "model/wire/error_code.h"
#include "model/wire/frame.h"
#include "model/wire/reader.h"
#include "sim/fiber.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/network/connection.h"
#include "sim/network/error.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::model::rpc {

/// The header and the origin of a request.
struct RequestContext {
    wire::RequestHeader header;
    sim::Address peer;
    std::optional<sim::MessageId> message;  // Frame that contained the request.
    std::size_t size_bytes;
    std::string_view listener = {};  // Name of the listener that received it.
    security::Principal principal = {};
};

/// The result of a handler: a response, no response, or closing the connection.
class HandlerResult {
public:
    /// Sends a frame. `error` is the first error code of the response in it.
    HandlerResult(std::vector<std::byte> frame, wire::ErrorCode error)
        : frame_(std::move(frame)), error_(error) {}
    /// Result of a successful request without a response (acks=0).
    static HandlerResult none() { return HandlerResult(); }
    /// Closes the connection for this reason.
    static HandlerResult close(RejectionReason why) {
        HandlerResult response;
        response.rejection_ = why;
        return response;
    }
    /// Sends the encoded response, and mutes the connection for its throttle time.
    template <class Response>
    static HandlerResult with(const RequestContext& request, const Response& response) {
        HandlerResult respond(wire::encode_response(request.header.correlation_id,
                                                    request.header.api_version, response),
                              first_error(response));
        respond.mute_as(response);
        respond.has_records_ = rpc::has_records(response);
        return respond;
    }

    /// Makes the server read no request of the connection for the response's throttle time
    /// (KIP-219).
    template <class Response>
    void mute_as(const Response& response) {
        if constexpr (requires { response.throttle_time_ms; }) {
            muted_ = sim::Duration::milliseconds(response.throttle_time_ms);
        }
    }
    sim::Duration muted() const { return muted_; }

    const std::optional<RejectionReason>& rejection() const { return rejection_; }
    std::vector<std::byte> take_frame() { return std::move(frame_); }
    wire::ErrorCode error() const { return error_; }
    bool has_records() const { return has_records_; }

private:
    HandlerResult() = default;

    std::vector<std::byte> frame_;  // Empty: no response.
    wire::ErrorCode error_ = wire::ErrorCode::kNone;
    std::optional<RejectionReason> rejection_;
    sim::Duration muted_ = sim::Duration::zero();
    bool has_records_ = false;
};

/// Handles a request in a supported version. `body` begins after the header.
using Handler =
    std::function<HandlerResult(sim::Fiber&, const RequestContext&, wire::Reader& body)>;

/// A fault between a server and its handler. It may answer a request itself, and may call `next`.
using Interceptor = std::function<HandlerResult(sim::Fiber&, const RequestContext&,
                                                wire::Reader& body, const Handler& next)>;
/// A request passes those that exist at its arrival, the last one first.
using Interceptors = std::vector<std::shared_ptr<const Interceptor>>;

/// The security of a listener, and the parts of its node that logins use.
struct ServerSecurity {
    security::ListenerSecurity listener;
    std::shared_ptr<const security::Credentials> credentials;  // For TLS.
    security::ScramLookup find_credential;
    /// Returns the response of a request's API with that error, or none() if it has no such form.
    std::function<HandlerResult(const RequestContext&, wire::ErrorCode)> error_response;
    std::function<void(sim::Fiber&, sim::Duration)> compute;  // See TlsOptions.
    std::optional<PlantedBug> bug;
};

class ServerChannel;

struct ServerOptions {
    sim::Port port;
    ApiVersionTable apis;
    std::size_t request_bytes_max = 100u << 20;                // socket.request.max.bytes
    sim::Duration idle_max = sim::Duration::seconds(10 * 60);  // connections.max.idle.ms
    std::string listener = {};                                 // Its name, for the handler.
    /// None if the node has neither a secure listener nor an authorizer.
    std::optional<ServerSecurity> security = std::nullopt;
    std::shared_ptr<const Interceptors> interceptors = nullptr;
};

/// Listens on a port. A fiber for each connection reads a request, calls the handler, and sends the
/// response before it reads the next request, like Kafka, which mutes the channel.
///
/// Invalid and unsupported requests close their connection with an event; other connections are not
/// affected. ApiVersions is answered in any version. With security, a ServerChannel sees each
/// frame first.
class Server {
public:
    Server(ServerOptions options, Handler handler)
        : options_(std::move(options)), handler_(std::move(handler)) {}

    /// Serves until the fiber is killed. Fails: kPortInUse, kDead.
    sim::Result<void, sim::NetworkError> serve(sim::Fiber& fiber);

private:
    void serve_connection(sim::Fiber& fiber, sim::Connection& connection);
    /// `channel` is null without security.
    void serve_requests(sim::Fiber& fiber, sim::Connection& connection, RequestContext& context,
                        ServerChannel* channel) const;
    bool send(sim::Fiber& fiber, sim::Connection& connection, const RequestContext& context,
              HandlerResult& response) const;
    HandlerResult response_to(sim::Fiber& fiber, RequestContext& context, wire::Reader& reader,
                              ServerChannel* channel) const;
    Handler intercepted_handler() const;
    HandlerResult unsupported_version_response(const RequestContext& context) const;
    void reject(sim::Fiber& fiber, const RequestContext& context, RejectionReason reason,
                std::string first_bytes) const;

    const ServerOptions options_;
    const Handler handler_;
    std::optional<sim::Random> nonces_;  // Of SCRAM. None without security.
};

}  // namespace assize::model::rpc
