#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "model/cluster.h"
#include "model/config/client_security.h"
#include "model/security/jaas.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/secured_cluster.h"

namespace assize::scenarios {

/// The current passwords and certificates of the users and nodes of a run.
class Logins {
public:
    /// Issues the initial certificates of the plan. `start` is the date at which the run starts.
    /// Requires: `cluster` was created from secured_cluster() of the plan, and outlives this
    /// object. `cluster` may be null if the plan does not use security.
    Logins(const Plan& plan, model::Cluster* cluster, sim::WallInstant start);

    /// Returns true if a listener has TLS or SASL.
    bool is_secure() const { return !users_.empty(); }

    /// Returns the configuration of a client that logs in as `user`. An empty `user` means the
    /// default user. The keys in `settings` override the generated login settings.
    template <class Config>
    sim::Result<Config, model::config::ConfigError> config_of(
        std::string_view user, model::config::Settings settings) const {
        if (user.empty()) user = kDefaultUser;
        if (is_secure()) settings.merge(login_settings(security_, user));
        auto config = model::config::parse<Config>(settings);
        if (config && uses_sasl(config->security.protocol)) {
            const auto jaas = model::security::Jaas::parse(*config->security.sasl_jaas_config);
            if (!jaas) {
                return sim::Failure(model::config::ConfigError{
                    "sasl.jaas.config", "sasl.jaas.config is invalid: " + jaas.error()});
            }
        }
        if (config && is_secure()) config->security.credentials = users_.find(user)->second.held;
        return config;
    }
    model::config::ClientSecurity security_of(std::string_view user) const;

    /// Replaces the certificate of a user or node. `issued` is measured from the start of the run.
    void issue(const CertificatePlan& certificate, sim::Duration issued);

    /// Returns a password that no user had before.
    std::string new_password();
    /// Records the password that the cluster now expects from a user. The user's clients keep their
    /// old password until learn() is called.
    void note_password(const std::string& user, std::string password);
    void learn(const std::string& user);

    /// Makes all certificates valid, and gives all clients their current passwords.
    void restore();
    /// Like restore(). In addition, if a password changes later, its clients learn it immediately.
    void heal();

private:
    struct User {
        std::shared_ptr<model::security::Credentials> held;
        /// The user's changed password, or std::nullopt if the initial password still applies.
        std::optional<std::string> password = std::nullopt;
    };

    const SecurityPlan security_;
    model::Cluster* const cluster_;
    const sim::WallInstant start_;
    std::map<std::string, User, std::less<>> users_;
    std::set<std::string> reissued_;
    int passwords_ = 0;
    bool is_healed_ = false;
};

}  // namespace assize::scenarios
