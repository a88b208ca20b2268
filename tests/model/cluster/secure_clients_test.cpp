// The simulated clients on a cluster with TLS, SASL and ACLs.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "model/client/admin/admin.h"
#include "model/client/consumer.h"
#include "model/client/producer.h"
#include "model/config/parse.h"
#include "model/security/jaas.h"
#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

using client::Admin;
using client::Consumer;
using client::Producer;
using security::AclOperation;
using security::ResourceType;
using wire::ErrorCode;

std::string client_login_of(const std::string& user, const std::string& more = "") {
    return fmt::format(R"({0} required username="{1}" password="{1}-secret"{2};)",
                       security::kPlainLoginModule, user, more);
}

/// Three nodes with SASL_SSL on all listeners, and logins that last 2 s.
ClusterConfig secured_nodes() {
    ClusterConfig config = ClusterConfig::combined(3);
    const std::string jaas =
        client_login_of("admin", R"( user_admin="admin-secret" user_bob="bob-secret")");
    config.settings = {
        {"listeners", "SECURE://:9092,CONTROLLER://:9093"},
        {"inter.broker.listener.name", "SECURE"},
        {"controller.listener.names", "CONTROLLER"},
        {"listener.security.protocol.map", "SECURE:SASL_SSL,CONTROLLER:SASL_SSL"},
        {"sasl.enabled.mechanisms", "PLAIN"},
        {"listener.name.secure.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"},
        {"listener.name.secure.plain.sasl.jaas.config", jaas},
        {"listener.name.controller.plain.sasl.jaas.config", jaas},
        {"sasl.mechanism.inter.broker.protocol", "PLAIN"},
        {"sasl.mechanism.controller.protocol", "PLAIN"},
        {"connections.max.reauth.ms", "2000"},
        {"authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"},
        {"super.users", "User:admin"},
        {"group.initial.rebalance.delay.ms", "0"},
        {"offsets.topic.num.partitions", "1"},
        {"transaction.state.log.num.partitions", "1"}};
    for (const char* scram : {"256", "512"}) {
        config.settings[fmt::format("listener.name.secure.scram-sha-{}.sasl.jaas.config", scram)] =
            fmt::format("{} required;", security::kScramLoginModule);
    }
    for (NodeConfig& node : config.nodes) {
        node.credentials = {{{"CN=" + node.name(), "ca", {node.name()}}}, {"ca"}};
    }
    return config;
}

struct SecureWorld : ClusterWorld {
    std::shared_ptr<security::Credentials> credentials =
        std::make_shared<security::Credentials>(security::Credentials{.trusted_issuers = {"ca"}});

    SecureWorld() : ClusterWorld(secured_nodes()) { EXPECT_TRUE(start()); }

    template <class Config>
    Config as(const std::string& user, config::Settings settings = {}) {
        settings.insert({{"security.protocol", "SASL_SSL"},
                         {"sasl.mechanism", "PLAIN"},
                         {"sasl.jaas.config", client_login_of(user)}});
        Config config = config::parse<Config>(settings).value();
        config.security.credentials = credentials;
        return config;
    }
    Producer producer(sim::Fiber& fiber, const std::string& user, config::Settings settings = {}) {
        return {fiber, cluster().bootstrap(), as<config::ProducerConfig>(user, settings)};
    }
    /// Calls `body` with a super user's admin client, when the topic "orders" exists.
    void run(const std::function<void(sim::Fiber&, Admin&)>& body) {
        EXPECT_TRUE(outside([&](sim::Fiber& fiber) {
            Admin admin(fiber, cluster().bootstrap(), as<config::AdminConfig>("admin"));
            ASSERT_TRUE(admin.create_topic(fiber, {"orders", 1, 3}));
            body(fiber, admin);
        }));
    }
};

/// Grants or revokes a right of bob, and waits until the brokers know it.
void set_right(sim::Fiber& fiber, Admin& admin, AclOperation operation, ResourceType type,
               bool is_granted = true) {
    const security::AclBinding acl{.resource_type = type,
                                   .resource_name = "orders",
                                   .principal = "User:bob",
                                   .operation = operation};
    EXPECT_TRUE(is_granted ? admin.create_acl(fiber, acl).has_value()
                           : admin.delete_acl(fiber, acl).value_or(false));
    fiber.sleep(1_s);
}

const client::ProducerRecord kOrder{.topic = "orders", .value = wire::Bytes::copy_of("a")};

