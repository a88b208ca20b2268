#include "tests/bench/cluster_bench.h"

#include <benchmark/benchmark.h>

#include "sim/native/os/machine_state.h"
#include "tests/bench/cluster_world.h"
#include "tests/bench/transaction_world.h"

namespace assize::bench {

namespace {

using namespace sim::literals;

constexpr std::uint64_t kSingleRecords = 5'000;       // A round.
constexpr std::int64_t kBatchedRecords = 200'000;     // A round.
constexpr std::int64_t kTransactions = 1'000;         // A round.
constexpr std::int64_t kTransformedRecords = 50'000;  // A round.

/// One item is a second of virtual time.
void cluster_idle(benchmark::State& state) {
    ClusterWorld world(Writing::kOneByOne);
    for (auto _ : state) world.run_idle(100_s);
    state.SetItemsProcessed(state.iterations() * 100);
}

void write_and_read(benchmark::State& state, ClusterWorld& world, std::int64_t records) {
    for (auto _ : state) world.write_and_read(static_cast<std::uint64_t>(records));
    state.SetItemsProcessed(state.iterations() * records);
}

void cluster_single(benchmark::State& state, Mode mode) {
    ClusterWorld world(Writing::kOneByOne, mode);
    write_and_read(state, world, kSingleRecords);
}

void cluster_batched(benchmark::State& state, Mode mode) {
    ClusterWorld world(Writing::kBatched, mode);
    write_and_read(state, world, kBatchedRecords);
}

/// Records written one by one after a given number of others. The topic is filled in batches.
void cluster_single_after(benchmark::State& state) {
    ClusterWorld filled(Writing::kBatched);
    filled.write_and_read(static_cast<std::uint64_t>(state.range(0)));
    filled.write_from_now_on(Writing::kOneByOne);
    write_and_read(state, filled, kSingleRecords);
}

/// One item is a transaction.
void cluster_transactions(benchmark::State& state) {
    TransactionWorld world(TransactionWorld::Client::kProducer);
    for (auto _ : state) world.commit_transactions(kTransactions);
    state.SetItemsProcessed(state.iterations() * kTransactions);
}

/// One item is a record that a pipeline read, transformed and wrote exactly once.
void cluster_exactly_once(benchmark::State& state) {
    TransactionWorld world(TransactionWorld::Client::kPipeline);
    for (auto _ : state) world.transform_records(kTransformedRecords);
    state.SetItemsProcessed(state.iterations() * kTransformedRecords);
}

}  // namespace

void register_cluster_benchmarks() {
    benchmark::RegisterBenchmark("cluster_idle", cluster_idle);
    benchmark::RegisterBenchmark("cluster_single", cluster_single, Mode::kKraft);
    benchmark::RegisterBenchmark("cluster_batched", cluster_batched, Mode::kKraft);
    benchmark::RegisterBenchmark("zookeeper_single", cluster_single, Mode::kZooKeeper);
    benchmark::RegisterBenchmark("zookeeper_batched", cluster_batched, Mode::kZooKeeper);
    benchmark::RegisterBenchmark("secure_single", cluster_single, Mode::kSecure);
    benchmark::RegisterBenchmark("secure_batched", cluster_batched, Mode::kSecure);
    benchmark::RegisterBenchmark("cluster_transactions", cluster_transactions);
    benchmark::RegisterBenchmark("cluster_exactly_once", cluster_exactly_once);
    for (const std::int64_t records : kRecordsBefore) {
        benchmark::RegisterBenchmark("cluster_single_after", cluster_single_after)->Arg(records);
    }
}

double resident_bytes_of_a_minute() {
    ClusterWorld world(Writing::kOneByOne);
    const double before = static_cast<double>(os::resident_memory_bytes()) -
                          static_cast<double>(world.memory_of_disks());
    world.write_and_read_for(60_s);
    return static_cast<double>(os::resident_memory_bytes()) -
           static_cast<double>(world.memory_of_disks()) - before;
}

double events_per_single_record() {
    ClusterWorld world(Writing::kOneByOne);
    const std::uint64_t before = world.events();
    world.write_and_read(kSingleRecords);
    return static_cast<double>(world.events() - before) / static_cast<double>(kSingleRecords);
}

}  // namespace assize::bench
