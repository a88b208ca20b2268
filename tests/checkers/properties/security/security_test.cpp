// The three properties of security, the refusals and their caveat: histories to accept and reject.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

using namespace sim::literals;
using model::AccessQuestion;
using model::AclAction;
using model::AclPattern;
using model::AclResource;
using model::LoginFailure;
using testing::HasSubstr;

constexpr sim::Port kListener{9092}, kClientPort{40000};
constexpr const char* kScram = "SCRAM-SHA-256";

/// An ACL, or with `allows` the answer to a question.
struct Rule {
    bool allows = true;
    const char* principal = "User:alice";
    AclAction operation = AclAction::kWrite;
    const char* resource = "orders";
    AclPattern pattern = AclPattern::kLiteral;
    AclResource type = AclResource::kTopic;
    const char* host = "*";
};

/// broker-1 serves a client, and broker-3 is the controller.
class SecureTrial : public ScriptedTrial {
public:
    explicit SecureTrial(bool allows_everyone = false) {
        tell("broker-1", model::AuthorizerStarted{1, "User:admin; User:node", allows_everyone});
    }

    void add(Rule rule, std::int32_t epoch = 1) {
        const std::string id = std::to_string(end);
        tell("broker-3",
             model::AclChanged{3, epoch, end++, id, false, rule.allows, rule.principal, rule.host,
                               rule.operation, rule.type, rule.pattern, rule.resource});
    }
    void remove(const char* id) { tell("broker-3", model::AclChanged{3, 1, end++, id, true}); }
    void set_password(std::uint32_t credential) {
        tell("broker-3", model::CredentialChanged{3, 1, end++, "alice", kScram, credential});
    }
    void apply(const char* node = "broker-1") {
        tell(node, model::MetadataApplied{node[7] - '0', 0, end, 1, false, {1}, {0}, 0});
        if (node[7] == '1') applied = end;
    }
    void load(std::uint32_t acls, std::uint32_t credentials = 0) {
        tell("broker-1", model::SecurityLoaded{1, applied, acls, credentials});
    }

    void connect(const char* protocol = "PLAINTEXT", sim::Duration lifetime = 0_s) {
        const bool needs_certificate = std::string_view(protocol) == "SSL";
        tell("broker-1", model::ChannelOpened{peer, kClientPort, kListener, protocol,
                                              needs_certificate, lifetime});
    }
    void log_in(std::uint32_t credential, const char* mechanism = "PLAIN",
                const char* user = "alice", const char* nonce = "n") {
        tell("producer-1", model::LoginOffered{peer, kClientPort, mechanism, user, credential});
        tell("broker-1", model::LoginAccepted{peer, kClientPort, mechanism, user, "n", nonce});
    }
    void request(const char* principal = "User:alice", const char* api = "Produce") {
        tell("broker-1", model::RequestAdmitted{peer, kClientPort, api, principal});
    }
    void decide(Rule rule, const char* api = "Produce",
                AccessQuestion question = AccessQuestion::kRequired) {
        tell("broker-1", model::AccessDecided{peer, kClientPort, api, rule.principal, "10.0.0.1",
                                              rule.operation, rule.type, rule.resource, question,
                                              rule.allows, applied});
    }
    void ask(Rule rule, AccessQuestion question = AccessQuestion::kRequired) {
        connect();
        request(rule.principal);
        decide(rule, "Produce", question);
    }

    /// Returns the summary of a broken promise, or else the status.
    std::string outcome(Property property) {
        const PropertyVerdict verdict = about(property);
        const bool is_broken = verdict.has_violation() && verdict.guaranteed == Guaranteed::kYes;
        return is_broken ? std::string(verdict.summary) : std::string(to_string(verdict.status));
    }

    sim::HostId peer = host("producer-1");
    std::int64_t end = 0;      // Of the metadata log.
    std::int64_t applied = 0;  // By broker-1.
};

TEST(Security, a_cluster_without_it_guarantees_nothing) {
    ScriptedTrial trial;
    trial.begin();
    trial.write(0);
    for (const Property each :
         {Property::kAuthenticated, Property::kAuthorized, Property::kAclsSurvive}) {
        EXPECT_EQ(trial.about(each).status, Status::kVacuous);
        EXPECT_EQ(trial.about(each).guaranteed, Guaranteed::kNo);
    }
}

