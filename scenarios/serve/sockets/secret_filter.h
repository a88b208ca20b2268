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

/// The real secrets of a session. These are the passwords from the plan, and the passwords that
/// clients set during the session.
class SessionSecrets {
public:
    explicit SessionSecrets(Secrets passwords, std::set<std::string> users = {})
        : passwords_(std::move(passwords)), users_(std::move(users)) {}

    Secrets& passwords() { return passwords_; }
    void add_user(const std::string& name) { users_.insert(name); }
    /// Returns true if `text` contains a known password of at least `bytes_min` bytes. A password
    /// that is part of a user name is ignored, because names are public and that user must be able
    /// to log in.
    bool is_shown_by(std::string_view text, std::size_t bytes_min = 1) const;

    /// The SCRAM mechanism, salt and iteration count.
    using Salting = std::tuple<model::security::Mechanism, std::string, std::int32_t>;
    /// Returns a table with one entry for each known password. The key is the real SaltedPassword,
    /// and the value is the password's stand-in (see SecretFilter).
    /// Requires: Kafka allows the iteration count.
    Secrets::Table& salted(const Salting& salting);

private:
    Secrets passwords_;
    std::set<std::string> users_;
    std::map<Salting, Secrets::Table> salted_;
};

/// Keeps real secrets out of the simulation and the recording, for one connection. The simulation
/// uses a public placeholder, called a stand-in, for each password. The filter translates a request
/// before it is recorded, and a response after it has left the simulation.
///
/// The filter does not decide whether a login succeeds. It replaces a known password with its
/// stand-in. For SCRAM, it replaces a proof of a known password with a proof of the stand-in. It
/// replaces any other password with a value that no user has. The simulated broker then checks the
/// result.
///
/// Stand-ins are public, so a client could log in by getting a stand-in past the filter. The filter
/// must therefore translate every frame that a broker could read as a SASL token. Before the login,
/// it passes only ApiVersions, SaslHandshake and SaslAuthenticate. After a SASL request, it holds
/// back the next frame until the broker has responded.
class SecretFilter {
public:
    enum class Login : bool { kNone, kRequired };
    /// Requires: `secrets` outlives this object.
    SecretFilter(SessionSecrets& secrets, Login login)
        : secrets_(secrets), needs_login_(login == Login::kRequired) {}

    /// Returns the translated frame, which is safe to record. Some frames may contain a secret but
    /// cannot be translated. The broker would reject such a frame by closing the connection, so the
    /// filter keeps at most the header.
    /// Requires: waits() is false.
    model::wire::Bytes on_request(const model::wire::Bytes& frame);
    /// Translates a response of the simulated broker into the frame to send to the real client.
    model::wire::Bytes on_response(const model::wire::Bytes& frame);

    /// True if a SASL request has no response yet.
    bool waits() const { return awaited_.has_value(); }
    /// Returns true if the listener uses SASL and the client has not logged in yet.
    bool needs_login() const { return needs_login_; }

private:
    std::string hide_token(std::string_view token);
    std::string hide_proof(std::string_view client_final);
    std::string on_server_token(std::string_view token);

    SessionSecrets& secrets_;
    bool needs_login_;
    std::optional<model::wire::RequestPeek> awaited_;

    /// The state of one login, from the accepted SaslHandshake to the last token.
    struct Dialogue {
        model::security::Mechanism mechanism;
        bool has_bare_tokens;
        std::string client_first = {};  // The client's first SCRAM message, without its GS2 header.
        std::string server_first = {};
        std::string real_signature = {};
    };
    /// The login that the client has requested with a SaslHandshake. It is kept here until the
    /// broker responds.
    std::optional<Dialogue> offered_;
    std::optional<Dialogue> dialogue_;
};

/// Returns a request to a simulated ZooKeeper server in a form that is safe to record. The server
/// reads only the header of a request that it does not support, such as a login.
model::wire::Bytes without_zookeeper_credentials(const model::wire::Bytes& frame);

}  // namespace assize::scenarios::serve