std::string sent(sim::Fiber& fiber, Producer& producer) {
    const auto result = producer.send_and_wait(fiber, kOrder);
    if (result) return "ok";
    return fmt::format("{} {}", to_string(result.error().code), to_string(result.error().fate));
}

/// Polls until a record or an error is returned.
std::string polled(sim::Fiber& fiber, Consumer& consumer) {
    const auto result = consumer.poll(fiber, 20_s);
    if (!result) return std::string(to_string(result.error().code));
    return result->empty() ? "nothing" : "records";
}

constexpr std::string_view kNoLogin = "SASL_AUTHENTICATION_FAILED not_written";
constexpr std::string_view kNoRight = "TOPIC_AUTHORIZATION_FAILED not_written";

TEST(SecureClients, renewing_logins_loses_repeats_and_reorders_no_pipelined_request) {
    SecureWorld world;
    world.run([&](sim::Fiber& fiber, Admin&) {
        Producer producer = world.producer(fiber, "admin", {{"retries", "0"}, {"batch.size", "0"}});
        fiber.sleep(1_s);
        std::int64_t next = 0;
        const auto expect_next = [&](const client::SendResult& result) {
            ASSERT_TRUE(result);
            EXPECT_EQ(result->offset, Offset(next++));
        };
        for (int i = 0; i < 1'000; ++i) {
            EXPECT_TRUE(producer.send(fiber, kOrder, expect_next));
            if (i % 10 == 9) fiber.sleep(70_ms);
        }
        producer.flush(fiber);
        EXPECT_EQ(next, 1'000);
    });
    EXPECT_EQ(world.events().of("login_failed"), 0u);
    EXPECT_GT(world.events().of("login_accepted"), world.events().of("connection_accepted") + 10);
}

TEST(SecureClients, a_scram_user_is_rejected_until_it_has_its_new_password) {
    for (const char* mechanism : {"SCRAM-SHA-256", "SCRAM-SHA-512"}) {
        SecureWorld world;
        world.run([&](sim::Fiber& fiber, Admin& admin) {
            EXPECT_TRUE(admin.alter_scram_credential(fiber, "bob", mechanism, "new"));
            set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTopic);
            Producer producer = world.producer(fiber, "bob", {{"sasl.mechanism", mechanism}});
            EXPECT_EQ(sent(fiber, producer), kNoLogin);
            world.credentials->password = "new";
            fiber.sleep(2_s);
            EXPECT_EQ(sent(fiber, producer), "ok");
        });
    }
}

TEST(SecureClients, bare_tokens_are_accepted_and_a_forged_nonce_is_not) {
    SecureWorld world;
    world.run([&](sim::Fiber& fiber, Admin& admin) {
        EXPECT_TRUE(admin.alter_scram_credential(fiber, "admin", "SCRAM-SHA-256", "admin-secret"));
        fiber.sleep(1_s);
        const auto described = [&](const char* mechanism, bool config::ClientSecurity::* option) {
            auto config = world.as<config::AdminConfig>("admin", {{"sasl.mechanism", mechanism}});
            config.security.*option = true;
            const auto result =
                Admin(fiber, world.cluster().bootstrap(), config).describe_topic(fiber, "orders");
            return result ? ErrorCode::kNone : result.error().code;
        };
        using config::ClientSecurity;
        EXPECT_EQ(described("PLAIN", &ClientSecurity::sends_bare_tokens), ErrorCode::kNone);
        EXPECT_EQ(described("SCRAM-SHA-256", &ClientSecurity::sends_bare_tokens), ErrorCode::kNone);
        EXPECT_EQ(described("SCRAM-SHA-256", &ClientSecurity::forges_scram_nonce),
                  ErrorCode::kSaslAuthenticationFailed);
    });
}

TEST(SecureClients, expired_certificates_fail_new_clients_and_leave_open_connections) {
    SecureWorld world;
    world.run([&](sim::Fiber& fiber, Admin&) {
        Producer connected = world.producer(fiber, "admin");
        EXPECT_EQ(sent(fiber, connected), "ok");
        for (const std::string& node : world.cluster().names()) {
            world.cluster().credentials(node).certificate->not_after = fiber.wall_time();
        }
        EXPECT_EQ(sent(fiber, connected), "ok");

        Producer transactional = world.producer(fiber, "admin", {{"transactional.id", "orders"}});
        EXPECT_EQ(transactional.init_transactions(fiber).error().kind,
                  client::TransactionError::Kind::kFatal);
        Consumer consumer(fiber, world.cluster().bootstrap(),
                          world.as<config::ConsumerConfig>("admin"));
        consumer.assign({{"orders", 0}});
        EXPECT_EQ(polled(fiber, consumer), "SASL_AUTHENTICATION_FAILED");
    });
    EXPECT_GT(world.events().of("client_refused"), 1u);
}

