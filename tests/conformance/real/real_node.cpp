#include "tests/conformance/real/real_node.h"

#include <fmt/format.h>

#include <cstdio>
#include <fstream>
#include <utility>

#include "tests/conformance/player.h"

namespace assize::conformance {

namespace {

constexpr const char* kOnlyNode = "broker-1";
constexpr std::int64_t kListensWithinMs = 300'000;

bool responds_as_broker(SocketCluster& cluster) {
    Bindings bindings;
    const auto reported = Player(cluster, {}, bindings).take({0, {{"ask", "Metadata"}, {"v", 0}}});
    cluster.close("c1");
    return reported && find_at(*reported, "/brokers/0");
}

}  // namespace

sim::Result<RealNode, std::string> start_real_node(const std::string& on,
                                                   const WantedCluster& wanted,
                                                   const std::filesystem::path& folder) {
    namespace real = scenarios::real;
    using namespace sim::literals;
    if (std::uint16_t port = 0; std::sscanf(on.c_str(), "port:%hu", &port) == 1) {
        return RealNode{{"127.0.0.1", port}, nullptr};
    }
    const auto choice = real::parse_kafka_choice(on);
    if (!choice) return sim::Failure(choice.error());
    model::ClusterConfig config = model::ClusterConfig::combined(1);
    config.settings = usual_settings(1);
    for (const auto& [key, value] : wanted.settings) config.settings[key] = value;
    config.features = usual_features();
    const auto tell = [](const std::string& sentence) { fmt::print(stderr, "{}\n", sentence); };
    const auto distribution = real::find_distribution(*choice, config, tell);
    if (!distribution) return sim::Failure(distribution.error());
    auto nodes = real::Nodes::prepare(*distribution, config, folder, tell);
    if (!nodes) return sim::Failure(nodes.error());

    const real::Addresses& addresses = (*nodes)->addresses();
    const NodeAddress address{addresses.own_address(kOnlyNode),
                              addresses.port(real::Service::kBroker)};
    // There is no proxy, so the node must reach itself directly.
    std::ofstream(folder / fmt::format("{}.hosts", kOnlyNode))
        << address.ip << " " << kOnlyNode << "\n"
        << addresses.hosts_file(kOnlyNode);
    real::NodeProcess& process = (*nodes)->node(kOnlyNode);
    if (const auto started = process.start(); !started) return sim::Failure(started.error());
    SocketCluster cluster(address);
    for (const std::int64_t limit_ms = cluster.now_ms() + kListensWithinMs;
         process.is_running() && cluster.now_ms() < limit_ms; cluster.pass(200_ms)) {
        if (responds_as_broker(cluster)) return RealNode{address, std::move(*nodes)};
    }
    return sim::Failure("the node did not start:\n" + process.end_of_log());
}

}  // namespace assize::conformance
