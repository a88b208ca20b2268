#include "checkers/run/access_rejections.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "sim/quoting.h"
#include "sim/unicode.h"

namespace assize::checkers {

namespace {

constexpr std::size_t kReasonsKept = 100;
constexpr std::size_t kLongestText = 500;
/// The start of a suggested fix. It begins with "if", because access is often denied on purpose.
constexpr std::string_view kIfIntended = "if this access is intended, run: ";

/// Returns the options of kafka-acls for an operation on a resource.
std::string acl_options(model::AclAction operation, model::AclResource type,
                        std::string_view name) {
    using enum model::AclResource;
    const std::string options = fmt::format("--operation {} ", to_string(operation));
    if (type == kCluster) return options + "--cluster";
    return options +
           (type == kTopic             ? "--topic "
            : type == kGroup           ? "--group "
            : type == kTransactionalId ? "--transactional-id "
            : type == kUser            ? "--user-principal "
                                       : "--delegation-token ") +
           (name.empty() ? "NAME" : sim::for_shell(name));
}

/// Sets what has happened, and why.
AccessRejection worded(AccessRejection rejection, const std::string& what,
                       std::string_view why = "") {
    rejection.what = what;
    rejection.reason = why.empty() ? what : fmt::format("{}, because {}", what, why);
    return rejection;
}

AccessRejection explain_login(const model::LoginFailed& event, std::string_view by) {
    using enum model::LoginFailure;
    const std::string user = event.name.empty() ? "a client" : fmt::format("User:{}", event.name);
    const auto login = [&](std::string_view why, std::string fix) {
        return worded({.principal = event.name.empty() ? "" : user,
                       .operation = "login",
                       .fix = std::move(fix),
                       .has_command = event.reason == kWrongPassword && event.detail != "PLAIN"},
                      user + " could not log in", why);
    };
    const auto handshake = [&](std::string_view why, std::string fix) {
        return worded(
            {.principal = std::string(event.name), .operation = "handshake", .fix = std::move(fix)},
            fmt::format("{} rejected the certificate{}{}", by, event.name.empty() ? "" : " ",
                        event.name),
            why);
    };
    const std::string detail = event.detail.empty() ? "" : fmt::format(" ({})", event.detail);
    switch (event.reason) {
        case kCertificateExpired:
            return handshake(event.not_after_ms ? "it expired at " + date_text(*event.not_after_ms)
                                                : "it has expired, or is not valid yet",
                             fmt::format("renew the certificate, or correct the clock of {}", by));
        case kCertificateNotTrusted:
            return handshake(
                fmt::format("its issuer{} is not trusted", detail),
                fmt::format("add the issuer to ssl.truststore.certificates of {}", by));
        case kWrongHostName:
            return handshake(
                "it is not for the host name" + detail,
                "add the name to its subject alternative names, or advertise one of these");
        case kNoCertificate:
            return login("it has no certificate, and ssl.client.auth=required",
                         "give the client a certificate and its key (ssl.keystore.*)");
        case kWrongProtocol:
            return login("it does not use the protocol of the listener" + detail,
                         "set security.protocol of the client to that of the listener");
        case kUnsupportedMechanism:
            return login(
                fmt::format("its mechanism{} is not enabled", detail),
                "choose a sasl.mechanism from sasl.enabled.mechanisms of the listener; enabled: " +
                    event.enabled_mechanisms);
        case kWrongPassword:
            return login("the password is wrong or the user is unknown" + detail,
                         event.detail == "PLAIN" ? "correct the client's password, or user_NAME in "
                                                   "sasl.jaas.config of the listener"
                                                 : "correct the client's password, or set it with "
                                                   "kafka-configs --alter --entity-type users");
        case kBadToken:
            return login("it sent an invalid SASL message" + detail,
                         event.detail.starts_with("SCRAM")
                             ? "update the client; librdkafka before 2.6.1 repeats its SCRAM "
                               "nonce, which Kafka 4 rejects"
                             : "update the client");
        case kLoginExpired: break;
    }
    return worded({.principal = user,
                   .operation = "login",
                   .fix = "raise connections.max.reauth.ms: either the client does not "
                          "re-authenticate (KIP-368), or it does and its request waited behind a "
                          "slow one"},
                  fmt::format("the login of {} had expired when its request was read", user));
}

/// Explains a failed TLS handshake of a real client, as reported by the gateway of `assize serve`.
/// Either the client or the broker can have rejected the certificate. The event does not name them,
/// so the text says only "a client" and "a broker".
AccessRejection explain_real_tls(const model::LoginFailed& event) {
    AccessRejection rejection = explain_login(event, "a broker");
    const std::string by_broker = "a broker rejected the certificate of a client";
    if (event.ended_by == model::RealTlsSide::kClient) {
        rejection = worded(rejection, "a client rejected the certificate of a broker");
        rejection.fix =
            "give the client $ASSIZE_CLIENT_CONFIG/ca.pem as ssl.ca.location or "
            "ssl.truststore.location; a certificate of your own must be valid for the host, and "
            "now";
    } else if (event.reason == model::LoginFailure::kCertificateNotTrusted) {
        rejection = worded(rejection, by_broker, "its issuer is not trusted");
        rejection.fix =
            "give the client a client.pem of $ASSIZE_CLIENT_CONFIG, or add its issuer to the "
            "truststore in --broker-config";
    } else if (event.reason == model::LoginFailure::kCertificateExpired) {
        rejection = worded(rejection, by_broker, "it is not valid now");
        rejection.fix = "renew the client's certificate";
    }
    return rejection;
}

}  // namespace

std::string date_text(std::int64_t ms) {
    constexpr std::int64_t kLastSecond = 253'402'300'799;  // The last second of the year 9999.
    const std::int64_t seconds = std::clamp<std::int64_t>(ms / 1000, 0, kLastSecond);
    return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", fmt::gmtime(seconds));
}

std::string printable(std::string_view text) {
    std::string safe = sim::replace_invalid_utf8(text.substr(0, kLongestText), '?');
    std::ranges::replace_if(
        safe, [](unsigned char each) { return each < ' ' || each == 0x7f; }, '?');
    return safe;
}

void AccessRejections::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* decided = event.as<model::AccessDecided>()) {
        if (decided->allowed || decided->question == model::AccessQuestion::kOptional) return;
        add(explain(*decided, event), decided->peer, event);
    } else if (const auto* failed = event.as<model::LoginFailed>()) {
        add(failed->ended_by != model::RealTlsSide::kNone
                ? explain_real_tls(*failed)
                : explain_login(*failed, trace_.name(event.emitter->process)),
            failed->peer, event);
    } else if (event.as<model::ClientRejected>()) {
        by_process_.insert_or_assign(std::string(trace_.name(event.emitter->process)), event.at);
    }
}