TEST(SecureClients, a_producer_writes_again_when_its_rights_return) {
    SecureWorld world;
    world.run([&](sim::Fiber& fiber, Admin& admin) {
        Producer producer = world.producer(fiber, "bob");
        EXPECT_EQ(sent(fiber, producer), kNoRight);  // By Metadata.
        set_right(fiber, admin, AclOperation::kDescribe, ResourceType::kTopic);
        EXPECT_EQ(sent(fiber, producer), "CLUSTER_AUTHORIZATION_FAILED not_written");
        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTopic);
        EXPECT_EQ(sent(fiber, producer), "ok");
        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTopic, false);
        EXPECT_EQ(sent(fiber, producer), kNoRight);  // By Produce.
        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTopic);
        EXPECT_EQ(sent(fiber, producer), "ok");
    });
}

TEST(SecureClients, a_rejected_write_aborts_a_transaction_and_a_rejected_id_ends_the_producer) {
    using Kind = client::TransactionError::Kind;
    SecureWorld world;
    world.run([&](sim::Fiber& fiber, Admin& admin) {
        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTopic);
        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTransactionalId);
        Producer producer = world.producer(fiber, "bob", {{"transactional.id", "orders"}});
        ASSERT_TRUE(producer.init_transactions(fiber));
        EXPECT_TRUE(producer.begin_transaction(fiber));
        EXPECT_EQ(sent(fiber, producer), "ok");
        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTopic, false);
        EXPECT_EQ(sent(fiber, producer), kNoRight);
        EXPECT_EQ(producer.commit_transaction(fiber).error().kind, Kind::kAbortable);
        EXPECT_TRUE(producer.abort_transaction(fiber));

        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTopic);
        EXPECT_TRUE(producer.begin_transaction(fiber));
        EXPECT_EQ(sent(fiber, producer), "ok");
        set_right(fiber, admin, AclOperation::kWrite, ResourceType::kTransactionalId, false);
        EXPECT_EQ(producer.commit_transaction(fiber).error().kind, Kind::kFatal);
        EXPECT_EQ(producer.fatal_error(), ErrorCode::kTransactionalIdAuthorizationFailed);
    });
}

TEST(SecureClients, a_member_of_a_group_is_told_each_missing_right) {
    for (const char* protocol : {"classic", "consumer"}) {
        SecureWorld world;
        world.run([&](sim::Fiber& fiber, Admin& admin) {
            Producer producer = world.producer(fiber, "admin");
            EXPECT_EQ(sent(fiber, producer), "ok");
            const auto first_poll = [&] {
                Consumer consumer(
                    fiber, world.cluster().bootstrap(),
                    world.as<config::ConsumerConfig>("bob", {{"group.id", "orders"},
                                                             {"group.protocol", protocol},
                                                             {"enable.auto.commit", "false"},
                                                             {"auto.offset.reset", "earliest"}}));
                consumer.subscribe({"orders"});
                const std::string result = polled(fiber, consumer);
                fiber.sleep(1_s);
                consumer.close(fiber);
                return result;
            };
            set_right(fiber, admin, AclOperation::kRead, ResourceType::kTopic);
            EXPECT_EQ(first_poll(), "GROUP_AUTHORIZATION_FAILED") << protocol;
            set_right(fiber, admin, AclOperation::kRead, ResourceType::kGroup);
            EXPECT_EQ(first_poll(), "records") << protocol;
            set_right(fiber, admin, AclOperation::kRead, ResourceType::kTopic, false);
            EXPECT_EQ(first_poll(), "TOPIC_AUTHORIZATION_FAILED") << protocol;
        });
    }
}

TEST(SecureClients, sasl_needs_a_supported_mechanism_and_a_jaas_line) {
    const auto key_of_error = [](const config::Settings& settings) {
        return config::parse<config::AdminConfig>(settings).error().key;
    };
    EXPECT_EQ(key_of_error({{"security.protocol", "sasl_ssl"}}), "sasl.mechanism");
    EXPECT_EQ(key_of_error({{"security.protocol", "SASL_SSL"}, {"sasl.mechanism", "PLAIN"}}),
              "sasl.jaas.config");
}

}  // namespace
}  // namespace assize::model
