#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/facts/rpc.h"
#include "model/zookeeper/jute.h"
#include "scenarios/os/listening_port.h"
#include "scenarios/real/nodes/addresses.h"
#include "scenarios/real/proxy/real_socket.h"
#include "sim/network/address.h"

namespace assize::scenarios::real {

/// The kinds of events that the proxy emits for a real node. It emits them only for Kafka's
/// protocol. The simulation adds the events about processes and connections.
inline constexpr std::array<std::string_view, 2> kFactsOfProxy = {model::MessageSent::kName,
                                                                  model::MessageReceived::kName};

/// Puts each real node behind a simulated process, so that all traffic of the nodes passes through
/// the simulated network. relay.h describes how one connection is handled.
///
/// Departs: When a node opens a connection, the attempt succeeds immediately. This is because the
/// node really connects to the proxy. If the simulated network then refuses the connection, the
/// node gets a reset. If the simulated attempt gets no response, the node gets a reset after 10 s,
/// which is Kafka's default timeout.
class Proxy {
public:
    /// Listens on the real ports through which the nodes reach each other.
    /// Requires: The arguments and this object must outlive the fibers (see Simulation::end()).
    /// Fails: A port cannot be opened. The message contains the port and the system's error.
    static sim::Result<std::unique_ptr<Proxy>, std::string> open(EventLoop& loop,
                                                                 const Addresses& addresses);

    /// Makes the simulated process that owns `fiber` act as the proxy of `node`, until that process
    /// ends. Returns immediately. A simulated port refuses connections while the node's real port
    /// is closed.
    /// Requires: The node has not started yet, and each node has a host with the node's name.
    void serve(sim::Fiber& fiber, const std::string& node);

    /// Returns the port of a service on the simulated hosts. For Kafka this is the real port, which
    /// the nodes advertise. For ZooKeeper it is the model's port, because faults recognize the
    /// protocol by that port.
    sim::Port simulated_port(Service service) const;
    /// Returns the last session that ZooKeeper has granted to a broker, or std::nullopt if there is
    /// none.
    std::optional<model::zookeeper::ConnectResponse> session_of(const std::string& broker) const;

private:
    /// A real port of the proxy that represents one service of `target`. Only `source` connects to
    /// it.
    struct Exit {
        std::string source;
        std::string target;
        Service service;
        serve::ListeningPort port;
        std::unique_ptr<EventLoop::Watch> watch;  // Kept across restarts of the node.
    };

    Proxy(EventLoop& loop, const Addresses& addresses) : loop_(loop), addresses_(addresses) {}
    void accept_simulated(sim::Fiber& fiber, const std::string& node, Service service);
    void accept_real(sim::Fiber& fiber, Exit& exit);
    void forward(sim::Fiber& fiber, const Exit& exit, OwnedDescriptor accepted);

    EventLoop& loop_;
    const Addresses& addresses_;
    std::vector<Exit> exits_;
    std::map<std::string, model::zookeeper::ConnectResponse> sessions_;  // By broker.
};

}  // namespace assize::scenarios::real
