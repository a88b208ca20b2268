#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/plan/topology.h"
#include "sim/clock.h"

namespace assize::scenarios::format {

namespace {

using model::EnsembleConfig;
using model::broker::CpuProfile;
using model::config::BrokerConfig;
using model::config::ProcessRoles;
using sim::ClockOptions;
using sim::DiskProfile;
using sim::LinkProfile;

constexpr std::int32_t kMaxBrokers = 100;
constexpr std::int32_t kMaxControllers = 25;
constexpr std::int64_t kPebibyte = 1ll << 50;

// The offset of a host's wall clock at the start of the simulation.
struct AheadCodec {
    using type = sim::WallInstant;
    using Ahead = DurationCodec<-24 * 3650 * kHour, 24 * 3650 * kHour>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const auto ahead = Ahead::read(context, value);
        if (!ahead) return std::nullopt;
        return sim::kWallEpoch + *ahead;
    }
    static Value write(type at_start) { return write_duration(at_start - sim::kWallEpoch); }
    static Table schema(Language language) { return Ahead::schema(language); }
};

struct DriftCodec {
    using type = sim::Drift;
    using Parts = NumberCodec<std::int64_t, -999'999'999, 1'000'000'000>;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const auto parts = Parts::read(context, value);
        if (!parts) return std::nullopt;
        return sim::Drift::parts_per_billion(*parts);
    }
    static Value write(type drift) { return Value::of(drift.parts_per_billion()); }
    static Table schema(Language language) { return Parts::schema(language); }
};

constexpr std::array kLayoutWords{"separate", "combined"};

constexpr std::array kReleaseWords{"3.9", "4.4"};

constexpr std::array kRoleWords{"broker", "controller", "combined"};

struct EnsembleSizeCodec : NumberCodec<std::int32_t, 0, 5> {
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const std::int64_t* size = value.number();
        if (size && is_ensemble_size(*size)) return static_cast<type>(*size);
        return context.expect(value, "1, 3 or 5 ZooKeeper servers, or 0 for KRaft");
    }
    static Table schema(Language) {
        Array sizes;
        for (const std::int64_t size : kEnsembleSizes) sizes.push_back(Value::of(size));
        return Table().with("enum", Value::of(std::move(sizes)));
    }
};

/// The choice of timeouts. With kShort, the cluster reacts to a fault within seconds instead of
/// half a minute.
enum class Timeouts : std::uint8_t { kDefault, kShort };
constexpr std::array kTimeoutWords{"default", "short"};

// Adds the short timeouts to the cluster's settings, unless 'config' already sets them.
// Requires: The keys 'zookeepers' and 'config' have already been read.
void read_timeouts(ParseContext& context, const Value& value, ClusterScenario& cluster) {
    if (WordCodec<Timeouts, kTimeoutWords>::read(context, value) != Timeouts::kShort) return;
    cluster.config.insert({{"replica.fetch.wait.max.ms", "200"},
                           {"replica.lag.time.max.ms", "2500"},
                           {"replica.socket.timeout.ms", "2000"}});
    if (!cluster.has_zookeeper()) {
        return cluster.config.insert(
            {{"broker.heartbeat.interval.ms", "500"}, {"broker.session.timeout.ms", "2000"}});
    }
    cluster.config.insert({{"zookeeper.session.timeout.ms", "2000"},
                           {"zookeeper.connection.timeout.ms", "18000"},
                           {"controller.socket.timeout.ms", "2000"},
                           {"controlled.shutdown.retry.backoff.ms", "500"}});
    cluster.ensemble.tick_time = sim::Duration::milliseconds(500);
}

Field<ClusterScenario> timeouts_field() {
    return {.name = "timeouts",
            .documentation =
                "\"short\": broker.heartbeat.interval.ms=500, broker.session.timeout.ms=2000, "
                "replica.fetch.wait.max.ms=200, replica.lag.time.max.ms=2500 and "
                "replica.socket.timeout.ms=2000, unless 'config' sets them; with ZooKeeper, "
                "a session of 2s and a tick of 500ms",
            .in = In::kScenarios,
            .read = read_timeouts,
            .write = nullptr,  // A plan lists the individual timeouts in 'config' instead.
            .schema = WordCodec<Timeouts, kTimeoutWords>::schema};
}

