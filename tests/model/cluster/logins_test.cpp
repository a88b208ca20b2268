#include <gtest/gtest.h>

#include <string>

#include "model/config/described_keys.h"
#include "model/security/jaas.h"
#include "model/wire/messages/metadata.h"
#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

using config::SecurityProtocol;

std::string jaas_of(const std::string& user, const std::string& password) {
    return security::Jaas{"M", {{"username", user}, {"password", password}}}.text();
}

/// Brokers log in by SCRAM at brokers, and by PLAIN at the controllers. Clients have a listener
/// of their own.
ClusterConfig with_logins() {
    ClusterConfig config = ClusterConfig::separate(2, 1);
    config.settings = {
        {"listeners", "OUTER://:443,INNER://kafka-7:1,QUORUM://:2"},
        {"inter.broker.listener.name", "INNER"},
        {"controller.listener.names", "QUORUM"},
        {"listener.security.protocol.map",
         "OUTER:SASL_SSL,INNER:SASL_PLAINTEXT,QUORUM:SASL_PLAINTEXT"},
        {"sasl.enabled.mechanisms", "SCRAM-SHA-512"},
        {"sasl.mechanism.inter.broker.protocol", "SCRAM-SHA-512"},
        {"sasl.mechanism.controller.protocol", "PLAIN"},
        {"listener.name.inner.scram-sha-512.sasl.jaas.config", jaas_of("node", "secret-1")},
        {"listener.name.quorum.sasl.enabled.mechanisms", "PLAIN"},
        {"listener.name.quorum.plain.sasl.jaas.config",
         R"(M required username="node" password="secret-2" user_node="secret-2";)"},
        {"metadata.log.max.record.bytes.between.snapshots", "100"}};
    config.scram_users = {{"node", "secret-1", security::Mechanism::kScramSha512}};
    return config;
}

bool has_response(ClusterWorld& world, const std::string& password) {
    bool responded = false;
    world.outside([&](sim::Fiber& fiber) {
        rpc::Client client(world.address_of("broker-2"),
                           {.client_id = "test",
                            .security = {.protocol = SecurityProtocol::kSaslPlaintext,
                                         .sasl_mechanism = "SCRAM-SHA-512",
                                         .sasl_jaas_config = jaas_of("node", password)}});
        responded = client.call(fiber, wire::MetadataRequest(), 12).has_value();
    });
    return responded;
}

/// Returns the time until the broker closes a connection that has sent these bytes.
sim::Duration time_until_closed(ClusterWorld& world, std::string_view bytes) {
    sim::Duration time = sim::Duration::max();
    world.outside([&](sim::Fiber& fiber) {
        const auto begin = fiber.now();
        auto connection =
            world.sim().network().connect(fiber, world.address_of("broker-2"), fiber.after(1_s));
        const auto sent = std::as_bytes(std::span(bytes));
        ASSERT_TRUE(connection->send(fiber, std::vector<std::byte>(sent.begin(), sent.end())));
        while (connection->receive(fiber, 1000, sim::Deadline::never())) continue;
        time = fiber.now() - begin;
    });
    return time;
}

TEST(ClusterLogins, initial_credentials_work_and_outlast_a_restart_from_snapshots) {
    ClusterWorld world(with_logins());
    ASSERT_TRUE(world.start());
    EXPECT_TRUE(has_response(world, "secret-1"));
    EXPECT_FALSE(has_response(world, "secret-2"));
    EXPECT_FALSE(world.ask("broker-2", wire::MetadataRequest(), 12));
    world.sim().run_for(5_s);
    for (const std::string& node : world.cluster().names()) world.cluster().crash(node);
    world.sim().run_for(1_s);
    ASSERT_TRUE(world.start());
    EXPECT_GT(world.events().of("kraft_snapshot_loaded"), 0U);
    EXPECT_TRUE(has_response(world, "secret-1"));
}

TEST(ClusterLogins, a_bad_or_unfinished_login_ends_its_connection_alone) {
    using namespace std::string_view_literals;
    ClusterConfig config = with_logins();
    config.settings["connections.max.idle.ms"] = "5000";
    ClusterWorld world(config);
    ASSERT_TRUE(world.start());
    EXPECT_LT(time_until_closed(world, "\0\x08\0\x01"sv), 1_s);  // Above 512 KiB.
    EXPECT_EQ(time_until_closed(world, "\0\x08\0\0half"sv) / 1_s, 5);
    EXPECT_TRUE(has_response(world, "secret-1"));
}

