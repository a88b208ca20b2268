#pragma once

// The expansion of [security] into Kafka's keys, credentials and ACLs.

#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/security/acl.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns the table with all three kinds of listeners. If it sets no protocol, they are those in
/// Kafka's keys of the cluster, such as a user's server.properties has.
SecurityPlan completed(SecurityPlan security, const model::ClusterConfig& cluster);

/// Returns true if a listener has TLS or SASL. Requires, for these two: `security` is completed.
bool is_secure(const SecurityPlan& security);
/// Returns false if all clients are User:ANONYMOUS.
bool identifies_users(const SecurityPlan& security);

/// Returns the cluster of the plan with listeners, logins, certificates, super users and the first
/// ACLs. Returns a cluster without security unchanged.
model::ClusterConfig secured_cluster(const Plan& plan);
/// Returns the name of the listener at which the users of a secure cluster can log in.
std::string client_listener(const Plan& plan);

/// Returns the operator, the default user and the users of the table, each with a password.
std::vector<UserPlan> all_users(const SecurityPlan& security);
/// Returns Kafka's keys with which a client logs in. Requires: `security` is completed, and
/// all_users() has `user`.
model::config::Settings login_settings(const SecurityPlan& security, std::string_view user);
/// Returns the keystore and truststore of a user or a node, which are always valid.
model::security::Credentials lasting_credentials(const std::string& name);

/// Returns the name of a user's principal, without "User:".
std::string principal_name(const Plan& plan, const std::string& user);
/// Returns Kafka's names of the operations that apply to the resource of an ACL.
std::vector<std::string> operations_for(const AclPlan& acl);
/// Requires: operations_for() has each operation.
std::vector<model::security::AclBinding> bindings_of(const Plan& plan, const AclPlan& acl);

}  // namespace assize::scenarios
