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
#include "model/security/acl.h"
#include "model/security/certificate.h"
#include "model/types.h"
#include "model/wire/error_code.h"
#include "sim/cached_map.h"
#include "sim/clock.h"
#include "sim/disk/profile.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/simulation.h"
#include "sim/time.h"

namespace assize::model {

namespace broker {
struct ZooKeeperNode;
}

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
    /// Stands for the keystore and truststore of all its listeners and connections.
    security::Credentials credentials = {};

    /// Returns the name of its host and process: "broker-1", "controller-101".
    std::string name() const;
    bool is_broker() const { return roles != config::ProcessRoles::kController; }
    bool is_controller() const { return roles != config::ProcessRoles::kBroker; }
    bool operator==(const NodeConfig&) const = default;
};

/// The host of a ZooKeeper server. The members are those of NodeConfig.
struct ZooKeeperNodeConfig {
    sim::ClockOptions clock = {};
    sim::DiskProfile disk = {};
    std::optional<std::int64_t> bandwidth = std::nullopt;
    sim::Duration start_up = sim::Duration::zero();
    std::optional<std::string> rack = std::nullopt;  // Unknown to ZooKeeper itself.

    bool operator==(const ZooKeeperNodeConfig&) const = default;
};

/// The configuration of a ZooKeeper ensemble: zoo.cfg, and the hosts.
struct EnsembleConfig {
    /// tickTime. A session's timeout is limited to between 2 and 20 ticks.
    sim::Duration tick_time = sim::Duration::seconds(2);
    std::int32_t init_limit = 10;       // initLimit: ticks for a follower to synchronize.
    std::int32_t sync_limit = 5;        // syncLimit: ticks of silence between leader and follower.
    std::int32_t snap_count = 100'000;  // snapCount: transactions between snapshots.
    /// Committed transactions that a leader keeps in memory to synchronize followers by DIFF.
    std::int32_t commit_log_count = 500;
    /// The hosts of the servers 1, 2, ... A server without an entry has the defaults.
    std::vector<ZooKeeperNodeConfig> nodes = {};

    bool operator==(const EnsembleConfig&) const = default;
};

/// Returns the name of the host and process of a ZooKeeper server, from 1: "zookeeper-1".
std::string zookeeper_name(std::int32_t server);

/// The configuration of a cluster.
struct ClusterConfig {
    std::string cluster_id = "assize-cluster-0000001";  // With ZooKeeper, a broker draws the id.
    std::vector<NodeConfig> nodes;
    config::Settings settings = {};                // Kafka's keys for all nodes.
    metadata::FeatureLevels features = {};         // Different from the defaults of Kafka 4.4.
    std::optional<PlantedBug> bug = std::nullopt;  // A planted bug, for tests of checkers.
    /// The number of ZooKeeper servers; 0 for KRaft. With ZooKeeper, the cluster is Kafka 3.9:
    /// all nodes are brokers, one of them is elected controller, and there are no features.
    std::int32_t zookeepers = 0;
    EnsembleConfig ensemble = {};  // Without effect in KRaft.
    /// The SCRAM credentials that the first controller writes to the metadata log.
    std::vector<security::ScramUser> scram_users = {};
    /// The first controller writes these to the metadata log, before any client is served.
    std::vector<security::AclBinding> acls = {};
    metadata::ClientQuotas client_quotas = {};
    /// The first epoch of a new transactional id, as if it had been in use before the run.
    std::int16_t first_producer_epoch = 0;
    /// A fetch that arrives while a broker becomes the leader is ordered before that change, and so
    /// refused. Otherwise it waits for it. Kafka's leaderIsrUpdateLock allows both orders.
    bool refuses_early_fetches = false;
    /// Replicas are placed as if each shuffle of the KRaft controller kept the order, also with
    /// ZooKeeper. A saved plan that depends on this placement then keeps its trace.
    bool places_in_order = false;
    std::optional<broker::LogProfile> logs = std::nullopt;  // For each broker.

    /// Returns brokers 1, 2, ... and controllers 101, 102, ..., each on its own host.
    static ClusterConfig separate(std::int32_t brokers, std::int32_t controllers);
    /// Returns nodes 1, 2, ..., each of them broker and controller.
    static ClusterConfig combined(std::int32_t nodes);
    /// Returns brokers 1, 2, ... with an ensemble of ZooKeeper servers.
    static ClusterConfig with_zookeeper(std::int32_t brokers, std::int32_t zookeepers);

