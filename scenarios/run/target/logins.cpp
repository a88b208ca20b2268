#include "scenarios/run/target/logins.h"

#include <utility>

#include "scenarios/plan/secrets.h"

namespace assize::scenarios {

Logins::Logins(const Plan& plan, model::Cluster* cluster, sim::WallInstant start)
    : security_(completed(plan.security, plan.cluster)), cluster_(cluster), start_(start) {
    if (!scenarios::is_secure(security_)) return;
    for (const UserPlan& user : all_users(security_)) {
        users_[user.name].held =
            std::make_shared<model::security::Credentials>(lasting_credentials(user.name));
    }
    for (const CertificatePlan& each : security_.certificates) issue(each, sim::Duration::zero());
}

model::config::ClientSecurity Logins::security_of(std::string_view user) const {
    if (!is_secure()) return {};
    return config_of<model::config::ConsumerConfig>(user, {})->security;
}

void Logins::issue(const CertificatePlan& certificate, sim::Duration issued) {
    model::security::Certificate made = *lasting_credentials(certificate.of).certificate;
    if (certificate.lifetime) made.not_after = start_ + issued + *certificate.lifetime;
    if (certificate.issuer) made.issuer = *certificate.issuer;
    if (!certificate.hosts.empty()) made.host_names = certificate.hosts;
    auto* user = sim::lookup(users_, certificate.of);
    (user ? *user->held : cluster_->credentials(certificate.of)).certificate = std::move(made);
    reissued_.insert(certificate.of);
}

std::string Logins::new_password() {
    constexpr int kAboveAllOthers = 1'000'000;
    return stand_in(kAboveAllOthers + ++passwords_);
}

void Logins::note_password(const std::string& user, std::string password) {
    users_.at(user).password = std::move(password);
    if (is_healed_) learn(user);
}

void Logins::learn(const std::string& user) {
    users_.at(user).held->password = users_.at(user).password;
}

void Logins::heal() {
    is_healed_ = true;
    restore();
}

void Logins::restore() {
    for (const std::string& holder : reissued_) issue({.of = holder}, sim::Duration::zero());
    for (const auto& [name, user] : users_) learn(name);
}

}  // namespace assize::scenarios
