#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/events/rpc.h"
#include "model/zookeeper/jute.h"
#include "scenarios/kafka/nodes/addresses.h"
#include "scenarios/kafka/proxy/exit.h"
#include "sim/network/address.h"

namespace assize::scenarios::real {

/// The kinds of events that the proxy emits for a real node. It emits them only for Kafka's
/// protocol. The simulation adds the events about processes and connections.
inline constexpr std::array<std::string_view, 2> kProxyEvents = {model::MessageSent::kName,
                                                                 model::MessageReceived::kName};

/// Puts each real node behind a simulated process, so that all traffic of the nodes passes through
/// the simulated network. relay.h describes how one connection is handled.
class Proxy {
public:
    /// Listens on the real ports through which the nodes reach each other. `version` is the release
    /// of the nodes (see old_versions.h).
    /// Requires: The arguments and this object must outlive the fibers (see Simulation::end()).
    /// Fails: A port cannot be opened. The message contains the port and the system's error.
    static sim::Result<std::unique_ptr<Proxy>, std::string> open(
        supervisor::EventLoop& loop, const Addresses& addresses,
        const std::string& version = "4.4.0");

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
    /// Until this is called, the proxy delays the responses that say that there is no leader.
    void on_first_controller() { has_had_controller_ = true; }

private:
    Proxy(supervisor::EventLoop& loop, const Addresses& addresses)
        : loop_(loop), addresses_(addresses) {}
    void accept_simulated(sim::Fiber& fiber, const std::string& node, Service service);
    sim::Duration delay_of(const model::rpc::Message& response) const;

    supervisor::EventLoop& loop_;
    const Addresses& addresses_;
    std::string version_;
    bool has_had_controller_ = false;
    /// The ports to which each node connects. They are kept across restarts of the node.
    std::map<std::string, std::vector<std::pair<Service, std::shared_ptr<Exit>>>> exits_;
    std::map<std::string, model::zookeeper::ConnectResponse> sessions_;  // By broker.
};

}  // namespace assize::scenarios::real
