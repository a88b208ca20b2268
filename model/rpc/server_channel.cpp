#include "model/rpc/server_channel.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "model/planted_bug_list.h"
#include "model/rpc/tls.h"
#include "model/wire/frame.h"
#include "model/wire/messages/sasl_authenticate.h"
#include "model/wire/messages/sasl_handshake.h"
#include "sim/process.h"

namespace assize::model::rpc {

namespace {

constexpr sim::Duration kRenewalIntervalMin = sim::Duration::seconds(1);

bool has_passed(const sim::Fiber& fiber, const std::optional<sim::Deadline>& deadline) {
    return deadline && fiber.now() > deadline->instant();
}

/// Returns zero if the logins of some mechanism never expire.
sim::Duration longest_lifetime(const security::ListenerSecurity& listener) {
    sim::Duration longest = sim::Duration::zero();
    for (const auto& [mechanism, lifetime] : listener.mechanisms) {
        if (lifetime == sim::Duration::zero()) return lifetime;
        longest = std::max(longest, lifetime);
    }
    return longest;
}

}  // namespace

bool ServerChannel::open(sim::Fiber& fiber, sim::Connection& connection) {
    const security::ListenerSecurity& listener = security_.listener;
    fiber.incarnation().emit(
        ChannelOpened{.peer = context_.peer.host,
                      .peer_port = context_.peer.port,
                      .port = options_.port,
                      .protocol = to_string(listener.protocol),
                      .needs_certificate = listener.client_auth == config::SslClientAuth::kRequired,
                      .login_lifetime_ns = longest_lifetime(listener)},
        {.changed = sim::Changed::kNo});
    login_deadline_ = fiber.after(options_.idle_max);
    if (uses_sasl(listener.protocol)) state_ = State::kVersionsOrHandshake;
    if (!uses_tls(listener.protocol)) return true;

    auto principal = tls_accept(fiber, connection,
                                {.credentials = security_.credentials.get(),
                                 .enabled_protocols = listener.tls_versions,
                                 .client_auth = listener.client_auth,
                                 .principal_mapping_rules = listener.principal_mapping_rules,
                                 .compute = security_.compute},
                                login_deadline_);
    if (!principal && principal.error().is_rejection()) fiber.sleep(listener.failure_delay);
    // With SASL, a certificate only admits the connection.
    if (principal && state_ == State::kLoggedIn) context_.principal = std::move(*principal);
    return principal.has_value();
}

std::size_t ServerChannel::frame_bytes_max() const {
    return state_ == State::kLoggedIn ? options_.request_bytes_max
                                      : security_.listener.login_bytes_max;
}

sim::Deadline ServerChannel::deadline(const sim::Fiber& fiber) const {
    return state_ == State::kLoggedIn ? fiber.after(options_.idle_max) : login_deadline_;
}

std::optional<HandlerResult> ServerChannel::on_request(sim::Fiber& fiber, wire::Reader& body) {
    if (state_ == State::kLoggedIn) return after_login(fiber, body);
    const wire::ApiKey api = context_.header.api_key;
    const bool is_offered = options_.apis.offers(api, context_.header.api_version);
    if (state_ == State::kVersionsOrHandshake && api == wire::ApiKey::kApiVersions) {
        if (is_offered) state_ = State::kHandshake;
        return std::nullopt;
    }
    if (state_ <= State::kHandshake && is_offered && api == wire::ApiKey::kSaslHandshake) {
        return on_handshake(fiber, body);
    }
    if (state_ == State::kToken && is_offered) {
        if (api == wire::ApiKey::kSaslAuthenticate) return on_authenticate(fiber, body);
        reject(fiber, LoginFailure::kWrongProtocol);
        return security_.error_response(context_, wire::ErrorCode::kIllegalSaslState);
    }
    fail(fiber, state_ == State::kNothing ? LoginFailure::kBadToken : LoginFailure::kWrongProtocol);
    return HandlerResult::none();
}

std::optional<HandlerResult> ServerChannel::after_login(sim::Fiber& fiber, wire::Reader& body) {
    const wire::ApiKey api = context_.header.api_key;
    // An expired session can still be renewed.
    if (api == wire::ApiKey::kSaslHandshake && expiry_ &&
        options_.apis.offers(api, context_.header.api_version) &&
        (!next_renewal_ || has_passed(fiber, next_renewal_))) {
        next_renewal_ = fiber.after(kRenewalIntervalMin);
        login_deadline_ = fiber.after(options_.idle_max);
        return on_handshake(fiber, body);
    }
    if (!has_passed(fiber, expiry_)) return std::nullopt;
    fail(fiber, LoginFailure::kLoginExpired);
    return HandlerResult::none();
}

HandlerResult ServerChannel::on_handshake(sim::Fiber& fiber, wire::Reader& body) {
    const std::int16_t version = context_.header.api_version;
    const auto request = wire::decode<wire::SaslHandshakeRequest>(body, version);
    if (!request) return HandlerResult::close(RejectionReason::kBadBody);
    wire::SaslHandshakeResponse response;
    for (const auto& [each, lifetime] : security_.listener.mechanisms) {
        response.mechanisms.emplace_back(to_string(each));
    }
    const auto mechanism = security::mechanism_named(request->mechanism);
    if (!mechanism || !security_.listener.mechanisms.contains(*mechanism)) {
        // Any other name is the client's own bytes, which may be a secret.
        const std::string_view asked = request->mechanism;
        const bool is_known = mechanism || asked == "GSSAPI" || asked == "OAUTHBEARER";
        reject(fiber, LoginFailure::kUnsupportedMechanism, is_known ? asked : "unknown");
        response.error_code = wire::ErrorCode::kUnsupportedSaslMechanism;
    } else if (sasl_ && sasl_->mechanism() != *mechanism) {
        state_ = State::kNothing;
    } else {
        sasl_.emplace(security::SaslServer::Options{.mechanism = *mechanism,
                                                    .listener = security_.listener,
                                                    .find_credential = security_.find_credential,
                                                    .nonce = fmt::format("{:016x}", nonces_.next()),
                                                    .bug = security_.bug});
        state_ = version == 0 ? State::kBareToken : State::kToken;
    }
    return HandlerResult::with(context_, response);
}

HandlerResult ServerChannel::on_authenticate(sim::Fiber& fiber, wire::Reader& body) {
    const auto request =
        wire::decode<wire::SaslAuthenticateRequest>(body, context_.header.api_version);
    if (!request) return HandlerResult::close(RejectionReason::kBadBody);
    wire::SaslAuthenticateResponse response;
    const auto token = evaluate(fiber, request->auth_bytes.text());
    if (token) {
        response.auth_bytes = wire::Bytes::copy_of(*token);
    } else {
        response.error_code = wire::ErrorCode::kSaslAuthenticationFailed;
        response.error_message =
            fmt::format("Authentication failed due to invalid credentials with SASL mechanism {}",
                        to_string(sasl_->mechanism()));
    }
    if (state_ == State::kLoggedIn) {
        response.session_lifetime_ms =
            security_.listener.mechanisms.at(sasl_->mechanism()) / sim::Duration::milliseconds(1);
    }
    return HandlerResult::with(context_, response);
}

HandlerResult ServerChannel::on_bare_token(sim::Fiber& fiber, std::string_view token) {
    const auto response = evaluate(fiber, token);
    if (!response) return HandlerResult::none();
    if (security_.bug == PlantedBug::kBareLoginNeverExpires) expiry_.reset();
    return HandlerResult(wire::encode_frame(*response), wire::ErrorCode::kNone);
}

std::optional<std::string> ServerChannel::evaluate(sim::Fiber& fiber, std::string_view token) {
    auto response = sasl_->evaluate(token);
    if (response && !sasl_->is_complete()) return std::move(*response);
    if (!response || (next_renewal_ && sasl_->user() != context_.principal.name)) {
        reject(fiber, response ? LoginFailure::kBadToken : response.error());
        return std::nullopt;
    }
    fiber.incarnation().emit(LoginAccepted{.peer = context_.peer.host,
                                           .peer_port = context_.peer.port,
                                           .mechanism = to_string(sasl_->mechanism()),
                                           .user = sasl_->user(),
                                           .nonce_sent = sasl_->nonce_sent(),
                                           .nonce_returned = sasl_->nonce_returned()},
                             {.changed = sim::Changed::kYes, .message = context_.message});
    context_.principal.name = sasl_->user();
    state_ = State::kLoggedIn;
    const sim::Duration lifetime = security_.listener.mechanisms.at(sasl_->mechanism());
    if (lifetime > sim::Duration::zero()) expiry_ = fiber.after(lifetime);
    return std::move(*response);
}

void ServerChannel::fail(sim::Fiber& fiber, LoginFailure reason, std::string_view detail) {
    state_ = State::kFailed;
    if (detail.empty()) {
        detail = sasl_ && reason != LoginFailure::kWrongProtocol
                     ? to_string(sasl_->mechanism())
                     : to_string(security_.listener.protocol);
    }
    std::vector<std::string_view> enabled;
    for (const auto& each : security_.listener.mechanisms) enabled.push_back(to_string(each.first));
    fiber.incarnation().emit(
        LoginFailed{.peer = context_.peer.host,
                    .peer_port = context_.peer.port,
                    .reason = reason,
                    .name = sasl_ ? sasl_->user() : std::string_view(),
                    .detail = detail,
                    .enabled_mechanisms = fmt::to_string(fmt::join(enabled, ", "))},
        {.changed = sim::Changed::kYes, .message = context_.message});
}

void ServerChannel::reject(sim::Fiber& fiber, LoginFailure reason, std::string_view detail) {
    fail(fiber, reason, detail);
    fiber.sleep(security_.listener.failure_delay);
}

}  // namespace assize::model::rpc