// --- security.authenticated

struct SecureHistory {
    void (*tell)(SecureTrial&);
    const char* outcome;
};

void expect_outcomes(Property property, void (*begin)(SecureTrial&),
                     std::initializer_list<SecureHistory> histories) {
    for (const SecureHistory& each : histories) {
        SecureTrial trial;
        begin(trial);
        each.tell(trial);
        EXPECT_THAT(trial.outcome(property), HasSubstr(each.outcome))
            << "history " << &each - histories.begin();
    }
}

TEST(Authenticated, a_request_needs_a_valid_login_of_its_principal) {
    const auto begin = [](SecureTrial& t) {
        t.tell("broker-1", model::PasswordConfigured{kListener, "alice", 7});
        t.tell("broker-1", model::PasswordConfigured{kListener, "bob", 8});
        t.connect("SASL_PLAINTEXT", 8_s);
    };
    expect_outcomes(
        Property::kAuthenticated, begin,
        {{[](auto& t) { t.request("User:ANONYMOUS", "ApiVersions"), t.log_in(7), t.request(); },
          "held"},
         {[](auto& t) { t.log_in(7), t.wait(7_s), t.log_in(7), t.wait(7_s), t.request(); }, "held"},
         {[](auto& t) { t.log_in(7), t.wait(60_s), t.log_in(7), t.request(); }, "held"},
         {[](auto& t) { t.request(); }, "served Produce for User:alice without a login"},
         {[](auto& t) { t.log_in(7), t.connect("SASL_PLAINTEXT"), t.request(); },
          "without a login"},
         {[](auto& t) { t.log_in(8); }, "with a credential that it does not have"},
         {[](auto& t) { t.log_in(7), t.request("User:bob"); }, "on a connection of User:alice"},
         {[](auto& t) { t.log_in(7), t.log_in(8, "PLAIN", "bob"); },
          "on a connection of User:alice"},
         {[](auto& t) { t.log_in(7), t.wait(10_s), t.request(); }, "10000 ms after its login"},
         {[](auto& t) {
              t.log_in(7);
              t.tell("broker-1",
                     model::LoginFailed{t.peer, kClientPort, LoginFailure::kWrongPassword});
              t.request();
          },
          "after a failed login"}});
}

TEST(Authenticated, scram_needs_the_nonce_and_a_credential_that_the_node_has) {
    const auto begin = [](SecureTrial& t) { t.set_password(7), t.apply(), t.load(0, 7); };
    static constexpr auto log_in = [](SecureTrial& t, std::uint32_t credential,
                                      const char* nonce = "n") {
        t.connect("SASL_SSL");
        t.log_in(credential, kScram, "alice", nonce);
    };
    expect_outcomes(
        Property::kAuthenticated, begin,
        {{[](auto& t) { log_in(t, 7); }, "held"},
         {[](auto& t) { log_in(t, 7, "x"); }, "with a nonce that it had not sent"},
         {[](auto& t) { t.set_password(8), t.apply("broker-3"), log_in(t, 7); }, "held"},
         {[](auto& t) { t.set_password(8), t.apply("broker-3"), log_in(t, 8); }, "does not have"},
         {[](auto& t) { t.set_password(8), t.apply(), t.load(0, 8), log_in(t, 7); },
          "does not have"},
         {[](auto& t) { t.set_password(8), t.apply("broker-3"), t.wait(2_s), log_in(t, 7); },
          "violated"}});
}

