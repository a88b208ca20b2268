// The cost of the proxy: round trips to one real Kafka node on three paths, measured in turns.

#include <fmt/format.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <stdexcept>
#include <thread>

#include "model/wire/big_endian.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/produce.h"
#include "model/wire/record_batch_builder.h"
#include "scenarios/kafka/nodes/nodes.h"
#include "scenarios/kafka/proxy/proxy.h"
#include "sim/native/os/private_folder.h"
#include "sim/network/network.h"
#include "tests/bench/reports.h"

namespace assize::bench {

namespace {

namespace real = scenarios::real;
using namespace sim::literals;

constexpr int kTurnsToWarmUp = 100;  // For the compiler of the JVM.
constexpr int kTurnsMeasured = 150;
constexpr int kTripsInTurn = 20;
constexpr char kProxiedNode[] = "broker-1";

/// The nanoseconds of the round trips of one request, on each path.
struct RoundTrips {
    const char* name;
    real::RealSocket::Bytes request;
    std::vector<std::int64_t> direct = {};
    std::vector<std::int64_t> from_client = {};
    std::vector<std::int64_t> from_node = {};
};

template <class Result>
auto or_throw(Result result) {
    if (!result) throw std::runtime_error(result.error());
    return std::move(*result);
}

void require_response(bool has_responded) {
    if (!has_responded) throw std::runtime_error("the node does not answer");
}

model::wire::ProduceRequest produce_of_one_record() {
    model::wire::RecordBatchBuilder batch({});
    batch.append(0, std::nullopt, std::array<std::byte, 100>{});
    return {
        .acks = -1,
        .timeout_ms = 30'000,
        .topic_data = {{.name = "t", .partition_data = {{0, model::wire::Bytes(batch.build())}}}}};
}

template <class Trip>
void time_turn(std::vector<std::int64_t>& times, Trip trip) {
    for (int count = 0; count < kTripsInTurn; ++count) {
        const os::Stopwatch clock;
        trip();
        times.push_back(clock.elapsed_ns());
    }
}

/// Calls as a JVM does: it writes, waits in a selector, and reads. Returns false without an answer.
bool call_from_thread(const os::OwnedDescriptor& socket, std::span<const std::byte> request) {
    if (send(socket.get(), request.data(), request.size(), MSG_NOSIGNAL) != std::ssize(request))
        return false;
    std::array<std::byte, 4096> response;
    pollfd readable{.fd = socket.get(), .events = POLLIN, .revents = 0};
    poll(&readable, 1, 30'000);
    const ssize_t count = recv(socket.get(), response.data(), response.size(), 0);
    return count > 4 && count == 4 + model::wire::load_big_endian<std::int32_t>(response.data());
}

/// Waits until the node takes records.
void create_topic(sim::Fiber& fiber, supervisor::EventLoop& loop, const real::RealAddress& node) {
    namespace wire = model::wire;
    const wire::CreateTopicsRequest create{.topics = {{"t", 1, 1}}};
    for (const auto end = fiber.after(120_s); fiber.now() < end.instant(); fiber.sleep(200_ms)) {
        real::RealSocket socket(loop, node);
        if (!socket.call(fiber, create, 7, end)) continue;
        const auto written = socket.call(fiber, produce_of_one_record(), 9, end);
        if (written && !is_error(first_error(*written))) return;
    }
    require_response(false);
}

/// The fiber is the simulated client. A thread has the other two paths, while the loop goes on.
void measure_paths(sim::Fiber& fiber, const real::Addresses& addresses, sim::Connection& client,
                   RoundTrips& trips) {
    using os::begin_connecting;
    const std::uint16_t port = addresses.port(real::Service::kBroker);
    const auto direct = os::begin_connecting(addresses.own_address(kProxiedNode), port);
    const auto relayed =
        os::begin_connecting(addresses.address_for(kProxiedNode, kProxiedNode), port);
    for (int turn = -kTurnsToWarmUp; turn < kTurnsMeasured; ++turn) {
        if (turn == 0) trips = {trips.name, trips.request};
        time_turn(trips.from_client, [&] {
            require_response(client.send(fiber, trips.request) &&
                             client.receive(fiber, 4096, fiber.after(30_s)));
        });
        bool has_responded = true;
        std::atomic<bool> is_done = false;
        std::jthread caller([&] {
            time_turn(trips.direct, [&] {
                has_responded = has_responded && call_from_thread(direct, trips.request);
            });
            time_turn(trips.from_node, [&] {
                has_responded = has_responded && call_from_thread(relayed, trips.request);
            });
            is_done = true;
        });
        while (!is_done) fiber.sleep(10_ms);
        require_response(has_responded);
    }
}

Figures figures_of(RoundTrips& trips) {
    const auto median_us = [](std::vector<std::int64_t>& times) {
        std::ranges::sort(times);
        return static_cast<double>(times[times.size() / 2]) / 1000;
    };
    const double direct = median_us(trips.direct);
    const double client = median_us(trips.from_client);
    const double node = median_us(trips.from_node);
    return {{"direct_us", direct},
            {"client_us", client},
            {"client_ratio", client / direct},
            {"node_us", node},
            {"node_ratio", node / direct}};
}

double own_cpu_seconds() {
    rusage used{};
    getrusage(RUSAGE_SELF, &used);
    return static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
           static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
}

Figures measure_with(real::Nodes& nodes) {
    namespace wire = model::wire;
    const real::Addresses& addresses = nodes.addresses();
    const sim::LinkProfile link{.latency =
                                    sim::LatencyDistribution::fixed(0_s)};  // As in run_on_kafka().
    sim::Simulation simulation({.link = link});
    supervisor::EventLoop loop(simulation);
    const auto proxy = or_throw(real::Proxy::open(loop, addresses));
    const auto end = [](sim::Simulation* ending) { ending->end(); };
    const std::unique_ptr<sim::Simulation, decltype(end)> ends_first(&simulation);

    // The calls of the node to itself stand for those to another node: they take the same code.
    sim::Host& host = simulation.add_host({.name = kProxiedNode});
    simulation.network().set_link(host.id(), host.id(), link);
    host.start(kProxiedNode, [&](sim::Fiber& fiber) {
        proxy->serve(fiber, kProxiedNode);
        if (const auto started = nodes.node(kProxiedNode).start(); !started)
            throw std::runtime_error(started.error());
        fiber.wait(nullptr, sim::Deadline::never());
    });
    Figures figures;
    const auto measure = [&](sim::Fiber& fiber) {
        const auto broker = real::Service::kBroker;
        create_topic(fiber, loop, {addresses.own_address(kProxiedNode), addresses.port(broker)});
        fiber.sleep(100_ms);
        auto client =
            simulation.network().connect(fiber, {host.id(), proxy->simulated_port(broker)});
        require_response(client.has_value());
        for (RoundTrips trips :
             {RoundTrips{"produce", encode_request({wire::ApiKey::kProduce, 9, 1, "b"},
                                                   produce_of_one_record())},
              RoundTrips{"versions", encode_request({wire::ApiKey::kApiVersions, 0, 1, "b"},
                                                    wire::ApiVersionsRequest())},
              RoundTrips{"metadata", encode_request({wire::ApiKey::kMetadata, 12, 1, "b"},
                                                    wire::MetadataRequest())}}) {
            measure_paths(fiber, addresses, *client, trips);
            figures[trips.name] = figures_of(trips);
        }
        const double before = own_cpu_seconds();
        fiber.sleep(4_s);
        figures["idle_cpu_percent"] = (own_cpu_seconds() - before) / 4 * 100;
    };
    const sim::Process& process = simulation.add_host({.name = "client"}).start("client", measure);
    while (process.alive()) loop.run_until(simulation.now() + 10_ms);  // The step of a run.
    return figures;
}

}  // namespace

std::optional<Figures> measure_proxy() {
    try {
        const auto cluster = model::ClusterConfig::combined(1);
        const auto kafka =
            or_throw(real::find_distribution(real::default_kafka_for(cluster), cluster));
        const auto folder = or_throw(os::make_private_folder());
        return measure_with(*or_throw(real::Nodes::prepare(kafka, cluster, *folder)));
    } catch (const std::runtime_error& error) {
        fmt::print(stderr, "the proxy was not measured: {}\n", error.what());
        return std::nullopt;
    }
}

void print_proxy(const Figures& figures) {
    fmt::print("Round trips to a real Kafka node, medians in microseconds\n");
    fmt::print("{:<10}{:>8}{:>18}{:>7}{:>14}{:>7}\n", "", "direct", "simulated client", "ratio",
               "node to node", "ratio");
    for (const char* name : {"produce", "versions", "metadata"}) {
        const auto of = [&](const char* key) { return figures[name][key].get<double>(); };
        fmt::print("{:<10}{:>8.1f}{:>18.1f}{:>7.2f}{:>14.1f}{:>7.2f}\n", name, of("direct_us"),
                   of("client_us"), of("client_ratio"), of("node_us"), of("node_ratio"));
    }
    fmt::print("\nThe idle proxy takes {:.1f} % of a core\n",
               figures["idle_cpu_percent"].get<double>());
}

}  // namespace assize::bench
