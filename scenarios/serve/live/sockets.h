#pragma once

#include <cstddef>
#include <map>
#include <utility>
#include <vector>

#include "scenarios/os/listening_port.h"
#include "scenarios/serve/gateway.h"
#include "scenarios/serve/live/client_socket.h"

namespace assize::scenarios::serve {

/// The real ports and connections of a session. Turns their traffic into inputs of the gateway,
/// and its outputs into traffic. Limits the number of connections and their memory.
class Sockets {
public:
    /// Takes one port for each listener of the gateway.
    explicit Sockets(std::vector<ListeningPort> ports);

    /// Waits until there is an input, but at most for `timeout` of real time.
    void wait(const Gateway& gateway, sim::Duration timeout);
    /// Returns the inputs since the last call.
    std::vector<Input> take_inputs() { return std::exchange(inputs_, {}); }
    /// Passes the gateway's outputs to the clients. A port listens while its simulated one does.
    void deliver(Gateway& gateway);
    /// Returns true if no client is connected, and all inputs were taken.
    bool is_idle() const { return clients_.empty() && inputs_.empty(); }

private:
    void accept(std::size_t index, const ServedListener& listener);
    void collect(const Gateway& gateway);
    void limit_memory(const Gateway& gateway);
    void drop(SocketId socket, DropReason reason);

    std::vector<ListeningPort> ports_;
    std::size_t clients_max_;
    std::map<SocketId, ClientSocket> clients_;
    SocketId last_id_ = 0;
    std::vector<Input> inputs_;
};

}  // namespace assize::scenarios::serve
