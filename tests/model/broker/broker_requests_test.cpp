#include "model/broker/broker_requests.h"

#include <gtest/gtest.h>

#include <set>

#include "model/config/release.h"
#include "model/node/controller/controller_requests.h"
#include "model/wire/api_key.h"

namespace assize::model::broker {
namespace {

using wire::ApiKey;

/// The APIs of Kafka's brokers that need share groups, Streams or telemetry.
const std::set<ApiKey> kNotServed{
    ApiKey::kGetTelemetrySubscriptions,
    ApiKey::kPushTelemetry,
    ApiKey::kShareGroupHeartbeat,
    ApiKey::kShareGroupDescribe,
    ApiKey::kShareFetch,
    ApiKey::kShareAcknowledge,
    ApiKey::kInitializeShareGroupState,
    ApiKey::kReadShareGroupState,
    ApiKey::kWriteShareGroupState,
    ApiKey::kDeleteShareGroupState,
    ApiKey::kReadShareGroupStateSummary,
    ApiKey::kStreamsGroupHeartbeat,
    ApiKey::kStreamsGroupDescribe,
    ApiKey::kDescribeShareGroupOffsets,
    ApiKey::kAlterShareGroupOffsets,
    ApiKey::kDeleteShareGroupOffsets,
    ApiKey::kStreamsGroupTopologyDescriptionUpdate,
};

TEST(BrokerRequestsTest, a_broker_offers_all_other_apis_in_the_versions_of_kafka) {
    const rpc::ApiVersionTable served = versions_of(broker_requests());
    for (const wire::Api& api : wire::all_apis()) {
        if (!api.offered || !api.listeners.broker) continue;
        const rpc::ApiVersionRange* range = served.find(api.key);
        EXPECT_EQ(range == nullptr, kNotServed.contains(api.key)) << api.name;
        if (!range) continue;
        EXPECT_EQ((wire::VersionRange{range->min, range->max}), *api.offered) << api.name;
    }
}

TEST(BrokerRequestsTest, neither_brokers_nor_controllers_offer_what_kafka_does_not) {
    for (const auto& row : broker_requests()) {
        EXPECT_TRUE(wire::find_api(row.range.key)->listeners.broker) << to_string(row.range.key);
    }
    for (const auto& row : controller_requests()) {
        const wire::Api& api = *wire::find_api(row.range.key);
        EXPECT_TRUE(api.listeners.controller) << api.name;
        EXPECT_EQ((wire::VersionRange{row.range.min, row.range.max}), *api.offered) << api.name;
    }
}

TEST(BrokerRequestsTest, a_broker_with_zookeeper_has_a_handler_for_each_api_that_it_lists) {
    const rpc::ApiVersionTable served = versions_of(broker_requests(config::Release::k3_9));
    EXPECT_EQ(served.ranges().size(), config::apis_of_3_9().size());
    for (const config::OfferedApi& api : config::apis_of_3_9()) {
        EXPECT_TRUE(served.offers(api.key, api.max)) << to_string(api.key);
    }
}

}  // namespace
}  // namespace assize::model::broker
