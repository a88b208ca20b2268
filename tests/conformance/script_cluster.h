#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/zookeeper/protocol.h"
#include "sim/result.h"
#include "sim/time.h"

namespace assize::conformance {

/// The reason why no frame was received.
enum class NoFrame : std::uint8_t {
    kNone,    // No frame arrived in time.
    kClosed,  // The other side ended the connection.
};

/// A cluster to which scripts are played, and the connections to it.
///
/// Connections have names: "c1" leads to node 1, "c1@2" to node 2, "c1@2:controller" to its
/// controller. They are opened at the first use.
class ScriptCluster {
public:
    virtual ~ScriptCluster() = default;

    virtual void pass(sim::Duration duration) = 0;
    /// Returns the wall-clock time of the cluster in milliseconds since 1970.
    virtual std::int64_t now_ms() const = 0;

    /// Executes "kill 2", "term 2", "stop 2", "cont 2" or "up 2"; "zk" is the ZooKeeper server.
    /// Returns false if there is no such node.
    virtual bool command_node(std::string_view command) = 0;

    /// Sends a request to ZooKeeper in a session of its own. Returns none without a connection.
    /// Requires: the cluster has ZooKeeper.
    virtual std::optional<model::zookeeper::Reply> ask_zookeeper(
        const model::zookeeper::Request& request) = 0;

    /// Returns true if the name leads to a node of the cluster.
    virtual bool is_connection(std::string_view name) const = 0;
    /// Sends bytes without a change. Does nothing if the other side closed the connection.
    virtual void send(const std::string& connection, std::vector<std::byte> bytes) = 0;
    /// Receives the next frame, without its size prefix.
    virtual sim::Result<std::vector<std::byte>, NoFrame> receive(const std::string& connection,
                                                                 sim::Duration patience) = 0;
    /// Closes the connection. The next use of the name opens a new one.
    virtual void close(const std::string& connection) = 0;
};

}  // namespace assize::conformance
