#include "model/replication/transaction_verification.h"

#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/log/partition_log.h"
#include "model/rpc/server.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/record_batch_builder.h"
#include "tests/model/replication/replication_world.h"

// A broker that leads "orders", and a coordinator that answers as the test decides.

namespace assize::model::replication {
namespace {

using wire::ErrorCode;
using Operation = TransactionSupportedOperation;
using Permissions = std::vector<TransactionVerification::Permission>;

constexpr sim::Port kCoordinatorPort(9099);

class VerificationWorld {
public:
    VerificationWorld() : coordinator_(world_.sim.add_host({.name = "coordinator"})) {
        world_.create_orders({1});
        coordinator_.start("coordinator", [this](sim::Fiber& fiber) {
            rpc::Server({.port = kCoordinatorPort,
                         .apis = rpc::ApiVersionTable({{wire::ApiKey::kAddPartitionsToTxn, 0, 5}})},
                        [this](sim::Fiber& task, const rpc::RequestContext& context,
                               wire::Reader& body) { return respond(task, context, body); })
                .serve(fiber);
        });
    }

    std::map<std::string, ErrorCode> errors;  // By transactional id; else the answer is kNone.
    std::vector<std::string> asked;           // "a b verify": the ids of a request, and its kind.
    bool is_known = true;

    /// Runs this in the broker's process.
    void run(std::function<void(sim::Fiber&, TransactionVerification&, sim::TaskGroup&)> body) {
        world_.on(1, [&](sim::Fiber& fiber, ReplicaManager& replicas) {
            const config::BrokerConfig config;
            std::optional<AddPartitionsToTxnManager> coordinators;
            sim::TaskGroup tasks(fiber);
            coordinators.emplace(AddPartitionsToTxnManager::Options{
                .broker = BrokerId(1),
                .find_coordinator = [this](const std::string&) -> std::optional<sim::Address> {
                    if (!is_known) return std::nullopt;
                    return sim::Address{coordinator_.id(), kCoordinatorPort};
                },
                .tasks = tasks});
            TransactionVerification verification(fiber.incarnation(), config, replicas,
                                                 *coordinators);
            body(fiber, verification, tasks);
        });
    }
    log::PartitionLog& log() { return world_.log(1); }

private:
    rpc::HandlerResult respond(sim::Fiber& fiber, const rpc::RequestContext& context,
                               wire::Reader& body) {
        const auto request =
            wire::decode<wire::AddPartitionsToTxnRequest>(body, context.header.api_version);
        fiber.sleep(10_ms);
        wire::AddPartitionsToTxnResponse response;
        std::string ids;
        for (const auto& transaction : request->transactions) {
            ids += transaction.transactional_id + (transaction.verify_only ? " verify " : " add ");
            auto& result = response.results_by_transaction.emplace_back();
            result.transactional_id = transaction.transactional_id;
            for (const auto& topic : transaction.topics) {
                auto& responses = result.topic_results.emplace_back();
                responses.name = topic.name;
                for (const std::int32_t partition : topic.partitions) {
                    responses.results_by_partition.push_back(
                        {.partition_index = partition,
                         .partition_error_code = errors[transaction.transactional_id]});
                }
            }
        }
        asked.push_back(ids);
        return rpc::HandlerResult::with(context, response);
    }

    ReplicationWorld world_{1};
    sim::Host& coordinator_;
};

TransactionalProducer producer(const std::string& id, std::int16_t epoch = 0) {
    return {id, ProducerId(7), ProducerEpoch(epoch)};
}

TransactionVerification::Permission verify(sim::Fiber& fiber, TransactionVerification& verification,
                                           const TransactionalProducer& producer,
                                           Operation operation) {
    return verification
        .verify(fiber, producer, {{.partition = kOrders, .base_sequence = Sequence(0)}}, operation)
        .front();
}

TEST(TransactionVerificationTest, asks_until_the_transaction_is_open_in_the_partition) {
    VerificationWorld world;
    world.run([&](sim::Fiber& fiber, TransactionVerification& verification, sim::TaskGroup&) {
        const auto permission =
            verify(fiber, verification, producer("pay"), Operation::kAddPartition);
        EXPECT_EQ(permission.error, ErrorCode::kNone);
        ASSERT_TRUE(permission.guard);
        wire::RecordBatchBuilder batch(
            {.producer = wire::ProducerStamp{ProducerId(7), ProducerEpoch(0), Sequence(0)},
             .transactional = true});
        batch.append(1000, std::nullopt, std::nullopt);
        ASSERT_TRUE(world.log().append_as_leader(fiber, batch.build(), LeaderEpoch(0),
                                                 log::AppendOrigin::kClient,
                                                 {.guard = permission.guard}));
        const auto next = verify(fiber, verification, producer("pay"), Operation::kAddPartition);
        EXPECT_EQ(next.error, ErrorCode::kNone);
        EXPECT_FALSE(next.guard);
    });
    EXPECT_EQ(world.asked, (std::vector<std::string>{"pay add "}));
}

TEST(TransactionVerificationTest, tells_old_clients_what_they_know) {
    VerificationWorld world;
    world.errors = {{"absent", ErrorCode::kTransactionAbortable},
                    {"fenced", ErrorCode::kProducerFenced}};
    world.run([&](sim::Fiber& fiber, TransactionVerification& verification, sim::TaskGroup&) {
        const auto error = [&](const char* id, Operation operation) {
            return verify(fiber, verification, producer(id), operation).error;
        };
        EXPECT_EQ(error("absent", Operation::kDefaultError), ErrorCode::kInvalidTxnState);
        EXPECT_EQ(error("absent", Operation::kGenericErrorSupported),
                  ErrorCode::kTransactionAbortable);
        EXPECT_EQ(error("fenced", Operation::kAddPartition), ErrorCode::kInvalidProducerEpoch);
        world.is_known = false;
        EXPECT_EQ(error("absent", Operation::kAddPartition), ErrorCode::kCoordinatorNotAvailable);
    });
    EXPECT_EQ(world.asked,
              (std::vector<std::string>{"absent verify ", "absent verify ", "fenced add "}));
}

TEST(TransactionVerificationTest, sends_one_request_at_a_time_with_one_entry_for_each_id) {
    VerificationWorld world;
    std::map<std::string, ErrorCode> responses;
    world.run([&](sim::Fiber& fiber, TransactionVerification& verification, sim::TaskGroup& tasks) {
        const auto begin = [&](const std::string& name, const std::string& id, std::int16_t epoch) {
            tasks.spawn([&, name, id, epoch](sim::Fiber& task) {
                responses[name] =
                    verify(task, verification, producer(id, epoch), Operation::kAddPartition).error;
            });
            fiber.sleep(100_us);
        };
        begin("first", "a", 0);
        begin("second", "b", 0);
        begin("retry", "b", 0);
        begin("successor", "b", 1);
        begin("zombie", "b", 0);
        begin("other", "c", 0);
        fiber.sleep(100_ms);
    });
    EXPECT_EQ(world.asked, (std::vector<std::string>{"a add ", "b add c add "}));
    EXPECT_EQ(responses,
              (std::map<std::string, ErrorCode>{{"first", ErrorCode::kNone},
                                                {"second", ErrorCode::kNetworkException},
                                                {"retry", ErrorCode::kInvalidProducerEpoch},
                                                {"successor", ErrorCode::kNone},
                                                {"zombie", ErrorCode::kInvalidProducerEpoch},
                                                {"other", ErrorCode::kNone}}));
}

}  // namespace
}  // namespace assize::model::replication
