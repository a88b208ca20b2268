#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/os/listening_port.h"
#include "scenarios/tools/serve/gateway/gateway.h"
#include "scenarios/tools/serve/live/client_socket.h"
#include "scenarios/tools/serve/live/secret_filter.h"

namespace assize::scenarios::serve {

/// The part of a listener's security that is real.
struct PortSecurity {
    TlsContext tls = nullptr;
    /// `sasl.server.max.receive.size`; none without SASL.
    std::optional<std::size_t> bytes_before_login = std::nullopt;
};

struct SocketSecurity {
    std::vector<PortSecurity> ports = {};  // Ports beyond these have none.
    Secrets secrets = {};
    std::set<std::string> users = {};
    /// Called with the reason, as a sentence, when a connection ends before its login.
    std::function<void(const std::string&)> on_refused = [](const std::string&) {};
};

/// The real ports and connections of a session. Turns their traffic into inputs of the gateway,
/// and its outputs into traffic. Limits the number of connections and their memory. TLS ends here:
/// a connection opens for the gateway after its handshake, and its frames hold no secrets.
class Sockets {
public:
    /// Takes one port for each listener of the gateway.
    /// `copy_at` returns Input::copy for the descriptor of a new connection.
    Sockets(std::vector<ListeningPort> ports, SocketSecurity security,
            std::function<std::uint8_t(int)> copy_at);

    /// Waits until there is an input or the descriptor `other` is readable, but at most for
    /// `timeout` of real time.
    void wait(const Gateway& gateway, int other, sim::Duration timeout);
    /// Returns the inputs since the last call.
    std::vector<Input> take_inputs() { return std::exchange(inputs_, {}); }
    /// Passes the gateway's outputs to the clients. A port listens while its simulated one does.
    void deliver(Gateway& gateway);
    /// Closes all connections, and forgets their inputs.
    void close_all() {
        clients_.clear();
        inputs_.clear();
    }
    Secrets& passwords() { return secrets_.passwords(); }
    /// Returns true if no client is connected, and all inputs were taken.
    bool is_idle() const { return clients_.empty() && inputs_.empty(); }
    std::size_t connections() const { return clients_.size(); }

private:
    struct Client {
        ClientSocket socket;
        std::uint8_t port;
        std::optional<SecretFilter> filter;  // None for ZooKeeper.
        /// The deadline of its TLS handshake; none once the gateway knows the connection.
        std::optional<sim::Instant> opens_by;
        std::uint8_t copy;

        bool needs_login() const { return filter && filter->needs_login(); }
        bool waits() const { return filter && filter->waits(); }
    };

    void accept(std::uint8_t port, const Gateway& gateway);
    void collect(const Gateway& gateway);
    void collect_frames(SocketId id, Client& client, const Gateway& gateway);
    void limit_memory(const Gateway& gateway);
    void drop(SocketId socket, DropReason reason, const std::string& detail = "");

    std::vector<ListeningPort> ports_;
    SocketSecurity security_;
    std::function<std::uint8_t(int)> copy_at_;
    SessionSecrets secrets_;
    std::size_t clients_max_;
    std::map<SocketId, Client> clients_;
    SocketId last_id_ = 0;
    std::vector<Input> inputs_;
};

}  // namespace assize::scenarios::serve
