// The client's side of TLS and SASL. Source: SaslClientAuthenticator, ScramSaslClient; RFC 4616,
// RFC 5802; docs/internals/rules.md#clients-that-are-refused.

#include <fmt/format.h>

#include "model/config/value.h"
#include "model/events/security.h"
#include "model/rpc/client.h"
#include "model/rpc/tls.h"
#include "model/security/jaas.h"
#include "model/security/scram.h"
#include "model/wire/messages/sasl_authenticate.h"
#include "model/wire/messages/sasl_handshake.h"
#include "sim/host.h"
#include "sim/simulation.h"

namespace assize::model::rpc {

/// One SASL exchange on a link, which may have unanswered requests: their responses come first.
/// Unless it succeeds, it closes the link, also if its fiber is killed.
class Client::Login : sim::NonCopyable {
public:
    Login(Client& client, std::shared_ptr<Link> link, sim::Deadline deadline)
        : client_(client), link_(std::move(link)), deadline_(deadline) {
        link_->set_logging_in(true);
    }
    ~Login() {
        if (link_->is_logging_in()) link_->fail(RpcError::kDisconnected, std::nullopt);
    }

    /// Returns the lifetime of the session; zero if it has no end.
    sim::Result<sim::Duration, RpcError> run(sim::Fiber& fiber) {
        const auto mechanism = security::mechanism_named(settings_.sasl_mechanism);
        auto jaas = security::Jaas::parse(settings_.sasl_jaas_config.value_or(""));
        if (!mechanism || !jaas) return rejected(fiber);
        user_ = jaas->options["username"];
        const bool is_replaced = settings_.credentials && settings_.credentials->password;
        password_ = is_replaced ? *settings_.credentials->password : jaas->options["password"];

        const wire::SaslHandshakeRequest handshake{.mechanism = settings_.sasl_mechanism};
        TRY(call(fiber, handshake, settings_.sends_bare_tokens ? 0 : 1));
        const Token last =
            *mechanism == security::Mechanism::kPlain ? plain(fiber) : scram(fiber, *mechanism);
        if (!last) return sim::Failure(last.error());
        link_->set_logging_in(false);
        return lifetime_;
    }

private:
    using Token = sim::Result<wire::Bytes, RpcError>;

    Token plain(sim::Fiber& fiber) {
        emit_offer(fiber, password_);
        return exchange(fiber, fmt::format("{0}{1}{0}{2}", '\0', user_, password_));
    }

    Token scram(sim::Fiber& fiber, security::Mechanism mechanism) {
        using security::scram_attribute;
        const std::string nonce = fmt::format("{:016x}", client_.random(fiber).next());
        const std::string first = fmt::format("n={},r={}", security::to_sasl_name(user_), nonce);
        const Token challenge = exchange(fiber, "n,," + first);
        if (!challenge) return challenge;
        const std::string_view text = challenge->text();
        const std::string_view both_nonces = scram_attribute(text, 'r').value_or("");
        const auto salt = security::from_base64(scram_attribute(text, 's').value_or("?"));
        const auto count = config::read_number(scram_attribute(text, 'i').value_or("")).value_or(0);
        if (!both_nonces.starts_with(nonce) || !salt || count < security::kScramIterationsMin ||
            count > security::kScramIterationsMax) {
            return rejected(fiber);
        }
        const auto iterations = static_cast<std::int32_t>(count);
        const std::string salted = salted_password(mechanism, password_, *salt, iterations);
        const auto credential = scram_credential(mechanism, salted, *salt, iterations);
        const std::string last =
            fmt::format("c=biws,r={}", settings_.forges_scram_nonce ? nonce : both_nonces);
        const std::string signed_text = fmt::format("{},{},{}", first, text, last);
        emit_offer(fiber, credential.stored_key);
        const Token verdict = exchange(
            fiber,
            last + ",p=" + security::to_base64(client_proof(mechanism, salted, signed_text)));
        if (!verdict) return verdict;
        const std::string signature = server_signature(mechanism, credential, signed_text);
        if (scram_attribute(verdict->text(), 'v') != security::to_base64(signature)) {
            return rejected(fiber);
        }
        return verdict;
    }

