#include "model/config/dynamic_settings.h"

#include <gtest/gtest.h>

namespace assize::model::config {
namespace {

const Settings kNothing;

std::string obstacle(const Settings& after, Brokers whose = Brokers::kOne) {
    return find_config_error(after, whose, BrokerConfig(), {kNothing, kNothing, kNothing})
        .value_or("none");
}

// Expected results are those of a running Kafka 4.4:
// tests/conformance/admin/alter_odd_broker_keys.transcript.
TEST(DynamicSettingsTest, a_running_broker_takes_only_what_it_can_change) {
    EXPECT_EQ(obstacle({{"message.max.bytes", "3000000"}, {"unknown.key", "x"}}), "none");
    EXPECT_EQ(obstacle({{"num.partitions", "3"}}),
              "Cannot update these configs dynamically: num.partitions");
    EXPECT_NE(obstacle({{"log.retention.hours", "3"}}), "none");
    EXPECT_NE(obstacle({{"ssl.keystore.type", "PEM"}}), "none");
    EXPECT_NE(obstacle({{"message.max.bytes", "many"}}), "none");
    EXPECT_NE(obstacle({{"log.segment.bytes", "1000"}}), "none");
    EXPECT_NE(obstacle({{"leader.replication.throttled.rate", "-1"}}), "none");
}

TEST(DynamicSettingsTest, what_only_one_broker_can_have_is_rejected_for_all) {
    const Settings listeners = {{"listeners", "PLAINTEXT://:1"}};
    EXPECT_EQ(obstacle(listeners), "none");
    EXPECT_EQ(obstacle(listeners, Brokers::kAll),
              "Cannot update these configs at default cluster level: listeners");
}

TEST(DynamicSettingsTest, a_pool_of_threads_at_most_doubles_or_halves) {
    EXPECT_EQ(obstacle({{"num.io.threads", "16"}}), "none");
    EXPECT_EQ(obstacle({{"num.io.threads", "4"}}), "none");
    EXPECT_NE(obstacle({{"num.io.threads", "17"}}), "none");
    EXPECT_NE(obstacle({{"num.io.threads", "3"}}), "none");
}

TEST(DynamicSettingsTest, lists_begin_with_the_default) {
    Settings settings;
    const auto change = [&](Operation operation, const std::string& key, const std::string& value) {
        return apply(Scope::kBroker, operation, key, value, settings);
    };
    EXPECT_TRUE(change(Operation::kAppend, "log.cleanup.policy", "compact"));
    EXPECT_EQ(settings.at("log.cleanup.policy"), "delete,compact");
    EXPECT_TRUE(change(Operation::kAppend, "log.cleanup.policy", "compact"));
    EXPECT_TRUE(change(Operation::kSubtract, "log.cleanup.policy", "delete,none"));
    EXPECT_EQ(settings.at("log.cleanup.policy"), "compact");
    EXPECT_TRUE(change(Operation::kSubtract, "log.cleanup.policy", "compact"));
    EXPECT_EQ(settings.at("log.cleanup.policy"), "");
    EXPECT_FALSE(change(Operation::kAppend, "message.max.bytes", "5"));
    EXPECT_FALSE(change(Operation::kAppend, "unknown.key", "5"));
}

}  // namespace
}  // namespace assize::model::config
