#include "scenarios/kafka/nodes/settings.h"

#include <fmt/format.h>
#include <filesystem>

#include "model/broker/listeners.h"
#include "model/config/words.h"
#include "scenarios/plan/withheld_keys.h"

namespace assize::scenarios::real {

namespace {

/// Values that need less CPU time and memory than Kafka's defaults, which are meant for a large
/// machine. Fewer threads are used, because even an idle thread wakes up several times per second.
const model::config::Settings kCheaperDefaults = {{"background.threads", "4"},
                                                  {"log.cleaner.dedupe.buffer.size", "8388608"},
                                                  {"metric.reporters", ""},
                                                  {"num.io.threads", "4"},
                                                  {"num.network.threads", "2"}};

constexpr const char* kProtocolsOfListeners =
    "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SERVED:PLAINTEXT";

void append_to_list(std::string& list, const std::string& item) {
    list += (list.empty() ? "" : ",") + item;
}

void set_folders(model::config::Settings& file, const model::config::BrokerConfig& config,
                 const std::string& node) {
    if (config.metadata_log_dir)
        file["metadata.log.dir"] = in_data_folder(node, *config.metadata_log_dir);
    for (const std::string& each : config.log_dirs)
        append_to_list(file["log.dirs"], in_data_folder(node, each));
}

void set_listeners(model::config::Settings& file, const model::NodeConfig& node,
                   const Addresses& addresses) {
    const auto add = [&](std::string_view name, Service service) {
        const auto at = [&](const std::string& host) {
            return fmt::format("{}://{}:{}", name, host, addresses.port(service));
        };
        append_to_list(file["listeners"], at(addresses.own_address(node.name())));
        append_to_list(file["advertised.listeners"], at(node.name()));
    };
    if (node.is_broker()) add("PLAINTEXT", Service::kBroker);
    if (const auto served = served_listener_of(node)) {
        add("SERVED", Service::kServed);
        std::string& advertised = file["advertised.listeners"];
        advertised = advertised.substr(0, advertised.rfind(',') + 1) + *served;
        file["listener.security.protocol.map"] = kProtocolsOfListeners;
    }
    if (node.is_controller()) add("CONTROLLER", Service::kController);
}

}  // namespace

std::vector<std::string> rejected_settings(const model::ClusterConfig& cluster) {
    std::vector<std::string> rejected;
    for (const model::NodeConfig& node : cluster.nodes) {
        for (const char* key : model::broker::kListenerKeys) {
            if (!node.is_broker() || !node.settings.contains(key) || served_listener_of(node))
                continue;
            rejected.push_back(fmt::format(
                "`{}` of {} cannot be set: a real broker has one listener, behind the proxy", key,
                node.name()));
        }
    }
    return rejected;
}

std::string data_folder_of(std::string_view node) {
    return fmt::format("./data/{}", node);
}

std::string in_data_folder(std::string_view node, const std::string& path) {
    return data_folder_of(node) + (std::filesystem::path("/") / path).lexically_normal().string();
}

model::config::Settings kafka_settings(const model::ClusterConfig& cluster,
                                       const model::NodeConfig& node, const Addresses& addresses) {
    const model::config::BrokerConfig config = model::config_of(cluster, node).value();
    model::config::Settings file = config.settings_of_file();
    std::erase_if(file, [](const auto& each) { return is_withheld_from_nodes(each.first); });
    // The model writes the default replica selector as an empty value. Remove the key in that case,
    // because Kafka would look for a class with an empty name.
    if (config.replica_selector_class == model::config::ReplicaSelector::kLeader) {
        file.erase("replica.selector.class");
    }
    file.insert(kCheaperDefaults.begin(), kCheaperDefaults.end());
    set_folders(file, config, node.name());
    set_listeners(file, node, addresses);

    for (const model::NodeConfig& voter : cluster.nodes) {
        if (!voter.is_controller()) continue;
        file["controller.listener.names"] = "CONTROLLER";
        append_to_list(file["controller.quorum.voters"],
                       fmt::format("{}@{}:{}", voter.id.value(), voter.name(),
                                   addresses.port(Service::kController)));
    }
    for (std::int32_t server = 1; server <= cluster.zookeepers; ++server) {
        file["broker.id"] = file["node.id"];
        // Kafka reserves the broker ids above 1000 unless id generation is turned off.
        file["broker.id.generation.enable"] = "false";
        append_to_list(file["zookeeper.connect"],
                       fmt::format("{}:{}", model::zookeeper_name(server),
                                   addresses.port(Service::kZooKeeperClient)));
    }
    return file;
}

model::config::Settings in_mode(model::config::Settings file, MetadataMode mode) {
    const bool is_controller = file.at("listeners").starts_with("CONTROLLER");
    file["listener.security.protocol.map"] = kProtocolsOfListeners;
    if (mode == MetadataMode::kMigrating) file["zookeeper.metadata.migration.enable"] = "true";
    if (is_controller || mode == MetadataMode::kKraft)
        file["process.roles"] = is_controller ? "controller" : "broker";
    const std::string_view unwanted =
        mode == MetadataMode::kZooKeeper ? "controller.quorum.voters controller.listener.names"
        : mode == MetadataMode::kKraft   ? "zookeeper.* inter.broker.protocol.version"
                                         : "";
    std::erase_if(file, [&](const auto& each) { return matches_any_key(unwanted, each.first); });
    return file;
}

void use_dynamic_quorum(model::config::Settings& file) {
    for (const std::string_view voter :
         model::config::Words(file.at("controller.quorum.voters"), ','))
        append_to_list(file["controller.quorum.bootstrap.servers"],
                       std::string(voter.substr(voter.find('@') + 1)));
    file.erase("controller.quorum.voters");
}

model::config::Settings zookeeper_settings(const model::ClusterConfig& cluster, std::int32_t server,
                                           const Addresses& addresses) {
    const model::EnsembleConfig& ensemble = cluster.ensemble;
    const std::string name = model::zookeeper_name(server);
    model::config::Settings file = {
        {"tickTime", std::to_string(ensemble.tick_time / sim::Duration::milliseconds(1))},
        {"initLimit", std::to_string(ensemble.init_limit)},
        {"syncLimit", std::to_string(ensemble.sync_limit)},
        {"snapCount", std::to_string(ensemble.snap_count)},
        {"commitLogCount", std::to_string(ensemble.commit_log_count)},
        {"dataDir", data_folder_of(name) + kFolderOfZooKeeper},
        {"clientPortAddress", addresses.own_address(name)},
        {"clientPort", std::to_string(addresses.port(Service::kZooKeeperClient))},
        {"maxClientCnxns", "0"},
        {"admin.enableServer", "false"},  // The admin server would listen on all interfaces.
        // As in the model, even a single server runs as the leader of an ensemble.
        {"standaloneEnabled", "false"}};
    for (std::int32_t other = 1; other <= cluster.zookeepers; ++other) {
        file[fmt::format("server.{}", other)] = fmt::format(
            "{}:{}:{}", model::zookeeper_name(other), addresses.port(Service::kZooKeeperQuorum),
            addresses.port(Service::kZooKeeperElection));
    }
    return file;
}

}  // namespace assize::scenarios::real
