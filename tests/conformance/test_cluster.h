#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/zookeeper/protocol.h"
#include "sim/network/connection.h"
#include "sim/result.h"
#include "sim/simulation.h"
#include "tests/conformance/script.h"

namespace assize::conformance {

/// The reason why no frame was received.
enum class NoFrame : std::uint8_t {
    kNone,    // No frame arrived in time.
    kClosed,  // The other side ended the connection.
};

/// The simulated cluster of a script, and the connections to it. Functions that take virtual time
/// run the simulation until they are done.
///
/// Connections have names: "c1" leads to node 1, "c1@2" to node 2, "c1@2:controller" to its
/// controller. They are opened at the first use.
class TestCluster {
public:
    /// Builds and starts the cluster. Fails: if it cannot be built or does not start, with a
    /// message.
    static sim::Result<std::unique_ptr<TestCluster>, std::string> make(const WantedCluster& wanted);

    /// Returns a message for each setting or feature that the simulated cluster lacks.
    const std::vector<std::string>& notes() const { return notes_; }

    const model::Cluster& nodes() const { return *cluster_; }
    sim::Trace& trace() { return simulation_.trace(); }

    void pass(sim::Duration duration) { simulation_.run_for(duration); }
    sim::Instant now() const { return simulation_.now(); }
    /// Returns the wall-clock time of the hosts in milliseconds since 1970.
    std::int64_t now_ms() const;

    /// Executes "kill 2", "term 2", "stop 2", "cont 2" or "up 2"; "zk" is the ZooKeeper server.
    /// Returns false if there is no such node.
    bool command_node(std::string_view command);

    /// Sends a request to ZooKeeper in a session of its own. Returns none without a connection.
    /// Requires: the cluster has ZooKeeper.
    std::optional<model::zookeeper::Reply> ask_zookeeper(const model::zookeeper::Request& request);

    /// Returns true if the name leads to a node of the cluster.
    bool is_connection(std::string_view name) const;
    /// Sends bytes without a change. Does nothing if the other side closed the connection.
    void send(const std::string& connection, std::vector<std::byte> bytes);
    /// Receives the next frame, without its size prefix.
    sim::Result<std::vector<std::byte>, NoFrame> receive(const std::string& connection,
                                                         sim::Duration patience);
    /// Closes the connection. The next use of the name opens a new one.
    void close(const std::string& connection) { connections_.erase(connection); }

private:
    explicit TestCluster(const WantedCluster& wanted);

    /// Starts all nodes, and returns false if the cluster does not come up.
    bool start();
    /// Runs the simulation until `is_done`, for a limited time. Returns false past that.
    bool pass_until(const std::function<bool()>& is_done);
    /// Runs a fiber on the client's host until it ends.
    void run(const sim::FiberBody& body);
    sim::Address address_of(std::string_view connection) const;

    sim::Simulation simulation_;
    std::unique_ptr<model::Cluster> cluster_;
    std::size_t nodes_;
    std::vector<std::string> notes_;
    sim::Process* client_ = nullptr;
    std::map<std::string, std::unique_ptr<sim::Connection>> connections_;
};

}  // namespace assize::conformance
