#include "model/config/release.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "model/config/described_keys.h"
#include "model/config/unsupported.h"

namespace assize::model::config {
namespace {

using wire::ApiKey;

TEST(ReleaseTest, a_request_to_kafka_3_9_gets_at_most_its_highest_version) {
    EXPECT_TRUE(std::ranges::is_sorted(apis_of_3_9(), {}, &OfferedApi::key));
    EXPECT_EQ(usable_version(Release::k3_9, ApiKey::kWriteTxnMarkers, 2), 1);
    EXPECT_EQ(usable_version(Release::k3_9, ApiKey::kFetch, 12), 12);
    EXPECT_EQ(usable_version(Release::k4_4, ApiKey::kWriteTxnMarkers, 2), 2);
    EXPECT_FALSE(has_api(Release::k3_9, ApiKey::kUnregisterBroker));
}

TEST(ReleaseTest, a_broker_of_kafka_3_9_has_the_defaults_of_that_release) {
    const BrokerConfig old = broker_defaults(Release::k3_9);
    EXPECT_EQ(old.release, Release::k3_9);
    EXPECT_EQ(old.log_message_timestamp_after_max, sim::Duration::max());
    EXPECT_EQ(broker_defaults(Release::k4_4), BrokerConfig());
}

TEST(ReleaseTest, only_a_broker_with_zookeeper_describes_the_keys_of_zookeeper) {
    const auto describes_session_timeout = [](Release release) {
        const Settings none;
        return std::ranges::count(describe_broker({none, none, none, release}),
                                  "zookeeper.session.timeout.ms", &DescribedKey::name) > 0;
    };
    EXPECT_TRUE(describes_session_timeout(Release::k3_9));
    EXPECT_FALSE(describes_session_timeout(Release::k4_4));
}

TEST(ReleaseTest, settings_of_kraft_are_unavailable_with_zookeeper) {
    EXPECT_EQ(why_unavailable(Release::k3_9, Scope::kConsumer, "group.protocol", "CONSUMER"),
              "the group protocol `consumer` (KIP-848) needs KRaft");
    EXPECT_FALSE(why_unavailable(Release::k3_9, Scope::kConsumer, "group.protocol", "classic"));
    EXPECT_TRUE(why_unavailable(Release::k3_9, Scope::kBroker, "broker.session.timeout.ms", "1"));
    EXPECT_FALSE(why_unavailable(Release::k4_4, Scope::kBroker, "broker.session.timeout.ms", "1"));
}

TEST(ReleaseTest, settings_of_zookeeper_are_unavailable_with_kraft) {
    EXPECT_TRUE(why_unavailable(Release::k4_4, Scope::kConsumer, "offsets.storage", "zookeeper"));
    const Settings settings = {{"zookeeper.session.timeout.ms", "6000"}};
    EXPECT_TRUE(notes_on(Scope::kBroker, settings, Release::k3_9).empty());
    EXPECT_EQ(notes_on(Scope::kBroker, settings, Release::k4_4).at(0),
              "`zookeeper.session.timeout.ms` has no effect here: only a cluster with ZooKeeper "
              "has this key");
}

TEST(ReleaseTest, with_zookeeper_only_the_levels_of_its_behaviour_are_available) {
    EXPECT_FALSE(why_feature_unavailable(Release::k3_9, "transaction.version", 1));
    EXPECT_TRUE(why_feature_unavailable(Release::k3_9, "transaction.version", 2));
    EXPECT_TRUE(why_feature_unavailable(Release::k3_9, "eligible.leader.replicas.version", 1));
    EXPECT_TRUE(why_feature_unavailable(Release::k3_9, "metadata.version", 20));
    EXPECT_FALSE(why_feature_unavailable(Release::k4_4, "transaction.version", 2));
}

}  // namespace
}  // namespace assize::model::config
