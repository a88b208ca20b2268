#pragma once

// Actions of the simulated administrator that change ACLs, quotas and credentials.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "scenarios/plan/faults/keys.h"
#include "scenarios/plan/security_plan.h"

namespace assize::scenarios::fault {

/// The base class of the actions that use the same keys as one of the tables in [security].
template <class Table>
struct WithTable {
    Table table;
    static void keys(auto) {}
    bool operator==(const WithTable&) const = default;
};

struct Grant : WithTable<AclPlan> {
    static constexpr FaultKind kKind{
        .name = "grant",
        .meaning = "the operator creates ACLs, and deletes them at the end",
        .example = R"(grant = { user = "bob", allow = ["Read"], topic = "orders" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kNoLogins};
    bool operator==(const Grant&) const = default;
};

struct Revoke : WithTable<AclPlan> {
    static constexpr FaultKind kKind{
        .name = "revoke",
        .meaning = "the operator deletes ACLs; those of `[security]` return at the end",
        .example = R"(revoke = { user = "alice", allow = ["Write"], topic = "orders" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kNoLogins};
    bool operator==(const Revoke&) const = default;
};

struct SetQuota : WithTable<QuotaPlan> {
    static constexpr FaultKind kKind{
        .name = "set_quota",
        .meaning = "the operator replaces a quota until the end; a missing rate is removed",
        .example = R"(set_quota = { user = "alice", producer_byte_rate = "10KB/s" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    bool operator==(const SetQuota&) const = default;
};

struct RotatePassword {
    static constexpr FaultKind kKind{
        .name = "rotate_password",
        .meaning = "the operator gives a user of SCRAM a new password",
        .example = R"(rotate_password = { user = "alice", learned_after = "5s" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kNoLogins};
    std::string user;
    sim::Duration learned_after = sim::Duration::zero();
    static void keys(auto add) {
        add(Key<&RotatePassword::user, as::ScramUser>{"user", "the user", kRequired});
        add(Key<&RotatePassword::learned_after, as::Duration<0>>{
            "learned_after",
            "the time until its clients use it, at most until healing; default: 0s"});
    }
    bool operator==(const RotatePassword&) const = default;
};

struct RotateCertificate : WithTable<CertificatePlan> {
    static constexpr FaultKind kKind{
        .name = "rotate_certificate",
        .meaning = "a node or a user gets a new certificate for its new connections",
        .example = R"(rotate_certificate = { of = "broker-1", lifetime = "10s" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kNoLogins};
    bool operator==(const RotateCertificate&) const = default;
};

struct LogIn {
    static constexpr FaultKind kKind{
        .name = "log_in",
        .meaning = "a tool on the operator's host logs in, and describes a topic again and again",
        .example = R"(log_in = { user = "bob", broker = 1, topic = "orders" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kNoLogins};
    enum class Way : std::uint8_t { kOrdinary, kBareTokens, kForgedNonce, kAdministers };
    static constexpr std::array<std::string_view, 4> kWays{"ordinary", "bare_tokens",
                                                           "forged_nonce", "administers"};
    std::string user;
    std::int32_t broker = 1;
    std::string topic = {};
    Way way = Way::kOrdinary;
    static void keys(auto add) {
        add(Key<&LogIn::user, as::User>{"user", "the user", kRequired});
        add(Key<&LogIn::broker, as::Broker>{"broker", "the id of the broker", kRequired});
        add(Key<&LogIn::topic, as::TopicName>{"topic", "the topic", kRequired});
        add(Key<&LogIn::way, as::Word<Way, kWays>>{
            "way",
            "bare_tokens: SASL as before Kafka 1.0; forged_nonce: SCRAM with another nonce in its "
            "last message; administers: it also tries to change and to delete the topic, and to "
            "change the cluster; default: ordinary"});
    }
    bool operator==(const LogIn&) const = default;
};

using SecurityFault =
    std::variant<Grant, Revoke, SetQuota, RotatePassword, RotateCertificate, LogIn>;

}  // namespace assize::scenarios::fault
