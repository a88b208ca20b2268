// Faults that change ACLs, quotas and credentials.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/run/faults/effect.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

using model::client::Admin;
using Bindings = std::vector<model::security::AclBinding>;

std::string acl_words(const AclPlan& acl) {
    std::vector<std::string> words;
    if (!acl.allow.empty()) words.push_back(fmt::format("allow {}", fmt::join(acl.allow, ",")));
    if (!acl.deny.empty()) words.push_back(fmt::format("deny {}", fmt::join(acl.deny, ",")));
    const std::string resource = acl.topic     ? "topic " + *acl.topic
                                 : acl.group   ? "group " + *acl.group
                                 : acl.cluster ? "the cluster"
                                               : "transactional id " + *acl.transactional_id;
    return fmt::format("{} on {} for {}", fmt::join(words, " and "), resource, acl.user);
}

auto changing_acls(Bindings created, Bindings deleted) {
    return [created = std::move(created), deleted = std::move(deleted)](sim::Fiber& fiber,
                                                                        Admin& admin) {
        for (const auto& acl : created) {
            if (const auto made = admin.create_acl(fiber, acl); !made) return response_of(made);
        }
        for (const auto& acl : deleted) {
            if (const auto gone = admin.delete_acl(fiber, acl); !gone) return response_of(gone);
        }
        return Effect::Response{};
    };
}

/// Returns a request that restores the `changed` ACLs to their state at the start of the run.
auto restoring_acls(const Plan& plan, const Bindings& changed) {
    const Bindings at_start = secured_cluster(plan).acls;
    Bindings created;
    Bindings deleted;
    for (const auto& acl : changed) {
        (sim::contains(at_start, acl) ? created : deleted).push_back(acl);
    }
    return changing_acls(std::move(created), std::move(deleted));
}

constexpr FaultWords kGrantWords{"create the ACL: $1", "operator",
                                 "the operator creates the ACL \"$1\""};

EffectResult make_effect(const fault::Grant& grant, const FaultTools& tools) {
    const Bindings acls = bindings_of(tools.world.plan(), grant.table);
    return Effect{.what = described(kGrantWords, acl_words(grant.table)),
                  .ask = changing_acls(acls, {}),
                  .ask_back = restoring_acls(tools.world.plan(), acls)};
}

constexpr FaultWords kRevokeWords{"delete the ACL: $1", "operator",
                                  "the operator deletes the ACL \"$1\""};

EffectResult make_effect(const fault::Revoke& revoke, const FaultTools& tools) {
    const Bindings acls = bindings_of(tools.world.plan(), revoke.table);
    const auto hits = std::make_shared<std::uint64_t>(acls.size());
    const Bindings at_start = secured_cluster(tools.world.plan()).acls;
    const auto ask = [acls, at_start, hits](sim::Fiber& fiber, Admin& admin) {
        for (const auto& acl : acls) {
            const auto existed = admin.delete_acl(fiber, acl);
            if (!existed) return response_of(existed);
            // `hits` counts the ACLs that the fault has deleted. The response "not found" does not
            // prove that nothing was deleted, because an earlier attempt of this request may have
            // succeeded. So lower the count only if the ACL was also missing when the run started.
            if (!*existed && !sim::contains(at_start, acl)) *hits -= 1;
        }
        return Effect::Response{};
    };
    return Effect{.what = described(kRevokeWords, acl_words(revoke.table)),
                  .hits = [hits] { return *hits; },
                  .ask = ask,
                  .ask_back = restoring_acls(tools.world.plan(), acls)};
}

constexpr FaultWords kRemoveQuotaWords{"set the quota of $1: none", "operator",
                                       "the operator removes the quota of $1"};
constexpr FaultWords kSetQuotaWords{"set the quota of $1:$2", "operator",
                                    "the operator sets the quota of $1 to$2"};

EffectResult make_effect(const fault::SetQuota& set, const FaultTools& tools) {
    const Plan& plan = tools.world.plan();
    const QuotaPlan& quota = set.table;
    QuotaPlan at_start{.user = quota.user, .client_id = quota.client_id};
    for (const QuotaPlan& each : plan.security.quotas) {
        if (each.user == quota.user && each.client_id == quota.client_id) at_start = each;
    }
    std::string rates;
    const std::string owner =
        fmt::format("{}{}{}", quota.user.value_or(""),
                    quota.client_id ? (quota.user ? ", client " : "client ") : "",
                    quota.client_id.value_or(""));
    for (const auto& [key, rate] : quota.rates()) {
        if (rate) rates += fmt::format(" {}={}", key, *rate);
    }
    const auto what = described(rates.empty() ? kRemoveQuotaWords : kSetQuotaWords, owner, rates);
    const auto setting = [&plan](const QuotaPlan& wanted) {
        return [&plan, wanted](sim::Fiber& fiber, Admin& admin) {
            return response_of(set_quota(fiber, admin, plan, wanted));
        };
    };
    return Effect{.what = what, .ask = setting(quota), .ask_back = setting(at_start)};
}

constexpr FaultWords kRotatePasswordWords{
    "change the password of $1; its clients learn it after $2", "operator",
    "the operator changes the password of $1. Its clients get the new password after $2"};