    config::Release release() const {
        return zookeepers > 0 ? config::Release::k3_9 : config::Release::k4_4;
    }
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
/// overrides both (node.id, ...). The addresses of listeners count only in a broker's own settings;
/// their names and protocols also in the cluster's, if one of them is secure. Unknown keys are
/// ignored. Fails: like Cluster::make(), for errors of this node. Requires: `node` is one of the
/// nodes.
sim::Result<config::BrokerConfig, ClusterError> config_of(const ClusterConfig& cluster,
                                                          const NodeConfig& node);

/// A Kafka cluster in a simulation. Nodes are identified by the names of their hosts and processes:
/// "broker-1", "controller-101", "zookeeper-1"; a node with both roles is a "broker-".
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
    /// Requests a clean shutdown: a broker first transfers its leaderships. A ZooKeeper server ends
    /// at once.
    void shut_down(std::string_view node);
    /// Makes ZooKeeper's leader expire the session of a broker, which keeps running.
    /// Returns false, and does nothing, if there is no leader or the broker has no session.
    bool expire_session(std::string_view broker);
    /// Returns the certificate, trusted issuers and password of a node, to change them. That takes
    /// effect at the next login, and outlasts restarts. Requires: it is not a ZooKeeper server.
    security::Credentials& credentials(std::string_view name) { return *node(name).credentials; }
    /// Returns the ids for the later starts of a node, to change them.
    broker::StartIds& start_ids(std::string_view name);
    /// Returns the faults that see the requests to all brokers, to add or remove one.
    rpc::Interceptors& interceptors() { return *interceptors_; }

    // --- Nodes and addresses.

    /// Returns the names of all nodes, including the ZooKeeper servers, in alphabetical order.
    std::vector<std::string> names() const;
    /// Returns the names of the ZooKeeper servers 1, 2, ... Empty in KRaft.
    std::vector<std::string> zookeeper_names() const;
    bool has_zookeeper() const { return !zookeeper_addresses().empty(); }
    /// Returns the release of the brokers, for the configuration of clients.
    config::Release release() const {
        return has_zookeeper() ? config::Release::k3_9 : config::Release::k4_4;
    }
    bool is_zookeeper(std::string_view node) const;
    const std::string& name_of(BrokerId id) const;
    /// Requires, for these two: the node exists.
    sim::Process& process(std::string_view node) const;
    sim::Host& host(std::string_view name) const { return *node(name).host; }
    /// Requires: the node exists, and is not a ZooKeeper server.
    const config::BrokerConfig& config_of(std::string_view node) const;
    /// Returns the addresses of all brokers, for clients: of the first listener with that
    /// protocol, or else of the one for other brokers.
    std::vector<sim::Address> bootstrap(
        std::optional<config::SecurityProtocol> protocol = std::nullopt) const;
    /// Returns the addresses of the ZooKeeper servers 1, 2, ..., for clients. Empty in KRaft.
    const std::vector<sim::Address>& zookeeper_addresses() const { return zookeeper_addresses_; }

    // --- Current state, as known by running nodes. For tests.

    /// Returns null if the node is not running, or is a ZooKeeper server.
    const broker::NodeView* view(std::string_view node) const;
    /// Returns the controller that is active in the greatest epoch: the leader of the quorum, or
    /// with ZooKeeper the broker that was elected.
    std::optional<BrokerId> active_controller() const;
    /// Returns the image of the active controller, or null if there is none. With ZooKeeper, that
    /// is the metadata cache of its broker, which has the live brokers only.
    const metadata::MetadataImage* image() const;
    std::optional<BrokerId> leader_of(const TopicPartition& partition) const;
    /// Returns true if there is an active controller and all brokers are unfenced. With
    /// ZooKeeper: the ensemble has a leader, and the controller and each broker know each other.
    bool is_up() const;
    /// Returns the name of the ZooKeeper server that leads in the greatest epoch and serves
    /// clients. None in KRaft.
    std::optional<std::string> zookeeper_leader() const;

private:
    struct Node {
        broker::NodeSetup setup;
        std::shared_ptr<broker::NodeControls> controls;
        sim::Host* host;
        sim::Process* process = nullptr;  // Null before its first start.
        /// Null for a node of Kafka. A ZooKeeper server does not use `setup`.
        std::shared_ptr<broker::ZooKeeperNode> zookeeper = nullptr;
        std::shared_ptr<security::Credentials> credentials = nullptr;

        bool is_broker() const { return !zookeeper && setup.is_broker(); }
    };

    Cluster() = default;
    const Node& node(std::string_view name) const;
    void add_ensemble(sim::Simulation& simulation, const ClusterConfig& config);
    void begin(Node& node);
    bool knows_controller(const broker::NodeView& broker) const;

    sim::CachedMap<std::string, Node> nodes_;
    std::map<BrokerId, std::string> names_;
    std::vector<sim::Address> zookeeper_addresses_;
    std::shared_ptr<rpc::Interceptors> interceptors_ = std::make_shared<rpc::Interceptors>();
};

}  // namespace assize::model
