#include "model/group/assignors/consumer_protocol.h"

#include <gtest/gtest.h>

#include <string>

namespace assize::model::group {
namespace {

const std::vector<TopicPartition> kPartitions{{"audit", 2}, {"orders", 0}, {"orders", 1}};

// Bytes that consumers of Kafka 4.4 sent: version 3, topic "eagerly".
TEST(ConsumerProtocol, writes_the_bytes_of_kafka) {
    EXPECT_EQ(wire::to_hex(encode_subscription({.topics = {"eagerly"}}).span()),
              "000300000001000765616765726c79ffffffff00000000ffffffffffff");
    EXPECT_EQ(wire::to_hex(encode_assignment(to_assignment({{"eagerly", 0}})).span()),
              "000300000001000765616765726c790000000100000000ffffffff");
}

TEST(ConsumerProtocol, reads_what_it_wrote) {
    wire::ConsumerProtocolSubscription subscription{.topics = {"orders"}, .generation_id = 7};
    subscription.owned_partitions = to_owned_partitions(kPartitions);
    EXPECT_EQ(decode_subscription(encode_subscription(subscription)), subscription);
    const auto assignment = decode_assignment(encode_assignment(to_assignment(kPartitions)));
    ASSERT_TRUE(assignment);
    EXPECT_EQ(partitions_of(*assignment), kPartitions);
}

TEST(ConsumerProtocol, rejects_bytes_that_are_no_subscription) {
    EXPECT_FALSE(decode_subscription(wire::Bytes::copy_of("?")));
    EXPECT_FALSE(decode_subscription(wire::Bytes()));
    EXPECT_FALSE(decode_subscription(wire::Bytes::copy_of("\xff\xff garbage")));
}

TEST(ConsumerProtocol, tells_sticky_assignors_the_previous_assignment) {
    const auto user_data = encode_sticky_user_data({.partitions = kPartitions, .generation = 5});
    const wire::ConsumerProtocolSubscription message{.topics = {"orders"}, .user_data = user_data};
    const auto subscription = to_subscription(message, "i", "sticky");
    EXPECT_EQ(subscription.owned_partitions, kPartitions);
    EXPECT_EQ(subscription.generation, 5);
    EXPECT_EQ(subscription.instance_id, "i");
    EXPECT_TRUE(to_subscription(message, {}, "cooperative-sticky").owned_partitions.empty());
}

TEST(ConsumerProtocol, ignores_user_data_that_cannot_be_read) {
    const auto previous = decode_sticky_user_data(wire::Bytes::copy_of("garbage"));
    EXPECT_TRUE(previous.partitions.empty());
    EXPECT_FALSE(previous.generation);
}

}  // namespace
}  // namespace assize::model::group
