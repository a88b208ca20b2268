#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/serve/gateway/gateway.h"
#include "scenarios/serve/sockets/client_socket.h"
#include "scenarios/serve/sockets/secret_filter.h"
#include "scenarios/serve/sockets/service_relay.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::serve {

/// The security settings of a listener that apply to its real port.
struct PortSecurity {
    TlsContext tls = nullptr;
    /// The value of `sasl.server.max.receive.size`, or std::nullopt if the listener does not use
    /// SASL.
    std::optional<std::size_t> bytes_before_login = std::nullopt;
};

struct SocketSecurity {
    /// One entry for each port. Ports without an entry have no security.
    std::vector<PortSecurity> ports = {};
    Secrets secrets = {};
    std::set<std::string> users = {};
    /// Called when a connection ends before its login. The argument is a sentence with the reason.
    std::function<void(const std::string&)> on_rejected = [](const std::string&) {};
};

/// Runs clients in virtual time until one of the descriptors is ready, but at most for the given
/// time. Returns the time that has passed.
using RunClients = std::function<sim::Duration(std::span<pollfd>, sim::Duration)>;

/// The real ports and connections of a session. Turns incoming traffic into inputs for the gateway,
/// and sends the gateway's outputs to the clients. Limits the number of connections and their
/// memory.
///
/// This class terminates TLS. The gateway sees a connection only after the TLS handshake, and the
/// frames that it sees contain no secrets.
class Sockets {
public:
    /// `ports` has one port for each listener of the gateway. `copy_at` takes the descriptor of a
    /// new connection, and returns the number of the application instance that opened it (see
    /// Input::copy). If `relay` is not null, its sockets are served too, and it must outlive this
    /// object.
    Sockets(std::vector<os::ListeningPort> ports, SocketSecurity security,
            std::function<std::uint8_t(int)> copy_at, ServiceRelay* relay = nullptr);

    /// Waits until there is an input or the descriptor `other` is readable. Waits for at most
    /// `timeout` of real time. If `run_clients` is set, calls it instead of waiting.
    void wait(const Gateway& gateway, int other, sim::Duration timeout,
              const RunClients& run_clients = nullptr);
    /// Returns the inputs since the last call.
    std::vector<Input> take_inputs() { return std::exchange(inputs_, {}); }
    /// Sends the gateway's outputs to the clients. Also opens or closes each real port, so that it
    /// listens only while the matching simulated port listens.
    void deliver(Gateway& gateway);
    /// Closes all connections, and forgets their inputs.
    void close_all() {
        clients_.clear();
        inputs_.clear();
        if (relay_) relay_->close_all();
    }
    Secrets& passwords() { return secrets_.passwords(); }
    /// Returns true if no client is connected, and all inputs were taken.
    bool is_idle() const { return clients_.empty() && inputs_.empty(); }
    std::size_t connections() const { return clients_.size(); }
    /// Returns true if the last wait() found nothing to do, and nothing was delivered since then.
    bool is_quiet() const { return is_quiet_; }

private:
    struct Client {
        ClientSocket socket;
        std::uint8_t port;
        std::optional<SecretFilter> filter;  // ZooKeeper connections have no filter.
        /// The deadline of the TLS handshake. The deadline is cleared once the connection has been
        /// passed to the gateway.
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

    std::vector<os::ListeningPort> ports_;
    SocketSecurity security_;
    std::function<std::uint8_t(int)> copy_at_;
    ServiceRelay* relay_;
    SessionSecrets secrets_;
    std::size_t clients_max_;
    std::map<SocketId, Client> clients_;
    bool is_quiet_ = false;
    SocketId last_id_ = 0;
    std::vector<Input> inputs_;
};

}  // namespace assize::scenarios::serve
