#pragma once

// These functions expand the table [security] into Kafka settings, credentials and ACLs.

#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/security/acl.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns `security` with the protocols filled in for all three kinds of connections: from
/// clients, between brokers, and to controllers. If `security` sets no protocol, the protocols come
/// from the cluster's Kafka settings, for example from a user's server.properties.
SecurityPlan completed(SecurityPlan security, const model::ClusterConfig& cluster);

/// Returns true if any listener uses TLS or SASL.
/// Requires: `security` is a result of completed().
bool is_secure(const SecurityPlan& security);
/// Returns true if brokers can tell the users apart, and false if every client is User:ANONYMOUS.
/// Requires: `security` is a result of completed().
bool identifies_users(const SecurityPlan& security);

/// Returns the plan's cluster with its listeners, logins, certificates, super users and initial
/// ACLs added. A cluster without security is returned unchanged.
model::ClusterConfig secured_cluster(const Plan& plan);
/// Returns the name of the listener at which the users of a secure cluster can log in.
std::string client_listener(const Plan& plan);

/// Returns kOperatorUser, kDefaultUser and the users in [security], each with a password.
std::vector<UserPlan> all_users(const SecurityPlan& security);
/// Returns the Kafka settings that a client needs to log in as `user`.
/// Requires: `security` is a result of completed(), and all_users() contains `user`.
model::config::Settings login_settings(const SecurityPlan& security, std::string_view user);
/// Returns a keystore and a truststore for a user or a node. These credentials never expire.
model::security::Credentials lasting_credentials(const std::string& name);

/// Returns the name of a user's principal, without "User:".
std::string principal_name(const Plan& plan, const std::string& user);
/// Returns Kafka's names of the operations that apply to the resource of an ACL.
std::vector<std::string> operations_for(const AclPlan& acl);
/// Converts an ACL of the plan to Kafka's ACL bindings.
/// Requires: Every operation of the ACL is in operations_for(acl).
std::vector<model::security::AclBinding> bindings_of(const Plan& plan, const AclPlan& acl);

}  // namespace assize::scenarios