TEST(Authenticated, a_certificate_is_valid_within_its_dates_and_gives_the_principal) {
    static constexpr auto show = [](SecureTrial& t, std::int64_t now) {
        t.tell("broker-1", model::CertificateAccepted{t.peer, kClientPort, true, "CN=a",
                                                      "User:CN=a", 1000, 5000, now});
    };
    expect_outcomes(
        Property::kAuthenticated, [](auto& t) { t.connect("SSL"); },
        {{[](auto& t) { show(t, 5000), t.request("User:CN=a"); }, "held"},
         {[](auto& t) { show(t, 6000); },
          "accepted the certificate CN=a at 1970-01-01 00:00:06 UTC"},
         {[](auto& t) { show(t, 999); }, "accepted the certificate"},
         {[](auto& t) { show(t, 2000), t.request("User:CN=b"); }, "on a connection of User:CN=a"},
         {[](auto& t) { t.request("User:ANONYMOUS"); }, "without the certificate"}});
}

// --- security.authorized

TEST(Authorized, only_the_response_of_kafkas_rules_is_accepted) {
    using enum AclAction;
    constexpr AclPattern kPrefixed = AclPattern::kPrefixed;
    const struct {
        std::vector<Rule> acls;
        Rule right;
        bool allows_everyone = false;
    } cases[] = {
        {{}, {false}},
        {{}, {true, "User:node"}},
        {{}, {true}, true},
        {{{}}, {true}},
        {{{}}, {false, "User:bob"}},
        {{{}}, {false, "User:bob"}, true},  // KAFKA-14435
        {{{}}, {false, "User:alice", kRead}},
        {{{}}, {true, "User:alice", kDescribe}},
        {{{}}, {false, "User:alice", kWrite, "orders2"}},
        {{{.type = AclResource::kGroup}}, {false}},
        {{{.host = "10.0.0.2"}}, {false}},
        {{{.host = "10.0.0.1"}}, {true}},
        {{{true, "User:*", kAll, "*"}}, {true}},
        {{{true, "User:*", kAll, "*", kPrefixed}}, {false}},
        {{{true, "User:alice", kWrite, "o", kPrefixed}, {.resource = "old"}},
         {true}},  // KAFKA-14265
        {{{}, {false, "User:*", kAll, "o", kPrefixed}}, {false}},
        {{{false}, {}}, {false}},
        {{{false, "User:admin"}}, {true, "User:admin"}},
        {{{}, {false, "User:alice", kDescribe}}, {true}},
        {{{false}, {true, "User:alice", kRead}}, {true, "User:alice", kDescribe}},
        {{{true, "User:alice", kAlterConfigs}}, {true, "User:alice", kDescribeConfigs}},
    };
    for (const auto& each : cases) {
        for (const bool allows : {false, true}) {
            SecureTrial trial(each.allows_everyone);
            for (const Rule& acl : each.acls) trial.add(acl);
            trial.apply();
            Rule response = each.right;
            response.allows = allows;
            trial.ask(response);
            EXPECT_EQ(trial.outcome(Property::kAuthorized) == "held", allows == each.right.allows)
                << "case " << &each - cases;
        }
    }
}

TEST(Authorized, any_topic_may_be_written_unless_each_allowed_one_is_denied) {
    for (const char* denied : {"o", "orders1"}) {
        SecureTrial trial;
        trial.add({.pattern = AclPattern::kPrefixed});
        trial.add({.allows = false, .resource = denied, .pattern = AclPattern::kPrefixed});
        trial.apply();
        trial.ask({.resource = ""}, AccessQuestion::kAnyOfType);
        EXPECT_EQ(trial.outcome(Property::kAuthorized) == "held", denied[1] != 0);
    }
}

TEST(Authorized, a_decision_uses_a_growing_prefix_of_committed_records) {
    expect_outcomes(
        Property::kAuthorized, [](auto& t) { t.add({}), t.apply(); },
        {{[](auto& t) { t.remove("0"), t.apply("broker-3"), t.wait(1_s), t.ask({}); }, "held"},
         {[](auto& t) { t.remove("0"), t.apply(), t.ask({}); },
          "broker-1 allowed User:alice Write on Topic:orders"},
         {[](auto& t) { t.add({false}, 0), t.apply(), t.ask({}); },
          "held"},  // It was never committed.
         {[](auto& t) { t.add({}), t.apply(), t.ask({}), t.applied = 1, t.ask({}); },
          "below offset 1"},
         {[](auto& t) { t.applied = 2, t.ask({}); }, "below offset 2"},
         {[](auto& t) {
              t.add({false}), t.apply("broker-3");
              t.tell("broker-1", model::AuthorizerStarted{1, "", false});
              t.ask({true, "User:admin"}), t.ask({});
          },
          "before it had loaded the ACLs"}});
}

