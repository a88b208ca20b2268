#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Logins, ACLs and credentials.
inline constexpr EventWords kSecurityWords[] = {
    {"channel_opened", "", "accepted a {protocol} connection from {peer:host}", "accepts",
     Mark::kMessage},
    {"channel_closed", "", "stopped serving a connection from {peer:host}", "ends", Mark::kMessage},
    {"password_configured", "", "has a password for {user} on port {port}", "user {user}",
     Mark::kMessage},
    {"certificate_accepted", "", "accepted the certificate {subject}", "certificate",
     Mark::kMessage},
    {"login_offered", "", "logs in as {user} by {mechanism}", "logs in", Mark::kSend},
    {"login_accepted", "", "accepted the login of {user} from {peer:host} by {mechanism}",
     "{user} logs in", Mark::kPromise},
    {"login_failed", "", "ended a connection: {reason:words}[, {name}][ ({detail})]",
     "login failed", Mark::kRefusal, kLow, kAlways, "{reason:words}[: {name}]"},
    {"request_admitted", "", "serves {api} for {principal}", "{api}", Mark::kMessage},
    {"authorizer_started", "", "starts its authorizer[, with the super users {super_users}]",
     "authorizer", Mark::kController},
    {"access_decided", "allowed=true",
     "allowed {principal} {operation} on {resource_type}[:{resource}] for {api}",
     "allows {operation}", Mark::kPromise},
    {"access_decided", "question=optional", "", "denies {operation}", Mark::kRefusal},
    {"access_decided", "",
     "denied {principal} {operation} on {resource_type}[:{resource}] for {api}",
     "denies {operation}", Mark::kRefusal, kLow, kAlways,
     "{principal}, {resource_type}[:{resource}]"},
    {"records_returned", "", "returned records of {topic} to {peer:host}", "returns records",
     Mark::kDelivery},
    {"acl_changed", "removed=true", "removed the ACL {id}", "removes an ACL", Mark::kController,
     kHigh, kAlways},
    {"acl_changed", "",
     "added an ACL that [?allows allows][!allows denies] {principal} {operation} on "
     "{resource_type}:{resource} ({pattern})",
     "adds an ACL", Mark::kController, kHigh, kAlways,
     "[?allows allow][!allows deny] {principal} {operation} {resource}"},
    {"credential_changed", "credential=none", "removed the {mechanism} password of {user}",
     "removes a password", Mark::kController, kHigh, kAlways, "{user}"},
    {"credential_changed", "", "set the {mechanism} password of {user}", "sets a password",
     Mark::kController, kHigh, kAlways, "{user}"},
    {"security_loaded", "", "has the ACLs and credentials below offset {end} in force",
     "loads ACLs", Mark::kController},
    {"security_change_acknowledged", "",
     "was told that the {kind} of {name}[ for {resource}] is [?removed removed][!removed set]",
     "{kind} changed", Mark::kPromise},
    {"client_refused", "", "was denied access: {error}", "access denied", Mark::kRefusal},
};

}  // namespace assize::reports::words
