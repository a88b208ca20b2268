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

/// The kinds of facts that the process of a real node emits, for Kafka's protocol only. The
/// simulation adds those about processes and connections.
inline constexpr std::array<std::string_view, 2> kFactsOfProxy = {model::MessageSent::kName,
                                                                  model::MessageReceived::kName};

/// Puts the real nodes of a run behind simulated processes, so that all their bytes pass the
/// simulated network. See relay.h for one connection.
///
/// Departs: a node's own attempt to connect succeeds at once. It then gets a reset in place of a
/// refusal, and after Kafka's default of 10 s in place of a timeout.
class Proxy {
public:
    /// Listens on the real ports by which the nodes reach each other.
    /// Requires: the arguments and this object outlive the fibers: see Simulation::end().
    /// Fails: with the port and the error of the system.
    static sim::Result<std::unique_ptr<Proxy>, std::string> open(RealTimeLoop& loop,
                                                                 const Addresses& addresses);

    /// Makes the process of `fiber` the proxy of a node, until its incarnation ends. Returns at
    /// once. A simulated port refuses connections while that of the node is not open.
    /// Requires: called before the node starts; each node has a host of its name.
    void serve(sim::Fiber& fiber, const std::string& node);

    /// Returns the port on the simulated hosts: for Kafka the real number, which nodes advertise,
    /// and for ZooKeeper that of the model, by which faults know the protocol.
    sim::Port simulated_port(Service service) const;
    /// Returns the last session that ZooKeeper has granted to a broker, or none.
    std::optional<model::zookeeper::ConnectResponse> session_of(const std::string& broker) const;

private:
    /// A real port that only `source` connects to, in place of a service of `target`.
    struct Exit {
        std::string source;
        std::string target;
        Service service;
        serve::ListeningPort port;
        std::unique_ptr<RealTimeLoop::Watch> watch;  // For all incarnations.
    };

    Proxy(RealTimeLoop& loop, const Addresses& addresses) : loop_(loop), addresses_(addresses) {}
    void accept_simulated(sim::Fiber& fiber, const std::string& node, Service service);
    void accept_real(sim::Fiber& fiber, Exit& exit);
    void forward(sim::Fiber& fiber, const Exit& exit, OwnedDescriptor accepted);

    RealTimeLoop& loop_;
    const Addresses& addresses_;
    std::vector<Exit> exits_;
    std::map<std::string, model::zookeeper::ConnectResponse> sessions_;  // By broker.
};

}  // namespace assize::scenarios::real