Field<ClusterScenario> written_by(Field<ClusterScenario> made,
                                  std::optional<Value> (*write)(const ClusterScenario&,
                                                                const ClusterScenario*)) {
    made.write = write;
    return made;
}

/// Returns a field that is written to a plan only if its value is not zero or false.
template <auto member, class Codec>
Field<ClusterScenario> rare_field(const char* name, const char* documentation) {
    return written_by(
        field<member, Codec>(name, documentation),
        [](const ClusterScenario& cluster, const ClusterScenario*) -> std::optional<Value> {
            if (!(cluster.*member)) return std::nullopt;
            return Codec::write(cluster.*member);
        });
}

// A plan for a KRaft cluster omits the table 'zookeeper'.
std::optional<Value> write_ensemble(const ClusterScenario& cluster, const ClusterScenario* base) {
    if (!cluster.has_zookeeper()) return std::nullopt;
    Table table = write_fields(cluster.ensemble, base ? &base->ensemble : nullptr);
    if (table.entries.empty()) return std::nullopt;
    return Value::of(std::move(table));
}

using StartUp = DurationCodec<0, kHour>;

NodeScenario base_of(const ClusterScenario& cluster) {
    return {.disk = cluster.disk,
            .cpu = cluster.cpu,
            .bandwidth = cluster.bandwidth,
            .start_up = cluster.start_up};
}

void validate_name(ParseContext& context, const Entry& entry, const NodeScenario& node,
                   const ClusterScenario& cluster) {
    const std::string what = fmt::format("the node '{}'", entry.key);
    if (auto wrong = validate_mode(what, need_of_node(entry.key), cluster); !wrong.empty()) {
        return context.reject(entry.location, std::move(wrong));
    }
    const auto name = parse_node_name(entry.key);
    if (context.is_plan() && !parse_zookeeper_name(entry.key)) {
        const bool is_broker = node.roles != ProcessRoles::kController;
        if (name && name->is_broker == is_broker) return;
        context.reject(
            entry.location,
            fmt::format("expected {}, found '{}'",
                        is_broker ? "broker-N for a broker" : "controller-N", entry.key));
        return;
    }
    ClusterScenario counted = cluster;
    counted.nodes.clear();
    const std::vector<std::string> names = context.is_plan()
                                               ? names_of_zookeepers(cluster.zookeepers)
                                               : names_of_nodes(cluster_of(counted));
    if (sim::contains(names, entry.key)) return;
    context.reject(entry.location, fmt::format("there is no node '{}'; there are {}", entry.key,
                                               fmt::join(names, ", ")));
}

void validate_keys_of_node(ParseContext& context, const Entry& entry) {
    const Table* table = entry.value.table();
    if (!table) return;
    if (!parse_zookeeper_name(entry.key)) {
        if (!context.is_plan() || table->find("roles")) return;
        return context.reject(entry.value.location,
                              "the key 'roles' is missing: the roles of the node");
    }
    for (const std::string_view key : {"roles", "config", "cpu"}) {
        if (!table->find(key)) continue;
        context.reject(location_of(entry.value, key),
                       fmt::format("a ZooKeeper server has no '{}'", key));
    }
}

// Reads the settings of individual nodes. Each node inherits the settings of the cluster.
void read_nodes(ParseContext& context, const Value& value, ClusterScenario& cluster) {
    const Table* table = value.table();
    if (!table) {
        context.expect(value, "a table of nodes by name");
        return;
    }
    for (const Entry& each : table->entries) {
        NodeScenario node = base_of(cluster);
        context.node = each.key;
        read_onto(context, each.value, node);
        context.node = "";
        validate_keys_of_node(context, each);
        validate_name(context, each, node, cluster);
        cluster.nodes.insert_or_assign(each.key, std::move(node));
    }
}

std::optional<Value> write_nodes(const ClusterScenario& cluster, const ClusterScenario*) {
    const NodeScenario base = base_of(cluster);
    Table table;
    for (const auto& [name, node] : cluster.nodes) {
        table.add(name, Value::of(write_fields(node, &base)));
    }
    if (table.entries.empty()) return std::nullopt;
    return Value::of(std::move(table));
}

}  // namespace

