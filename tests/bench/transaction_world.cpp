#include "tests/bench/transaction_world.h"

#include <string>
#include <utility>

#include "model/client/admin/admin.h"
#include "model/client/consumer.h"
#include "model/client/producer.h"
#include "model/config/parse.h"
#include "sim/invariant.h"

namespace assize::bench {

namespace {

using namespace sim::literals;
using namespace model;

constexpr std::int32_t kPartitionsOfTransactions = 3;
constexpr int kRecordsOfTransaction = 10;

std::unique_ptr<Cluster> make_transaction_cluster(sim::Simulation& simulation) {
    ClusterConfig config = ClusterConfig::separate(3, 3);
    config.settings = {{"offsets.topic.num.partitions", "1"},
                       {"transaction.state.log.num.partitions", "1"}};
    auto cluster = Cluster::make(simulation, config);
    INVARIANT(cluster, "the cluster to be measured is a possible one");
    return std::move(*cluster);
}

client::ProducerRecord record_for(const std::string& topic, std::int32_t partition) {
    static const wire::Bytes value = wire::Bytes::copy_of(std::string(100, 'v'));
    return {.topic = topic, .partition = partition, .value = value};
}

config::ProducerConfig transactional(const std::string& id) {
    const auto config = config::parse<config::ProducerConfig>({{"transactional.id", id}});
    INVARIANT(config, "the producers to be measured have a possible configuration");
    return *config;
}

config::ConsumerConfig pipeline_consumer() {
    const auto config =
        config::parse<config::ConsumerConfig>({{"group.id", "pipeline"},
                                               {"enable.auto.commit", "false"},
                                               {"auto.offset.reset", "earliest"},
                                               {"isolation.level", "read_committed"}});
    INVARIANT(config, "the consumer to be measured has a possible configuration");
    return *config;
}

template <class Result>
void expect_success(const Result& result) {
    INVARIANT(result, "nothing fails in a world without faults");
}

}  // namespace

TransactionWorld::TransactionWorld(Client kind)
    : client_(kind), simulation_({.seed = 1}), cluster_(make_transaction_cluster(simulation_)) {
    cluster_->start();
    while (!cluster_->is_up()) simulation_.run_for(100_ms);
    create_topics();
    start_clients();
    simulation_.run_for(10_s);
}

void TransactionWorld::create_topics() {
    simulation_.add_host({.name = "admin"}).start("admin", [this](sim::Fiber& fiber) {
        client::Admin admin(fiber, cluster_->bootstrap(), {});
        using Names = std::vector<const char*>;
        const Names names =
            client_ == Client::kProducer ? Names{"payments"} : Names{"input", "output"};
        for (const char* name : names) {
            expect_success(admin.create_topic(fiber, {.name = name,
                                                      .partitions = kPartitionsOfTransactions,
                                                      .replication_factor = 3,
                                                      .configs = {{"min.insync.replicas", "2"}}}));
        }
        topics_ready_ = true;
    });
    while (!topics_ready_) simulation_.run_for(100_ms);
}

void TransactionWorld::start_clients() {
    const auto start = [this](const char* name, void (TransactionWorld::*work)(sim::Fiber&)) {
        simulation_.add_host({.name = name}).start(name, [this, work](sim::Fiber& fiber) {
            (this->*work)(fiber);
        });
    };
    if (client_ == Client::kProducer) return start("producer-1", &TransactionWorld::commit);
    start("producer-2", &TransactionWorld::fill_input);
    start("pipeline-1", &TransactionWorld::transform);
}

void TransactionWorld::commit(sim::Fiber& fiber) {
    client::Producer producer(fiber, cluster_->bootstrap(), transactional("payments"));
    expect_success(producer.init_transactions(fiber));
    for (;;) {
        Work& work = transactions_;
        work.more.wait_until(fiber, sim::Deadline::never(),
                             [&] { return work.wanted > work.done; });
        expect_success(producer.begin_transaction(fiber));
        for (int i = 0; i < kRecordsOfTransaction; ++i) {
            expect_success(
                producer.send(fiber, record_for("payments", i % kPartitionsOfTransactions)));
        }
        expect_success(producer.commit_transaction(fiber));
        work.done += 1;
    }
}

void TransactionWorld::fill_input(sim::Fiber& fiber) {
    client::Producer producer(fiber, cluster_->bootstrap(), {});
    for (;;) {
        Work& work = inputs_;
        work.more.wait_until(fiber, sim::Deadline::never(),
                             [&] { return work.wanted > work.done; });
        const auto partition = static_cast<std::int32_t>(
            work.done % static_cast<std::uint64_t>(kPartitionsOfTransactions));
        expect_success(producer.send(fiber, record_for("input", partition)));
        work.done += 1;
    }
}

/// Reads committed records, and writes the outputs of each poll in one transaction.
void TransactionWorld::transform(sim::Fiber& fiber) {
    client::Producer producer(fiber, cluster_->bootstrap(), transactional("pipeline"));
    expect_success(producer.init_transactions(fiber));
    client::Consumer consumer(fiber, cluster_->bootstrap(), pipeline_consumer());
    consumer.subscribe({"input"});
    for (;;) {
        const auto polled = consumer.poll(fiber, 100_ms);
        expect_success(polled);
        if (polled->empty()) continue;
        expect_success(producer.begin_transaction(fiber));
        client::Offsets offsets;
        std::uint64_t count = 0;
        for (const client::PartitionRecords& some : *polled) {
            for (const wire::Record& record : some.records) {
                expect_success(producer.send(fiber, {.topic = "output",
                                                     .partition = some.partition.partition,
                                                     .value = record.value}));
            }
            offsets.insert_or_assign(
                some.partition,
                client::OffsetAndMetadata{.offset = next(some.records.back().offset)});
            count += some.records.size();
        }
        expect_success(
            producer.send_offsets_to_transaction(fiber, offsets, consumer.group_metadata()));
        expect_success(producer.commit_transaction(fiber));
        outputs_.done += count;
    }
}

void TransactionWorld::await(Work& work, std::uint64_t count) {
    work.wanted += count;
    work.more.notify_all();
    while (work.done < work.wanted) simulation_.run_for(10_ms);
}

void TransactionWorld::commit_transactions(std::uint64_t count) {
    await(transactions_, count);
}

void TransactionWorld::transform_records(std::uint64_t count) {
    inputs_.wanted += count;
    inputs_.more.notify_all();
    await(outputs_, count);
}

}  // namespace assize::bench
