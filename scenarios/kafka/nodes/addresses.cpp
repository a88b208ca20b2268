#include "scenarios/kafka/nodes/addresses.h"

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "model/rpc/resolve.h"
#include "model/zookeeper/protocol.h"
#include "model/zookeeper/zab/options.h"
#include "sim/containers.h"
#include "sim/invariant.h"

namespace assize::scenarios::real {

namespace {

constexpr std::size_t kServices = static_cast<std::size_t>(Service::kZooKeeperElection) + 1;
constexpr std::size_t kMaxNodes = 254;  // A node's number must fit into one byte of an IP address.
constexpr std::uint16_t kFirstPortOfNodes = 21'000;
constexpr std::uint16_t kFirstEphemeralPort = 32'768;

}  // namespace

std::optional<std::string> served_listener_of(const model::NodeConfig& node) {
    const std::string all = sim::value_or(node.settings, "advertised.listeners", std::string());
    const std::size_t at = all.rfind("SERVED://");
    return at == all.npos ? std::nullopt : std::optional(all.substr(at));
}

sim::Result<Addresses, std::string> Addresses::without_ports(const model::ClusterConfig& cluster) {
    Addresses made;
    for (const model::NodeConfig& node : cluster.nodes) {
        made.nodes_.push_back({node.name(), {}});
        if (node.is_broker()) made.nodes_.back().services.push_back(Service::kBroker);
        if (node.is_controller()) made.nodes_.back().services.push_back(Service::kController);
        if (served_listener_of(node)) made.nodes_.back().services.push_back(Service::kServed);
    }
    for (std::int32_t server = 1; server <= cluster.zookeepers; ++server) {
        made.nodes_.push_back(
            {model::zookeeper_name(server),
             {Service::kZooKeeperClient, Service::kZooKeeperQuorum, Service::kZooKeeperElection}});
    }
    if (made.nodes_.size() > kMaxNodes) {
        return sim::Failure(fmt::format("a real cluster can have at most {} nodes", kMaxNodes));
    }
    return made;
}

sim::Result<Addresses, std::string> Addresses::in_folder(const model::ClusterConfig& cluster) {
    Addresses made = TRY(without_ports(cluster));
    made.ports_ = {model::rpc::kBrokerPort.value(),
                   model::rpc::kControllerPort.value(),
                   model::zookeeper::kClientPort.value(),
                   model::zookeeper::zab::kQuorumPort.value(),
                   model::zookeeper::zab::kElectionPort.value(),
                   kServedPort};
    made.folder_ = TRY(os::make_private_folder());
    return made;
}

sim::Result<Addresses, std::string> Addresses::reserve(const model::ClusterConfig& cluster) {
    Addresses made = TRY(without_ports(cluster));
    // Reserve each port by binding it on a fixed address. Concurrent runs use the same address, so
    // the kernel gives each port to only one run.
    sockaddr_in claimed{};
    claimed.sin_family = AF_INET;
    claimed.sin_addr.s_addr = inet_addr("127.1.0.0");
    for (std::uint16_t port = kFirstPortOfNodes; port < kFirstEphemeralPort; ++port) {
        os::OwnedDescriptor claim(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
        claimed.sin_port = htons(port);
        if (bind(claim.get(), reinterpret_cast<sockaddr*>(&claimed), sizeof claimed) != 0) continue;
        made.ports_.push_back(port);
        made.claims_.push_back(std::move(claim));
        if (made.ports_.size() == kServices) return made;
    }
    return sim::Failure(fmt::format("cannot reserve ports on 127.1.0.0: {}", std::strerror(errno)));
}

std::uint16_t Addresses::port(Service service) const {
    return ports_[static_cast<std::size_t>(service)];
}

std::string Addresses::own_address(std::string_view node) const {
    return fmt::format("127.2.0.{}", number_of(node));
}

std::string Addresses::address_for(std::string_view source, std::string_view target) const {
    return fmt::format("127.1.{}.{}", number_of(source), number_of(target));
}

std::string Addresses::hosts_file(std::string_view node) const {
    // The hosts file must include this machine's name, because Log4j and ZooKeeper look it up.
    std::array<char, 256> machine{};
    if (!folder_) gethostname(machine.data(), machine.size() - 1);
    std::string text;
    for (const NodeServices& target : nodes_) {
        // Names normally resolve to addresses of the proxy. But a ZooKeeper server uses its own
        // name to choose the address on which it listens. So that name must resolve to the server's
        // own address.
        const bool binds_name =
            target.name == node && target.services.front() == Service::kZooKeeperClient;
        text +=
            fmt::format("{} {}\n", binds_name ? own_address(node) : address_for(node, target.name),
                        target.name);
    }
    return text + fmt::format("127.0.0.1 localhost {}\n", machine.data());
}

std::size_t Addresses::number_of(std::string_view node) const {
    const auto found = std::ranges::find(nodes_, node, &NodeServices::name);
    INVARIANT(found != nodes_.end(), "there is a node of that name");
    return static_cast<std::size_t>(found - nodes_.begin()) + 1;
}

}  // namespace assize::scenarios::real
