#include "checkers/properties/security/access_refusals.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "sim/unicode.h"

namespace assize::checkers {

namespace {

constexpr std::size_t kReasonsKept = 100;
constexpr std::size_t kLongestText = 500;
/// The start of a suggested fix. It begins with "if", because access is often denied on purpose.
constexpr std::string_view kIfIntended = "if this access is intended, run: ";

/// Quotes a name for a shell, unless it needs no quotes.
std::string shell_word(std::string_view name) {
    if (name.find_first_of(" *?\"'\\$`;&|<>(){}[]#~!") == name.npos) return std::string(name);
    std::string word = "'";
    for (const char each : name) word += each == '\'' ? "'\\''" : std::string(1, each);
    return word + "'";
}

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
           (name.empty() ? "NAME" : shell_word(name));
}

AccessRefusal explain_login(const model::LoginFailed& fact, std::string_view by) {
    using enum model::LoginFailure;
    const std::string user = fact.name.empty() ? "a client" : fmt::format("User:{}", fact.name);
    const auto login = [&](std::string_view why, std::string remedy) {
        return AccessRefusal{
            .principal = fact.name.empty() ? "" : user,
            .operation = "login",
            .reason = fmt::format("{} could not log in, because {}", user, why),
            .remedy = std::move(remedy),
            .has_command = fact.reason == kWrongPassword && fact.detail != "PLAIN"};
    };
    const auto handshake = [&](std::string_view why, std::string remedy) {
        return AccessRefusal{
            .principal = std::string(fact.name),
            .operation = "handshake",
            .reason = fmt::format("{} rejected the certificate{}{}, because {}", by,
                                  fact.name.empty() ? "" : " ", fact.name, why),
            .remedy = std::move(remedy)};
    };
    const std::string detail = fact.detail.empty() ? "" : fmt::format(" ({})", fact.detail);
    switch (fact.reason) {
        case kCertificateExpired:
            return handshake(fact.not_after_ms ? "it expired at " + date_text(*fact.not_after_ms)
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
                    fact.enabled_mechanisms);
        case kWrongPassword:
            return login("the password is wrong or the user is unknown" + detail,
                         fact.detail == "PLAIN" ? "correct the client's password, or user_NAME in "
                                                  "sasl.jaas.config of the listener"
                                                : "correct the client's password, or set it with "
                                                  "kafka-configs --alter --entity-type users");
        case kBadToken:
            return login("it sent an invalid SASL message" + detail, "update the client");
        case kLoginExpired: break;
    }
    return {.principal = user,
            .operation = "login",
            .reason = fmt::format("the login of {} had expired when its request was read", user),
            .remedy =
                "raise connections.max.reauth.ms: either the client does not re-authenticate "
                "(KIP-368), or it does and its request waited behind a slow one"};
}

/// Explains a failed TLS handshake of a real client, as reported by the gateway of `assize serve`.
/// Either the client or the broker can have rejected the certificate. The event does not name them,
/// so the text says only "a client" and "a broker".
AccessRefusal explain_real_tls(const model::LoginFailed& fact) {
    AccessRefusal refusal = explain_login(fact, "a broker");
    if (fact.ended_by == model::RealTlsSide::kClient) {
        refusal.reason = "a client rejected the certificate of a broker";
        refusal.remedy =
            "give the client $ASSIZE_CLIENT_CONFIG/ca.pem as ssl.ca.location or "
            "ssl.truststore.location; a certificate of your own must be valid for the host, and "
            "now";
    } else if (fact.reason == model::LoginFailure::kCertificateNotTrusted) {
        refusal.reason =
            "a broker rejected the certificate of a client, because its issuer is not trusted";
        refusal.remedy =
            "give the client a client.pem of $ASSIZE_CLIENT_CONFIG, or add its issuer to the "
            "truststore in --broker-config";
    } else if (fact.reason == model::LoginFailure::kCertificateExpired) {
        refusal.reason =
            "a broker rejected the certificate of a client, because it is not valid now";
        refusal.remedy = "renew the client's certificate";
    }
    return refusal;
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

void AccessRefusals::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* decided = event.as<model::AccessDecided>()) {
        if (decided->allowed || decided->question == model::AccessQuestion::kOptional) return;
        add(explain(*decided, event), decided->peer, event);
    } else if (const auto* failed = event.as<model::LoginFailed>()) {
        add(failed->ended_by != model::RealTlsSide::kNone
                ? explain_real_tls(*failed)
                : explain_login(*failed, trace_.name(event.emitter->process)),
            failed->peer, event);
    } else if (event.as<model::ClientRefused>()) {
        by_process_.insert_or_assign(std::string(trace_.name(event.emitter->process)), event.at);
    }
}