TEST(ClusterLogins, secure_listeners_of_the_cluster_keep_their_names_and_get_new_addresses) {
    ClusterWorld world(with_logins());
    const config::BrokerConfig& broker = world.cluster().config_of("broker-1");
    EXPECT_EQ(broker.settings_of_file().at("listeners"),
              "INNER://broker-1:9092,OUTER://broker-1:9094");
    EXPECT_EQ(broker.controller_security.sasl_mechanism, "PLAIN");
    EXPECT_EQ(world.cluster().bootstrap(SecurityProtocol::kSaslSsl).at(0).port, sim::Port(9094));
}

TEST(ClusterLogins, the_described_keys_of_a_broker_have_no_password) {
    ClusterConfig config = with_logins();
    config.settings["sasl.jaas.config"] = jaas_of("node", "secret-3");
    const config::Settings none;
    const auto broker = config_of(config, config.nodes[0]).value();
    std::string values;
    for (const auto& key : config::describe_broker({none, none, broker.settings_of_file()})) {
        values += key.value.value_or("");
        for (const auto& synonym : key.synonyms) values += synonym.value.value_or("");
    }
    EXPECT_NE(values.find("SCRAM-SHA-512"), std::string::npos);
    EXPECT_EQ(values.find("secret"), std::string::npos);
}

TEST(ClusterLogins, an_unsupported_setting_is_rejected_by_name_and_without_its_password) {
    const std::tuple<const char*, const char*, const char*> rejected[] = {
        {"sasl.enabled.mechanisms", "SCRAM-SHA-512,GSSAPI", "GSSAPI (Kerberos"},
        {"listener.name.outer.sasl.enabled.mechanisms", "OAUTHBEARER", "use SCRAM-SHA-256"},
        {"sasl.enabled.mechanisms", "PLAIN", "listener.name.inner.plain.sasl.jaas.config needs"},
        {"sasl.mechanism.controller.protocol", "GSSAPI", "is not supported"},
        {"listener.name.inner.scram-sha-512.sasl.jaas.config", "M required a=\"secret\"", "`;`"},
        {"listener.name.outer.ssl.keystore.location", "/etc/kafka.jks", "PKCS12"},
        {"listener.name.outer.ssl.client.auth", "always", "requested"},
        {"ssl.enabled.protocols", "TLSv1.1", "TLSv1.2"},
        {"ssl.principal.mapping.rules", "RULE:(", "RULE:pattern"},
        {"delegation.token.secret.key", "secret", "SCRAM user"},
        {"authorizer.class.name", "kafka.security.authorizer.AclAuthorizer", "StandardAuthorizer"}};
    for (const auto& [key, value, hint] : rejected) {
        ClusterConfig config = with_logins();
        config.settings[key] = value;
        const auto error = check(config);
        ASSERT_TRUE(error) << key;
        EXPECT_EQ(error->key, key) << error->message;
        EXPECT_NE(error->message.find(hint), std::string::npos) << error->message;
        EXPECT_EQ(error->message.find("\"secret"), std::string::npos) << error->message;
    }
}

TEST(ClusterLogins, unsupported_settings_that_no_listener_uses_are_accepted) {
    ClusterConfig config = ClusterConfig::combined(1);
    config.settings = {{"sasl.enabled.mechanisms", "GSSAPI"}, {"ssl.keystore.location", "a.jks"}};
    EXPECT_FALSE(check(config));
}

TEST(ClusterLogins, with_zookeeper_plain_works_and_scram_and_acls_are_rejected) {
    ClusterConfig config = ClusterConfig::with_zookeeper(2, 1);
    config.settings = {
        {"security.inter.broker.protocol", "SASL_PLAINTEXT"},
        {"sasl.enabled.mechanisms", "PLAIN"},
        {"sasl.mechanism.inter.broker.protocol", "PLAIN"},
        {"sasl.jaas.config", R"(M required username="node" password="a" user_node="a";)"}};
    ClusterWorld world(config);
    ASSERT_TRUE(world.start());
    EXPECT_GT(world.events().of("login_accepted"), 0U);

    config.settings["sasl.enabled.mechanisms"] = "PLAIN,SCRAM-SHA-256";
    EXPECT_NE(check(config).value().message.find("ZooKeeper"), std::string::npos);
    config.settings["authorizer.class.name"] = config::BrokerConfig::kStandardAuthorizer;
    EXPECT_NE(check(config).value().message.find("needs KRaft for its ACLs"), std::string::npos);
}

}  // namespace
}  // namespace assize::model