TEST(Authorized, a_node_that_lacks_a_revocation_is_reported_with_the_time_and_breaks_no_guarantee) {
    SecureTrial trial;
    trial.add({}), trial.apply(), trial.remove("0"), trial.apply("broker-3");
    trial.wait(2_s), trial.ask({}), trial.wait(5500_ms), trial.ask({});
    const PropertyVerdict verdict = trial.about(Property::kAuthorized);
    EXPECT_EQ(verdict.guaranteed, Guaranteed::kNo);
    EXPECT_EQ(verdict.summary,
              "broker-1 still allowed User:alice Write on Topic:orders up to 7.5 s after that was "
              "revoked");
    EXPECT_EQ(verdict.cases, 2);
    EXPECT_THAT(trial.finish().run_impact.impacts,
                testing::Contains(testing::Field(&ImpactTotal::impact, Impact::kStale)));
}

TEST(Authorized, a_decision_is_about_the_client_also_if_the_request_is_forwarded) {
    static constexpr auto forward = [](SecureTrial& t, const char* judged, bool asks = true) {
        t.tell("broker-2",
               model::ChannelOpened{t.peer, kClientPort, kListener, "PLAINTEXT", false, 0_s});
        t.tell("broker-2",
               model::RequestAdmitted{t.peer, kClientPort, "CreateTopics", "User:admin"});
        t.peer = t.host("broker-2");
        t.connect(), t.request("User:node", "Envelope");
        if (asks)
            t.decide({.principal = "User:node",
                      .operation = AclAction::kClusterAction,
                      .type = AclResource::kCluster},
                     "Envelope");
        t.decide({true, judged, AclAction::kCreate}, "CreateTopics");
        t.tell("broker-1", model::TopicCreated{1, 1, 9, "orders", "id"});
    };
    expect_outcomes(Property::kAuthorized, [](auto&) {},
                    {{[](auto& t) { forward(t, "User:admin"); }, "held"},
                     {[](auto& t) { forward(t, "User:node"); }, "created a topic"},
                     {[](auto& t) { forward(t, "User:bob"); }, "that another principal sent"},
                     {[](auto& t) { forward(t, "User:admin", false); }, "that User:node forwarded"},
                     {[](auto& t) { t.connect(), t.request(), t.decide({true, "User:admin"}); },
                      "request of User:alice"}});
}

TEST(Authorized, an_effect_needs_a_decision_that_allows_it) {
    static constexpr Rule kReadTopic{true, "User:admin", AclAction::kRead};
    static constexpr Rule kReadGroup{true, "User:admin",         AclAction::kRead,
                                     "g",  AclPattern::kLiteral, AclResource::kGroup};
    static constexpr auto read = [](SecureTrial& t) {
        t.tell("broker-1", model::RecordsReturned{t.peer, kClientPort, "orders"});
    };
    static constexpr auto commit = [](SecureTrial& t) {
        t.tell("broker-1", model::OffsetCommitted{"g", "orders-0", 1, "m", 1, 0, 0});
    };
    static constexpr auto join = [](SecureTrial& t) {
        t.tell("broker-1", model::GroupMemberAdded{"g", "m", "", 1});
    };
    static constexpr auto load = [](SecureTrial& t) {
        t.tell("broker-1", model::CoordinatorLoaded{"__consumer_offsets-0", 1, 1, 1, 0});
    };
    static constexpr auto create = [](SecureTrial& t) {
        t.tell("broker-1", model::TopicCreated{1, 1, 9, "orders", "id"});
    };
    static constexpr auto send = [](SecureTrial& t, const char* producer) {
        t.tell(producer,
               model::ProducerBatchSent{"orders-0", 1, model::BrokerId(1), 1, 1000, 1, -1});
    };
    expect_outcomes(
        Property::kAuthorized, [](auto& t) { t.add({}), t.apply(); },
        {{[](auto& t) { send(t, "producer-1"), t.ask({}), t.append(1, 0, 0); }, "held"},
         {[](auto& t) { send(t, "producer-2"), t.ask({}), t.append(1, 0, 0); }, "appended a batch"},
         {[](auto& t) { t.ask({}), t.request(), t.append(1, 0, 0); },
          "not allowed Write on Topic:orders"},
         {[](auto& t) { t.ask({false, "User:bob"}), t.append(1, 0, 0); }, "appended a batch"},
         {[](auto& t) { t.ask(kReadTopic), read(t), t.copy(1, 0, 0); }, "held"},
         {[](auto& t) { t.ask({}), read(t); }, "returned records"},
         {[](auto& t) { t.ask(kReadTopic), t.decide(kReadGroup), commit(t); }, "held"},
         {[](auto& t) { t.ask(kReadGroup), commit(t); }, "committed an offset"},
         {[](auto& t) { t.ask({true, "User:admin", AclAction::kCreate}), create(t); }, "held"},
         {[](auto& t) { t.ask(kReadGroup), join(t); }, "held"},
         {[](auto& t) { t.ask({}), load(t), join(t); }, "held"},
         {[](auto& t) { t.ask({}), load(t), t.wait(1_ms), join(t); }, "added a member"},
         {[](auto& t) { t.ask({}), create(t); }, "created a topic"}});
}

