#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "model/security/listener_security.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/security_plan.h"
#include "scenarios/serve/sockets/sockets.h"
#include "sim/native/os/private_folder.h"

namespace assize::scenarios::serve {

/// The real keys, certificates and passwords of a session.
class SessionSecurity {
public:
    /// Reads the keystores and truststores that the brokers' settings name. Generates whatever is
    /// missing: a certificate authority, a certificate for `host` and for this machine, and a
    /// password for each user whose password is unknown.
    /// Requires: `served` comes from with_listeners(), and `secrets` comes from reading the plan's
    /// file.
    /// Stores must be below `store_folders` (see confine_path()).
    /// Fails: a store cannot be used. The message names the setting and the reason.
    static sim::Result<SessionSecurity, std::string> make(
        const Plan& served, Secrets secrets, const std::string& host,
        std::vector<std::filesystem::path> store_folders);

    const SocketSecurity& of_sockets() const { return sockets_; }
    /// Returns true if every port requires a password or a certificate.
    bool authenticates_all() const { return authenticates_all_; }

    /// Writes client configuration files to a new folder, and returns the folder. The folder
    /// contains ca.pem, java.properties and librdkafka.properties. These settings log in as the
    /// user `client`. The files of each user, such as `operator`, are in users/NAME. Returns null
    /// if the session has no security.
    /// Fails: a file cannot be written. The message has the file name and the system error.
    sim::Result<os::PrivateFolder, std::string> write_client_config(
        const std::string& bootstrap_servers) const;

private:
    bool is_secure() const { return plan_.protocol != SecurityProtocol::kPlaintext; }
    sim::Result<os::KeyStore, std::string> store_of(const model::config::Settings& settings,
                                                    const std::string& kind) const;
    sim::Result<TlsContext, std::string> tls_of(const model::config::Settings& settings,
                                                const model::security::ListenerSecurity& listener,
                                                const std::string& host);

    SecurityPlan plan_;
    std::vector<std::filesystem::path> store_folders_;
    SocketSecurity sockets_;
    bool authenticates_all_ = true;
    os::KeyStore authority_;
    os::KeyStore for_clients_;  // The certificates that clients need to trust.
    /// True if users get client certificates. They do if a broker asks for certificates and trusts
    /// `authority_`.
    bool issues_certificates_ = false;
};

}  // namespace assize::scenarios::serve
