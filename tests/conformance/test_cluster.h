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
#include "tests/conformance/script_cluster.h"

namespace assize::conformance {

/// Returns the settings, beside Kafka's defaults, of the nodes that gave the answers of the
/// scripts.
model::config::Settings usual_settings(std::int32_t nodes);
/// Returns the levels of those nodes for the features whose default in the model is 0.
model::metadata::FeatureLevels usual_features();

/// The simulated cluster of a script. Functions that take virtual time run the simulation until
/// they are done.
class TestCluster final : public ScriptCluster {
public:
    /// Builds and starts the cluster. Fails: if it cannot be built or does not start, with a
    /// message.
    static sim::Result<std::unique_ptr<TestCluster>, std::string> make(const WantedCluster& wanted);

    /// Returns a message for each setting or feature that the simulated cluster lacks.
    const std::vector<std::string>& notes() const { return notes_; }

    const model::Cluster& nodes() const { return *cluster_; }
    sim::Trace& trace() { return simulation_.trace(); }

    void pass(sim::Duration duration) override { simulation_.run_for(duration); }
    sim::Instant now() const { return simulation_.now(); }
    std::int64_t now_ms() const override;
    bool command_node(std::string_view command) override;
    std::optional<model::zookeeper::Reply> ask_zookeeper(
        const model::zookeeper::Request& request) override;
    bool is_connection(std::string_view name) const override;
    void send(const std::string& connection, std::vector<std::byte> bytes) override;
    sim::Result<std::vector<std::byte>, NoFrame> receive(const std::string& connection,
                                                         sim::Duration patience) override;
    void close(const std::string& connection) override { connections_.erase(connection); }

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
