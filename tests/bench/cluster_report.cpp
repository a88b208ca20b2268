#include <benchmark/benchmark.h>
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/plan/generate/swarm/swarm.h"
#include "tests/bench/cluster_bench.h"
#include "tests/bench/failover_world.h"
#include "tests/bench/group_world.h"
#include "tests/bench/medians.h"
#include "tests/bench/reports.h"
#include "tests/bench/rounds.h"
#include "tests/bench/swarm_pace.h"

namespace assize::bench {

namespace {

constexpr std::array<std::int32_t, 3> kGroupSizes{2, 20, 200};

/// Measures the rebalance in which the last of several members joins its group.
Figures measure_rebalances(const std::string& protocol) {
    Figures rebalances = Figures::array();
    for (const std::int32_t members : kGroupSizes) {
        const RebalanceCost cost = measure_rebalance(members, protocol);
        const auto milliseconds = cost.virtual_time / sim::Duration::milliseconds(1);
        rebalances.push_back({{"members", members},
                              {"virtual_s", static_cast<double>(milliseconds) / 1e3},
                              {"wall_ms", cost.wall_ms}});
    }
    return rebalances;
}

void print_rebalances(const char* protocol, const Figures& rebalances) {
    fmt::print("\nOne more member joins a group, group.protocol={}\n", protocol);
    for (const auto& each : rebalances) {
        fmt::print("{:>12} members {:>10.1f} virtual s {:>10.1f} ms\n",
                   each["members"].get<std::int64_t>(), each["virtual_s"].get<double>(),
                   each["wall_ms"].get<double>());
    }
}

// --- KRaft and ZooKeeper.

constexpr std::size_t kRunsOfMode = 200;
constexpr std::array<std::int32_t, 3> kFailoverPartitions{100, 1'000, 5'000};

/// Runs the first seeds of the default swarm that have each mode. The modes take turns, so that a
/// slowdown of the machine affects both.
void add_runs_per_second(Figures& figures) {
    std::array<std::vector<std::uint64_t>, 2> seeds;  // With KRaft, with ZooKeeper.
    for (std::uint64_t seed = 1; seeds[1].size() < kRunsOfMode; ++seed) {
        auto& of_mode = seeds.at(scenarios::draw_swarm(seed).cluster.has_zookeeper() ? 1 : 0);
        if (of_mode.size() < kRunsOfMode) of_mode.push_back(seed);
    }
    std::array<std::array<double, 3>, 2> paces{};
    for (std::size_t round = 0; round < 3; ++round) {
        for (const std::size_t mode : {0u, 1u}) {
            paces.at(mode).at(round) = pace_of_swarm(seeds.at(mode), 1).runs_per_s;
        }
    }
    for (auto& rounds : paces) std::ranges::sort(rounds);
    figures["runs_per_s"] = paces[0][1];
    figures["zookeeper"]["runs_per_s"] = paces[1][1];
}

Figures measure_failovers(const model::ClusterConfig& config) {
    const auto in_ms = [](sim::Duration time) {
        return static_cast<double>(time / sim::Duration::microseconds(1)) / 1e3;
    };
    Figures failovers = Figures::array();
    for (const std::int32_t partitions : kFailoverPartitions) {
        const Failover times = measure_failover(config, partitions);
        failovers.push_back({{"partitions", partitions},
                             {"elected_ms", in_ms(times.elected)},
                             {"active_ms", in_ms(times.active)},
                             {"led_ms", in_ms(times.led)}});
    }
    return failovers;
}

void print_modes(const Figures& figures) {
    fmt::print("\n{:<50}{:>12}{:>12}{:>8}\n", "In a second", "KRaft", "ZooKeeper", "ratio");
    for (const auto& [what, key] : {std::pair{"Records, one a request", "single_records_per_s"},
                                    std::pair{"Records in batches", "batched_records_per_s"},
                                    std::pair{"Runs of the default swarm", "runs_per_s"}}) {
        const auto kraft = figures[key].get<double>();
        const auto zookeeper = figures["zookeeper"][key].get<double>();
        fmt::print("{:<50}{:>12.1f}{:>12.1f}{:>8.2f}\n", what, kraft, zookeeper, zookeeper / kraft);
    }
}

void print_failovers(const char* mode, const Figures& failovers) {
    fmt::print("\nVirtual ms after a crash of the controller, with {}\n", mode);
    fmt::print("{:>12}{:>14}{:>14}{:>14}\n", "partitions", "elected", "active", "all led");
    for (const auto& each : failovers) {
        fmt::print("{:>12}{:>14.1f}{:>14.1f}{:>14.1f}\n", each["partitions"].get<std::int64_t>(),
                   each["elected_ms"].get<double>(), each["active_ms"].get<double>(),
                   each["led_ms"].get<double>());
    }
}

}  // namespace

std::optional<Figures> measure_cluster() {
    // Memory is measured first, before other benchmarks have used some.
    const double rss_mib = resident_bytes_of_a_minute() / (1 << 20);
    const double events_per_record = events_per_single_record();
    Figures figures;
    add_runs_per_second(figures);  // Its workers are forked while this process is still small.
    begin_rounds({.repetitions = 3, .seconds = "0.5"});
    register_cluster_benchmarks();
    Medians medians;
    benchmark::RunSpecifiedBenchmarks(&medians);
    const auto per_second = [&](const std::string& name) {
        return 1e9 / medians.ns_per_item(name);
    };

    figures["idle_speedup"] = per_second("cluster_idle");
    figures["single_records_per_s"] = per_second("cluster_single");
    figures["batched_records_per_s"] = per_second("cluster_batched");
    figures["transactions_per_s"] = per_second("cluster_transactions");
    figures["eos_records_per_s"] = per_second("cluster_exactly_once");
    figures["events_per_s"] = per_second("cluster_single") * events_per_record;
    figures["rss_mib"] = rss_mib;
    for (const std::int64_t records : kRecordsBefore) {
        const std::string name = fmt::format("cluster_single_after/{}", records);
        figures["single_after"].push_back(
            {{"records_before", records}, {"ns_per_record", medians.ns_per_item(name)}});
    }
    figures["rebalance_members"] = measure_rebalances("classic");
    figures["rebalance_members_kip848"] = measure_rebalances("consumer");
    figures["failover"] = measure_failovers(model::ClusterConfig::combined(3));
    figures["secure"]["single_records_per_s"] = per_second("secure_single");
    figures["secure"]["batched_records_per_s"] = per_second("secure_batched");
    Figures& zookeeper = figures["zookeeper"];
    zookeeper["single_records_per_s"] = per_second("zookeeper_single");
    zookeeper["batched_records_per_s"] = per_second("zookeeper_batched");
    zookeeper["failover"] = measure_failovers(model::ClusterConfig::with_zookeeper(3, 3));
    return figures;
}

void print_cost_of_security(const Figures& figures, const Rates& rates) {
    fmt::print("\n{:<50}{:>12}{:>12}{:>8}\n", "In a second, with SASL_SSL and 1 000 ACLs",
               "without", "with", "ratio");
    for (const auto& [what, key] : rates) {
        const auto plain = figures[key].get<double>();
        const auto secure = figures["secure"][key].get<double>();
        fmt::print("{:<50}{:>12.0f}{:>12.0f}{:>8.2f}\n", what, plain, secure, secure / plain);
    }
}

void print_cluster(const Figures& figures) {
    const auto line = [&](const char* what, const char* key, const char* unit) {
        fmt::print("{:<62}{:>12.0f} {}\n", what, figures[key].get<double>(), unit);
    };
    fmt::print("3 brokers, 3 controllers, 6 partitions on 3 replicas, acks=all, 2 consumers\n\n");
    line("Virtual seconds in a second, when nobody writes", "idle_speedup", "");
    line("Records of 100 bytes, one a request, end to end", "single_records_per_s", "/s");
    line("Records of 100 bytes, in batches of 16 KiB, end to end", "batched_records_per_s", "/s");
    line("Transactions of 10 records over 3 partitions", "transactions_per_s", "/s");
    line("Records that a pipeline transforms exactly once", "eos_records_per_s", "/s");
    line("Events of the kernel, with one record a request", "events_per_s", "/s");
    line("Memory for a minute of single records, beside the disks", "rss_mib", "MiB");
    fmt::print("\nA single record after so many others\n");
    for (const auto& after : figures["single_after"]) {
        fmt::print("{:>12} {:>14.0f} ns\n", after["records_before"].get<std::int64_t>(),
                   after["ns_per_record"].get<double>());
    }
    print_rebalances("classic", figures["rebalance_members"]);
    print_rebalances("consumer", figures["rebalance_members_kip848"]);
    print_cost_of_security(figures, {{"Records, one a request", "single_records_per_s"},
                                     {"Records in batches", "batched_records_per_s"}});
    print_modes(figures);
    print_failovers("KRaft", figures["failover"]);
    print_failovers("ZooKeeper", figures["zookeeper"]["failover"]);
}

}  // namespace assize::bench