TEST(Authorized, a_change_of_a_key_and_a_deletion_of_records_need_their_own_rights) {
    static constexpr auto configure = [](SecureTrial& t) {
        t.tell("broker-1", model::ConfigChanged{1, 1, 9, "topic", "orders", "segment.ms", "1"});
    };
    static constexpr auto remove = [](SecureTrial& t) {
        t.tell("broker-1", model::LogStartMoved{1, ScriptedTrial::kTopicId, 0, 1,
                                                model::LogStartReason::kDeleteRecords});
    };
    static constexpr Rule kConfigure{true, "User:admin", AclAction::kAlterConfigs};
    static constexpr Rule kDelete{true, "User:admin", AclAction::kDelete};
    expect_outcomes(Property::kAuthorized, [](auto& t) { t.add({}), t.apply(); },
                    {{[](auto& t) { t.ask(kConfigure), configure(t); }, "held"},
                     {[](auto& t) { t.ask(kDelete), configure(t); }, "changed a key"},
                     {[](auto& t) { t.ask(kDelete), remove(t); }, "held"},
                     {[](auto& t) { t.ask(kConfigure), remove(t); }, "deleted records"}});
}

// --- security.acls-survive

TEST(AclsSurvive, acknowledged_changes_are_committed_and_reach_each_node) {
    static constexpr auto acknowledge = [](SecureTrial& t, bool removed) {
        t.tell("producer-1",
               model::SecurityChangeAcknowledged{"acl", "User:alice", "orders", removed});
    };
    static constexpr auto heal = [](SecureTrial& t) {
        t.phase(model::Phase::kHealing), t.healed(true);
    };
    const auto begin = [](SecureTrial& t) {
        t.add({}), acknowledge(t, false), t.apply(), t.load(model::fingerprint("0"));
    };
    expect_outcomes(
        Property::kAclsSurvive, begin,
        {{[](auto& t) { t.remove("0"), acknowledge(t, true), t.apply(), t.load(0), heal(t); },
          "held"},
         {[](auto& t) { t.remove("0"), acknowledge(t, true); },
          "was acknowledged, and is not committed"},
         {[](auto& t) { t.tell("broker-1", model::MetadataRejected{1, "no ACL 0", true}); },
          "broker-1 stopped"},  // KAFKA-13889
         {[](auto& t) { t.tell("broker-1", model::MetadataRejected{1, "no topic"}); }, "held"},
         {[](auto& t) {
              t.add({}), t.apply("broker-3"),
                  t.tell("broker-3",
                         model::SecurityLoaded{
                             3, 2, model::fingerprint("0") + model::fingerprint("1"), 0});
              t.phase(model::Phase::kHealing), t.wait(1_ms), t.remove("1"), t.apply(),
                  t.healed(true);
          },
          "held"},
         {[](auto& t) { t.load(0); }, "broker-1 has other ACLs than the metadata log"},
         {[](auto& t) { t.set_password(7), t.apply(), t.load(model::fingerprint("0")); },
          "other credentials"},
         {[](auto& t) { t.remove("0"), t.remove("0"), t.apply(); },
          "which does not exist"},  // KAFKA-13892
         {[](auto& t) { t.remove("0"), t.apply(), heal(t); }, "broker-1 is missing a change"},
         {[](auto& t) { t.remove("0"), t.apply("broker-3"), heal(t); },
          "broker-1 is missing a change"},
         {[](auto& t) { t.remove("0"), t.apply("broker-3"), t.crash("broker-1"), heal(t); },
          "held"}});
}