AccessRejection AccessRejections::explain(const model::AccessDecided& payload,
                                          const Events& event) const {
    const SecurityLog::Node& node = log_.node(*event.emitter);
    const SecurityLog::Response right = log_.respond(payload, node, payload.metadata_end);
    std::string why = "no ACL allows it";
    // FindCoordinator needs only Describe, but the client's next request needs Read or Write. We
    // suggest that permission, because it also implies Describe.
    model::AclAction needed = payload.operation;
    if (payload.api == "FindCoordinator") {
        const bool is_group = payload.resource_type == model::AclResource::kGroup;
        needed = is_group ? model::AclAction::kRead : model::AclAction::kWrite;
    }
    std::string fix = fmt::format("{}kafka-acls --add --allow-principal {} {}", kIfIntended,
                                  sim::for_shell(payload.principal),
                                  acl_options(needed, payload.resource_type, payload.resource));
    bool has_command = !right.allowed;
    if (right.allowed) {
        why = "the ACLs allow it, but the node does not";
        fix = "see the guarantee security.authorized, because no change of the ACLs helps";
    } else if (const SecurityLog::Entry* deny = right.acl) {
        why = fmt::format("the ACL \"{}\" denies it", deny->text());
        fix = fmt::format("{}kafka-acls --remove --deny-principal {} {}{}{}", kIfIntended,
                          sim::for_shell(deny->principal),
                          acl_options(deny->operation, deny->type, deny->resource),
                          deny->pattern == model::AclPattern::kPrefixed
                              ? " --resource-pattern-type prefixed"
                              : "",
                          deny->host == "*" ? "" : " --deny-host " + sim::for_shell(deny->host));
    } else if (log_.respond(payload, node, INT64_MAX).allowed) {
        why = fmt::format("{} did not have the ACL yet", trace_.name(event.emitter->process));
        fix = "try again, because a new ACL reaches the brokers after its acknowledgement";
        has_command = false;
    } else if (payload.api == "Metadata" && payload.operation == model::AclAction::kDescribe) {
        fix += " (in place of Describe: Write for a producer, Read for a consumer)";
    } else if (payload.operation == model::AclAction::kClusterAction) {
        fix += " (or, for a node: add its principal to super.users)";
    }
    return worded(
        {.principal = std::string(payload.principal),
         .operation = std::string(to_string(payload.operation)),
         .resource = fmt::format("{}:{}", to_string(payload.resource_type), payload.resource),
         .fix = std::move(fix),
         .has_command = has_command},
        fmt::format("{} was denied {}", payload.principal,
                    right_text(payload.operation, payload.resource_type, payload.resource)),
        why);
}

void AccessRejections::add(AccessRejection rejection, sim::HostId peer, const Events& event) {
    for (std::string* text :
         std::array<std::string*, 5>{&rejection.principal, &rejection.resource, &rejection.what,
                                     &rejection.reason, &rejection.fix}) {
        *text = printable(*text);
    }
    count_ += 1;
    by_host_.insert_or_assign(peer, rejection);
    rejection.first = event.id;
    const auto is_same = [&](const auto& each) { return repeats(each.reason, rejection.reason); };
    if (auto* known = sim::find_where(all_, is_same)) {
        known->times += 1;
    } else if (all_.size() < kReasonsKept) {
        all_.push_back(std::move(rejection));
    }
}

std::optional<std::string> AccessRejections::why_rejected(const std::string& process,
                                                          const ProcessHistory& processes,
                                                          sim::Instant since) const {
    const auto error = by_process_.find(process);
    const AccessRejection* why = last_of(process, processes);
    if (error == by_process_.end() || !why || error->second < since) return std::nullopt;
    return process + " has no access: " + why->reason;
}

const AccessRejection* AccessRejections::last_of(const std::string& process,
                                                 const ProcessHistory& processes) const {
    return sim::lookup(by_host_, processes.find(process).host);
}

}  // namespace assize::checkers
