#include "scenarios/plan/secured_cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "model/broker/listeners.h"
#include "model/config/key_text.h"
#include "model/config/words.h"
#include "model/security/jaas.h"
#include "model/security/listener_security.h"
#include "scenarios/plan/secrets.h"

namespace assize::scenarios {

namespace {

using model::config::lowered;
using model::config::Settings;
using model::security::AclOperation;
using model::security::Jaas;
using model::security::ResourceType;

constexpr std::string_view kTrustedIssuer = "CN=assize-ca";
/// In a plan, each password is replaced by a numbered placeholder such as "[hidden-3]". Generated
/// passwords get the numbers from this one upwards. Passwords from a file get lower numbers.
constexpr int kFirstMadeUp = 1000;

// --- Listeners.

/// The names of the three kinds of listeners. Clients may use the same listener as the brokers.
struct ListenerNames {
    std::string brokers = "PLAINTEXT";
    std::string controllers = "CONTROLLER";
    std::string clients = "PLAINTEXT";
};

std::string setting_or(const Settings& file, const std::string& key, std::string_view other) {
    const auto found = file.find(key);
    return std::string(found == file.end() ? other : model::config::trimmed(found->second));
}

std::string listener_setting(const Settings& file, const std::string& listener,
                             const std::string& key, std::string_view other) {
    return setting_or(model::security::listener_settings(file, listener), key, other);
}

ListenerNames listener_names(const Settings& file) {
    const std::vector<std::string> names = model::broker::secure_listener_names(file);
    if (names.empty()) return {};
    const std::string controllers = setting_or(file, "controller.listener.names", "CONTROLLER");
    return {names.front(), controllers.substr(0, controllers.find(',')), names[names.size() > 1]};
}

/// Returns the SASL mechanisms that a listener enables and that the model supports.
std::vector<Mechanism> mechanisms_of(const Settings& file, const std::string& listener) {
    const std::string enabled = listener_setting(file, listener, "sasl.enabled.mechanisms", "");
    std::vector<Mechanism> mechanisms;
    for (const std::string_view name : model::config::Words(enabled, ',')) {
        const auto known = model::security::mechanism_named(model::config::trimmed(name));
        if (known) mechanisms.push_back(*known);
    }
    return mechanisms;
}

/// Returns the protocol and the SASL mechanism of a listener. The setting `mechanism_key` selects
/// the mechanism. If that setting is missing, the first enabled mechanism is used.
ListenerPlan listener_in(const Settings& file, const std::string& name,
                         const std::string& mechanism_key = "") {
    const std::vector<Mechanism> enabled = mechanisms_of(file, name);
    return {model::security::protocol_of(file, name).value_or(SecurityProtocol::kPlaintext),
            model::security::mechanism_named(setting_or(file, mechanism_key, ""))
                .value_or(enabled.empty() ? Mechanism::kPlain : enabled.front())};
}

/// Returns the settings in `file`, with the listeners that [security] defines. If [security] sets
/// no protocol, `file` is returned unchanged.
Settings with_listeners_of(const SecurityPlan& security, Settings file) {
    if (security.protocol == SecurityProtocol::kPlaintext && !security.between_brokers &&
        !security.to_controllers) {
        return file;
    }
    const ListenerPlan brokers = security.between_brokers.value_or(security.clients());
    const ListenerPlan controllers =
        security.to_controllers.value_or(ListenerPlan{brokers.protocol});
    std::vector<std::string> protocols;
    for (const auto& [name, listener] :
         {std::pair{"BROKERS", brokers}, std::pair{"CLIENTS", security.clients()},
          std::pair{"CONTROLLER", controllers}}) {
        protocols.push_back(fmt::format("{}:{}", name, to_string(listener.protocol)));
        const std::string prefix = fmt::format("listener.name.{}.", lowered(name));
        if (listener.has_sasl()) {
            file.emplace(prefix + "sasl.enabled.mechanisms", to_string(listener.mechanism));
        }
        if (listener.has_tls() && security.client_certificates.value_or(!listener.has_sasl())) {
            file[prefix + "ssl.client.auth"] = "required";
        }
    }
    file["listeners"] = "BROKERS://:9092,CLIENTS://:9094";
    file["listener.security.protocol.map"] = fmt::to_string(fmt::join(protocols, ","));
    file["inter.broker.listener.name"] = "BROKERS";
    file["controller.listener.names"] = "CONTROLLER";
    file["sasl.mechanism.inter.broker.protocol"] = to_string(brokers.mechanism);
    file["sasl.mechanism.controller.protocol"] = to_string(controllers.mechanism);
    file.erase("security.inter.broker.protocol");
    return file;
}

// --- Users and their rights.

Jaas jaas_of(Mechanism mechanism, const UserPlan& user) {
    using namespace model::security;
    const auto name = mechanism == Mechanism::kPlain ? kPlainLoginModule : kScramLoginModule;
    return {.module = std::string(name),
            .options = {{"username", user.name}, {"password", *user.password}}};
}

/// Parses the sasl.jaas.config of a listener for one mechanism. If the setting is missing, parses
/// the dummy line "none required;", which has no options.
/// Fails: The listener has a JAAS line for the mechanism, and the line is invalid.
auto jaas_in(const Settings& file, const std::string& listener, Mechanism mechanism) {
    return Jaas::parse(setting_or(model::security::listener_settings(file, listener, mechanism),
                                  "sasl.jaas.config", "none required;"));
}

/// Returns the user that nodes use to log in at a listener. This is normally the user in the
/// listener's JAAS line. If the line has no user name and password, kNodeUser is used instead.
/// kNodeUser is also used if the line names one of all_users(), because the scenario controls the
/// passwords of those users.
UserPlan node_user(const SecurityPlan& security, const Settings& file, const std::string& listener,
                   Mechanism mechanism) {
    auto given = jaas_in(file, listener, mechanism);
    if (given && given->options.contains("username") && given->options.contains("password")) {
        const std::string name = given->options["username"];
        const std::vector<UserPlan> users = all_users(security);
        if (std::ranges::count(users, name, &UserPlan::name) == 0) {
            return {name, given->options["password"]};
        }
    }
    return {std::string(kNodeUser), stand_in(kFirstMadeUp)};
}

/// Returns the name of the principal that a listener gives to a user, or to a node.
std::string principal_at(const Settings& file, const std::string& listener, std::string_view user,
                         const std::string& certified) {
    const ListenerPlan kind = listener_in(file, listener);
    if (kind.has_sasl()) return std::string(user);
    if (!kind.has_tls() || listener_setting(file, listener, "ssl.client.auth", "none") == "none") {
        return "ANONYMOUS";
    }
    const auto principal = model::security::principal_of(
        "CN=" + certified,
        listener_setting(file, listener, "ssl.principal.mapping.rules", "DEFAULT"));
    return principal ? principal->name : "CN=" + certified;
}

enum class Admitted { kNodes, kClients };

/// Adds the credentials of the nodes or of the clients to a listener, so that they can log in. The
/// users that the listener's JAAS lines already list are kept. An invalid JAAS line is left
/// unchanged, so that its error is reported later.
void admit(const SecurityPlan& security, const std::string& listener, Admitted admitted,
           model::ClusterConfig& cluster) {
    Settings& file = cluster.settings;
    if (!listener_in(file, listener).has_sasl()) return;
    for (const Mechanism mechanism : mechanisms_of(file, listener)) {
        auto given = jaas_in(file, listener, mechanism);
        if (!given) continue;
        const UserPlan node = node_user(security, file, listener, mechanism);
        Jaas jaas = jaas_of(mechanism, node);
        jaas.options.merge(given->options);
        // A JAAS line for PLAIN can give both the node's own login and a list of accepted users
        // ("user_..."). In that case, do not add the node to the list. If the given list omits the
        // node, the node's login must fail.
        const bool is_decided = mechanism == Mechanism::kPlain && node.name != kNodeUser &&
                                std::ranges::any_of(jaas.options, [](const auto& option) {
                                    return option.first.starts_with("user_");
                                });
        std::vector<UserPlan> users;
        if (admitted == Admitted::kClients) {
            users = all_users(security);
        } else if (!is_decided) {
            users.push_back(node);
        }
        for (const UserPlan& user : users) {
            const model::security::ScramUser scram{user.name, *user.password, mechanism};
            if (mechanism == Mechanism::kPlain) {
                jaas.options["user_" + user.name] = *user.password;
            } else if (!sim::contains(cluster.scram_users, scram)) {
                cluster.scram_users.push_back(scram);
            }
        }
        file[lowered(fmt::format("listener.name.{}.{}.sasl.jaas.config", listener,
                                 to_string(mechanism)))] = jaas.text();
    }
}

void add_super_users(const SecurityPlan& security, model::ClusterConfig& cluster) {
    Settings& file = cluster.settings;
    const ListenerNames listeners = listener_names(file);
    std::set<std::string> names;
    for (const auto& [listener, kind] :
         {std::pair{listeners.brokers, *security.between_brokers},
          std::pair{listeners.controllers, *security.to_controllers}}) {
        const std::string user = node_user(security, file, listener, kind.mechanism).name;
        for (const model::NodeConfig& node : cluster.nodes) {
            names.insert(principal_at(file, listener, user, node.name()));
        }
    }
    for (const UserPlan& user : all_users(security)) {
        if (user.is_super)
            names.insert(principal_at(file, listeners.clients, user.name, user.name));
    }
    std::string& all = file["super.users"];
    for (const std::string_view given : model::config::Words(all, ';')) {
        const std::string_view principal = model::config::trimmed(given);
        if (principal.starts_with("User:")) names.erase(std::string(principal.substr(5)));
    }
    for (const std::string& name : names) all += (all.empty() ? "User:" : ";User:") + name;
}

/// Returns the ACLs of the default user. The result is empty if no client logs in as that user, or
/// if [security] defines the user explicitly.
std::vector<AclPlan> acls_of_default_user(const Plan& plan) {
    const std::string user(kDefaultUser);
    const auto has_it = [&](const auto& each) { return each.user.empty() || each.user == user; };
    const bool is_used =
        plan.security.users.empty() || std::ranges::any_of(plan.producers, has_it) ||
        std::ranges::any_of(plan.consumers, has_it) || std::ranges::any_of(plan.pipelines, has_it);
    if (!is_used || std::ranges::count(plan.security.users, user, &UserPlan::name) > 0) return {};
    return {{.user = user, .allow = {"All"}, .topic = "*"},
            {.user = user, .allow = {"All"}, .group = "*"},
            {.user = user, .allow = {"All"}, .transactional_id = "*"}};
}

/// An ACL operation. `resources` has one letter for each resource type that supports the operation:
/// t for topics, g for groups, c for the cluster and x for transactional ids.
/// Source: Kafka, AclEntry.supportedOperations.
struct NamedOperation {
    std::string_view name;
    AclOperation operation;
    std::string_view resources;
};
constexpr auto kNamedOperations = std::to_array<NamedOperation>({
    {"All", AclOperation::kAll, "tgcx"},
    {"Read", AclOperation::kRead, "tg"},
    {"Write", AclOperation::kWrite, "tx"},
    {"Create", AclOperation::kCreate, "tc"},
    {"Delete", AclOperation::kDelete, "tg"},
    {"Alter", AclOperation::kAlter, "tc"},
    {"Describe", AclOperation::kDescribe, "tgcx"},
    {"ClusterAction", AclOperation::kClusterAction, "c"},
    {"DescribeConfigs", AclOperation::kDescribeConfigs, "tgc"},
    {"AlterConfigs", AclOperation::kAlterConfigs, "tgc"},
    {"IdempotentWrite", AclOperation::kIdempotentWrite, "c"},
});

std::pair<ResourceType, std::string> resource_of(const AclPlan& acl) {
    if (acl.topic) return {ResourceType::kTopic, *acl.topic};
    if (acl.group) return {ResourceType::kGroup, *acl.group};
    if (acl.transactional_id) return {ResourceType::kTransactionalId, *acl.transactional_id};
    return {ResourceType::kCluster, std::string(model::security::kClusterName)};
}

}  // namespace

SecurityPlan completed(SecurityPlan security, const model::ClusterConfig& cluster) {
    const Settings file = with_listeners_of(security, cluster.settings);
    const ListenerNames names = listener_names(file);
    const ListenerPlan clients = listener_in(file, names.clients);
    security.protocol = clients.protocol;
    security.mechanism = clients.mechanism;
    security.between_brokers =
        listener_in(file, names.brokers, "sasl.mechanism.inter.broker.protocol");
    security.to_controllers =
        listener_in(file, names.controllers, "sasl.mechanism.controller.protocol");
    security.client_certificates =
        listener_setting(file, names.clients, "ssl.client.auth", "none") != "none";
    security.authorizer |= !setting_or(file, "authorizer.class.name", "").empty();
    return security;
}

bool is_secure(const SecurityPlan& security) {
    return std::max({security.protocol, security.between_brokers->protocol,
                     security.to_controllers->protocol}) != SecurityProtocol::kPlaintext;
}

bool identifies_users(const SecurityPlan& security) {
    const ListenerPlan clients = security.clients();
    return clients.has_sasl() || (clients.has_tls() && *security.client_certificates);
}

model::ClusterConfig secured_cluster(const Plan& plan) {
    model::ClusterConfig cluster = plan.cluster;
    cluster.settings = with_listeners_of(plan.security, std::move(cluster.settings));
    const SecurityPlan security = completed(plan.security, plan.cluster);
    if (security.authorizer) {
        cluster.settings.emplace("authorizer.class.name",
                                 "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        add_super_users(security, cluster);
        for (const std::vector<AclPlan>& acls : {acls_of_default_user(plan), security.acls}) {
            for (const AclPlan& acl : acls) {
                for (auto& binding : bindings_of(plan, acl)) {
                    if (sim::contains(cluster.acls, binding)) continue;
                    cluster.acls.push_back(std::move(binding));
                }
            }
        }
    }
    if (!is_secure(security)) return cluster;
    if (security.reauthenticate) {
        cluster.settings["connections.max.reauth.ms"] =
            std::to_string(*security.reauthenticate / sim::Duration::milliseconds(1));
    }
    const ListenerNames names = listener_names(cluster.settings);
    admit(security, names.brokers, Admitted::kNodes, cluster);
    admit(security, names.controllers, Admitted::kNodes, cluster);
    admit(security, names.clients, Admitted::kClients, cluster);
    for (model::NodeConfig& node : cluster.nodes) {
        node.credentials = lasting_credentials(node.name());
    }
    return cluster;
}

std::string client_listener(const Plan& plan) {
    return listener_names(with_listeners_of(plan.security, plan.cluster.settings)).clients;
}

std::vector<UserPlan> all_users(const SecurityPlan& security) {
    std::vector<UserPlan> users{{.name = std::string(kOperatorUser), .is_super = true}};
    if (std::ranges::count(security.users, kDefaultUser, &UserPlan::name) == 0) {
        users.push_back({.name = std::string(kDefaultUser)});
    }
    users.insert(users.end(), security.users.begin(), security.users.end());
    int number = kFirstMadeUp;
    for (UserPlan& user : users) user.password = user.password.value_or(stand_in(++number));
    return users;
}

Settings login_settings(const SecurityPlan& security, std::string_view user) {
    Settings settings{{"security.protocol", std::string(to_string(security.protocol))}};
    if (!security.clients().has_sasl()) return settings;
    const std::vector<UserPlan> users = all_users(security);
    settings["sasl.mechanism"] = to_string(security.mechanism);
    settings["sasl.jaas.config"] =
        jaas_of(security.mechanism, *std::ranges::find(users, user, &UserPlan::name)).text();
    return settings;
}

model::security::Credentials lasting_credentials(const std::string& name) {
    const std::string issuer(kTrustedIssuer);
    return {.certificate = {{.subject = "CN=" + name, .issuer = issuer, .host_names = {name}}},
            .trusted_issuers = {issuer}};
}

std::string principal_name(const Plan& plan, const std::string& user) {
    if (user == "*") return user;
    const Settings file = with_listeners_of(plan.security, plan.cluster.settings);
    return principal_at(file, listener_names(file).clients, user, user);
}

std::vector<std::string> operations_for(const AclPlan& acl) {
    const char type = acl.topic ? 't' : acl.group ? 'g' : acl.cluster ? 'c' : 'x';
    std::vector<std::string> names;
    for (const NamedOperation& each : kNamedOperations) {
        if (each.resources.find(type) != each.resources.npos) names.emplace_back(each.name);
    }
    return names;
}

std::vector<model::security::AclBinding> bindings_of(const Plan& plan, const AclPlan& acl) {
    using namespace model::security;
    auto [type, name] = resource_of(acl);
    const bool is_prefix = name.size() > 1 && name.ends_with('*');
    if (is_prefix) name.pop_back();
    const std::string principal = "User:" + principal_name(plan, acl.user);
    std::vector<AclBinding> bindings;
    for (const auto& [permission, names] : {std::pair{AclPermissionType::kAllow, acl.allow},
                                            std::pair{AclPermissionType::kDeny, acl.deny}}) {
        for (const std::string& each : names) {
            bindings.push_back(
                {.resource_type = type,
                 .resource_name = name,
                 .pattern_type = is_prefix ? PatternType::kPrefixed : PatternType::kLiteral,
                 .principal = principal,
                 .operation =
                     std::ranges::find(kNamedOperations, each, &NamedOperation::name)->operation,
                 .permission = permission});
        }
    }
    return bindings;
}

}  // namespace assize::scenarios
