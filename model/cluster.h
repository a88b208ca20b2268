#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/broker/cpu.h"
#include "model/config/parse.h"
#include "model/metadata/features.h"
#include "model/metadata/image.h"
#include "model/node/node.h"
#include "model/planted_bug.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/clock.h"
#include "sim/disk/profile.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/simulation.h"
#include "sim/time.h"

namespace assize::model {

/// A node of a cluster: a host with one process.
struct NodeConfig {
    BrokerId id;
    config::ProcessRoles roles = config::ProcessRoles::kBroker;
    std::optional<std::string> rack = std::nullopt;
    config::Settings settings = {};  // For this node; override those of the cluster.
    sim::ClockOptions clock = {};
    sim::DiskProfile disk = {};
    broker::CpuProfile cpu = {};
    /// The bandwidth of its network interface in each direction, in bytes per second. None: only
    /// links have limits.
    std::optional<std::int64_t> bandwidth = std::nullopt;
    /// Startup time of the process: seconds for a real JVM.
    sim::Duration start_up = sim::Duration::zero();

    /// Returns the name of its host and process: "broker-1", "controller-101".
    std::string name() const;
    bool is_broker() const { return roles != config::ProcessRoles::kController; }
    bool is_controller() const { return roles != config::ProcessRoles::kBroker; }
    bool operator==(const NodeConfig&) const = default;
};

/// The configuration of a cluster.
struct ClusterConfig {
    std::string cluster_id = "assize-cluster-0000001";
    std::vector<NodeConfig> nodes;
    config::Settings settings = {};                // Kafka's keys for all nodes.
    metadata::FeatureLevels features = {};         // Different from the defaults of Kafka 4.4.
    std::optional<PlantedBug> bug = std::nullopt;  // A planted bug, for tests of checkers.

    /// Returns brokers 1, 2, ... and controllers 101, 102, ..., each on its own host.
    static ClusterConfig separate(std::int32_t brokers, std::int32_t controllers);
    /// Returns nodes 1, 2, ..., each of them broker and controller.
    static ClusterConfig combined(std::int32_t nodes);

    bool operator==(const ClusterConfig&) const = default;
};

/// An invalid value in a ClusterConfig.
struct ClusterError {
    std::string key;
    std::string value;
    std::string message;  // Has key, value and allowed values.
    wire::ErrorCode code;
};

/// Returns the error with which Cluster::make() would fail, or none.
std::optional<ClusterError> check(const ClusterConfig& config);
/// Returns the configuration of a node: its own settings override the cluster's. The list of nodes
/// overrides both (node.id, ...). Listeners count only in a broker's own settings. Unknown keys are
/// ignored. Fails: like Cluster::make(), for errors of this node. Requires: `node` is one of the
/// nodes.
sim::Result<config::BrokerConfig, ClusterError> config_of(const ClusterConfig& cluster,
                                                          const NodeConfig& node);

/// A Kafka cluster in a simulation. Nodes are identified by the names of their hosts and processes:
/// "broker-1", "controller-101"; a node with both roles is a "broker-".
///
/// No function waits: the cluster works when the simulation runs.
/// Requires: the simulation outlives the cluster.
class Cluster {
public:
    /// Creates the cluster and adds its hosts. Fails: an invalid value of a key, an invalid
    /// topology.
    static sim::Result<std::unique_ptr<Cluster>, ClusterError> make(sim::Simulation& simulation,
                                                                    const ClusterConfig& config);

    // --- Operations on nodes.

    /// Starts all nodes that are not running and have power.
    void start();
    /// Kills the process. Its writes stay in the host's page cache.
    void crash(std::string_view node) { process(node).crash(); }
    /// Cuts the power of the host.
    void lose_power(std::string_view node) { process(node).host().lose_power(); }
    /// Starts the process again, after restoring power if needed. Requires: it is not running.
    void restart(std::string_view node);
    /// Pauses the process while time goes on.
    void pause(std::string_view node) { process(node).pause(); }
    void resume(std::string_view node) { process(node).resume(); }
    /// Requests a clean shutdown: a broker first transfers its leaderships.
    void shut_down(std::string_view node);

    // --- Nodes and addresses.

    std::vector<std::string> names() const;
    const std::string& name_of(BrokerId id) const;
    /// Requires, for these three: the node exists.
    sim::Process& process(std::string_view node) const;
    sim::Host& host(std::string_view node) const { return process(node).host(); }
    const config::BrokerConfig& config_of(std::string_view node) const;
    /// Returns the addresses of all brokers, for clients: their inter-broker listeners.
    std::vector<sim::Address> bootstrap() const;

    // --- Current state, as known by running nodes. For tests.

    /// Returns null if the node is not running.
    const broker::NodeView* view(std::string_view node) const;
    /// Returns the controller that is leader of the quorum in the greatest epoch.
    std::optional<BrokerId> active_controller() const;
    /// Returns the image of the active controller, or null if there is none.
    const metadata::MetadataImage* image() const;
    std::optional<BrokerId> leader_of(const TopicPartition& partition) const;
    /// Returns true if there is an active controller and all brokers are unfenced.
    bool is_up() const;

private:
    struct Node {
        broker::NodeSetup setup;
        std::shared_ptr<broker::NodeControls> controls;
        sim::Host* host;
        sim::Process* process = nullptr;  // Null before its first start.
    };

    Cluster() = default;
    const Node& node(std::string_view name) const;
    void begin(Node& node);

    std::map<std::string, Node, std::less<>> nodes_;
    std::map<BrokerId, std::string> names_;
};

}  // namespace assize::model