Fields<LinkProfile> fields_of(TableOf<LinkProfile>) {
    using L = LinkProfile;
    return {
        field<&L::latency, LatencyCodec>("latency", "the latency of a message"),
        field<&L::bytes_per_second, BandwidthCodec<1'000'000'000'000>>(
            "bandwidth", "the bandwidth of each direction"),
        field<&L::buffer_bytes, BytesCodec<1024, 1ll << 30>>(
            "buffer", "the maximum number of sent and unread bytes; the sender waits above it"),
        field<&L::retransmit_first, DurationCodec<1'000, kHour>>(
            "retransmit_first", "the time until a lost packet is first retransmitted"),
        field<&L::max_retransmit, DurationCodec<1'000, kHour>>(
            "retransmit_most", "the maximum retransmission interval; it doubles up to that"),
        field<&L::give_up_after, DurationCodec<1'000>>(
            "give_up_after", "the time until a connection without acknowledgements is aborted"),
    };
}

Fields<RackLink> fields_of(TableOf<RackLink>) {
    using R = RackLink;
    return {
        field<&R::racks, ListCodec<TextCodec, 2>>("racks",
                                                  "it connects any two of these; default: all"),
        field<&R::latency, LatencyCodec>("latency", "the latency of a message, one way"),
        field<&R::bytes_per_second, HostBandwidth>(
            "bandwidth", "the bandwidth between two hosts, in each direction"),
    };
}

void validate_table(ParseContext& context, const Value& value, RackLink& link) {
    if (!value.has("latency") && !value.has("bandwidth")) {
        context.reject(value.location, "a rack_link needs 'latency' or 'bandwidth', or both");
    }
    // A plan may name an empty rack, because the shrinker may have removed all hosts of the rack.
    if (context.is_plan()) return;
    for (const std::string& rack : link.racks) {
        context.validate_later(location_of(value, "racks"), validate_rack, rack);
    }
    context.validate_later(value.location, [](const Scenario& scenario) -> std::string {
        if (names_of_racks(scenario).size() > 1) return "";
        return "a rack_link needs two racks: see the key 'racks' of [cluster]";
    });
}

Fields<DiskProfile> fields_of(TableOf<DiskProfile>) {
    using D = DiskProfile;
    return {
        field<&D::capacity_bytes, BytesCodec<1 << 20, kPebibyte>>("capacity", "the capacity"),
        field<&D::read_latency, LatencyCodec>("read",
                                              "the latency of reading data that is not in memory"),
        field<&D::sync_latency, LatencyCodec>("sync", "the latency of a sync"),
        field<&D::bytes_per_second, BandwidthCodec<9'000'000'000>>(
            "bandwidth", "the bandwidth of reads and writes"),
        field<&D::nothing_unsynced_survives, ChanceCodec>(
            "nothing_survives", "the chance that a power loss destroys all unsynced data"),
        field<&D::everything_unsynced_survives, ChanceCodec>(
            "everything_survives", "the chance that a power loss destroys nothing"),
        field<&D::unsynced_page_survives, ChanceCodec>(
            "page_survives", "otherwise: the chance that an unsynced page survives"),
        field<&D::unsynced_page_is_torn, ChanceCodec>(
            "page_torn", "otherwise: the chance that an unsynced page survives in part"),
    };
}

void validate_table(ParseContext& context, const Value& value, LinkProfile& link) {
    if (link.retransmit_first <= link.max_retransmit) return;
    context.reject(location_of(value, "retransmit_first"),
                   "'retransmit_first' is longer than 'retransmit_most'");
}

void validate_table(ParseContext& context, const Value& value, DiskProfile& disk) {
    const auto sum = [](sim::Chance a, sim::Chance b) { return a.per_million() + b.per_million(); };
    if (sum(disk.nothing_unsynced_survives, disk.everything_unsynced_survives) > 1'000'000) {
        // The two chances add up to more than 100%. If one of them is exactly 100%, set the other
        // to 0, so that the user does not have to.
        if (disk.nothing_unsynced_survives == sim::Chance::always()) {
            disk.everything_unsynced_survives = sim::Chance::never();
        } else if (disk.everything_unsynced_survives == sim::Chance::always()) {
            disk.nothing_unsynced_survives = sim::Chance::never();
        } else {
            context.reject(location_of(value, "nothing_survives"),
                           "'nothing_survives' and 'everything_survives' are more than 100%");
        }
    }
    if (sum(disk.unsynced_page_survives, disk.unsynced_page_is_torn) > 1'000'000) {
        context.reject(location_of(value, "page_survives"),
                       "'page_survives' and 'page_torn' are more than 100%");
    }
}

