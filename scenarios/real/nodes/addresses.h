#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "scenarios/os/owned_descriptor.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// A kind of listener. The first two carry Kafka's frames.
enum class Service : std::uint8_t {
    kBroker,
    kController,
    kZooKeeperClient,
    kZooKeeperQuorum,
    kZooKeeperElection,
};

struct NodeServices {
    std::string name;  // As in the model: "broker-1", "controller-101", "zookeeper-1".
    std::vector<Service> services;
};

/// The loopback addresses and ports of one run. A service has the same port on all nodes. Nodes
/// know each other only by name, and each resolves names with its own hosts file:
///
///     the JVM of S connects to      address_for(S, T) : port(service)     a socket of the proxy
///     the proxy connects to         own_address(T)    : port(service)     a socket of T's JVM
///
/// This includes S = T for nodes of Kafka. ZooKeeper servers connect only to each other.
/// While this object exists, no other run gets these ports, and no program can listen on them at
/// all interfaces.
class Addresses {
public:
    /// Takes the first free ports below 32768. Fails: if there are none, or more than 254 nodes.
    static sim::Result<Addresses, std::string> reserve(const model::ClusterConfig& cluster);

    /// Returns the nodes of Kafka in the order of the plan, then the ZooKeeper servers.
    const std::vector<NodeServices>& nodes() const { return nodes_; }
    std::uint16_t port(Service service) const;

    /// Requires, for these three: the nodes exist. Addresses are numeric, of IPv4.
    std::string own_address(std::string_view node) const;
    std::string address_for(std::string_view source, std::string_view target) const;
    /// Returns the content of the node's file for -Djdk.net.hosts.file.
    std::string hosts_file(std::string_view node) const;

private:
    Addresses() = default;
    /// Returns the position in nodes(), from 1.
    std::size_t number_of(std::string_view node) const;

    std::vector<NodeServices> nodes_;
    std::vector<std::uint16_t> ports_;     // By Service.
    std::vector<OwnedDescriptor> claims_;  // A bound socket for each port.
};

}  // namespace assize::scenarios::real
