#pragma once

#include <string>

#include "model/security/listener_security.h"
#include "scenarios/os/private_folder.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/security_plan.h"
#include "scenarios/tools/serve/live/sockets.h"

namespace assize::scenarios::serve {

/// The real keys, certificates and passwords of a session.
class SessionSecurity {
public:
    /// Reads the stores that the brokers' settings name, and makes up the others: an authority, a
    /// certificate for `host` and this machine, and a password for each user whose own is unknown.
    /// Requires: `served` comes from with_listeners(), and `secrets` from reading its file.
    /// Fails: with the setting and the reason, if a store cannot be used.
    static sim::Result<SessionSecurity, std::string> make(const Plan& served, Secrets secrets,
                                                          const std::string& host);

    const SocketSecurity& of_sockets() const { return sockets_; }
    /// True if each port demands a password or a certificate.
    bool authenticates_all() const { return authenticates_all_; }

    /// Returns a folder with ca.pem, and with java.properties and librdkafka.properties for the
    /// operator, who is a super user; those of the other users are in users/NAME. Returns null for
    /// a session without security. Fails: with the file and the error of the system.
    sim::Result<PrivateFolder, std::string> write_client_config(
        const std::string& bootstrap_servers) const;

private:
    bool is_secure() const { return plan_.protocol != SecurityProtocol::kPlaintext; }
    sim::Result<KeyStore, std::string> store_of(const model::config::Settings& settings,
                                                const std::string& kind) const;
    sim::Result<TlsContext, std::string> tls_of(const model::config::Settings& settings,
                                                const model::security::ListenerSecurity& listener,
                                                const std::string& host);

    SecurityPlan plan_;
    SocketSecurity sockets_;
    bool authenticates_all_ = true;
    KeyStore authority_;
    KeyStore for_clients_;              // The certificates that they need to trust.
    bool issues_certificates_ = false;  // To users, if a broker asks and trusts `authority_`.
};

}  // namespace assize::scenarios::serve
