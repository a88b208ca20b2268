#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "model/security/scram.h"
#include "model/wire/frame.h"
#include "scenarios/plan/secrets.h"

namespace assize::scenarios::serve {

/// The real secrets of a session: those of its plan, and those that clients have set since.
class SessionSecrets {
public:
    explicit SessionSecrets(Secrets passwords, std::set<std::string> users = {})
        : passwords_(std::move(passwords)), users_(std::move(users)) {}

    Secrets& passwords() { return passwords_; }
    void add_user(const std::string& name) { users_.insert(name); }
    /// True if the text contains a known password of at least that size. One that is a part of a
    /// user's name does not count: names are public, and that user must be able to log in.
    bool is_shown_by(std::string_view text, std::size_t bytes_min = 1) const;

    /// The mechanism, the salt and the iterations of SCRAM.
    using Salting = std::tuple<model::security::Mechanism, std::string, std::int32_t>;
    /// Returns the stand-in of each known password by its real SaltedPassword.
    /// Requires: Kafka allows the iterations.
    Secrets::Table& salted(const Salting& salting);

private:
    Secrets passwords_;
    std::set<std::string> users_;
    std::map<Salting, Secrets::Table> salted_;
};

/// Translates between the real secrets in the frames of one connection and their stand-ins, before
/// a request is recorded and after a response has left the simulation. It decides no login: a known
/// password or its proof becomes that of its stand-in, all others become one that nobody has, and
/// the simulated broker compares.
///
/// Stand-ins are public. So no frame that a broker could read as a token may pass untranslated:
/// until the login only three APIs pass, and the next frame waits for the answer to a SASL frame.
class SecretFilter {
public:
    enum class Login : bool { kNone, kRequired };
    /// Requires: `secrets` outlives this object.
    SecretFilter(SessionSecrets& secrets, Login login)
        : secrets_(secrets), needs_login_(login == Login::kRequired) {}

    /// Returns the frame to record. Of one that a broker refuses by closing the connection, and
    /// that may hold a secret, at most the header remains. Requires: !waits().
    model::wire::Bytes on_request(const model::wire::Bytes& frame);
    /// Returns the frame for the client.
    model::wire::Bytes on_response(const model::wire::Bytes& frame);

    /// True if a SASL request has no response yet.
    bool waits() const { return awaited_.has_value(); }
    /// True until the first login on a listener with SASL.
    bool needs_login() const { return needs_login_; }

private:
    std::string hide_token(std::string_view token);
    std::string hide_proof(std::string_view client_final);
    std::string on_server_token(std::string_view token);

    SessionSecrets& secrets_;
    bool needs_login_;
    std::optional<model::wire::RequestPeek> awaited_;

    /// One login, from the accepted SaslHandshake to the last token.
    struct Dialogue {
        model::security::Mechanism mechanism;
        bool has_bare_tokens;
        std::string client_first = {};  // Without the GS2 header.
        std::string server_first = {};
        std::string real_signature = {};
    };
    std::optional<Dialogue> offered_;  // Until the broker has answered the SaslHandshake.
    std::optional<Dialogue> dialogue_;
};

}  // namespace assize::scenarios::serve
