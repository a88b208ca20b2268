#include "scenarios/audit/live/read_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <map>
#include <span>
#include <utility>

#include "model/config/value.h"
#include "scenarios/audit/live/admin_client.h"
#include "scenarios/audit/read/reader.h"
#include "scenarios/audit/read/topic_descriptions.h"

namespace assize::scenarios::audit {

namespace {

using model::config::ProcessRoles;

std::string described_value(const DescribedConfig& config, std::string_view key) {
    const auto found = config.all.find(key);
    return found == config.all.end() ? "" : found->second;
}

// No request returns the release, so the keys that a broker has must show it.
KafkaVersion release_of_broker(const DescribedConfig& broker, Reading& reading) {
    KafkaVersion version;
    const std::string protocol = described_value(broker, "inter.broker.protocol.version");
    if (std::sscanf(protocol.c_str(), "%3d.%3d", &version.major, &version.minor) == 2) {
        if (!broker.own.contains("inter.broker.protocol.version")) return version;
    } else if (!described_value(broker, "zookeeper.connect").empty()) {
        version = {3, 9};
    } else if (!broker.all.contains("group.streams.session.timeout.ms")) {
        version = {4, 0};
    }
    reading.assume(Note::Weight::kLoss,
                   fmt::format("Brokers do not tell their release: their keys fit Kafka {}.{}, "
                               "whose features are taken as those of a new cluster",
                               version.major, version.minor));
    return version;
}

// Adds the controllers that are not brokers, or the servers of ZooKeeper.
void add_quorum_of_broker(const DescribedConfig& broker, Reading& reading) {
    const auto count = [&](const char* key) {
        return static_cast<std::int32_t>(parts_of(described_value(broker, key), ',').size());
    };
    reading.deployment.zookeepers = count("zookeeper.connect");
    if (reading.deployment.zookeepers > 0) return;
    std::vector<Node>& nodes = reading.deployment.nodes;
    for (const auto& voter : parts_of(described_value(broker, "controller.quorum.voters"), ',')) {
        const auto number = model::config::read_number(voter.substr(0, voter.find('@')));
        const auto id = static_cast<std::int32_t>(number.value_or(0));
        const auto node = std::ranges::find(nodes, id, &Node::id);
        if (node != nodes.end()) {
            node->roles = ProcessRoles::kBrokerAndController;
        } else {
            nodes.push_back({.id = id, .roles = ProcessRoles::kController});
        }
    }
    const auto votes = [](const Node& node) { return node.roles != ProcessRoles::kBroker; };
    if (count("controller.quorum.voters") == 0 && std::ranges::none_of(nodes, votes)) {
        reading.assume(Note::Weight::kOutage,
                       "Each of controller.quorum.bootstrap.servers is one voter");
        std::int32_t id = std::ranges::max_element(nodes, {}, &Node::id)->id % 1'000'000'000;
        for (int left = count("controller.quorum.bootstrap.servers"); left > 0; --left) {
            nodes.push_back({.id = ++id, .roles = ProcessRoles::kController});
        }
    }
    for (Node& node : nodes) {
        if (node.roles != ProcessRoles::kController) continue;
        node.config = nodes.front().config;
        reading.assume(Note::Weight::kOutage,
                       fmt::format("Clients cannot reach controllers: those have no racks, and the "
                                   "settings of broker {}",
                                   nodes.front().id));
    }
}

std::map<std::string, Topic> topics_in(const rd_kafka_metadata_t& metadata) {
    std::map<std::string, Topic> topics;
    for (const auto& each : std::span(metadata.topics, metadata.topics + metadata.topic_cnt)) {
        Topic topic{.name = each.topic, .partitions = each.partition_cnt};
        std::map<std::int32_t, std::vector<std::int32_t>> replicas;
        for (const auto& it : std::span(each.partitions, each.partitions + each.partition_cnt)) {
            replicas[it.id].assign(it.replicas, it.replicas + it.replica_cnt);
        }
        for (auto& [id, own] : replicas) topic.assignment.push_back(std::move(own));
        if (topic.assignment.empty()) continue;  // It is being created or deleted.
        topic.replication_factor = fewest_replicas(topic);
        if (topic.replication_factor > 0) topics.emplace(each.topic, std::move(topic));
    }
    return topics;
}

sim::Result<void, std::string> read_through(AdminClient& client, Reading& reading) {
    Deployment& deployment = reading.deployment;
    const std::string& path = deployment.sources.front().path;
    const auto metadata = client.metadata();
    if (!metadata) return sim::Failure(metadata.error());
    const auto set_all = [&](model::config::Scope scope, const DescribedConfig& from, auto& to) {
        for (const auto& [key, value] : from.own) reading.set(scope, {key, value, path, 0}, to);
    };

    std::vector<std::string> names;
    const rd_kafka_metadata_t& all = **metadata;
    for (const auto& each : std::span(all.brokers, all.brokers + all.broker_cnt)) {
        deployment.nodes.push_back({.id = each.id});
    }
    std::ranges::sort(deployment.nodes, {}, &Node::id);
    for (const Node& node : deployment.nodes) names.push_back(std::to_string(node.id));
    const auto brokers = client.describe(RD_KAFKA_RESOURCE_BROKER, names);
    if (!brokers) return sim::Failure(brokers.error());
    if (names.empty() || brokers->size() != names.size()) {
        return sim::Failure<std::string>("the cluster does not describe its brokers");
    }
    for (std::size_t i = 0; i < names.size(); ++i) {
        const DescribedConfig& broker = (*brokers)[i];
        Node& node = deployment.nodes[i];
        if (auto rack = described_value(broker, "broker.rack"); !rack.empty()) node.rack = rack;
        if (described_value(broker, "process.roles").find("controller") != std::string::npos) {
            node.roles = ProcessRoles::kBrokerAndController;
        }
        set_all(model::config::Scope::kBroker, broker, node.config);
    }
    deployment.version = release_of_broker(brokers->front(), reading);

    std::map<std::string, Topic> topics = topics_in(all);
    names.clear();
    for (const auto& [name, topic] : topics) names.push_back(name);
    const auto configs = client.describe(RD_KAFKA_RESOURCE_TOPIC, names);
    if (!configs) return sim::Failure(configs.error());
    for (const DescribedConfig& config : *configs) {
        auto topic = topics.extract(config.name);
        if (!topic) continue;
        set_all(model::config::Scope::kTopic, config, topic.mapped().config);
        deployment.topics.push_back(std::move(topic.mapped()));
    }
    std::ranges::sort(deployment.topics, {}, &Topic::name);
    add_brokers_of_replicas(path, reading);  // Those that are down.
    add_quorum_of_broker(brokers->front(), reading);
    reading.assume(Note::Weight::kLoss, "All nodes have volumes: a cluster does not tell that");
    if (!described_value(brokers->front(), "authorizer.class.name").empty()) {
        reading.assume(Note::Weight::kLoss, "The user may describe all topics: others are hidden");
    }
    return {};
}

}  // namespace

sim::Result<Deployment, FileError> read_cluster(const std::string& bootstrap_servers,
                                                const std::optional<std::string>& command_config) {
    AdminClient client;
    if (auto done = client.connect(bootstrap_servers, command_config); !done) {
        return sim::Failure(done.error());
    }
    Reading reading{.deployment = {.sources = {{bootstrap_servers, Format::kLiveCluster}}}};
    if (const auto done = read_through(client, reading); !done) {
        return sim::Failure(
            FileError{"--bootstrap-server " + bootstrap_servers, 0, 0, done.error()});
    }
    if (!reading.errors.empty()) return sim::Failure(reading.errors.front());
    return std::move(reading.deployment);
}

}  // namespace assize::scenarios::audit
