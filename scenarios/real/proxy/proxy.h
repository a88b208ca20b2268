#pragma once

#include <array>
#include <string_view>
#include <vector>

#include "model/facts/rpc.h"
#include "scenarios/os/listening_port.h"
#include "scenarios/real/proxy/real_socket.h"
#include "sim/network/address.h"

namespace assize::scenarios::real {

/// The kinds of facts that the process of a real node emits, for Kafka's protocol only. The
/// simulation adds those about processes and connections.
inline constexpr std::array<std::string_view, 2> kFactsOfProxy = {model::MessageSent::kName,
                                                                  model::MessageReceived::kName};

/// The links of one real node. The simulated port tells the protocol, as it does for faults: the
/// model's three ports of ZooKeeper, or else Kafka's. It need not have the number of the real one.
struct ProxyRoutes {
    /// A simulated port of the node's host, and the address on which the node serves it.
    struct Inbound {
        sim::Port port;
        RealAddress node;
    };
    /// A real port that only this node connects to, and the simulated address that it stands for.
    struct Outbound {
        serve::ListeningPort* port;
        sim::Address to;
    };

    std::vector<Inbound> inbound = {};
    std::vector<Outbound> outbound = {};
};

/// Makes the process of `fiber` the proxy of a real node, until its incarnation ends. Returns at
/// once: fibers relay between simulated connections and real sockets, in both directions.
///
/// A frame of Kafka or of a client of ZooKeeper becomes one simulated frame. The links between
/// ZooKeeper's servers are relayed as bytes. No byte is changed, and a wrong size is left to its
/// receiver. Each direction holds one frame, and reads no more until that is taken. The end of a
/// stream and a reset are passed on. A simulated port refuses while that of the node is not open.
///
/// Departs: a node's own attempt to connect succeeds at once. It then gets a reset in place of a
/// refusal, and silence in place of a timeout.
/// Requires: called before the node starts; `loop` and the real ports outlive the incarnation.
void start_proxy(sim::Fiber& fiber, RealTimeLoop& loop, const ProxyRoutes& routes);

}  // namespace assize::scenarios::real
