// This file defines the table [security]. The actions that change ACLs, quotas and certificates use
// the same definitions.

#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

constexpr std::array kProtocolWords{"plaintext", "ssl", "sasl_plaintext", "sasl_ssl"};

constexpr std::string_view kNameInMessages = "a name";
using SecurityNameCodec = FilledCodec<kNameInMessages>;
using ByteRateCodec = BandwidthCodec<1'000'000'000'000>;

SecurityPlan security_of(const Scenario& scenario) {
    return completed(scenario.security, cluster_of(scenario.cluster));
}

/// Rejects `name` unless it is a known user, or one of the additional names that `others` returns.
void require_user(ParseContext& context, SourceLocation location, std::string name,
                  std::vector<std::string> (*others)(const Scenario&)) {
    context.validate_later(location, [name = std::move(name), others](const Scenario& scenario) {
        std::vector<std::string> known = others(scenario);
        known.emplace_back(kDefaultUser);
        for (const UserPlan& user : scenario.security.users) known.push_back(user.name);
        if (sim::contains(known, name)) return std::string();
        if (name == kOperatorUser) {
            return fmt::format(
                "'{}' is Assize's own super user, and cannot be named here; expected one of {}. "
                "Real clients log in as these with the files in $ASSIZE_CLIENT_CONFIG/users/NAME",
                name, fmt::join(known, ", "));
        }
        return fmt::format("there is no [[security.user]] '{}'{}; expected one of {}", name,
                           did_you_mean(name, known), fmt::join(known, ", "));
    });
}

void require_kraft(ParseContext& context, SourceLocation location, std::string_view what) {
    context.validate_later(location, [what](const Scenario& scenario) {
        return validate_mode(what, ModeNeed::kKraft, scenario.cluster);
    });
}

void require(ParseContext& context, SourceLocation location, bool (*holds)(const SecurityPlan&),
             std::string_view otherwise) {
    context.validate_later(location, [holds, otherwise](const Scenario& scenario) {
        return std::string(holds(security_of(scenario)) ? "" : otherwise);
    });
}

void require_identity(ParseContext& context, SourceLocation location) {
    require(
        context, location, identifies_users,
        "all clients are User:ANONYMOUS here; users need a security.protocol with SASL, or \"ssl\" "
        "with client certificates");
}

}  // namespace

std::optional<std::string> UserCodec::read(ParseContext& context, const Value& value) {
    const auto name = SecurityNameCodec::read(context, value);
    if (!name) return std::nullopt;
    require_user(context, value.location, *name,
                 [](const Scenario&) { return std::vector<std::string>(); });
    require_identity(context, value.location);
    return name;
}

std::optional<std::string> ScramUserCodec::read(ParseContext& context, const Value& value) {
    require(
        context, value.location, [](const SecurityPlan& all) { return all.clients().has_scram(); },
        "only a password of SCRAM can be changed while brokers run, and SCRAM needs KRaft: set "
        "security.mechanism, and a security.protocol with SASL");
    return UserCodec::read(context, value);
}

Fields<ListenerPlan> fields_of(TableOf<ListenerPlan>) {
    using L = ListenerPlan;
    return {
        field<&L::protocol, WordCodec<SecurityProtocol, kProtocolWords>>(
            "protocol", "the security protocol", Presence::kRequired),
        field<&L::mechanism, EnumNameCodec<Mechanism::kScramSha512>>(
            "mechanism", "the SASL mechanism; default: PLAIN"),
    };
}

Fields<UserPlan> fields_of(TableOf<UserPlan>) {
    using U = UserPlan;
    return {
        field<&U::name, SecurityNameCodec>("name", "the name", Presence::kRequired),
        field<&U::password, TextCodec>("password", "the password; default: one is made up"),
        field<&U::is_super, FlagCodec>("super", "true if no ACL applies to it; default: false"),
    };
}

