// Records, groups, transactions and settings in a cluster with ZooKeeper.

#include <gtest/gtest.h>

#include "model/client/consumer.h"
#include "model/client/producer.h"
#include "tests/model/cluster/zookeeper/zk_world.h"

namespace assize::model {
namespace {

using wire::ErrorCode;
using Values = std::vector<std::string>;

TEST(ZkCluster, acknowledged_records_survive_the_crash_of_each_broker) {
    ZkWorld world;
    Values sent;
    for (const char* name : {"broker-1", "broker-2", "broker-3"}) {
        EXPECT_EQ(world.produce("orders", {sent.emplace_back(name)}), ErrorCode::kNone);
        world.cluster().crash(name);
        world.sim().run_for(8_s);
        EXPECT_EQ(world.consume(world.leader(), "orders"), sent);
        ASSERT_TRUE(world.start());
        ASSERT_TRUE(world.until_isr_has(3));
    }
}

TEST(ZkCluster, brokers_serve_records_and_keep_their_sessions_while_zookeeper_is_down) {
    ZkWorld world;
    const std::string leader = world.leader();
    for (const std::string& name : world.cluster().zookeeper_names()) world.cluster().crash(name);
    world.sim().run_for(20_s);
    EXPECT_FALSE(world.cluster().is_up());
    EXPECT_EQ(world.produce("orders", {"a"}), ErrorCode::kNone);
    ASSERT_TRUE(world.start());
    world.sim().run_for(10_s);
    EXPECT_EQ(world.leader(), leader);
    EXPECT_EQ(world.events().of("broker_registered"), 3u);
}

TEST(ZkCluster, a_changed_setting_reaches_the_leader_and_a_restarted_broker) {
    ZkWorld world;
    const std::string absent = world.follower();
    world.cluster().shut_down(absent);
    ASSERT_TRUE(world.until_ended(absent));
    EXPECT_EQ(world.produce("orders", {"a"}), ErrorCode::kNone);
    world.as_admin([](sim::Fiber& fiber, client::Admin& admin) {
        EXPECT_TRUE(admin.alter_config(fiber, client::ConfigTarget::kTopic, "orders",
                                       "min.insync.replicas", "3"));
    });
    world.sim().run_for(500_ms);
    EXPECT_EQ(world.produce("orders", {"b"}), ErrorCode::kNotEnoughReplicas);
    // The high watermark stands still below min.insync.replicas in this mode, too.
    EXPECT_EQ(world.produce("orders", {"c"}, 1), ErrorCode::kNone);
    EXPECT_EQ(world.consume(world.leader(), "orders", 1), Values{});

    ASSERT_TRUE(world.start());
    const config::TopicConfig known = metadata::topic_config(
        world.cluster().view(absent)->image(), "orders", world.cluster().config_of(absent));
    EXPECT_EQ(known.min_insync_replicas, 3);
}

TEST(ZkCluster, a_topic_that_is_created_again_has_none_of_its_old_records_and_settings) {
    ZkWorld world;
    EXPECT_EQ(world.produce("orders", {"old"}), ErrorCode::kNone);
    world.as_admin([](sim::Fiber& fiber, client::Admin& admin) {
        EXPECT_TRUE(admin.alter_config(fiber, client::ConfigTarget::kTopic, "orders",
                                       "max.message.bytes", "1"));
        EXPECT_TRUE(admin.delete_topic(fiber, "orders"));
    });
    world.sim().run_for(2_s);
    ASSERT_EQ(world.create_topic("orders", 1, 3), ErrorCode::kNone);
    world.sim().run_for(1_s);
    EXPECT_EQ(world.produce("orders", {"new"}), ErrorCode::kNone);
    EXPECT_EQ(world.consume(world.leader(), "orders"), Values{"new"});
}

void send_in_transaction(sim::Fiber& fiber, client::Producer& producer, const std::string& value) {
    EXPECT_TRUE(producer.begin_transaction(fiber));
    EXPECT_TRUE(
        producer.send_and_wait(fiber, {.topic = "orders", .value = wire::Bytes::copy_of(value)}));
}

Values read_in_group(ZkWorld& world) {
    Values values;
    EXPECT_TRUE(world.outside([&](sim::Fiber& fiber) {
        config::ConsumerConfig config;
        config.release = config::Release::k3_9;
        config.group_id = "readers";
        config.auto_offset_reset = config::AutoOffsetReset::kEarliest;
        config.isolation_level = config::IsolationLevel::kReadCommitted;
        client::Consumer consumer(fiber, world.cluster().bootstrap(), config);
        consumer.subscribe({"orders"});
        for (int second = 0; second < 10; ++second) {
            const auto polled = consumer.poll(fiber, 1_s);
            ASSERT_TRUE(polled);
            for (const auto& partition : *polled) {
                for (const auto& record : partition.records)
                    values.emplace_back(record.value->text());
            }
        }
        EXPECT_TRUE(consumer.commit_sync(fiber));
        consumer.close(fiber);
    }));
    return values;
}

TEST(ZkCluster, a_group_reads_each_committed_transaction_once_across_crashes_of_controllers) {
    ZkWorld world;
    for (const std::string value : {"a", "b"}) {
        EXPECT_TRUE(world.outside([&](sim::Fiber& fiber) {
            config::ProducerConfig config{.transactional_id = "payments"};
            config.release = config::Release::k3_9;
            client::Producer producer(fiber, world.cluster().bootstrap(), config);
            ASSERT_TRUE(producer.init_transactions(fiber));
            send_in_transaction(fiber, producer, "aborted");
            EXPECT_TRUE(producer.abort_transaction(fiber));
            send_in_transaction(fiber, producer, value);
            EXPECT_TRUE(producer.commit_transaction(fiber));
        }));
        EXPECT_EQ(read_in_group(world), Values{value});
        world.cluster().crash(world.controller());
        world.sim().run_for(8_s);
        ASSERT_TRUE(world.start());
    }
}

}  // namespace
}  // namespace assize::model
