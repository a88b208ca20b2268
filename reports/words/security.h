#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Descriptions of events about logins, ACLs and credentials.
inline constexpr EventWords kSecurityWords[] = {
    {ChannelOpened::kName, "", "accepted a {protocol} connection from {peer:host}", "accepts",
     Mark::kMessage},
    {ChannelClosed::kName, "", "stopped serving a connection from {peer:host}", "ends",
     Mark::kMessage},
    {PasswordConfigured::kName, "", "has a password for {user} on port {port}", "user {user}",
     Mark::kMessage},
    {CertificateAccepted::kName, "", "accepted the certificate {subject}", "certificate",
     Mark::kMessage},
    {LoginOffered::kName, "", "logs in as {user} by {mechanism}", "logs in", Mark::kSend},
    {LoginAccepted::kName, "", "accepted the login of {user} from {peer:host} by {mechanism}",
     "{user} logs in", Mark::kPromise},
    {LoginFailed::kName, "", "ended a connection: {reason:words}[, {name}][ ({detail})]",
     "login failed", Mark::kRefusal, kLow, kAlways, "{reason:words}[: {name}]"},
    {RequestAdmitted::kName, "", "serves {api} for {principal}", "{api}", Mark::kMessage},
    {AuthorizerStarted::kName, "", "starts its authorizer[, with the super users {super_users}]",
     "authorizer", Mark::kController},
    {AccessDecided::kName, "allowed=true",
     "allowed {principal} {operation} on {resource_type}[:{resource}] for {api}",
     "allows {operation}", Mark::kPromise},
    {AccessDecided::kName, "question=optional", "", "denies {operation}", Mark::kRefusal},
    {AccessDecided::kName, "",
     "denied {principal} {operation} on {resource_type}[:{resource}] for {api}",
     "denies {operation}", Mark::kRefusal, kLow, kAlways,
     "{principal}, {resource_type}[:{resource}]"},
    {RecordsReturned::kName, "", "returned records of {topic} to {peer:host}", "returns records",
     Mark::kDelivery},
    {AclChanged::kName, "removed=true", "removed the ACL {id}", "removes an ACL", Mark::kController,
     kHigh, kAlways},
    {AclChanged::kName, "",
     "added an ACL that [?allows allows][!allows denies] {principal} {operation} on "
     "{resource_type}:{resource} ({pattern})",
     "adds an ACL", Mark::kController, kHigh, kAlways,
     "[?allows allow][!allows deny] {principal} {operation} {resource}"},
    {CredentialChanged::kName, "credential=none", "removed the {mechanism} password of {user}",
     "removes a password", Mark::kController, kHigh, kAlways, "{user}"},
    {CredentialChanged::kName, "", "set the {mechanism} password of {user}", "sets a password",
     Mark::kController, kHigh, kAlways, "{user}"},
    {SecurityLoaded::kName, "", "has the ACLs and credentials below offset {end} in force",
     "loads ACLs", Mark::kController},
    {SecurityChangeAcknowledged::kName, "",
     "was told that the {kind} of {name}[ for {resource}] is [?removed removed][!removed set]",
     "{kind} changed", Mark::kPromise},
    {ClientRejected::kName, "", "was denied access: {error}", "access denied", Mark::kRefusal},
};

}  // namespace assize::reports::words