void validate_table(ParseContext& context, const Value& value, UserPlan& user) {
    const SourceLocation location = location_of(value, "name");
    // Allow only simple characters in a user name. Other characters can have a special meaning in
    // JAAS lines, in super.users or in the subject of a certificate.
    if (!std::ranges::all_of(user.name, [](unsigned char c) {
            return std::isalnum(c) || c == '-' || c == '_' || c == '.';
        })) {
        return context.reject(location, "expected a name of letters, digits, '.', '_' and '-'");
    }
    if (user.password == "") {
        context.reject(location_of(value, "password"),
                       "expected a password that is not empty; without the key, one is made up");
    }
    if (user.name == kOperatorUser || user.name == kNodeUser) {
        return context.reject(
            location,
            fmt::format("the run itself has the user '{}'; expected another name", user.name));
    }
    context.validate_later(location, [name = user.name](const Scenario& scenario) {
        const auto count = std::ranges::count(scenario.security.users, name, &UserPlan::name);
        return count > 1 ? fmt::format("the user '{}' is listed twice", name) : "";
    });
}

Fields<AclPlan> fields_of(TableOf<AclPlan>) {
    using A = AclPlan;
    using Operations = ListCodec<TextCodec, 1>;
    return {
        field<&A::user, TextCodec>("user", "a user, or \"*\" for all", Presence::kRequired),
        field<&A::allow, Operations>("allow", "the allowed operations, such as Read or All"),
        field<&A::deny, Operations>("deny", "the denied operations"),
        field<&A::topic, SecurityNameCodec>("topic", "a topic; a final * makes it a prefix"),
        field<&A::group, SecurityNameCodec>("group", "or a group, in the same way"),
        field<&A::transactional_id, SecurityNameCodec>("transactional_id", "or a transactional id"),
        field<&A::cluster, FlagCodec>("cluster", "or true for the cluster"),
    };
}

void validate_table(ParseContext& context, const Value& value, AclPlan& acl) {
    if (!value.has("user")) return;
    require_kraft(context, value.location, "an ACL");
    require(
        context, value.location, [](const SecurityPlan& all) { return all.authorizer; },
        "an ACL needs security.authorizer = true");
    require_user(context, location_of(value, "user"), acl.user,
                 [](const Scenario&) { return std::vector<std::string>{"*"}; });
    if (!!acl.topic + !!acl.group + !!acl.transactional_id + acl.cluster != 1) {
        return context.reject(value.location,
                              "expected one of 'topic', 'group', 'transactional_id' and 'cluster'");
    }
    if (!value.has("allow") && !value.has("deny")) {
        return context.reject(value.location, "expected 'allow' or 'deny' with some operations");
    }
    const std::vector<std::string> valid = operations_for(acl);
    for (const auto& [key, names] : {std::pair{"allow", acl.allow}, std::pair{"deny", acl.deny}}) {
        for (const std::string& name : names) {
            if (sim::contains(valid, name)) continue;
            context.reject(location_of(value, key),
                           fmt::format("this resource has no operation '{}'{}; expected one of {}",
                                       name, did_you_mean(name, valid), fmt::join(valid, ", ")));
        }
    }
}

Fields<QuotaPlan> fields_of(TableOf<QuotaPlan>) {
    using Q = QuotaPlan;
    return {
        field<&Q::user, TextCodec>("user", "a user, or \"<default>\" for each"),
        field<&Q::client_id, SecurityNameCodec>("client_id", "a client.id, or \"<default>\""),
        field<&Q::producer_byte_rate, ByteRateCodec>("producer_byte_rate",
                                                     "the limit of writes at each broker"),
        field<&Q::consumer_byte_rate, ByteRateCodec>("consumer_byte_rate", "the limit of reads"),
        field<&Q::controller_mutation_rate, NumberCodec<std::int64_t, 1, 1'000'000'000>>(
            "controller_mutation_rate", "the limit of partitions created or deleted per second"),
    };
}

void validate_table(ParseContext& context, const Value& value, QuotaPlan& quota) {
    if (!value.has("user") && !value.has("client_id")) {
        return context.reject(value.location, "expected 'user', 'client_id' or both");
    }
    require_kraft(context, value.location, "a quota");
    if (quota.user.value_or(std::string(kDefaultEntity)) == kDefaultEntity) return;
    UserCodec::read(context, value.table()->find("user")->value);
}