AccessRefusal AccessRefusals::explain(const model::AccessDecided& fact, const Events& event) const {
    const SecurityLog::Node& node = log_.node(*event.emitter);
    const SecurityLog::Answer right = log_.answer(fact, node, fact.metadata_end);
    std::string why = "no ACL allows it";
    // FindCoordinator needs only Describe, but the client's next request needs Read or Write. We
    // suggest that permission, because it also implies Describe.
    model::AclAction needed = fact.operation;
    if (fact.api == "FindCoordinator") {
        const bool is_group = fact.resource_type == model::AclResource::kGroup;
        needed = is_group ? model::AclAction::kRead : model::AclAction::kWrite;
    }
    std::string remedy = fmt::format("{}kafka-acls --add --allow-principal {} {}", kIfIntended,
                                     shell_word(fact.principal),
                                     acl_options(needed, fact.resource_type, fact.resource));
    bool has_command = !right.allowed;
    if (right.allowed) {
        why = "the ACLs allow it, but the node does not";
        remedy = "see the guarantee security.authorized, because no change of the ACLs helps";
    } else if (const SecurityLog::Entry* deny = right.acl) {
        why = fmt::format("the ACL \"{}\" denies it", deny->text());
        remedy = fmt::format(
            "{}kafka-acls --remove --deny-principal {} {}{}{}", kIfIntended,
            shell_word(deny->principal), acl_options(deny->operation, deny->type, deny->resource),
            deny->pattern == model::AclPattern::kPrefixed ? " --resource-pattern-type prefixed"
                                                          : "",
            deny->host == "*" ? "" : " --deny-host " + shell_word(deny->host));
    } else if (log_.answer(fact, node, INT64_MAX).allowed) {
        why = fmt::format("{} did not have the ACL yet", trace_.name(event.emitter->process));
        remedy = "try again, because a new ACL reaches the brokers after its acknowledgement";
        has_command = false;
    } else if (fact.api == "Metadata" && fact.operation == model::AclAction::kDescribe) {
        remedy += " (in place of Describe: Write for a producer, Read for a consumer)";
    } else if (fact.operation == model::AclAction::kClusterAction) {
        remedy += " (or, for a node: add its principal to super.users)";
    }
    return {
        .principal = std::string(fact.principal),
        .operation = std::string(to_string(fact.operation)),
        .resource = fmt::format("{}:{}", to_string(fact.resource_type), fact.resource),
        .reason = fmt::format("{} was denied {}, because {}", fact.principal,
                              right_text(fact.operation, fact.resource_type, fact.resource), why),
        .remedy = std::move(remedy),
        .has_command = has_command};
}

void AccessRefusals::add(AccessRefusal refusal, sim::HostId peer, const Events& event) {
    for (std::string* text : std::array<std::string*, 4>{&refusal.principal, &refusal.resource,
                                                         &refusal.reason, &refusal.remedy}) {
        *text = printable(*text);
    }
    count_ += 1;
    by_host_.insert_or_assign(peer, refusal);
    refusal.first = event.id;
    const auto is_same = [&](const auto& each) { return repeats(each.reason, refusal.reason); };
    if (auto* known = sim::find_where(all_, is_same)) {
        known->times += 1;
    } else if (all_.size() < kReasonsKept) {
        all_.push_back(std::move(refusal));
    }
}

std::optional<std::string> AccessRefusals::why_refused(const std::string& process,
                                                       const ProcessHistory& processes,
                                                       sim::Instant since) const {
    const auto error = by_process_.find(process);
    const AccessRefusal* why = last_of(process, processes);
    if (error == by_process_.end() || !why || error->second < since) return std::nullopt;
    return process + " has no access: " + why->reason;
}

const AccessRefusal* AccessRefusals::last_of(const std::string& process,
                                             const ProcessHistory& processes) const {
    return sim::lookup(by_host_, processes.find(process).host);
}

}  // namespace assize::checkers