// --- Refusals.

TEST(AccessRejections, a_denial_names_the_acl_to_add_or_to_remove) {
    SecureTrial trial;
    trial.add({false, "User:*", AclAction::kAll, "pay", AclPattern::kPrefixed});
    trial.apply();
    trial.ask({false}), trial.ask({false});
    trial.ask({false, "User:CN=a b\x1b", AclAction::kRead, "payments"});
    trial.ask({false, "User:bob"}, AccessQuestion::kOptional);
    const std::vector<AccessRejection>& all = trial.finish().run_impact.rejections;
    ASSERT_EQ(all.size(), 2u);
    EXPECT_EQ(all[0].reason,
              "User:alice was denied Write on Topic:orders, because no ACL allows it");
    EXPECT_EQ(all[0].fix,
              "if this access is intended, run: kafka-acls --add --allow-principal User:alice "
              "--operation Write --topic orders");
    EXPECT_EQ(all[0].times, 2);
    EXPECT_EQ(all[1].principal, "User:CN=a b?");
    EXPECT_EQ(all[1].fix,
              "if this access is intended, run: kafka-acls --remove --deny-principal 'User:*' "
              "--operation All --topic pay --resource-pattern-type prefixed");
}

TEST(AccessRejections, an_expired_certificate_is_named_with_its_date) {
    SecureTrial trial;
    trial.tell("producer-1",
               model::LoginFailed{trial.peer, kClientPort, LoginFailure::kCertificateExpired,
                                  "CN=broker-1", "CN=ca", 1'767'225'605'000});
    const AccessRejection rejection = trial.finish().run_impact.rejections.at(0);
    EXPECT_EQ(rejection.reason,
              "producer-1 rejected the certificate CN=broker-1, because it expired at 2026-01-01 "
              "00:00:05 UTC");
    EXPECT_THAT(rejection.fix, HasSubstr("renew"));
}

TEST(AccessRejections, an_expired_login_has_two_possible_causes) {
    SecureTrial trial;
    trial.tell("broker-1",
               model::LoginFailed{trial.peer, kClientPort, LoginFailure::kLoginExpired, "alice"});
    const AccessRejection rejection = trial.finish().run_impact.rejections.at(0);
    EXPECT_THAT(rejection.fix, HasSubstr("does not re-authenticate"));
    EXPECT_THAT(rejection.fix, HasSubstr("waited behind a slow one"));
}

TEST(AccessRejections, only_a_client_that_is_still_rejected_after_healing_may_be_stuck) {
    SecureTrial trial;
    const auto caveats = [&](const char* client) {
        return trial.caveats(Anomaly::kConsumerBehind, {.client = client});
    };
    trial.peer = trial.host("consumer-1");
    trial.ask({false});
    trial.tell("consumer-1", model::ClientRejected{"TOPIC_AUTHORIZATION_FAILED"});
    trial.phase(model::Phase::kHealing), trial.wait(1_s), trial.healed(true);
    EXPECT_EQ(caveats("consumer-1"), "");
    trial.tell("consumer-1", model::ClientRejected{"TOPIC_AUTHORIZATION_FAILED"});
    EXPECT_EQ(caveats("consumer-1"), "access-refused");
    EXPECT_EQ(caveats("consumer-2"), "");
}

}  // namespace
}  // namespace assize::checkers