    Token exchange(sim::Fiber& fiber, std::string_view token) {
        const wire::SaslAuthenticateRequest request{.auth_bytes = wire::Bytes::copy_of(token)};
        if (settings_.sends_bare_tokens) {
            return link_->exchange_bare(fiber, request.auth_bytes, deadline_);
        }
        const auto response = TRY(call(fiber, request, request.kVersionMax));
        lifetime_ = sim::Duration::milliseconds(
            std::clamp<std::int64_t>(response.session_lifetime_ms, 0, kLifetimeMsMax));
        return response.auth_bytes;
    }

    template <class Request>
    sim::Result<typename Request::Response, RpcError> call(sim::Fiber& fiber,
                                                           const Request& request,
                                                           std::int16_t version) {
        auto pending = TRY(client_.send_on(fiber, link_, request, version, deadline_));
        auto response = pending.get(fiber, deadline_);
        if (!response || response->error_code == wire::ErrorCode::kNone) return response;
        return rejected(fiber, response->error_code);
    }

    tl::unexpected<RpcError> rejected(
        sim::Fiber& fiber, wire::ErrorCode error = wire::ErrorCode::kSaslAuthenticationFailed) {
        link_->fail(RpcError::kDisconnected, fiber.now());
        return sim::Failure(client_.on_rejected_login(fiber, to_string(error)));
    }

    void emit_offer(sim::Fiber& fiber, std::string_view credential) const {
        const sim::Address own = link_->local();
        fiber.incarnation().emit(LoginOffered{own.host, own.port, settings_.sasl_mechanism, user_,
                                              fingerprint(credential)},
                                 {.changed = sim::Changed::kYes});
    }

    // Longer than any simulation, and short enough for arithmetic in nanoseconds.
    static constexpr std::int64_t kLifetimeMsMax = std::int64_t{1} << 40;

    Client& client_;
    const config::ClientSecurity& settings_ = client_.options_.security;
    const std::shared_ptr<Link> link_;
    const sim::Deadline deadline_;
    std::string user_;
    std::string password_;
    sim::Duration lifetime_ = sim::Duration::zero();
};

sim::Result<void, RpcError> Client::encrypt(sim::Fiber& fiber, sim::Connection& connection,
                                            sim::Deadline deadline) {
    const config::ClientSecurity& settings = options_.security;
    TlsOptions tls{.credentials = settings.credentials.get(),
                   .enabled_protocols = settings.ssl_enabled_protocols};
    if (!settings.ssl_endpoint_identification_algorithm.empty()) {
        tls.host_name = fiber.process().simulation().host(to_.host).name();
    }
    const auto done = tls_connect(fiber, connection, tls, deadline);
    if (done) return {};
    if (done.error().is_rejection()) {
        return sim::Failure(on_rejected_login(fiber, "SSL_AUTHENTICATION_FAILED"));
    }
    const bool is_late = done.error().error == TlsError::kTimedOut;
    return sim::Failure(is_late ? RpcError::kTimedOut : RpcError::kDisconnected);
}

sim::Result<void, RpcError> Client::log_in(sim::Fiber& fiber, std::shared_ptr<Link> link,
                                           sim::Deadline deadline) {
    const auto lifetime = TRY(Login(*this, std::move(link), deadline).run(fiber));
    log_in_again_at_ = sim::MonotonicInstant::never();
    if (lifetime > sim::Duration::zero()) {
        log_in_again_at_ = fiber.now() + lifetime / 1000 * random(fiber).between(850, 950);
    }
    return {};
}

RpcError Client::on_rejected_login(sim::Fiber& fiber, std::string_view error) const {
    fiber.incarnation().emit(ClientRejected{error}, {.changed = sim::Changed::kYes});
    if (options_.on_rejected_login) options_.on_rejected_login();
    return RpcError::kAuthenticationFailed;
}

}  // namespace assize::model::rpc
