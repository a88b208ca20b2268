// The clients on a cluster of Kafka 3.9 with ZooKeeper.

#include <gtest/gtest.h>

#include "model/client/admin/admin.h"
#include "model/client/consumer.h"
#include "model/client/producer.h"
#include "model/cluster.h"
#include "model/zookeeper/client.h"
#include "sim/host.h"

namespace assize::model::client {
namespace {

using namespace sim::literals;
using wire::ErrorCode;

const TopicPartition kFirstOfOrders{"orders", 0};

class ClientsWithZooKeeper : public testing::Test {
protected:
    ClientsWithZooKeeper() {
        ClusterConfig config = ClusterConfig::with_zookeeper(3, 1);
        config.settings = {{"offsets.topic.num.partitions", "1"},
                           {"transaction.state.log.num.partitions", "1"}};
        cluster_ = std::move(*Cluster::make(simulation_, config));
        cluster_->start();
        simulation_.run_for(5_s);
    }

    /// Runs `body` to its end, after it has created the topic of kFirstOfOrders.
    void run(const std::function<void(sim::Fiber&, Admin&)>& body) {
        bool has_ended = false;
        simulation_.add_host({.name = "client"}).start("client", [&](sim::Fiber& fiber) {
            Admin admin(fiber, cluster_->bootstrap(), {.release = cluster_->release()});
            EXPECT_TRUE(admin.create_topic(
                fiber, {.name = "orders", .partitions = 1, .replication_factor = 3}));
            body(fiber, admin);
            has_ended = true;
        });
        for (int i = 0; i < 200 && !has_ended; ++i) simulation_.run_for(1_s);
        EXPECT_TRUE(has_ended);
    }

    config::ConsumerConfig consumer_config() const {
        return {.group_id = "readers",
                .auto_offset_reset = config::AutoOffsetReset::kEarliest,
                .enable_auto_commit = false,
                .release = cluster_->release()};
    }

    zookeeper::Reply ask_zookeeper(sim::Fiber& fiber, const zookeeper::Request& request) {
        zookeeper::ZooKeeperClient client(fiber, {.servers = cluster_->zookeeper_addresses()});
        client.wait_until_connected(fiber);
        return client.call(fiber, request);
    }

    sim::Simulation simulation_{{.seed = 1}};
    std::unique_ptr<Cluster> cluster_;
};

TEST_F(ClientsWithZooKeeper, the_admin_client_finds_the_successor_of_a_crashed_controller) {
    run([&](sim::Fiber& fiber, Admin& admin) {
        const std::string first = cluster_->name_of(*cluster_->active_controller());
        simulation_.at(simulation_.now(), [&] { cluster_->crash(first); });
        fiber.sleep(1_ms);
        EXPECT_TRUE(
            admin.create_topic(fiber, {.name = "later", .partitions = 1, .replication_factor = 1}));
        EXPECT_NE(cluster_->name_of(*cluster_->active_controller()), first);
    });
}

TEST_F(ClientsWithZooKeeper, the_admin_client_leaves_a_controller_that_has_resigned) {
    run([&](sim::Fiber& fiber, Admin& admin) {
        const BrokerId first = *cluster_->active_controller();
        while (cluster_->active_controller() == first) {
            ask_zookeeper(fiber, zookeeper::Request::remove("/controller"));
            fiber.sleep(1_s);
        }
        EXPECT_TRUE(admin.create_partitions(fiber, "orders", 2));
    });
}

TEST_F(ClientsWithZooKeeper, the_admin_client_reports_what_kafka_3_9_lacks) {
    run([&](sim::Fiber& fiber, Admin& admin) {
        EXPECT_EQ(admin.unregister_broker(fiber, BrokerId(1)).error().code,
                  ErrorCode::kUnsupportedVersion);
        EXPECT_EQ(admin.list_transactions(fiber, {.pattern = "a.*"}).error().code,
                  ErrorCode::kUnsupportedVersion);
        EXPECT_EQ(admin.describe_group(fiber, "nobody").error().code, ErrorCode::kGroupIdNotFound);
    });
}

TEST_F(ClientsWithZooKeeper, a_transaction_commits_its_records_and_offsets) {
    run([&](sim::Fiber& fiber, Admin& admin) {
        Producer producer(fiber, cluster_->bootstrap(),
                          {.transactional_id = "payer", .release = cluster_->release()});
        ASSERT_TRUE(producer.init_transactions(fiber));
        ASSERT_TRUE(producer.begin_transaction(fiber));
        ASSERT_TRUE(
            producer.send_and_wait(fiber, {.topic = "orders", .value = wire::Bytes::copy_of("a")}));
        const Offsets offsets = {{kFirstOfOrders, {.offset = Offset(7)}}};
        ASSERT_TRUE(producer.send_offsets_to_transaction(fiber, offsets, {.group_id = "other"}));
        ASSERT_TRUE(producer.commit_transaction(fiber));
        EXPECT_EQ(*admin.group_offsets(fiber, "other", StableOffsets::kYes), offsets);

        config::ConsumerConfig config = consumer_config();
        config.isolation_level = config::IsolationLevel::kReadCommitted;
        Consumer consumer(fiber, cluster_->bootstrap(), config);
        consumer.assign({kFirstOfOrders});
        EXPECT_EQ(consumer.poll(fiber, 10_s)->size(), 1U);
    });
}

TEST_F(ClientsWithZooKeeper, a_consumer_keeps_its_offsets_in_znodes_without_a_coordinator) {
    run([&](sim::Fiber& fiber, Admin&) {
        config::ConsumerConfig config = consumer_config();
        config.offsets_storage = config::OffsetsStorage::kZooKeeper;
        Consumer first(fiber, cluster_->bootstrap(), config);
        first.assign({kFirstOfOrders});
        EXPECT_EQ(first.committed(fiber, {kFirstOfOrders})->at(kFirstOfOrders), std::nullopt);
        ASSERT_TRUE(first.commit_sync(fiber, {{kFirstOfOrders, {.offset = Offset(5)}}}));

        const auto read = zookeeper::Request::get_data("/consumers/readers/offsets/orders/0");
        EXPECT_EQ(ask_zookeeper(fiber, read).data, "5");
        Consumer second(fiber, cluster_->bootstrap(), config);
        EXPECT_EQ(second.committed(fiber, {kFirstOfOrders})->at(kFirstOfOrders),
                  OffsetAndMetadata{Offset(5)});
        EXPECT_EQ(cluster_->image()->topics.find("__consumer_offsets"), nullptr);
    });
}

}  // namespace
}  // namespace assize::model::client
