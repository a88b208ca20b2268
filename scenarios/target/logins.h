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

/// The passwords and certificates that the users and nodes of a run have now.
class Logins {
public:
    /// Gives out the first certificates of the plan. `start`: the date at which the run begins.
    /// Requires: `cluster` is secured_cluster() of the plan, and outlives this object. It may be
    /// null if the plan is not secure.
    Logins(const Plan& plan, model::Cluster* cluster, sim::WallInstant start);

    /// Returns true if a listener has TLS or SASL.
    bool is_secure() const { return !users_.empty(); }

    /// Returns the configuration of a client of that user; an empty name is the default user. The
    /// keys in `settings` take precedence.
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

    /// Replaces the certificate of a user or node. `issued`: since the start of the run.
    void issue(const CertificatePlan& certificate, sim::Duration issued);

    /// Returns a password that no user had before.
    std::string new_password();
    /// Notes the password that the cluster has for a user. Its clients keep theirs until learn().
    void note_password(const std::string& user, std::string password);
    void learn(const std::string& user);

    /// Makes all certificates valid, and lets all clients learn their passwords.
    void restore();
    /// Does the same, and lets clients learn later passwords at once.
    void heal();

private:
    struct User {
        std::shared_ptr<model::security::Credentials> held;
        std::optional<std::string> password = std::nullopt;  // None: the first one.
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