Fields<CpuProfile> fields_of(TableOf<CpuProfile>) {
    using C = CpuProfile;
    return {
        field<&C::cores, NumberCodec<std::size_t, 1, 1024>>("cores", "the number of cores"),
        field<&C::per_request, DurationCodec<0, kHour>>("per_request",
                                                        "the CPU time of each request"),
        field<&C::per_kib, DurationCodec<0, kHour>>("per_kib",
                                                    "the CPU time of each KiB of a request"),
    };
}

Fields<ClockOptions> fields_of(TableOf<ClockOptions>) {
    using C = ClockOptions;
    return {
        field<&C::wall_at_start, AheadCodec>("ahead", "the initial offset of the wall clock"),
        field<&C::wall_drift, DriftCodec>("wall_drift_ppb",
                                          "the drift of the wall clock in parts per billion"),
        field<&C::monotonic_drift, DriftCodec>("monotonic_drift_ppb",
                                               "the drift of timers in parts per billion"),
    };
}

Fields<EnsembleConfig> fields_of(TableOf<EnsembleConfig>) {
    using E = EnsembleConfig;
    using Ticks = NumberCodec<std::int32_t, 1, 1000>;
    return {
        field<&E::tick_time, DurationCodec<10'000'000, kHour>>(
            "tick_time", "tickTime; a session lasts from 2 to 20 ticks; default: 2s"),
        field<&E::init_limit, Ticks>(
            "init_limit", "initLimit: the ticks in which a follower must synchronize; default: 10"),
        field<&E::sync_limit, Ticks>(
            "sync_limit",
            "syncLimit: the ticks of silence after which leader and follower part; default: 5"),
        field<&E::snap_count, NumberCodec<std::int32_t, 2, 1'000'000'000>>(
            "snap_count",
            "snapCount: the most transactions between two snapshots; default: 100000"),
        field<&E::commit_log_count, NumberCodec<std::int32_t, 1, 1'000'000>>(
            "commit_log_count",
            "commitLogCount: the transactions that a follower may lack without getting a "
            "snapshot; default: 500"),
    };
}

Fields<model::broker::LogProfile> fields_of(TableOf<model::broker::LogProfile>) {
    using L = model::broker::LogProfile;
    return {
        field<&L::unflushed_bytes, BytesCodec<0, 1ll << 44>>(
            "unflushed", "the data that a broker must read after an unclean stop; default: 0"),
        field<&L::recovery_bytes_per_second, BandwidthCodec<9'000'000'000>>(
            "recovery_rate", "the speed of each recovery thread; default: 50MiB/s"),
        field<&L::close_time, StartUp>(
            "close_time", "the time that a clean shutdown needs to close the logs; default: 0s"),
    };
}

Fields<ProbePlan> fields_of(TableOf<ProbePlan>) {
    using P = ProbePlan;
    return {
        field<&P::initial_delay, DurationCodec<0>>(
            "initial_delay", "the time from the start to the first probe; default: 0s"),
        field<&P::period, DurationCodec<100'000'000>>("period",
                                                      "the time between two probes; default: 10s"),
        field<&P::failure_threshold, NumberCodec<std::int32_t, 1>>(
            "failure_threshold",
            "the broker is killed after so many failures in a row; default: 3"),
        field<&P::sends_request, FlagCodec>(
            "sends_request",
            "the probe needs a response, so it fails during a pause; default: false"),
    };
}

Fields<OrchestratorPlan> fields_of(TableOf<OrchestratorPlan>) {
    using O = OrchestratorPlan;
    using Backoff = DurationCodec<100'000'000, kHour>;
    return {
        field<&O::grace_period, DurationCodec<0>>("grace_period",
                                                  "the time from SIGTERM to SIGKILL; default: 30s"),
        field<&O::liveness_probe, StructCodec<ProbePlan>>(
            "liveness_probe", "a check of each broker's port; default: none"),
        field<&O::startup_probe, StructCodec<ProbePlan>>(
            "startup_probe", "replaces the liveness probe until it first succeeds; default: none"),
        field<&O::restart_backoff, Backoff>(
            "restart_backoff", "the wait before the second restart of a node; default: 10s"),
        field<&O::restart_backoff_max, Backoff>(
            "restart_backoff_max", "the wait doubles with each restart, up to this; default: 5m"),
    };
}