Fields<CertificatePlan> fields_of(TableOf<CertificatePlan>) {
    using C = CertificatePlan;
    return {
        field<&C::of, TextCodec>("of", "a broker, a controller or a user", Presence::kRequired),
        field<&C::lifetime, DurationCodec<0>>("lifetime",
                                              "the time until it expires; default: unlimited"),
        field<&C::issuer, SecurityNameCodec>("issuer", "an authority that no host trusts"),
        field<&C::hosts, ListCodec<SecurityNameCodec, 1>>(
            "hosts", "the host names that it is valid for; default: that of the node"),
    };
}

void validate_table(ParseContext& context, const Value& value, CertificatePlan& certificate) {
    if (!value.has("of")) return;
    require_user(context, location_of(value, "of"), certificate.of, [](const Scenario& scenario) {
        model::ClusterConfig cluster = cluster_of(scenario.cluster);
        cluster.zookeepers = 0;
        return names_of_nodes(cluster);
    });
    require(
        context, location_of(value, "of"),
        [](const SecurityPlan& all) {
            return all.clients().has_tls() || all.between_brokers->has_tls() ||
                   all.to_controllers->has_tls();
        },
        "a certificate needs TLS: set security.protocol to \"ssl\" or \"sasl_ssl\"");
}

Fields<SecurityPlan> fields_of(TableOf<SecurityPlan>) {
    using S = SecurityPlan;
    return {
        field<&S::protocol, WordCodec<SecurityProtocol, kProtocolWords>>(
            "protocol", "the security protocol of clients; default: plaintext"),
        field<&S::mechanism, EnumNameCodec<Mechanism::kScramSha512>>(
            "mechanism", "the SASL mechanism of clients; default: PLAIN"),
        field<&S::between_brokers, ShortCodec<ListenerPlan>>(
            "between_brokers", "the protocol between brokers; default: as for clients"),
        field<&S::to_controllers, ShortCodec<ListenerPlan>>(
            "to_controllers", "the protocol of controllers; default: as between brokers, no SCRAM"),
        field<&S::client_certificates, FlagCodec>(
            "client_certificates", "true if TLS requires them; default: if there is no SASL"),
        field<&S::authorizer, FlagCodec>("authorizer", "true if ACLs apply; default: false"),
        field<&S::reauthenticate, DurationCodec<1'000'000>>(
            "reauthenticate", "the time for which a SASL login is valid; default: unlimited"),
        field<&S::users, ListCodec<StructCodec<UserPlan>>>("user", "a user of clients"),
        field<&S::acls, ListCodec<StructCodec<AclPlan>>>("acl", "ACLs that exist from the start"),
        field<&S::quotas, ListCodec<StructCodec<QuotaPlan>>>("quota",
                                                             "a quota that exists from the start"),
        field<&S::certificates, ListCodec<StructCodec<CertificatePlan>>>(
            "certificate", "the first certificate of a node or user; default: always valid"),
    };
}

void validate_table(ParseContext& context, const Value& value, SecurityPlan& security) {
    if (security.clients().has_scram()) {
        require_kraft(context, location_of(value, "mechanism"), "SCRAM");
    }
    if (security.between_brokers && security.between_brokers->has_scram()) {
        require_kraft(context, location_of(value, "between_brokers"), "SCRAM");
    }
    if (security.to_controllers && security.to_controllers->has_scram()) {
        context.reject(location_of(value, "to_controllers"),
                       "a controller has no SCRAM credentials before the first election; expected "
                       "the mechanism PLAIN, or the protocol ssl");
    }
    if (value.has("mechanism") && !security.clients().has_sasl()) {
        context.reject(location_of(value, "mechanism"),
                       "a mechanism needs the protocol \"sasl_plaintext\" or \"sasl_ssl\"");
    }
    if (!security.authorizer) return;
    require_kraft(context, location_of(value, "authorizer"), "the authorizer");
    require_identity(context, location_of(value, "authorizer"));
}

}  // namespace assize::scenarios::format
