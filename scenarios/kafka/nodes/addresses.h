#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/native/os/private_folder.h"
#include "sim/result.h"

namespace assize::scenarios::real {

/// A kind of listener. kBroker and kController use Kafka's protocol.
enum class Service : std::uint8_t {
    kBroker,
    kController,
    kZooKeeperClient,
    kZooKeeperQuorum,
    kZooKeeperElection,
    kServed,  // A broker's listener for the clients of `assize serve`. It needs virtual time.
};

/// The simulated port of the listener that `assize serve` adds to each broker.
inline constexpr std::uint16_t kServedPort = 9099;
/// Returns what that listener advertises, such as "SERVED://127.0.0.1:9092", if the node has it.
std::optional<std::string> served_listener_of(const model::NodeConfig& node);

struct NodeServices {
    /// The same name as in the model, such as "broker-1", "controller-101" or "zookeeper-1".
    std::string name;
    std::vector<Service> services;
};

/// The loopback addresses and ports of one run. A service has the same port on all nodes. Nodes
/// know each other only by name, and each node resolves names with its own hosts file. A connection
/// from node S to node T passes through the proxy as follows:
///
///     the JVM of S connects to      address_for(S, T) : port(service)     a socket of the proxy
///     the proxy connects to         own_address(T)    : port(service)     a socket of T's JVM
///
/// A Kafka node also connects to itself in this way. ZooKeeper servers connect only to each other.
/// While this object exists, no other run gets these ports, and no program can listen on them with
/// the wildcard address.
class Addresses {
public:
    /// Reserves the first free ports below 32768.
    /// Fails: No ports are free, or the cluster has more than 254 nodes.
    static sim::Result<Addresses, std::string> reserve(const model::ClusterConfig& cluster);
    /// Returns the addresses of supervised nodes. They use Kafka's usual ports, because their
    /// sockets are files in a folder of this run (see supervisor::SupervisorOptions::sockets).
    /// Fails: The folder cannot be created, or the cluster has more than 254 nodes.
    static sim::Result<Addresses, std::string> in_folder(const model::ClusterConfig& cluster);

    /// Returns that folder, or null if the nodes use the machine's TCP sockets.
    const os::PrivateFolder& folder() const { return folder_; }
    /// Converts an address that the nodes use to the one that this process uses for the same
    /// socket.
    std::string from_outside(const std::string& ip) const {
        return folder_ ? std::string(*folder_ / ip) : ip;
    }

    /// Returns the Kafka nodes in the order of the plan, followed by the ZooKeeper servers.
    const std::vector<NodeServices>& nodes() const { return nodes_; }
    std::uint16_t port(Service service) const;

    /// These two functions return numeric IPv4 addresses.
    /// Requires: The named nodes exist.
    std::string own_address(std::string_view node) const;
    std::string address_for(std::string_view source, std::string_view target) const;
    /// Returns the content of the node's file for -Djdk.net.hosts.file.
    /// Requires: The node exists.
    std::string hosts_file(std::string_view node) const;

private:
    Addresses() = default;
    static sim::Result<Addresses, std::string> without_ports(const model::ClusterConfig& cluster);
    /// Returns the node's position in nodes(), counted from 1.
    std::size_t number_of(std::string_view node) const;

    std::vector<NodeServices> nodes_;
    std::vector<std::uint16_t> ports_;  // Indexed by Service.
    os::PrivateFolder folder_;
    std::vector<os::OwnedDescriptor> claims_;  // A bound socket for each port.
};

}  // namespace assize::scenarios::real
