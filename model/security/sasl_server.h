#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "model/events/security.h"
#include "model/planted_bug.h"
#include "model/security/listener_security.h"
#include "model/security/scram.h"
#include "sim/result.h"

namespace assize::model::security {

/// Returns the current credential of a user, or null if it has none for that mechanism.
using ScramLookup = std::function<const ScramCredential*(const std::string& user, Mechanism)>;

/// The server's side of the tokens of one login: one token for PLAIN, two for SCRAM.
/// Source: PlainSaslServer (RFC 4616), ScramSaslServer (RFC 5802).
class SaslServer {
public:
    struct Options {
        Mechanism mechanism;
        const ListenerSecurity& listener;  // Must outlive the server, like `find_credential`.
        const ScramLookup& find_credential;
        std::string nonce;  // The server's part; new for each login, and without commas.
        std::optional<PlantedBug> bug = std::nullopt;
    };
    explicit SaslServer(Options options) : options_(std::move(options)) {}

    /// Returns the token for the client. Fails: kWrongPassword, kBadToken.
    /// Requires: the login is not complete, and has not failed.
    sim::Result<std::string, LoginFailure> evaluate(std::string_view token);

    bool is_complete() const { return is_complete_; }
    Mechanism mechanism() const { return options_.mechanism; }
    /// Returns the user that the client has named, if the server knows it. Other names may be
    /// passwords that were entered in the wrong place.
    const std::string& user() const { return user_; }
    /// The nonces in SCRAM's first message of the server, and in the final one of the client.
    const std::string& nonce_sent() const { return nonce_sent_; }
    const std::string& nonce_returned() const { return nonce_returned_; }

private:
    sim::Result<std::string, LoginFailure> on_plain(std::string_view token);
    sim::Result<std::string, LoginFailure> on_client_first(std::string_view token);
    sim::Result<std::string, LoginFailure> on_client_final(std::string_view token);

    Options options_;
    bool is_complete_ = false;
    std::string user_;
    ScramCredential credential_;  // As it was at the first message.
    std::string first_messages_;  // The beginning of the AuthMessage.
    std::string nonce_sent_;
    std::string nonce_returned_;
};

}  // namespace assize::model::security
