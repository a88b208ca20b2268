// The administration of transactions on a cluster.

#include <gtest/gtest.h>

#include <functional>
#include <string>
#include <vector>

#include "model/client/admin/admin.h"
#include "model/client/producer.h"
#include "tests/model/cluster/world.h"

namespace assize::model {
namespace {

using client::Admin;
using client::Producer;

const TopicPartition kPartition{"orders", 0};

struct TransactionsWorld : ClusterWorld {
    using Body = std::function<void(sim::Fiber&, Producer&, Admin&)>;

    TransactionsWorld() : ClusterWorld(ClusterConfig::combined(3)) {
        EXPECT_TRUE(start());
        EXPECT_EQ(create_topic("orders", 1, 3), wire::ErrorCode::kNone);
    }

    static void begin_with_record(sim::Fiber& fiber, Producer& producer) {
        EXPECT_TRUE(producer.begin_transaction(fiber));
        EXPECT_TRUE(
            producer.send_and_wait(fiber, {.topic = "orders", .value = wire::Bytes::copy_of("a")}));
    }

    /// Calls `body` while a producer has an open transaction with one record.
    void during_transaction(const Body& body) {
        const bool ended = outside([&](sim::Fiber& fiber) {
            Producer producer(fiber, cluster().bootstrap(),
                              {.linger = 0_ms, .transactional_id = "payments"});
            Admin admin(fiber, cluster().bootstrap(), {});
            EXPECT_TRUE(producer.init_transactions(fiber));
            begin_with_record(fiber, producer);
            body(fiber, producer, admin);
        });
        EXPECT_TRUE(ended);
    }
};

std::vector<std::string> ids_of(
    const client::AdminResult<std::vector<client::ListedTransaction>>& listed) {
    if (!listed) return {std::string(to_string(listed.error().code))};
    std::vector<std::string> ids;
    for (const auto& each : *listed) ids.push_back(each.transactional_id + " " + each.state);
    return ids;
}

TEST(ClusterTransactions, are_listed_by_state_pattern_producer_and_age) {
    TransactionsWorld world;
    world.during_transaction([](sim::Fiber& fiber, Producer& producer, Admin& admin) {
        const std::vector<std::string> open{"payments Ongoing"};
        const std::vector<std::string> none;
        EXPECT_EQ(ids_of(admin.list_transactions(fiber)), open);
        EXPECT_EQ(ids_of(admin.list_transactions(fiber, {.states = {"Ongoing"}})), open);
        EXPECT_EQ(ids_of(admin.list_transactions(fiber, {.states = {"CompleteCommit"}})), none);
        EXPECT_EQ(ids_of(admin.list_transactions(fiber, {.pattern = "pay.*"})), open);
        EXPECT_EQ(ids_of(admin.list_transactions(fiber, {.pattern = "pay"})), none);
        EXPECT_EQ(ids_of(admin.list_transactions(fiber, {.producer_ids = {4711}})), none);
        EXPECT_EQ(ids_of(admin.list_transactions(fiber, {.open_for_longer_than = 1_s})), none);
        fiber.sleep(2_s);
        EXPECT_EQ(ids_of(admin.list_transactions(fiber, {.open_for_longer_than = 1_s})), open);
        EXPECT_TRUE(producer.commit_transaction(fiber));
    });
}

TEST(ClusterTransactions, are_described_by_their_coordinator) {
    TransactionsWorld world;
    world.during_transaction([](sim::Fiber& fiber, Producer& producer, Admin& admin) {
        const auto open = admin.describe_transactions(fiber, {"payments"});
        ASSERT_TRUE(open);
        ASSERT_EQ(open->size(), 1u);
        EXPECT_EQ(open->front().state, "Ongoing");
        EXPECT_EQ(open->front().timeout, 60_s);
        EXPECT_TRUE(open->front().began_at_ms);
        EXPECT_EQ(open->front().partitions, std::vector{kPartition});

        EXPECT_TRUE(producer.commit_transaction(fiber));
        fiber.sleep(1_s);  // The markers are written.
        const auto committed = admin.describe_transaction(fiber, "payments");
        ASSERT_TRUE(committed);
        EXPECT_EQ(committed->state, "CompleteCommit");
        EXPECT_TRUE(committed->partitions.empty());

        const auto unknown = admin.describe_transaction(fiber, "refunds");
        ASSERT_FALSE(unknown);
        EXPECT_EQ(unknown.error().code, wire::ErrorCode::kTransactionalIdNotFound);
    });
}

/// The one producer that the leader of the partition knows.
client::DescribedProducer producer_of(sim::Fiber& fiber, Admin& admin) {
    const auto producers = admin.describe_producers(fiber, kPartition);
    EXPECT_TRUE(producers && producers->size() == 1);
    return producers && !producers->empty() ? producers->front() : client::DescribedProducer{};
}

TEST(ClusterTransactions, have_producers_that_the_leader_of_a_partition_describes) {
    TransactionsWorld world;
    world.during_transaction([](sim::Fiber& fiber, Producer& producer, Admin& admin) {
        const client::DescribedProducer open = producer_of(fiber, admin);
        EXPECT_EQ(open.last_sequence, 0);
        EXPECT_EQ(open.transaction_started_at, Offset(0));

        EXPECT_TRUE(producer.commit_transaction(fiber));
        fiber.sleep(1_s);
        const client::DescribedProducer committed = producer_of(fiber, admin);
        EXPECT_EQ(committed.producer_id, open.producer_id);
        EXPECT_EQ(committed.producer_epoch, open.producer_epoch + 1);
        EXPECT_EQ(committed.transaction_started_at, std::nullopt);
    });
}

client::HangingTransaction hanging(const client::DescribedProducer& open) {
    return {.partition = kPartition,
            .producer_id = open.producer_id,
            .producer_epoch = static_cast<std::int16_t>(open.producer_epoch),
            .coordinator_epoch = open.coordinator_epoch};
}

TEST(ClusterTransactions, are_aborted_in_one_partition_by_an_operator) {
    TransactionsWorld world;
    world.during_transaction([](sim::Fiber& fiber, Producer& producer, Admin& admin) {
        const client::DescribedProducer open = producer_of(fiber, admin);
        EXPECT_TRUE(admin.abort_transaction(fiber, hanging(open)));
        EXPECT_EQ(producer_of(fiber, admin).transaction_started_at, std::nullopt);
        EXPECT_TRUE(producer.abort_transaction(fiber));
    });
}

TEST(ClusterTransactions, are_not_aborted_in_the_name_of_an_older_producer_or_coordinator) {
    TransactionsWorld world;
    world.during_transaction([](sim::Fiber& fiber, Producer& producer, Admin& admin) {
        const client::DescribedProducer first = producer_of(fiber, admin);
        EXPECT_TRUE(producer.commit_transaction(fiber));
        TransactionsWorld::begin_with_record(fiber, producer);
        const client::DescribedProducer open = producer_of(fiber, admin);
        const auto older_producer = admin.abort_transaction(fiber, hanging(first));
        ASSERT_FALSE(older_producer);
        EXPECT_EQ(older_producer.error().code, wire::ErrorCode::kInvalidProducerEpoch);

        client::HangingTransaction named = hanging(open);
        named.coordinator_epoch = -1;
        const auto older_coordinator = admin.abort_transaction(fiber, named);
        ASSERT_FALSE(older_coordinator);
        EXPECT_EQ(older_coordinator.error().code, wire::ErrorCode::kTransactionCoordinatorFenced);
        EXPECT_EQ(producer_of(fiber, admin).transaction_started_at, Offset(2));
        EXPECT_TRUE(producer.commit_transaction(fiber));
    });
}

TEST(ClusterTransactions, end_when_an_operator_fences_their_producers) {
    TransactionsWorld world;
    world.during_transaction([](sim::Fiber& fiber, Producer& producer, Admin& admin) {
        EXPECT_TRUE(admin.fence_producers(fiber, "payments"));
        const auto committed = producer.commit_transaction(fiber);
        ASSERT_FALSE(committed);
        EXPECT_EQ(committed.error().kind, client::TransactionError::Kind::kFatal);
        const auto fenced = admin.describe_transaction(fiber, "payments");
        ASSERT_TRUE(fenced);
        EXPECT_EQ(fenced->state, "Empty");
    });
}

}  // namespace
}  // namespace assize::model