Fields<NodeScenario> fields_of(TableOf<NodeScenario>) {
    using N = NodeScenario;
    return {
        field<&N::roles, WordCodec<ProcessRoles, kRoleWords>>(
            "roles", "the roles of a broker or controller; required", In::kPlans),
        field<&N::rack, TextCodec>("rack", "its rack; for a broker also Kafka's broker.rack"),
        field<&N::config, SettingsCodec<BrokerConfig>>("config", "Kafka's keys for this node only"),
        field_onto<&N::clock>("clock", "its clocks"),
        field_onto<&N::disk>("disk", "the disk, if different from the cluster's"),
        field_onto<&N::cpu>("cpu", "the CPU, if different from the cluster's"),
        field<&N::bandwidth, HostBandwidth>(
            "bandwidth", "the bandwidth of the network interface, in each direction"),
        field<&N::start_up, StartUp>("start_up", "the startup time of the process"),
    };
}

Fields<ClusterScenario> fields_of(TableOf<ClusterScenario>) {
    using C = ClusterScenario;
    return {
        field<&C::cluster_id, TextCodec>("cluster_id", "Kafka's cluster.id"),
        field<&C::defaults, WordCodec<Release, kReleaseWords>>(
            "defaults", "the release whose default values apply, for nodes and clients",
            In::kScenarios),
        field<&C::brokers, NumberCodec<std::int32_t, 1, kMaxBrokers>>(
            "brokers", "the number of brokers: broker-1, broker-2 ...; default: 3", In::kScenarios),
        field<&C::first_broker_id, NumberCodec<std::int32_t, 0, 1>>(
            "first_broker_id", "0: the brokers are broker-0, broker-1 ...; default: 1",
            In::kScenarios),
        field<&C::controllers, NumberCodec<std::int32_t, 1, kMaxControllers>>(
            "controllers",
            "the number of controllers: controller-101, controller-102 ...; default: 3",
            In::kScenarios),
        field<&C::roles, WordCodec<Layout, kLayoutWords>>(
            "roles", "\"combined\": each broker is also a controller", In::kScenarios),
        rare_field<&C::zookeepers, EnsembleSizeCodec>(
            "zookeepers",
            "the number of ZooKeeper servers: zookeeper-1 ...; the cluster is then Kafka 3.9, "
            "and a broker is its controller; default: 0, KRaft"),
        field<&C::racks, ListCodec<TextCodec, 1>>(
            "racks",
            "the racks or sites, assigned in turn to the brokers, and likewise to the controllers "
            "or ZooKeeper servers",
            In::kScenarios),
        field<&C::config, SettingsCodec<BrokerConfig>>("config", "Kafka's keys for all nodes"),
        timeouts_field(),
        written_by(field_onto<&C::ensemble>("zookeeper", "the settings of zoo.cfg"),
                   write_ensemble),
        field<&C::features, FeaturesCodec>("features", "levels of Kafka's features (KIP-584)"),
        field_onto<&C::link>("link", "the network between any two hosts"),
        field<&C::rack_links, ListCodec<StructCodec<RackLink>>>(
            "rack_link", "the network between hosts in different racks; a later table overrides"),
        field_onto<&C::disk>("disk", "the disk of each node"),
        field_onto<&C::cpu>("cpu", "the CPU of each node"),
        field<&C::bandwidth, HostBandwidth>(
            "bandwidth",
            "the bandwidth of each node's network interface, in each direction; default: no limit "
            "except that of links"),
        field<&C::start_up, StartUp>(
            "start_up",
            "the startup time of a node's process, some seconds for a JVM; default: 0s"),
        field<&C::dns_ttl, DurationCodec<0>>(
            "dns_ttl",
            "how long a node caches an address (networkaddress.cache.ttl); default: 30s"),
        field<&C::logs, StructCodec<model::broker::LogProfile>>(
            "logs", "data on each broker that is not simulated, but slows its stop and start"),
        field<&C::orchestrator, StructCodec<OrchestratorPlan>>(
            "orchestrator", "the system that stops and restarts nodes, such as Kubernetes"),
        hidden_field(rare_field<&C::first_producer_epoch, NumberCodec<std::int16_t, 0, 32766>>(
            "first_producer_epoch", "of each transactional id; default: 0")),
        hidden_field(rare_field<&C::refuses_early_fetches, FlagCodec>(
            "refuses_early_fetches",
            "true: a broker that is becoming the leader refuses fetches; default: they wait")),
        hidden_field(rare_field<&C::places_in_order, FlagCodec>(
            "places_in_order", "true: replicas are placed without Kafka's shuffle")),
        Field<C>{.name = "nodes",
                 .documentation = "settings of single nodes, by name",
                 .read = read_nodes,
                 .write = write_nodes,
                 .schema =
                     [](Language language) {
                         return map_schema(schema_of_fields<NodeScenario>(language));
                     }},
    };
}

