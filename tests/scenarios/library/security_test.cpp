// Each scenario about security shows what it describes, and other scenarios can be secured.

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/scenarios/run/recorded.h"

namespace assize::scenarios {
namespace {

using Texts = std::vector<std::string>;

Recorded run_secured(const std::string& name, const Texts& settings = {}) {
    const Scenario scenario = read_library_file(name, settings);
    Recorded run = record(plan_of(scenario, scenario.seed));
    EXPECT_TRUE(run.result.errors.empty()) << run.result.errors.front().what;
    EXPECT_EQ(run.result.verdict.result, checkers::Result::kHeld) << name;
    EXPECT_GT(run.result.stats.records_acked, 0);
    return run;
}

bool has_field(const Recorded& run, const char* kind, const char* field, const char* text) {
    return std::ranges::count(run.texts(kind, field), text) > 0;
}

/// Expects that the client was refused, and that it sent records before and afterwards.
void expect_outage_of(const Recorded& run, const std::string& client) {
    const std::vector<std::size_t> rejections = run.all_by("client_refused", client);
    const std::vector<std::size_t> appends = run.all_by("send_ended", client);
    ASSERT_FALSE(rejections.empty());
    ASSERT_FALSE(appends.empty());
    EXPECT_LT(appends.front(), rejections.front());
    EXPECT_GT(appends.back(), rejections.back());
}

TEST(SecureScenario, refuses_an_expired_certificate_only_on_new_connections) {
    const Recorded run = run_secured("certificate_expires");
    expect_outage_of(run, "producer-1");
    EXPECT_TRUE(has_field(run, "login_failed", "reason", "certificate_expired"));
    EXPECT_TRUE(run.all_by("client_refused", "producer-2").empty());
}

TEST(SecureScenario, rejects_an_old_password_until_the_client_learns_the_new_one) {
    const Recorded run = run_secured("password_rotated");
    expect_outage_of(run, "producer-1");
    EXPECT_TRUE(has_field(run, "login_failed", "reason", "wrong_password"));
}

TEST(SecureScenario, rejects_a_transactional_id_until_its_acl_returns) {
    const Recorded run = run_secured("acl_revoked_in_transaction");
    expect_outage_of(run, "producer-1");
    EXPECT_TRUE(has_field(run, "client_refused", "error", "TRANSACTIONAL_ID_AUTHORIZATION_FAILED"));
}

TEST(SecureScenario, tells_the_checkers_of_each_change_that_was_acknowledged) {
    const auto kinds_in = [](const char* name) {
        return run_secured(name).texts("security_change_acknowledged", "kind");
    };
    EXPECT_GE(std::ranges::count(kinds_in("acl_revoked_in_transaction"), "acl"), 2);
    EXPECT_GE(std::ranges::count(kinds_in("password_rotated"), "credential"), 1);
}

TEST(SecureScenario, throttles_a_producer_and_a_consumer_and_fails_no_send) {
    const checkers::RunImpact impact = run_secured("quota_throttles").result.verdict.run_impact;
    EXPECT_EQ(impact.acknowledged, impact.sent);
    ASSERT_EQ(impact.throttled.size(), 2u);
    for (const auto& client : impact.throttled) {
        EXPECT_GT(client.total, sim::Duration::seconds(10)) << client.quota;
    }
}

TEST(SecureScenario, makes_payments_fast_again_by_a_quota_for_their_neighbour) {
    const Recorded run = run_secured("noisy_neighbour");
    const std::vector<std::size_t> sent = run.all_by("send_invoked", "producer-1");
    const std::vector<std::size_t> ended = run.all_by("send_ended", "producer-1");
    ASSERT_EQ(sent.size(), ended.size());
    std::vector<sim::Duration> latencies;
    for (std::size_t i = 0; i < sent.size(); ++i) {
        latencies.push_back(run.log[ended[i]].at - run.log[sent[i]].at);
    }
    EXPECT_GT(std::ranges::max(latencies), sim::Duration::seconds(2));
    EXPECT_LT(*std::max_element(latencies.end() - 50, latencies.end()),
              sim::Duration::milliseconds(200));
}

TEST(SecureScenario, has_nobody_rejected_with_any_protocol) {
    for (const Texts& settings :
         std::vector<Texts>{{"security.protocol=ssl", "security.authorizer=true"},
                            {"security.protocol=sasl_plaintext", "security.mechanism=SCRAM-SHA-256",
                             "security.authorizer=true", "security.reauthenticate=3s"},
                            {"security.protocol=sasl_ssl", "cluster.zookeepers=1"}}) {
        const Recorded run = run_secured("exactly_once_pipeline", settings);
        EXPECT_GT(run.count("request_admitted"), 0u) << settings.front();
        EXPECT_EQ(run.count("client_refused"), 0u) << settings.front();
        // A request that waits behind a slow one can be read after its login has expired.
        for (const std::string& reason : run.texts("login_failed", "reason")) {
            EXPECT_EQ(reason, "login_expired") << settings.front();
        }
    }
}

TEST(SecureScenario, takes_its_security_from_the_keys_of_a_server_properties_file) {
    Texts settings{
        "listeners=INTERNAL://:9092,EXTERNAL://:9093,CTRL://:9094",
        "listener.security.protocol.map=INTERNAL:SSL,EXTERNAL:SASL_SSL,CTRL:SSL",
        "inter.broker.listener.name=INTERNAL",
        "controller.listener.names=CTRL",
        "ssl.client.auth=required",
        "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/",
        "listener.name.external.sasl.enabled.mechanisms=PLAIN",
        "listener.name.external.plain.sasl.jaas.config=org.apache.kafka.common.security.plain."
        "PlainLoginModule required user_alice=\"sesame\";",
        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users=User:admin"};
    for (std::string& each : settings) {
        each = "cluster.config.\"" + each.insert(each.find('='), "\"");
    }
    const Recorded run = run_secured("quiet", settings);
    EXPECT_TRUE(has_field(run, "password_configured", "user", "alice"));
    EXPECT_TRUE(has_field(run, "access_decided", "principal", "User:client"));
    EXPECT_TRUE(has_field(run, "access_decided", "principal", "User:broker-1"));
    EXPECT_EQ(run.count("client_refused"), 0u);
}

}  // namespace
}  // namespace assize::scenarios
