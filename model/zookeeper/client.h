#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "model/zookeeper/protocol.h"
#include "sim/enum_names.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/time.h"

namespace assize::model::zookeeper {

enum class SessionState : std::uint8_t {
    kConnecting,  // Before the first connection, and between two. The session may still exist.
    kConnected,
    kExpired,  // A server said so. Its watches are gone.
    kClosed,
};
ENUM_NAMES(SessionState);

struct ClientConfig {
    std::vector<sim::Address> servers;
    /// Servers limit it to the range from 2 to 20 ticks.
    sim::Duration session_timeout = sim::Duration::seconds(18);
};

/// Callbacks of a client; each may be empty. A fiber of the client calls them in the order of the
/// connection, so an event precedes any reply that shows its change. They cannot wait.
struct Watcher {
    std::function<void(const WatchEvent&)> on_event = {};
    std::function<void(SessionState)> on_state = {};
};

/// A client with one session at a time, for any number of fibers of one process. It pings while
/// idle, connects to another server when its server is silent for two thirds of the timeout, and
/// sets its watches there again. It learns only from a server that its session has expired.
/// Source: ZooKeeper 3.8, ClientCnxn and StaticHostProvider.
class ZooKeeperClient {
public:
    /// Starts to connect. Requires: at least one server; the fiber `owner` destroys the client.
    ZooKeeperClient(sim::Fiber& owner, ClientConfig config, Watcher watcher = {});
    /// Closes the connection, but not the session.
    ~ZooKeeperClient();

    SessionState state() const;
    /// Returns the id of the current session, or 0 before a server has opened it.
    std::int64_t session_id() const;
    /// Waits while the state is kConnecting. Returns true if it is kConnected then.
    bool wait_until_connected(sim::Fiber& fiber, sim::Deadline deadline = sim::Deadline::never());

    /// Sends requests without waiting between them, and returns one reply for each, in order.
    /// Fails, in Reply::error: kConnectionLoss if the connection, or the attempt to connect, ends
    /// first; kSessionExpired in the states kExpired and kClosed. Nothing is sent twice.
    std::vector<Reply> call(sim::Fiber& fiber, std::vector<Request> requests);
    Reply call(sim::Fiber& fiber, Request request);

    /// Starts to open a new session, without watches: the state becomes kConnecting.
    /// Requires: the state is kExpired. May be called from Watcher::on_state.
    void renew_session();
    /// Asks the ensemble to close the session, which deletes its ephemeral znodes, and waits for
    /// the answer or the loss of the connection. The state is kClosed afterwards.
    void close(sim::Fiber& fiber);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace assize::model::zookeeper
