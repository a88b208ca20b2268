#include "model/cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "model/config/release.h"
#include "model/metadata/acls.h"
#include "model/node/zookeeper/server_node.h"
#include "model/node/zookeeper/zk_node.h"
#include "model/rpc/resolve.h"
#include "sim/host.h"
#include "sim/invariant.h"
#include "sim/network/network.h"

namespace assize::model {

namespace {

using config::ProcessRoles;

constexpr std::int32_t kFirstController = 101;
constexpr std::string_view kNoScramWithZooKeeper =
    "SCRAM credentials in ZooKeeper are not simulated; use PLAIN, certificates or KRaft";

ClusterError rejection(std::string key, std::string value, std::string_view allowed,
                       wire::ErrorCode code = wire::ErrorCode::kInvalidConfig) {
    std::string message =
        fmt::format("Invalid value {} for {}: allowed is {}", value, key, allowed);
    return {std::move(key), std::move(value), std::move(message), code};
}

std::optional<ClusterError> check_features(const metadata::FeatureLevels& features) {
    for (const auto& [name, level] : features) {
        auto checked = metadata::check_feature_level(name, level);
        if (checked) continue;
        return ClusterError{name, std::to_string(level), std::move(checked.error()),
                            wire::ErrorCode::kInvalidConfig};
    }
    return std::nullopt;
}

std::optional<ClusterError> check_ensemble(const ClusterConfig& config) {
    if (config.zookeepers == 0) return std::nullopt;
    // A session id has the id of its server in one byte.
    if (config.zookeepers < 0 || config.zookeepers > 254) {
        return rejection("zookeepers", std::to_string(config.zookeepers), "[0, 254]");
    }
    const EnsembleConfig& ensemble = config.ensemble;
    if (ensemble.tick_time < sim::Duration::milliseconds(1)) {
        return rejection("tickTime",
                         std::to_string(ensemble.tick_time / sim::Duration::milliseconds(1)),
                         "at least 1");
    }
    for (const auto& [key, value, least] : {std::tuple{"initLimit", ensemble.init_limit, 1},
                                            std::tuple{"syncLimit", ensemble.sync_limit, 1},
                                            std::tuple{"snapCount", ensemble.snap_count, 2}}) {
        if (value >= least) continue;
        return rejection(key, std::to_string(value), fmt::format("at least {}", least));
    }
    for (const auto& [name, level] : config.features) {
        const auto reason = config::why_feature_unavailable(config.release(), name, level);
        if (!reason) continue;
        return ClusterError{
            name, std::to_string(level),
            fmt::format("Invalid value {} for feature {}: {}", level, name, *reason),
            wire::ErrorCode::kInvalidConfig};
    }
    return std::nullopt;
}

metadata::MetadataImage bootstrap_of(const ClusterConfig& config) {
    metadata::MetadataImage image;
    image.client_quotas.edit() = config.client_quotas;
    for (const security::ScramUser& user : config.scram_users) {
        const auto mechanism = static_cast<std::int8_t>(user.mechanism);
        image.scram_users.edit()[{user.name, mechanism}] = user.credential();
    }
    std::uint64_t number = 0;
    for (const security::AclBinding& acl : config.acls) {
        image.acls.edit().add({acl, Uuid(1, ++number)});
    }
    return image;
}

// Checks everything except the settings of the nodes.
std::optional<ClusterError> check_cluster(const ClusterConfig& config) {
    const auto brokers = std::ranges::count_if(config.nodes, &NodeConfig::is_broker);
    const auto controllers = std::ranges::count_if(config.nodes, &NodeConfig::is_controller);
    if (brokers == 0) return rejection("brokers", "0", "at least 1");
    if (auto error = check_ensemble(config)) return error;
    if (config.zookeepers == 0 && controllers == 0)
        return rejection("controllers", "0", "at least 1");
    if (config.zookeepers > 0 && controllers > 0) {
        return rejection("controllers", std::to_string(controllers),
                         "0 with ZooKeeper, where the brokers elect one of them as controller");
    }
    std::set<BrokerId> ids;
    for (const NodeConfig& node : config.nodes) {
        const std::string id = std::to_string(node.id.value());
        if (node.id.value() < 0) return rejection("node.id", id, "at least 0");
        if (!ids.insert(node.id).second) {
            return rejection("node.id", id, "an id that no other node has");
        }
        if (node.cpu.cores == 0) return rejection("cpu.cores", "0", "at least 1");
    }
    for (const security::ScramUser& user : config.scram_users) {
        if (config.zookeepers > 0) {
            return ClusterError{"scram_users", user.name, std::string(kNoScramWithZooKeeper),
                                wire::ErrorCode::kInvalidConfig};
        }
        if (user.name.empty() || user.mechanism == security::Mechanism::kPlain ||
            user.iterations < security::kScramIterationsMin ||
            user.iterations > security::kScramIterationsMax) {
            return rejection("scram_users", user.name,
                             "a name, a mechanism of SCRAM, and 4096 to 16384 iterations");
        }
    }
    if (config.zookeepers > 0 && (!config.acls.empty() || !config.client_quotas.empty())) {
        return rejection("zookeepers", std::to_string(config.zookeepers),
                         "0 in a cluster with ACLs or quotas, which are only simulated with KRaft");
    }
    for (const security::AclBinding& acl : config.acls) {
        const auto checked = metadata::check_new_acl(acl);
        if (checked) continue;
        return ClusterError{"acls", to_string(acl), checked.error().message, checked.error().code};
    }
    return check_features(config.features);
}

std::string voters_text(const ClusterConfig& config) {
    std::string text;
    for (const NodeConfig& node : config.nodes) {
        if (!node.is_controller()) continue;
        if (!text.empty()) text += ",";
        text += fmt::format("{}@{}:{}", node.id.value(), node.name(), rpc::kControllerPort.value());
    }
    return text;
}

std::string ensemble_text(const ClusterConfig& config) {
    std::string text;
    for (std::int32_t id = 1; id <= config.zookeepers; ++id) {
        text += fmt::format("{}{}:{}", id > 1 ? "," : "", zookeeper_name(id),
                            zookeeper::kClientPort.value());
    }
    return text;
}

}  // namespace

std::string zookeeper_name(std::int32_t server) {
    return fmt::format("zookeeper-{}", server);
}

std::string NodeConfig::name() const {
    return fmt::format("{}-{}", is_broker() ? "broker" : "controller", id.value());
}

namespace {

/// Replaces the default listeners by those in the settings of one broker. Those in the settings of
/// the cluster are ignored: they come from the file of a single node, with its addresses.
void take_own_listeners(const NodeConfig& node, config::Settings& file) {
    if (node.settings.contains("listeners")) file.erase("advertised.listeners");
    for (const char* key : broker::kListenerKeys) {
        if (node.settings.contains(key)) file[key] = node.settings.at(key);
    }
}

/// Returns the node's server.properties: the user's settings, and those that the cluster
/// determines.
config::Settings server_properties(const ClusterConfig& cluster, const NodeConfig& node) {
    config::Settings file = node.settings;
    file.insert(cluster.settings.begin(), cluster.settings.end());
    const auto listener = [&](std::string_view name, sim::Port port) {
        return fmt::format("{}://{}:{}", name, node.name(), port.value());
    };
    std::vector<std::string> names = broker::secure_listener_names(
        node.is_broker() && node.settings.contains("listeners") ? cluster.settings : file);
    if (names.empty()) {
        names = {"PLAINTEXT"};
        file["listener.security.protocol.map"] = cluster.zookeepers > 0
                                                     ? "PLAINTEXT:PLAINTEXT"
                                                     : "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT";
    } else {
        broker::rename_controller_listener(file);
    }
    std::string listeners;
    if (node.is_broker()) {
        listeners = listener(names.front(), rpc::kBrokerPort);
        for (std::size_t i = 1; i < names.size(); ++i) {
            const auto port = static_cast<std::uint16_t>(rpc::kControllerPort.value() + i);
            listeners += "," + listener(names[i], sim::Port(port));
        }
        file["advertised.listeners"] = listeners;
        file["inter.broker.listener.name"] = names.front();
    }
    if (node.is_controller()) {
        if (!listeners.empty()) listeners += ",";
        listeners += listener("CONTROLLER", rpc::kControllerPort);
    }
    file["listeners"] = listeners;
    if (cluster.zookeepers > 0) {
        for (const char* key :
             {"controller.listener.names", "controller.quorum.voters", "process.roles"}) {
            file.erase(key);
        }
        file["zookeeper.connect"] = ensemble_text(cluster);
    } else {
        file["controller.listener.names"] = "CONTROLLER";
        file["controller.quorum.voters"] = voters_text(cluster);
        file["process.roles"] = to_string(node.roles);
    }
    if (node.is_broker()) take_own_listeners(node, file);
    file["node.id"] = std::to_string(node.id.value());
    file["broker.id"] = file["node.id"];  // Kafka sets it when it reads the file.
    if (!file.contains("log.dir")) {
        file.try_emplace("log.dirs",
                         fmt::format("{}", fmt::join(config::BrokerConfig().log_dirs, ",")));
    }
    file.erase("broker.rack");
    if (node.rack) file["broker.rack"] = *node.rack;
    return file;
}

/// Returns `config` with the node's logins at other nodes. Fails: also for invalid listeners.
sim::Result<config::BrokerConfig, config::ConfigError> with_logins(config::BrokerConfig config,
                                                                   const config::Settings& file,
                                                                   const NodeConfig& node) {
    const auto invalid = [](const std::string& key, std::string_view why) {
        return sim::Failure(config::ConfigError{
            key, fmt::format("Invalid value for configuration {}: {}", key, why)});
    };
    const bool has_zookeeper = config.release == config::Release::k3_9;
    const auto log_in =
        [&](std::string_view name, const security::ListenerSecurity& listener,
            const std::string& key) -> sim::Result<config::ClientSecurity, config::ConfigError> {
        auto login = security::node_login(file, name, key);
        if (!login || !uses_sasl(login->protocol)) return login;
        const security::Mechanism mechanism = *security::mechanism_named(login->sasl_mechanism);
        if (!listener.mechanisms.empty() && !listener.mechanisms.contains(mechanism)) {
            return invalid(key, "it must be one of sasl.enabled.mechanisms");
        }
        if (name == broker::kControllerListener && mechanism != security::Mechanism::kPlain &&
            config.controller_quorum_voters.size() > 1) {
            return invalid(key,
                           "SCRAM credentials exist only after the controllers have elected "
                           "a leader (KAFKA-15513); use PLAIN or certificates");
        }
        return login;
    };
    if (node.is_broker()) {
        const auto listeners = TRY(broker::listeners_of(file, node.name()));
        for (const broker::BrokerListener& each : listeners) {
            const auto& mechanisms = each.security.mechanisms;
            if (has_zookeeper &&
                mechanisms.size() > mechanisms.count(security::Mechanism::kPlain)) {
                return invalid("sasl.enabled.mechanisms", kNoScramWithZooKeeper);
            }
        }
        const auto login = TRY(log_in(listeners.front().advertised.name, listeners.front().security,
                                      "sasl.mechanism.inter.broker.protocol"));
        config.inter_broker_security = login;
    }
    if (has_zookeeper) return config;
    sim::Result<security::ListenerSecurity, config::ConfigError> own;
    if (node.is_controller()) own = security::listener_security(file, broker::kControllerListener);
    if (!own) return sim::Failure(own.error());
    const auto login =
        TRY(log_in(broker::kControllerListener, *own, "sasl.mechanism.controller.protocol"));
    config.controller_security = login;
    return config;
}

}  // namespace

sim::Result<config::BrokerConfig, ClusterError> config_of(const ClusterConfig& cluster,
                                                          const NodeConfig& node) {
    config::Settings file = server_properties(cluster, node);
    auto parsed = config::parse_onto(config::broker_defaults(cluster.release()), file,
                                     config::UnknownKeys::kIgnored);
    if (parsed) parsed = with_logins(std::move(*parsed), file, node);
    if (!parsed) {
        const std::string& key = parsed.error().key;
        return sim::Failure(
            ClusterError{key, file[key], parsed.error().message, wire::ErrorCode::kInvalidConfig});
    }
    const auto brokers = std::ranges::count_if(cluster.nodes, &NodeConfig::is_broker);
    if (parsed->default_replication_factor > brokers) {
        return sim::Failure(rejection("default.replication.factor",
                                      std::to_string(parsed->default_replication_factor),
                                      fmt::format("[1, {}], the number of brokers", brokers),
                                      wire::ErrorCode::kInvalidReplicationFactor));
    }
    parsed->file = std::make_shared<const config::Settings>(std::move(file));
    parsed->bug = cluster.bug;
    parsed->first_producer_epoch = cluster.first_producer_epoch;
    parsed->refuses_early_fetches = cluster.refuses_early_fetches;
    parsed->places_in_order = cluster.places_in_order;
    return *parsed;
}

std::optional<ClusterError> check(const ClusterConfig& config) {
    if (auto error = check_cluster(config)) return error;
    for (const NodeConfig& node : config.nodes) {
        if (auto parsed = config_of(config, node); !parsed) return parsed.error();
    }
    return std::nullopt;
}

ClusterConfig ClusterConfig::separate(std::int32_t brokers, std::int32_t controllers) {
    ClusterConfig config;
    for (std::int32_t i = 0; i < brokers; ++i) {
        config.nodes.push_back({.id = BrokerId(i + 1), .roles = ProcessRoles::kBroker});
    }
    for (std::int32_t i = 0; i < controllers; ++i) {
        config.nodes.push_back(
            {.id = BrokerId(kFirstController + i), .roles = ProcessRoles::kController});
    }
    return config;
}

ClusterConfig ClusterConfig::with_zookeeper(std::int32_t brokers, std::int32_t zookeepers) {
    ClusterConfig config = separate(brokers, 0);
    config.zookeepers = zookeepers;
    return config;
}

ClusterConfig ClusterConfig::combined(std::int32_t nodes) {
    ClusterConfig config;
    for (std::int32_t i = 0; i < nodes; ++i) {
        config.nodes.push_back(
            {.id = BrokerId(i + 1), .roles = ProcessRoles::kBrokerAndController});
    }
    return config;
}

sim::Result<std::unique_ptr<Cluster>, ClusterError> Cluster::make(sim::Simulation& simulation,
                                                                  const ClusterConfig& config) {
    if (auto error = check_cluster(config)) return sim::Failure(std::move(*error));
    std::vector<config::BrokerConfig> parsed;
    for (const NodeConfig& node : config.nodes) {
        auto one = TRY(model::config_of(config, node));
        parsed.push_back(std::move(one));
    }
    const metadata::FeatureLevels features = metadata::initial_levels(config.features);
    std::unique_ptr<Cluster> cluster(new Cluster());
    broker::Voters voters;
    for (std::size_t i = 0; i < config.nodes.size(); ++i) {
        const NodeConfig& node = config.nodes[i];
        const std::string name = node.name();
        sim::Host& host =
            simulation.add_host({.name = name, .clock = node.clock, .disk = node.disk});
        if (node.bandwidth) simulation.network().limit_host(host.id(), *node.bandwidth);
        if (node.is_controller())
            voters.emplace(node.id, sim::Address{host.id(), rpc::kControllerPort});
        cluster->names_.emplace(node.id, name);
        const auto credentials = std::make_shared<security::Credentials>(node.credentials);
        parsed[i].credentials = credentials;
        parsed[i].inter_broker_security.credentials = credentials;
        parsed[i].controller_security.credentials = credentials;
        cluster->nodes_.emplace(name, Node{.setup = {.config = std::move(parsed[i]),
                                                     .cluster_id = config.cluster_id,
                                                     .voters = {},
                                                     .cpu = node.cpu,
                                                     .features = features,
                                                     .start_up = node.start_up,
                                                     .interceptors = cluster->interceptors_},
                                           .controls = std::make_shared<broker::NodeControls>(),
                                           .host = &host,
                                           .credentials = credentials});
    }
    cluster->add_ensemble(simulation, config);
    const metadata::MetadataImage bootstrap = bootstrap_of(config);
    for (auto& [name, node] : cluster->nodes_) {
        node.setup.bootstrap = bootstrap;
        node.setup.voters = voters;
        node.setup.logs = config.logs.value_or(broker::LogProfile());
        if (node.setup.is_controller()) {
            node.setup.controller_listener = *security::listener_security(
                node.setup.config.settings_of_file(), broker::kControllerListener);
        }
        if (!node.is_broker()) continue;
        node.setup.zookeepers = cluster->zookeeper_addresses_;
        node.setup.listeners = *broker::listeners_of(node.setup.config.settings_of_file(), name);
    }
    return cluster;
}

void Cluster::add_ensemble(sim::Simulation& simulation, const ClusterConfig& config) {
    const EnsembleConfig& ensemble = config.ensemble;
    std::vector<ZooKeeperNodeConfig> servers = ensemble.nodes;
    servers.resize(static_cast<std::size_t>(config.zookeepers));
    std::vector<sim::HostId> hosts;
    for (const ZooKeeperNodeConfig& server : servers) {
        const auto id = static_cast<std::int32_t>(hosts.size()) + 1;
        const std::string name = zookeeper_name(id);
        sim::Host& host =
            simulation.add_host({.name = name, .clock = server.clock, .disk = server.disk});
        if (server.bandwidth) simulation.network().limit_host(host.id(), *server.bandwidth);
        hosts.push_back(host.id());
        zookeeper_addresses_.push_back({host.id(), zookeeper::kClientPort});
        const broker::ZooKeeperNode node{.options = {.id = zookeeper::ServerId(id),
                                                     .tick_time = ensemble.tick_time,
                                                     .init_limit = ensemble.init_limit,
                                                     .sync_limit = ensemble.sync_limit,
                                                     .snap_count = ensemble.snap_count,
                                                     .commit_log_count = ensemble.commit_log_count,
                                                     .bug = config.bug},
                                         .start_up = server.start_up};
        nodes_.emplace(name, Node{.setup = {},
                                  .controls = std::make_shared<broker::NodeControls>(),
                                  .host = &host,
                                  .zookeeper = std::make_shared<broker::ZooKeeperNode>(node)});
    }
    for (const std::string& name : zookeeper_names()) node(name).zookeeper->options.servers = hosts;
}

void Cluster::start() {
    for (auto& [name, node] : nodes_) {
        const bool alive = node.process && node.process->alive();
        if (!alive && node.host->has_power()) begin(node);
    }
}

void Cluster::begin(Node& node) {
    if (node.process) return node.process->start();
    node.process = &node.host->start(node.host->name(), [node](sim::Fiber& fiber) {
        if (node.zookeeper) return node.zookeeper->run(fiber, *node.controls);
        const auto run = node.setup.zookeepers.empty() ? broker::run_node : broker::run_zk_node;
        run(fiber, setup_at_start(node.setup, *node.controls, fiber.host()), *node.controls);
    });
}

void Cluster::restart(std::string_view name) {
    Node& node = nodes_.find(name)->second;
    node.host->restore_power();
    begin(node);
}

broker::StartIds& Cluster::start_ids(std::string_view name) {
    std::optional<broker::StartIds>& ids = node(name).controls->ids;
    return ids ? *ids : ids.emplace();
}

void Cluster::shut_down(std::string_view name) {
    node(name).controls->request_shutdown();
}

bool Cluster::expire_session(std::string_view broker) {
    const std::optional<std::string> leader = zookeeper_leader();
    return leader && node(*leader).zookeeper->expire_session(config_of(broker).node_id);
}

std::optional<std::string> Cluster::zookeeper_leader() const {
    std::optional<std::string> leader;
    std::int64_t zxid = -1;
    for (const auto& [name, node] : nodes_) {
        const zookeeper::ServerView* view = node.zookeeper ? node.zookeeper->view : nullptr;
        if (!view || !view->is_leader() || view->zxid() <= zxid) continue;
        leader = name;
        zxid = view->zxid();
    }
    return leader;
}

std::vector<std::string> Cluster::zookeeper_names() const {
    std::vector<std::string> names;
    for (std::int32_t id = 1; id <= std::ssize(zookeeper_addresses_); ++id) {
        names.push_back(zookeeper_name(id));
    }
    return names;
}

bool Cluster::is_zookeeper(std::string_view name) const {
    const auto found = nodes_.find(name);
    return found != nodes_.end() && found->second.zookeeper;
}

std::vector<std::string> Cluster::names() const {
    return sim::keys_of(nodes_);
}

const std::string& Cluster::name_of(BrokerId id) const {
    return names_.at(id);
}

const Cluster::Node& Cluster::node(std::string_view name) const {
    const auto found = nodes_.find(name);
    INVARIANT(found != nodes_.end(), "there is a node of that name");
    return found->second;
}

sim::Process& Cluster::process(std::string_view name) const {
    const Node& found = node(name);
    INVARIANT(found.process, "the node was started");
    return *found.process;
}

const config::BrokerConfig& Cluster::config_of(std::string_view name) const {
    INVARIANT(!node(name).zookeeper, "only a node of Kafka has its configuration");
    return node(name).setup.config;
}

std::vector<sim::Address> Cluster::bootstrap(
    std::optional<config::SecurityProtocol> protocol) const {
    std::vector<sim::Address> addresses;
    for (const auto& [id, name] : names_) {
        const Node& one = node(name);
        if (!one.setup.is_broker()) continue;
        const auto& all = one.setup.listeners;
        const auto found = std::ranges::find_if(
            all, [&](const auto& each) { return each.security.protocol == protocol; });
        addresses.push_back({one.host->id(), (found == all.end() ? all.front() : *found).port});
    }
    return addresses;
}

const broker::NodeView* Cluster::view(std::string_view name) const {
    return node(name).controls->view();
}

std::optional<BrokerId> Cluster::active_controller() const {
    std::optional<BrokerId> active;
    LeaderEpoch epoch{-1};
    for (const auto& [name, node] : nodes_) {
        const broker::NodeView* view = node.controls->view();
        if (!view || !view->is_active_controller()) continue;
        const kraft::LeaderAndEpoch leader = view->quorum_leader();
        if (leader.epoch <= epoch) continue;
        active = node.setup.config.node_id;
        epoch = leader.epoch;
    }
    return active;
}

const metadata::MetadataImage* Cluster::image() const {
    const std::optional<BrokerId> active = active_controller();
    return active ? &view(name_of(*active))->image() : nullptr;
}

std::optional<BrokerId> Cluster::leader_of(const TopicPartition& partition) const {
    const metadata::MetadataImage* known = image();
    const auto* state = known ? known->topics.find(partition) : nullptr;
    return state ? state->leader : std::nullopt;
}

bool Cluster::is_up() const {
    const metadata::MetadataImage* known = image();
    if (!known || (has_zookeeper() && !zookeeper_leader())) return false;
    return std::ranges::all_of(nodes_, [&](const auto& entry) {
        const auto& [name, node] = entry;
        if (!node.is_broker()) return true;
        const BrokerId id = node.setup.config.node_id;
        const broker::NodeView* view = node.controls->view();
        if (!known->is_active(id) || !view || view->broker_state() != BrokerState::kRunning) {
            return false;
        }
        return !has_zookeeper() ||
               (view->broker_epoch() == known->broker(id)->epoch && knows_controller(*view));
    });
}

// Returns true if the broker has heard of all brokers from the active controller.
bool Cluster::knows_controller(const broker::NodeView& broker) const {
    const broker::NodeView& controller = *view(name_of(*active_controller()));
    return broker.quorum_leader().epoch == controller.quorum_leader().epoch &&
           broker.image().brokers->size() == names_.size();
}

}  // namespace assize::model