namespace {

// Rejects keys that do not apply to the cluster's mode (KRaft or ZooKeeper). If a command-line
// option sets the mode, the file's keys for the other mode are ignored instead.
void validate_keys_of_mode(ParseContext& context, const Value& value,
                           const ClusterScenario& cluster) {
    const bool has_mode = value.has("zookeepers");
    const int option_of_mode = has_mode ? location_of(value, "zookeepers").option : 0;
    for (const auto& [key, need] :
         {std::pair{"controllers", ModeNeed::kKraft}, std::pair{"roles", ModeNeed::kKraft},
          std::pair{"zookeeper", ModeNeed::kZooKeeper}}) {
        const SourceLocation location = location_of(value, key);
        if (!value.has(key) || (option_of_mode > 0 && location.option == 0)) continue;
        std::string wrong = validate_mode(fmt::format("the key '{}'", key), need, cluster);
        if (!wrong.empty()) context.reject(location, std::move(wrong));
    }
}

}  // namespace

void validate_table(ParseContext& context, const Value& value, ClusterScenario& cluster) {
    if (context.is_plan() && cluster.nodes.empty()) {
        context.reject(value.location, "the key 'nodes' is missing: a plan lists all nodes");
    }
    if (!context.is_plan()) context.cluster_config = cluster.config;
    validate_keys_of_mode(context, value, cluster);
    if (cluster.roles == Layout::kCombined && cluster.controllers) {
        context.reject(location_of(value, "controllers"),
                       "'controllers' and roles = \"combined\" contradict each other: there each "
                       "broker is a controller");
    }
}

void validate_cluster(ParseContext& context, const Value& file, const Scenario& scenario) {
    Plan plan{
        .scenario = {}, .cluster = cluster_of(scenario.cluster), .security = scenario.security};
    // `plan` is used only to check Kafka's settings. Remove its ACLs, because they may be invalid
    // and the check does not need them.
    plan.security.acls.clear();
    const model::ClusterConfig cluster = secured_cluster(plan);
    const auto location_of_key = [&](const std::string& node, const std::string& key) {
        std::vector<std::string> names{key};
        // The error may concern a SASL or TLS key that the file does not set. The key's default is
        // then wrong for the protocol of some listener. In that case, report the error at the
        // listener settings.
        if (key.find("sasl.") != key.npos || key.find("ssl.") != key.npos) {
            names = {key, "listener.security.protocol.map", "listeners"};
        }
        for (const std::string& name : names) {
            for (const std::string& whose : {node, std::string()}) {
                for (const ParseContext::NodeKey& each : context.node_keys) {
                    if (each.node == whose && each.key == name) return each.location;
                }
            }
        }
        return location_of(file, "cluster");
    };
    if (std::string wrong = scenario.bug ? validate_bug(*scenario.bug, cluster.zookeepers) : "";
        !wrong.empty()) {
        context.reject(location_of(file, "variant"), std::move(wrong));
    }
    if (context.has_failed() && !scenario.security.empty()) return;
    // If errors in Kafka's settings have already been reported, stop to avoid repeating them.
    if (context.has_discounted_errors()) return;
    for (const model::NodeConfig& node : cluster.nodes) {
        const auto* own = sim::lookup(node.settings, "listeners");
        if (own && scenario.security.protocol != SecurityProtocol::kPlaintext &&
            own->find("CLIENTS://") == std::string::npos) {
            context.reject(location_of_key(node.name(), "listeners"),
                           "with security.protocol, expected the listeners BROKERS and CLIENTS");
        } else if (const auto config = model::config_of(cluster, node); !config) {
            context.reject(location_of_key(node.name(), config.error().key),
                           config.error().message);
        }
    }
    if (context.has_failed()) return;
    if (const auto error = model::check(cluster)) {
        context.reject(location_of(file, "cluster"), error->message);
    }
}

}  // namespace assize::scenarios::format
