#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "model/events/security.h"
#include "model/rpc/server.h"
#include "model/security/sasl_server.h"
#include "sim/fiber.h"
#include "sim/network/connection.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::model::rpc {

/// The login of one connection to a node with security: the handshakes of TLS and SASL, the
/// principal, and the expiry of the session (KIP-368). It decides which requests reach the handler.
/// Invariant: the principal of the connection does not change after its first login.
/// Source: SaslServerAuthenticator, KafkaChannel; docs/internals/rules.md#logins.
class ServerChannel {
public:
    /// `context` is that of the current request; the channel sets its principal.
    /// Requires: `options.security` has a value. All arguments outlive the channel.
    ServerChannel(const ServerOptions& options, RequestContext& context, sim::Random& nonces)
        : options_(options), security_(*options.security), context_(context), nonces_(nonces) {}

    /// Runs the handshake of TLS, if the listener has it. Returns false if the connection must end.
    bool open(sim::Fiber& fiber, sim::Connection& connection);

    /// Return the limits for the next frame. A login must end within `idle_max` of its beginning.
    std::size_t frame_bytes_max() const;
    sim::Deadline deadline(const sim::Fiber& fiber) const;

    /// Returns true if the next frame has no header, and is for on_bare_token().
    bool expects_bare_token() const { return state_ == State::kBareToken; }
    HandlerResult on_bare_token(sim::Fiber& fiber, std::string_view token);
    /// Returns the result of a request of the login, or of one that is not allowed now. Returns
    /// none if the request is for the handler.
    std::optional<HandlerResult> on_request(sim::Fiber& fiber, wire::Reader& body);

    /// Returns true if the connection must end after the last result.
    bool has_failed() const { return state_ == State::kFailed; }

private:
    /// The frame that is expected next.
    enum class State : std::uint8_t {
        kVersionsOrHandshake,
        kHandshake,
        kToken,
        kBareToken,
        kNothing,  // A re-authentication has named another mechanism.
        kLoggedIn,
        kFailed,
    };

    std::optional<HandlerResult> after_login(sim::Fiber& fiber, wire::Reader& body);
    HandlerResult on_handshake(sim::Fiber& fiber, wire::Reader& body);
    HandlerResult on_authenticate(sim::Fiber& fiber, wire::Reader& body);
    /// Returns the token for the client, or none if the login has failed.
    std::optional<std::string> evaluate(sim::Fiber& fiber, std::string_view token);
    void fail(sim::Fiber& fiber, LoginFailure reason, std::string_view detail = {});
    /// Fails, and waits for `connection.failed.authentication.delay.ms`.
    void reject(sim::Fiber& fiber, LoginFailure reason, std::string_view detail = {});

    const ServerOptions& options_;
    const ServerSecurity& security_;
    RequestContext& context_;
    sim::Random& nonces_;
    State state_ = State::kLoggedIn;
    std::optional<security::SaslServer> sasl_;  // Of the last handshake.
    sim::Deadline login_deadline_ = sim::Deadline::never();
    std::optional<sim::Deadline> expiry_;        // None before the login, and without a limit.
    std::optional<sim::Deadline> next_renewal_;  // None before the first re-authentication.
};

}  // namespace assize::model::rpc
