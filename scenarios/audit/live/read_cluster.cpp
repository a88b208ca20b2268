#include "scenarios/audit/live/read_cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "scenarios/audit/live/admin_client.h"
#include "scenarios/audit/live/read_details.h"
#include "scenarios/audit/read/nodes.h"
#include "scenarios/audit/read/places.h"
#include "sim/containers.h"

namespace assize::scenarios::audit {

namespace {

std::string described_value(const DescribedConfig& config, std::string_view key) {
    return sim::value_or(config.all, key, "");
}

// Infers the release from the keys that the broker knows, because no request returns the release.
KafkaVersion release_of_broker(const DescribedConfig& broker, Reading& reading) {
    constexpr const char* kProtocol = "inter.broker.protocol.version";
    std::optional<KafkaVersion> version = version_at(described_value(broker, kProtocol));
    if (version && !broker.own.contains(kProtocol)) return *version;
    if (!version && broker.own.contains("zookeeper.connect")) version = KafkaVersion{3, 9};
    if (!version && !broker.all.contains("group.streams.session.timeout.ms")) {
        version = KafkaVersion{4, 0};
    }
    const KafkaVersion assumed = version.value_or(KafkaVersion());
    reading.assume(Note::Weight::kLoss,
                   "The release is " + assumed.text() +
                       ", judging by the keys of the brokers, with the features of a new cluster.");
    return assumed;
}

Configuration configuration_of_broker(const DescribedConfig& broker, const std::string& path) {
    Configuration node{.path = path};
    for (const auto& [key, value] : broker.own) node.put({key, value, path, 0});
    for (const char* key : {"broker.id", "node.id"}) node.put({key, broker.name, path, 0});
    for (const auto& key : model::config::definitions_of(model::config::Scope::kBroker)) {
        if (key.update != model::config::Update::kDynamic) continue;
        node.section.places.emplace(
            key.name, manual_place("kafka-configs.sh --bootstrap-server \"$SERVERS\" --alter "
                                   "--add-config {key}={value} --entity-type brokers "
                                   "--entity-default"));
    }
    return node;
}

// Adds the brokers that are down. A Metadata response mentions them only in the replica lists.
void add_brokers_that_are_down(std::vector<DescribedConfig>& brokers, Reading& reading) {
    for (const std::int32_t id : reading.deployment.brokers_with_replicas()) {
        const std::string name = std::to_string(id);
        if (std::ranges::count(brokers, name, &DescribedConfig::name) > 0) continue;
        DescribedConfig down{.name = name, .own = brokers.front().own};
        const std::string voters =
            "," + described_value(brokers.front(), "controller.quorum.voters");
        const bool votes = voters.find("," + name + "@") != voters.npos;
        down.own["process.roles"] = votes ? "broker,controller" : "broker";
        reading.guess(
            Note::Guess::kHealth,
            fmt::format("Broker {} is down. It is simulated as running, with the rack and "
                        "the settings of broker {}.",
                        name, brokers.front().name));
        reading.deployment.has_assumed_racks |= !sim::value_or(down.own, "broker.rack", "").empty();
        brokers.push_back(std::move(down));
    }
}

// Gives safe values to the replication settings that the brokers hide, as managed services do, so
// that only a setting which was read can cause a risk. Returns these settings as "key=value".
std::set<std::string> assume_hidden_settings(std::vector<DescribedConfig>& brokers) {
    if (std::ranges::all_of(brokers, [](const DescribedConfig& each) {
            return each.all.contains("default.replication.factor") &&
                   each.all.contains("min.insync.replicas");
        })) {
        return {};
    }
    const std::string replicas = std::to_string(std::min<std::size_t>(brokers.size(), 3));
    const std::string in_sync = std::to_string(std::min<std::size_t>(brokers.size(), 2));
    const model::config::Settings safe = {{"default.replication.factor", replicas},
                                          {"min.insync.replicas", in_sync},
                                          {"offsets.topic.replication.factor", replicas},
                                          {"transaction.state.log.min.isr", in_sync},
                                          {"transaction.state.log.replication.factor", replicas},
                                          {"unclean.leader.election.enable", "false"}};
    std::set<std::string> assumed;
    for (DescribedConfig& broker : brokers) {
        for (const auto& [key, value] : safe) {
            broker.own[key] = sim::value_or(broker.all, key, value);
            if (!broker.all.contains(key)) assumed.insert(key + "=" + value);
        }
    }
    return assumed;
}

// Returns the settings of a topic. If the brokers hide their defaults, the result includes the
// inherited settings that affect data loss.
model::config::Settings settings_of_topic(const DescribedConfig& topic, const Deployment& cluster) {
    model::config::Settings settings = topic.own;
    if (cluster.has_known_defaults) return settings;
    for (const char* key : {"min.insync.replicas", "unclean.leader.election.enable",
                            "cleanup.policy", "flush.messages", "flush.ms"}) {
        if (topic.all.contains(key)) settings[key] = topic.all.at(key);
    }
    return settings;
}

/// Returns the topics, and adds their partitions to `state`.
std::map<std::string, Topic> topics_in(const rd_kafka_metadata_t& metadata, ReportedState& state) {
    std::map<std::string, Topic> topics;
    for (const auto& each : std::span(metadata.topics, metadata.topics + metadata.topic_cnt)) {
        Topic topic{.name = each.topic, .partitions = each.partition_cnt};
        std::map<std::int32_t, PartitionState> partitions;
        int fewest = INT16_MAX;
        for (const auto& it : std::span(each.partitions, each.partitions + each.partition_cnt)) {
            PartitionState& own = partitions[it.id];
            own.replicas.assign(it.replicas, it.replicas + it.replica_cnt);
            own.isr.assign(it.isrs, it.isrs + it.isr_cnt);
            if (sim::contains(own.isr, it.leader)) own.leader = it.leader;
            fewest = std::min(fewest, it.replica_cnt);
        }
        // Skip a topic that is being created or deleted.
        if (partitions.empty() || fewest == 0) continue;
        for (auto& [id, own] : partitions) {
            topic.assignment.push_back(own.replicas);
            state.partitions[each.topic].push_back(std::move(own));
        }
        topic.replication_factor = static_cast<std::int16_t>(fewest);
        topics.emplace(each.topic, std::move(topic));
    }
    return topics;
}

void add_running_brokers(const std::vector<DescribedConfig>& brokers, Reading& reading) {
    reading.deployment.state.lists_all_running_brokers = true;
    for (const DescribedConfig& broker : brokers) {
        const std::int32_t id = std::stoi(broker.name);
        reading.deployment.state.brokers[id].is_running = true;
        if (reading.deployment.has_known_defaults || broker.all.contains("broker.rack"))
            reading.report_rack(id, described_value(broker, "broker.rack"),
                                reading.deployment.sources.front().path, 0);
    }
}

sim::Result<void, std::string> read_through(AdminClient& client,
                                            std::optional<AdminSettings> for_details,
                                            Reading& reading) {
    Deployment& deployment = reading.deployment;
    const std::string path = deployment.sources.front().path;
    const auto metadata = TRY(client.metadata());
    const rd_kafka_metadata_t& all = *metadata;

    std::set<std::int32_t> ids;
    for (const auto& it : std::span(all.brokers, all.brokers + all.broker_cnt)) ids.insert(it.id);
    std::vector<std::string> names;
    for (const std::int32_t id : ids) names.push_back(std::to_string(id));
    if (names.empty()) return sim::Failure<std::string>("the cluster names no broker");
    const auto described = client.describe(RD_KAFKA_RESOURCE_BROKER, names);
    std::vector<DescribedConfig> brokers = described.value_or(std::vector<DescribedConfig>());
    for (const std::string& name : names) {
        if (!sim::find_by(brokers, name, &DescribedConfig::name)) brokers.push_back({name});
    }
    const std::set<std::string> hidden = assume_hidden_settings(brokers);
    deployment.has_known_defaults = hidden.empty();
    const std::string why = described ? "The brokers hide their settings" : described.error();

    std::map<std::string, Topic> topics = topics_in(all, deployment.state);
    names.clear();
    for (const auto& [name, topic] : topics) names.push_back(name);
    const auto configs = TRY(client.describe(RD_KAFKA_RESOURCE_TOPIC, names));
    for (const DescribedConfig& config : configs) {
        auto topic = topics.extract(config.name);
        if (!topic) continue;
        for (const auto& [key, value] : settings_of_topic(config, deployment)) {
            reading.set(model::config::Scope::kTopic, {key, value, path, 0}, topic.mapped().config);
        }
        deployment.topics.push_back(std::move(topic.mapped()));
    }
    std::ranges::sort(deployment.topics, {}, &Topic::name);

    if (hidden.empty()) {
        deployment.version = release_of_broker(brokers.front(), reading);
    } else if (deployment.topics.empty()) {
        return sim::Failure(why + ". The user sees no topic, so there is nothing to audit");
    } else {
        reading.doubt_cluster(
            fmt::format("{}. Only the topics were audited. The release, the racks and the brokers' "
                        "defaults are unknown. Where a topic shows no value, the audit assumes {}. "
                        "For a complete audit, pass the brokers' files and the output of "
                        "kafka-topics --describe.",
                        why, fmt::join(hidden, ", ")),
            path, 0);
    }
    add_running_brokers(brokers, reading);
    add_brokers_that_are_down(brokers, reading);
    std::vector<Configuration> nodes;
    for (const auto& each : brokers) nodes.push_back(configuration_of_broker(each, path));
    add_nodes(nodes, reading);
    if (for_details) read_details(std::move(*for_details), all, reading);
    reading.assume(Note::Weight::kLoss,
                   "All nodes have volumes. A running cluster does not report this.");
    if (!described_value(brokers.front(), "authorizer.class.name").empty()) {
        reading.assume(Note::Weight::kLoss,
                       "The user may describe all topics. Topics that ACLs hide are not audited.");
    }
    return {};
}

}  // namespace

sim::Result<Deployment, FileError> read_cluster(const std::string& bootstrap_servers,
                                                const std::optional<std::string>& command_config,
                                                ReportedState given, LiveDetails details) {
    AdminClient client;
    TRY(client.connect(bootstrap_servers, command_config));
    Reading reading{.deployment = {.sources = {{bootstrap_servers, Format::kLiveCluster}},
                                   .state = std::move(given)}};
    std::optional<AdminSettings> for_details;
    if (details == LiveDetails::kRead) for_details = TRY(admin_settings(command_config));
    if (const auto done = read_through(client, std::move(for_details), reading); !done) {
        return sim::Failure(
            FileError{"--bootstrap-server " + bootstrap_servers, 0, 0, done.error()});
    }
    if (!reading.errors.empty()) return sim::Failure(reading.errors.front());
    add_listed_notes(reading);
    return std::move(reading.deployment);
}

}  // namespace assize::scenarios::audit
