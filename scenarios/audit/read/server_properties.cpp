#include <fmt/format.h>

#include <algorithm>

#include "model/config/value.h"
#include "scenarios/audit/read/nodes.h"
#include "scenarios/audit/read/one_cluster.h"
#include "scenarios/audit/read/places.h"

namespace assize::scenarios::audit {

namespace {

using model::config::ProcessRoles;

bool is_server_properties(const InputFile& file) {
    const auto has = [&](std::string_view key) {
        return std::ranges::count(file.properties, key, &BrokerFile::Property::key) > 0;
    };
    // Exclude the files of Kafka Connect, MirrorMaker and old consumers, which share some broker
    // keys.
    if (has("bootstrap.servers") || has("group.id") || has("clusters")) return false;
    return has("broker.id") || has("process.roles") || has("zookeeper.connect") ||
           has("log.dirs") || has("default.replication.factor") || has("min.insync.replicas") ||
           has("offsets.topic.replication.factor") || has("controller.quorum.voters");
}

/// Adds brokers up to the stated number, or until there are enough for the configured replication
/// factors. Each new broker gets the settings of the first broker.
void infer_brokers(const std::string& path, std::ptrdiff_t files, Reading& reading) {
    std::vector<Node>& nodes = reading.deployment.nodes;
    Node added = *std::ranges::find_if(nodes, &Node::is_broker);
    added.roles = ProcessRoles::kBroker;
    const auto voters =
        reading.deployment.zookeepers + std::ranges::count_if(nodes, &Node::is_controller);
    // Assume at least three brokers if the offsets topic has its default replication factor of 3.
    // Also assume three brokers if there is only one file and it lists several voters, because a
    // cluster with several voters is unlikely to have a single broker.
    const bool has_default = !added.config.contains("offsets.topic.replication.factor");
    std::int64_t wanted = has_default || (files == 1 && voters > 1) ? 3 : 1;
    for (const auto& [key, value] : added.config) {
        if (!key.ends_with("replication.factor")) continue;
        wanted = std::max(wanted, std::min<std::int64_t>(*model::config::read_number(value), 99));
    }
    const auto stated = reading.deployment.stated_brokers;
    if (stated) wanted = *stated;
    std::vector<Node> described = nodes;
    std::erase_if(described, [](const Node& node) { return !node.is_broker(); });
    for (added.id %= 1'000'000'000; std::ranges::count_if(nodes, &Node::is_broker) < wanted;
         ++added.id) {
        added.rack = described[nodes.size() % described.size()].rack;
        if (std::ranges::count(nodes, added.id, &Node::id) == 0) nodes.push_back(added);
    }
    const auto brokers = std::ranges::count_if(nodes, &Node::is_broker);
    const std::string guess =
        brokers == files && files > 1
            ? fmt::format("The cluster has only the {} brokers that have a file.", brokers)
            : fmt::format(
                  "The number of brokers is {}, judging by the quorum and the "
                  "replication factors. To be exact, use --brokers.",
                  brokers);
    if (!stated) {
        reading.deployment.assumed.push_back({.weight = Note::Weight::kLoss,
                                              .text = guess,
                                              .path = path,
                                              .guess = Note::Guess::kBrokers});
    }
    reading.deployment.has_assumed_racks |= added.rack && brokers > files;
    if (added.rack && files == 1 && brokers > 1) {
        assume_three_racks("broker.rack is known for only one broker", path, 0, reading);
    }
}

void read_server_properties(const std::vector<InputFile>& files, Reading& reading) {
    std::vector<Configuration> nodes;
    std::ptrdiff_t brokers = 0;
    for (const InputFile& file : files) {
        Configuration& node = nodes.emplace_back(Configuration{.path = file.path});
        node.put_all(file);
        node.section.for_other_keys = place_at_end(file, "{key}={value}");
        for (const char* key : {"broker.id", "node.id"}) {
            if (node.settings.contains(key)) node.line = node.settings.at(key).line;
        }
        if (node["process.roles"] != "controller") ++brokers;
        if (node["zookeeper.connect"].empty() && node["controller.quorum.voters"].empty() &&
            node["controller.quorum.bootstrap.servers"].empty() && node["process.roles"].empty()) {
            node.put_defaults("controller.quorum.bootstrap.servers=a,b,c");
            node.settings.erase("controller.quorum.voters");
            reading.ask("Add controller.quorum.voters or zookeeper.connect to " + file.path + ".");
            reading.assume(Note::Weight::kLoss,
                           "The cluster has 3 controllers, since the file names neither "
                           "controllers nor ZooKeeper.",
                           file.path);
        }
        if ((node["log.dirs"] + node["log.dir"] + "/tmp/").starts_with("/tmp/")) {
            reading.assume(Note::Weight::kLoss,
                           "The logs are in /tmp, and the system does not empty it at a restart.",
                           file.path);
        }
    }
    add_nodes(nodes, reading);
    note_unjoined_nodes(nodes, reading);
    if (reading.errors.empty()) infer_brokers(files[0].path, brokers, reading);
}

}  // namespace

const Reader kServerPropertiesReader = {Format::kServerProperties, "server.properties",
                                        is_server_properties, read_server_properties};

}  // namespace assize::scenarios::audit
