// The table [security], its actions, and Kafka's keys that it stands for.

#include <gtest/gtest.h>

#include <array>
#include <string>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/secured_cluster.h"

namespace assize::scenarios {
namespace {

const std::string kSecured = R"([security]
protocol = "sasl_ssl"
authorizer = true
[[security.user]]
name = "alice"
)";

Plan secured_plan(const std::string& text) {
    const auto scenario = read_scenario(text, "s.toml");
    EXPECT_TRUE(scenario) << to_string(scenario.error());
    return plan_of(scenario.value_or(Scenario{}), 1);
}

std::vector<std::string> acls_in(const Plan& plan) {
    std::vector<std::string> texts;
    for (const auto& acl : secured_cluster(plan).acls) texts.push_back(to_string(acl));
    return texts;
}

TEST(SecurityTable, changes_nothing_if_it_is_missing) {
    const Plan plan = secured_plan("[cluster.config]\nlisteners = 'PLAINTEXT://:1,OTHER://:2'");
    EXPECT_EQ(secured_cluster(plan), plan.cluster);
    EXPECT_EQ(to_toml(plan).find("[security]"), std::string::npos);
}

TEST(SecurityTable, gives_each_kind_of_connection_its_protocol) {
    const model::ClusterConfig cluster = secured_cluster(secured_plan(R"([security]
protocol = "sasl_ssl"
mechanism = "SCRAM-SHA-512"
between_brokers = "ssl"
to_controllers = "plaintext"
authorizer = true
)"));
    const model::config::Settings& broker = cluster.settings;
    EXPECT_EQ(broker.at("listener.security.protocol.map"),
              "BROKERS:SSL,CLIENTS:SASL_SSL,CONTROLLER:PLAINTEXT");
    EXPECT_EQ(broker.at("listener.name.brokers.ssl.client.auth"), "required");
    EXPECT_FALSE(broker.contains("listener.name.clients.ssl.client.auth"));
    EXPECT_EQ(broker.at("listener.name.clients.sasl.enabled.mechanisms"), "SCRAM-SHA-512");
    const std::string& super_users = cluster.settings.at("super.users");
    EXPECT_TRUE(super_users.starts_with("User:ANONYMOUS;User:CN=broker-1;")) << super_users;
    EXPECT_TRUE(super_users.ends_with(";User:operator")) << super_users;
}

TEST(SecurityTable, has_one_acl_for_each_operation_with_the_principal_of_the_protocol) {
    Plan plan = secured_plan(kSecured + R"([[security.acl]]
user = "alice"
allow = ["Read"]
deny = ["Delete"]
group = "bill*"
)");
    EXPECT_EQ(acls_in(plan),
              (std::vector<std::string>{"ALLOW User:alice from * to READ GROUP:PREFIXED:bill",
                                        "DENY User:alice from * to DELETE GROUP:PREFIXED:bill"}));
    plan.security.protocol = SecurityProtocol::kSsl;
    EXPECT_EQ(acls_in(plan).at(0), "ALLOW User:CN=alice from * to READ GROUP:PREFIXED:bill");
}

TEST(SecurityTable, comes_back_from_a_plan_with_all_its_actions_and_without_the_password) {
    Plan plan = secured_plan(R"(
topic = [{ name = "t" }]
producer = [{ topic = "t", rate = 1, user = "alice" }]
consumer = [{ topics = ["t"], user = "bob" }]
fault = [
  { at = "1s", grant = { user = "*", deny = ["All"], cluster = true } },
  { at = "1s", revoke = { user = "bob", allow = ["Read"], topic = "t" }, for = "1s" },
  { at = "1s", set_quota = { user = "bob" } },
  { at = "1s", rotate_password = { user = "alice", learned_after = "1s" } },
  { at = "1s", rotate_certificate = { of = "bob", issuer = "CN=x", hosts = ["h"] } },
  { at = "1s", log_in = { user = "bob", broker = 2, topic = "t", way = "bare_tokens" } },
]
[security]
protocol = "sasl_ssl"
mechanism = "SCRAM-SHA-256"
between_brokers = { protocol = "sasl_plaintext", mechanism = "SCRAM-SHA-512" }
to_controllers = "plaintext"
client_certificates = false
authorizer = true
reauthenticate = "5s"
user = [{ name = "alice", password = "sesame" }, { name = "bob", super = true }]
acl = [{ user = "alice", allow = ["Write"], transactional_id = "x*" }]
quota = [{ user = "<default>", client_id = "c", producer_byte_rate = "1KB/s" }]
certificate = [{ of = "controller-101", lifetime = "9s" }]
)");
    const std::string text = to_toml(plan);
    EXPECT_EQ(text.find("sesame"), std::string::npos);
    auto back = read_plan(text, "plan.toml");
    ASSERT_TRUE(back) << to_string(back.error()) << text;
    for (FaultPlan& fault : plan.faults) fault.line = 0;
    for (FaultPlan& fault : back->faults) fault.line = 0;
    EXPECT_EQ(*back, plan) << text;
}

TEST(SecurityTable, is_rejected_with_the_line_and_what_was_expected) {
    const std::string acl = kSecured + "[[security.acl]]\n";
    const std::string zookeeper = "[cluster]\nzookeepers = 1\n";
    const std::vector<std::array<std::string, 3>> cases{
        {acl + "user = 'alise'\nallow = ['Read']\ntopic = 't'", "7", "(did you mean alice?)"},
        {acl + "user = 'alice'\nallow = ['Write']\ngroup = 'g'", "8", "one of All, Read, Delete"},
        {acl + "user = 'alice'\nallow = ['Read']", "6", "expected one of 'topic', 'group'"},
        {acl + "user = 'alice'\ntopic = 't'", "6", "expected 'allow' or 'deny'"},
        {"[[security.acl]]\nuser = '*'\ndeny = ['All']\ntopic = 't'", "1", "authorizer = true"},
        {kSecured + "[[security.user]]\nname = 'node'", "7", "expected another name"},
        {kSecured + "[[security.quota]]\nproducer_byte_rate = 1", "6", "'user', 'client_id'"},
        {kSecured + "[[security.certificate]]\nof = 'broker-9'", "7", "broker-1, broker-2"},
        {kSecured + "[[fault]]\nat = '1s'\nrotate_password = 'alice'", "8", "password of SCRAM"},
        {kSecured + "[cluster.nodes.broker-1.config]\nlisteners = 'PLAINTEXT://:1'", "7",
         "CLIENTS"},
        {"[security]\nauthorizer = true", "2", "User:ANONYMOUS"},
        {"[security]\nprotocol = 'sasl_ssl'\nmechanism = 'GSSAPI'", "3", "one of PLAIN, SCRAM"},
        {"[security]\nmechanism = 'PLAIN'", "2", "needs the protocol"},
        {zookeeper + kSecured, "5", "the authorizer needs KRaft"},
        {zookeeper + "[[security.quota]]\nclient_id = 'c'", "3", "a quota needs KRaft"},
        {zookeeper + "[security]\nprotocol = 'sasl_ssl'\nmechanism = 'SCRAM-SHA-256'", "5",
         "SCRAM needs KRaft"},
    };
    for (const auto& [text, line, words] : cases) {
        const auto scenario = read_scenario(text, "s.toml");
        ASSERT_FALSE(scenario) << text;
        const std::string errors = to_string(scenario.error());
        EXPECT_TRUE(errors.starts_with("s.toml:" + line + ":")) << text << "\n" << errors;
        EXPECT_NE(errors.find(words), std::string::npos) << text << "\n" << errors;
    }
}

}  // namespace
}  // namespace assize::scenarios