EffectResult make_effect(const fault::RotatePassword& rotate, const FaultTools& tools) {
    const auto ask = [rotate, &world = tools.world, &by = tools.by_operator](sim::Fiber& fiber,
                                                                             Admin& admin) {
        const auto alone = by.passwords().lock(fiber);
        Logins& logins = world.logins();
        const std::string password = logins.new_password();
        const std::string mechanism = logins.security_of(rotate.user).sasl_mechanism;
        // Retry until the request succeeds, because after a failure we do not know which password
        // the cluster has.
        while (!admin.alter_scram_credential(fiber, rotate.user, mechanism, password)) {
            fiber.sleep(500_ms);
        }
        logins.note_password(rotate.user, password);
        world.simulation().at(world.simulation().now() + rotate.learned_after,
                              [&logins, user = rotate.user] { logins.learn(user); });
        return Effect::Response{};
    };
    return Effect{
        .what = described(kRotatePasswordWords, rotate.user, to_words(rotate.learned_after)),
        .ask = ask};
}

constexpr FaultWords kRotateCertificateWords{"give $1 a new certificate$2", "operator",
                                             "the operator gives $1 a new certificate$2"};

EffectResult make_effect(const fault::RotateCertificate& rotate, const FaultTools& tools) {
    const CertificatePlan& certificate = rotate.table;
    std::string detail;
    if (certificate.issuer) detail += " from " + *certificate.issuer;
    for (const std::string& host : certificate.hosts) detail += " for " + host;
    if (certificate.lifetime) detail += " that expires after " + to_words(*certificate.lifetime);
    return Effect{.what = described(kRotateCertificateWords, certificate.of, detail),
                  .act = [certificate, &world = tools.world] {
                      world.logins().issue(certificate, world.simulation().now().since_origin());
                  }};
}

/// Sends each kind of admin request once. The responses are ignored, because the checkers judge the
/// effects of the requests.
void try_to_administer(sim::Fiber& fiber, Admin& admin, const fault::LogIn& login,
                       const Bindings& acls, Operator& by) {
    using model::client::ConfigTarget;
    using enum checkers::AdminRequest::Kind;
    const model::TopicPartition first{login.topic, 0};
    const std::string broker = std::to_string(login.broker);
    (void)admin.alter_config(fiber, ConfigTarget::kTopic, login.topic, "segment.jitter.ms", "1");
    (void)admin.alter_config(fiber, ConfigTarget::kBroker, broker, "log.cleaner.threads", "2");
    (void)admin.create_topic(fiber, {.name = login.topic + "-of-" + login.user});
    (void)admin.create_partitions(fiber, login.topic, 8);
    (void)admin.elect_leader(fiber, first, model::client::RequestedElection::kPreferred);
    (void)admin.reassign(fiber, first, std::vector{model::BrokerId(login.broker)});
    (void)by.declare({{kDeleteRecords, to_string(first)}},
                     [&] { return admin.delete_records(fiber, first, std::nullopt); });
    (void)admin.alter_scram_credential(fiber, "other", "SCRAM-SHA-256", "password");
    for (const auto& acl : acls) (void)admin.create_acl(fiber, acl);
    (void)by.declare({{kDeleteTopic, login.topic}},
                     [&] { return admin.delete_topic(fiber, login.topic); });
}

constexpr FaultWords kLogInWords{"log in at $1 as $2 ($3) and describe $4", "operator",
                                 "a client tries to log in at $1 as $2 ($3) and describe $4"};

EffectResult make_effect(const fault::LogIn& login, const FaultTools& tools) {
    model::config::AdminConfig config;
    config.release = tools.world.plan().cluster.release();
    config.request_timeout = config.default_api_timeout = 1_s;
    config.security = tools.world.logins().security_of(login.user);
    config.security.sends_bare_tokens = login.way == fault::LogIn::Way::kBareTokens;
    config.security.forges_scram_nonce = login.way == fault::LogIn::Way::kForgedNonce;
    const std::string broker = tools.world.name_of(model::BrokerId(login.broker));
    const sim::Address address = tools.world.address_of(broker);
    const auto stopped = std::make_shared<bool>(false);
    const Bindings acls = bindings_of(
        tools.world.plan(), {.user = login.user, .allow = {"Describe"}, .group = login.user});
    const auto ask = [=, &by = tools.by_operator, topic = login.topic](sim::Fiber& fiber, Admin&) {
        if (login.way == fault::LogIn::Way::kAdministers) {
            Admin admin(fiber, {address}, config);
            try_to_administer(fiber, admin, login, acls, by);
        }
        while (!*stopped) {
            Admin admin(fiber, {address}, config);
            while (!*stopped && admin.describe_topic(fiber, topic)) fiber.sleep(200_ms);
            fiber.sleep(100_ms);
        }
    };
    return Effect{
        .what = described(kLogInWords, broker, login.user,
                          fault::LogIn::kWays[static_cast<std::size_t>(login.way)], login.topic),
        .act = [&by = tools.by_operator, ask] { by.begin(ask); },
        .revert = [stopped] { *stopped = true; }};
}

}  // namespace

EffectResult effect_in_family(const fault::SecurityFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
