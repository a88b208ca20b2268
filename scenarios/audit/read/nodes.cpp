#include "scenarios/audit/read/nodes.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/value.h"
#include "scenarios/audit/read/one_cluster.h"
#include "scenarios/audit/read/places.h"
#include "sim/containers.h"
#include "sim/numbers.h"

namespace assize::scenarios::audit {

namespace {

using model::config::ProcessRoles;
using model::config::Scope;

constexpr std::int32_t kMaxNodesRead = 2000;

std::int32_t unused_id(const std::vector<Node>& nodes) {
    std::set<std::int32_t> used;
    for (const Node& node : nodes) used.insert(node.id);
    std::int32_t id = 1;
    while (used.contains(id)) ++id;
    return id;
}

void erase_guesses(Note::Guess guess, Deployment& deployment) {
    std::erase_if(deployment.assumed, [&](const Note& each) { return each.guess == guess; });
}

/// Builds a node from its configuration. The node's id is -1 if no id is configured.
Node configured_node(const Configuration& configuration, Reading& reading) {
    Node node{
        .id = -1, .has_volume = configuration.has_volume, .erased_by = configuration.erased_by};
    for (const auto& [key, setting] : configuration.settings) {
        const std::string name = unresolved_in(setting.value);
        if (key == "node.id" || key == "broker.id") {
            const auto id = model::config::read_number(model::config::trimmed(setting.value));
            if (id && *id >= 0 && *id <= INT32_MAX) node.id = static_cast<std::int32_t>(*id);
            if (node.id >= 0) node.given_id = node.id;
            if (name.empty()) continue;
            reading.assume(Note::Weight::kNone,
                           "The unresolved " + key + " is an id that no other node has.",
                           setting.path, setting.line);
        } else if (key == "process.roles") {
            model::config::Settings valid;
            reading.set(Scope::kBroker, setting, valid);
            if (valid[key].find("controller") == std::string::npos) continue;
            node.roles = valid[key].find("broker") == std::string::npos
                             ? ProcessRoles::kController
                             : ProcessRoles::kBrokerAndController;
        } else if (key == "broker.rack") {
            if (name.empty() && !configuration[key].empty()) node.rack = configuration[key];
        } else if (key == "log.dir" || key == "log.dirs" || key == "metadata.log.dir") {
            reading.ignored_names["A simulated node has one disk, which fails as a whole"].insert(
                key);
        } else if (key == "inter.broker.protocol.version") {
            reading.ignored_names["These keys only determine the features of the cluster"].insert(
                key);
        } else if (key != "zookeeper.connect" && key != "controller.quorum.voters" &&
                   key != "controller.quorum.bootstrap.servers") {
            reading.set(Scope::kBroker, setting, node.config);
        }
    }
    return node;
}

void infer_release(const Configuration& node, Reading& reading) {
    Deployment& deployment = reading.deployment;
    for (const auto& [key, setting] : node.settings) {
        std::optional<KafkaVersion> version;
        if (key == "inter.broker.protocol.version") version = version_at(node[key]);
        // If inter.broker.protocol.version names an older release, the cluster has only the
        // features of that release, so record the release. Skip this for Kafka 4, which ignores the
        // setting.
        if (version && version < deployment.feature_version() && deployment.version &&
            deployment.version->major < 4) {
            deployment.metadata_version = version;
        }
        if (key.starts_with("share.coordinator.")) version = KafkaVersion();
        if (!version || deployment.version) continue;
        deployment.version = version;
        reading.assume(Note::Weight::kLoss,
                       fmt::format("The release is {}, judging by {}.", version->text(), key),
                       setting.path, setting.line);
    }
}

/// The controllers or ZooKeeper servers that a node's configuration lists.
struct NamedQuorum {
    const Written* setting = nullptr;
    bool is_zookeeper = false;
    std::int32_t size = 0;
};

NamedQuorum quorum_named_by(const Configuration& configuration, Reading& reading) {
    const Written* setting = quorum_setting_of(configuration);
    if (!setting) return {};
    const auto& [key, list, path, line] = *setting;
    std::ptrdiff_t size = std::ssize(parts_of(list, ','));
    if (const std::string name = unresolved_in(list); !name.empty() && size == 1) {
        size = 3;
        reading.assume(Note::Weight::kLoss, fmt::format("{} in {} names 3 servers.", name, key),
                       path, line);
        reading.ask(fmt::format("Write the servers of {} into {}.", key, path));
    }
    return {setting, key == "zookeeper.connect",
            static_cast<std::int32_t>(std::clamp<std::ptrdiff_t>(size, 1, 99))};
}

void add_quorum(const std::vector<Configuration>& configurations, Reading& reading) {
    NamedQuorum quorum;
    for (const Configuration& each : configurations) {
        const NamedQuorum own = quorum_named_by(each, reading);
        if (own.size > quorum.size) quorum = own;
    }
    Deployment& deployment = reading.deployment;
    if (quorum.is_zookeeper && deployment.zookeepers == 0) {
        deployment.zookeepers = quorum.size;
        reading.assume(Note::Weight::kOutage, "zookeeper.connect lists all ZooKeeper servers.",
                       quorum.setting->path, quorum.setting->line);
    }
    if (deployment.zookeepers > 0) return;
    if (quorum.setting && quorum.setting->key == "controller.quorum.voters") {
        for (const std::string& voter : parts_of(quorum.setting->value, ',')) {
            const auto id = sim::parse_number<std::int32_t>(voter.substr(0, voter.find('@')));
            if (id) deployment.state.voters[*id];
        }
        if (std::ssize(deployment.state.voters) != quorum.size) deployment.state.voters.clear();
    }
    std::vector<Node>& nodes = deployment.nodes;
    const auto present = std::ranges::count_if(nodes, &Node::is_controller);
    if (present >= std::max(quorum.size, 1)) return;
    if (!quorum.setting &&
        std::ranges::count(deployment.sources, Format::kLiveCluster, &Source::format) > 0) {
        return reading.doubt_cluster(
            "The brokers do not show their controllers or ZooKeeper servers, so it is unknown "
            "whether the quorum survives the loss of a node.",
            configurations[0].path, 0);
    }
    if (!quorum.setting) {
        return reading.reject(configurations[0].path, configurations[0].line,
                              "no node is a controller; expected process.roles with controller, "
                              "controller.quorum.voters or zookeeper.connect");
    }
    Node added = present > 0 ? *std::ranges::find_if(nodes, &Node::is_controller) : nodes[0];
    if (present == 0) added.roles = ProcessRoles::kController;
    for (auto i = present; i < quorum.size; ++i) {
        added.id = unused_id(nodes);
        added.rack = nodes[static_cast<std::size_t>(i - present)].rack;
        nodes.push_back(added);
    }
    reading.assume(
        Note::Weight::kLoss,
        fmt::format("{} names {} controllers. Those without a file have the same settings{}.",
                    quorum.setting->key, quorum.size,
                    added.roles == ProcessRoles::kController ? "" : ", and are brokers too"),
        quorum.setting->path, quorum.setting->line);
}

}  // namespace

void Configuration::put(Written setting, std::optional<Place> place) {
    if (section.places.erase(setting.key) > 0 && place && settings.contains(setting.key))
        overrides.emplace_back(settings.at(setting.key), setting);
    // Remember the position in the file only for a known Kafka key. An unknown key must not be
    // stored in the section, because it may be part of a secret that was wrapped onto a new line.
    if (place && model::config::find_key(section.scope, setting.key)) {
        section.places.emplace(setting.key, std::move(*place));
    }
    settings.insert_or_assign(std::string(setting.key), std::move(setting));
}

void Configuration::put_defaults(std::string_view defaults) {
    for (const std::string& each : parts_of(defaults, ' ')) {
        put({each.substr(0, each.find('=')), each.substr(each.find('=') + 1), path, line});
    }
}

void Configuration::put_all(const InputFile& file, const Yaml& node, Reading& reading) {
    for (const Yaml& each : node.children) {
        if (each.key.empty() || each.kind == Yaml::Kind::kMap) {
            return reading.reject(
                file.path, each.line,
                fmt::format("{} has a list or a nested map; expected keys such as "
                            "min.insync.replicas with their values",
                            node.key));
        }
        if (each)
            put({each.key, each.text + each.items(","), file.path, each.line},
                place_in(file, each, {}));
    }
    auto text = read_properties(node.text, file.path);
    if (!text) return reading.reject(file.path, node.line, text.error().message);
    const bool has_lines = is_block_of_text(file, node);
    const auto line_in_file = [&](int own) { return node.line + (has_lines ? own : 0); };
    if (const auto other = line_of_other_format(node.text)) {
        return reading.reject(file.path, line_in_file(*other),
                              node.key + " has a template or other text; expected key=value");
    }
    for (const int each : overridden_lines(node.text)) {
        reading.ignore_overridden(file.path, line_in_file(each));
    }
    for (BrokerFile::Property& each : text->properties) {
        each.line = line_in_file(each.line);
        put({each.key, each.value, file.path, each.line},
            has_lines ? place_of(file, each) : place_in(file, node, {"|"}, "{key}={value}"));
    }
}

void Configuration::put_all(const InputFile& file) {
    for (const BrokerFile::Property& each : file.properties) {
        put({each.key, each.value, file.path, each.line}, place_of(file, each));
    }
}

std::string Configuration::operator[](std::string_view key) const {
    const auto found = settings.find(key);
    return std::string(found == settings.end() ? "" : model::config::trimmed(found->second.value));
}

void add_nodes(const std::vector<Configuration>& configurations, Reading& reading) {
    Deployment& deployment = reading.deployment;
    std::vector<Node>& nodes = deployment.nodes;
    const Configuration& first = configurations.at(0);
    if (!nodes.empty()) {
        return reading.reject(first.path, first.line,
                              "another source describes the brokers too; expected one cluster");
    }
    check_one_cluster(configurations, reading);
    for (const Configuration& each : configurations) {
        infer_release(each, reading);
        for (const auto& [earlier, later] : each.overrides) reading.note_override(earlier, later);
        Node node = configured_node(each, reading);
        if (node.id >= 0 && std::ranges::count(nodes, node.id, &Node::id) > 0) {
            reading.reject(each.path, each.line,
                           fmt::format("a second node has the id {}; expected the nodes of one "
                                       "cluster",
                                       node.id));
        }
        if (std::ssize(nodes) + each.nodes > kMaxNodesRead) {
            return reading.reject(each.path, each.line, "too many nodes; expected at most 2000");
        }
        for (std::int32_t i = 0; i < each.nodes; ++i, node.id = -1) nodes.push_back(node);
        deployment.sections.push_back(each.section);
    }
    if (std::ranges::none_of(nodes, &Node::is_broker)) {
        return reading.reject(first.path, first.line, "no node is a broker; expected at least one");
    }
    for (Node& node : nodes) {
        if (node.id < 0) node.id = unused_id(nodes);
    }
    add_quorum(configurations, reading);
    if (const std::string name = unresolved_in(first["broker.rack"]); !name.empty()) {
        assume_three_racks(name + " is not resolved", first.path, first.line, reading);
    }
    if (deployment.zookeepers > 0 && deployment.version >= KafkaVersion{4, 0}) {
        reading.reject(first.path, first.line,
                       "Kafka 4 cannot use ZooKeeper; expected an older release, or controllers");
    }
}

void add_topic(const InputFile& file, const Yaml& declaration, const std::string& name,
               const std::string& replicas_key, Reading& reading) {
    const auto number = [&](const std::string& key, const std::string& broker_key) {
        const Yaml& own = declaration[key];
        if (own) return reading.count({key, own.text, file.path, own.line}, 1);
        const auto& nodes = reading.deployment.nodes;
        const auto broker = std::ranges::find_if(nodes, &Node::is_broker);
        if (broker == nodes.end() || !broker->config.contains(broker_key)) return 1;
        return reading.count({key, broker->config.at(broker_key), file.path, declaration.line}, 1);
    };
    Topic topic{.name = name,
                .partitions = number("partitions", "num.partitions"),
                .path = file.path,
                .line = declaration.line};
    topic.replication_factor = static_cast<std::int16_t>(
        std::min(number(replicas_key, "default.replication.factor"), kMaxNodesRead));
    if (!declaration[replicas_key] && reading.deployment.nodes.empty()) {
        topic.replication_factor = 3;
        reading.assume(Note::Weight::kLoss,
                       "A topic that sets no replication factor has three replicas.", file.path,
                       declaration.line);
    }
    if (name.empty()) reading.reject(file.path, declaration.line, "the topic has no name");
    reading.ignore_unread(file, declaration, "name topicName partitions config " + replicas_key);
    Configuration own{.path = file.path, .section = {.scope = Scope::kTopic, .topic = name}};
    own.put_all(file, declaration["config"], reading);
    for (const auto& [key, each] : own.settings) reading.set(Scope::kTopic, each, topic.config);
    own.section.places.emplace(Change::kReplicationFactor,
                               place_in(file, declaration, {replicas_key}));
    own.section.for_other_keys = place_in(file, declaration, {"config", "{key}"});
    reading.deployment.topics.push_back(std::move(topic));
    reading.deployment.sections.push_back(std::move(own.section));
}

void assume_three_racks(std::string_view reason, const std::string& path, int line,
                        Reading& reading) {
    int brokers = 0;
    int controllers = 0;
    reading.deployment.has_assumed_racks = true;
    for (Node& node : reading.deployment.nodes) {
        int& turn = node.is_broker() ? brokers : controllers;
        node.rack = fmt::format("rack-{}", turn++ % 3 + 1);
    }
    reading.guess(Note::Guess::kRacks,
                  fmt::format("The nodes are spread evenly over up to 3 racks, since {}.", reason),
                  path, line);
}

std::optional<KafkaVersion> version_at(std::string_view text) {
    KafkaVersion version;
    const char* end = text.data() + text.size();
    const auto [next, error] = std::from_chars(text.data(), end, version.major);
    if (error != std::errc() || version.major < 0 || version.major > 9) return std::nullopt;
    version.minor = version.major == 2 ? 8 : version.major == 3 ? 9 : 0;
    if (next != end && *next == '.') std::from_chars(next + 1, end, version.minor);
    if (version.minor < 0 || version.minor > 99) return std::nullopt;
    return version;
}

void ignore_variable(const std::string& name, const std::string& path, int line, Reading& reading) {
    if (decides_loss(key_of_variable(name)) || name == "KAFKA_CREATE_TOPICS") {
        reading.ignore(Note::Weight::kLoss,
                       fmt::format("The image ignores {}{}.", name,
                                   name == "KAFKA_CREATE_TOPICS"
                                       ? ""
                                       : ", because the prefix for settings is missing"),
                       path, line);
    } else if (name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == name.npos) {
        reading.ignored_names["Variables that are not settings of Kafka"].insert(name);
    } else {
        // Report only the line number, because the name may be part of a secret that was wrapped
        // onto a new line.
        reading.ignore_line(path, line);
    }
}

void match_brokers_with_replicas(Reading& reading) {
    Deployment& deployment = reading.deployment;
    std::vector<Node>& nodes = deployment.nodes;
    const auto source = [&](Format format) {
        return std::ranges::find(deployment.sources, format, &Source::format);
    };
    const auto topics = source(Format::kTopicDescriptions);
    if (topics == deployment.sources.end() || std::ranges::none_of(nodes, &Node::is_broker)) return;
    const std::set<std::int32_t> named = deployment.named_brokers();
    for (const std::int32_t id : named) {
        const auto same = std::ranges::find(nodes, id, &Node::id);
        if (same != nodes.end() && same->is_broker()) continue;
        if (same != nodes.end()) same->id = unused_id(nodes);
        auto idle = std::ranges::find_if(
            nodes, [&](const Node& node) { return node.is_broker() && !named.contains(node.id); });
        if (idle == nodes.end()) {
            if (source(Format::kServerProperties) == deployment.sources.end() ||
                std::ssize(nodes) >= kMaxNodesRead) {
                return reading.reject(topics->path, 0,
                                      fmt::format("the replicas are on {} brokers, but the cluster "
                                                  "has fewer; expected its topics",
                                                  named.size()));
            }
            Node added = *std::ranges::find_if(nodes, &Node::is_broker);
            added.roles = ProcessRoles::kBroker;
            idle = nodes.insert(nodes.end(), added);
            deployment.has_assumed_racks |= added.rack.has_value();
            // The replicas disprove the number of brokers that was inferred from the brokers'
            // files.
            erase_guesses(Note::Guess::kBrokers, deployment);
        }
        idle->id = id;
        reading.assume(
            Note::Weight::kLoss,
            fmt::format("The {} {} brokers. Those that no other file names are "
                        "configured like the others.",
                        deployment.state.brokers.empty() ? "replicas are on" : "inputs name",
                        named.size()),
            topics->path);
    }
}

void give_reported_racks(Reading& reading) {
    Deployment& deployment = reading.deployment;
    const auto rack_of = [&](const Node& node) {
        return sim::value_or_empty(deployment.state.brokers, node.id).rack;
    };
    bool are_all_known = true;
    for (const Node& node : deployment.nodes) {
        if (node.given_id == node.id && node.rack && rack_of(node) && !deployment.has_assumed_racks)
            reading.report_rack(node.id, *node.rack, "broker.rack", 0);
        are_all_known &= !node.is_broker() || rack_of(node);
    }
    if (!are_all_known || deployment.nodes.empty()) return;
    for (Node& node : deployment.nodes) {
        if (rack_of(node) || deployment.has_assumed_racks)
            node.rack = rack_of(node) == "" ? std::nullopt : rack_of(node);
    }
    deployment.has_assumed_racks = false;
    erase_guesses(Note::Guess::kRacks, deployment);
}

void check_stated_brokers(Reading& reading) {
    const auto stated = reading.deployment.stated_brokers;
    const auto brokers = std::ranges::count_if(reading.deployment.nodes, &Node::is_broker);
    if (!stated || brokers == 0 || brokers == *stated) return;
    reading.reject("--brokers", 0,
                   fmt::format("the number of brokers in the input is {}, not {}; expected the "
                               "same number, or no --brokers",
                               brokers, *stated));
}

}  // namespace assize::scenarios::audit
