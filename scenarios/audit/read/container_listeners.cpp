#include <fmt/format.h>

#include "model/config/key_text.h"
#include "scenarios/audit/read/containers.h"
#include "scenarios/audit/read/one_cluster.h"
#include "scenarios/audit/read/places.h"
#include "sim/containers.h"

namespace assize::scenarios::audit {

namespace {

/// Returns the key of the setting that determines the advertised addresses.
const char* advertising_key(const Configuration& node) {
    return !node["advertised.listeners"].empty()   ? "advertised.listeners"
           : !node["advertised.host.name"].empty() ? "advertised.host.name"
                                                   : "listeners";
}

/// Returns the "host:port" that a broker advertises to clients. If there are several listeners,
/// the clients are assumed not to use the inter-broker listener.
std::string address_for_clients(const Configuration& node) {
    const std::string key = advertising_key(node);
    if (key == "advertised.host.name") return node[key] + ":" + node["advertised.port"];
    auto listeners = broker_listeners(node, key.c_str());
    const std::string internal =
        node["inter.broker.listener.name"] + node["security.inter.broker.protocol"];
    if (listeners.size() > 1) listeners.erase(internal.empty() ? "PLAINTEXT" : internal);
    return listeners.empty() ? node[key] : listeners.begin()->second;
}

Advertised advertised_by(const Configuration& node, const std::vector<Configuration>& all) {
    const std::string address = address_for_clients(node);
    if (has_any_part("/" + address, "/localhost: /127. /[::1] /0.0.0.0:"))
        return Advertised::kLoopback;
    if (has_any_part(address, "status_podIP") ||
        model::config::lowered(address).starts_with("$(hostname -i"))
        return Advertised::kPodAddress;
    if (node.is_edited && node["advertised.listeners"].empty()) return Advertised::kUnknown;
    // Without a host, Kafka advertises its own host name. Bitnami's chart replaces its placeholder
    // with the name of the pod.
    if (address.empty() || address[0] == ':' ||
        has_any_part(
            address,
            "{metadata_ {status_hostIP {spec_nodeName $(hostname advertised-address-placeholder"))
        return Advertised::kOwnName;
    if (has_any_part(address, "$ {") || (address.ends_with(':') && node.nodes > 1))
        return Advertised::kUnknown;
    std::int64_t brokers = 0;
    for (const Configuration& each : all)
        brokers += address_for_clients(each) == address ? each.nodes : 0;
    return brokers < 2      ? Advertised::kOwnName
           : node.is_edited ? Advertised::kUnknown
                            : Advertised::kShared;
}

}  // namespace

std::map<std::string, std::string> broker_listeners(const Configuration& node, const char* key) {
    std::map<std::string, std::string> listeners;
    for (const std::string& each : parts_of(node[key], ',')) {
        if (const auto at = each.find("://"); at != each.npos)
            listeners[each.substr(0, at)] = each.substr(at + 3);
    }
    for (const std::string& name : parts_of(node["controller.listener.names"] + ",CONTROLLER", ','))
        listeners.erase(name);
    return listeners;
}

void add_container_nodes(const std::vector<Configuration>& nodes, Reading& reading) {
    if (nodes[0]["zookeeper.connect"].empty() || !nodes[0]["process.roles"].empty()) {
        reading.deployment.zookeepers = 0;
        reading.deployment.zookeepers_have_volumes = true;
        reading.deployment.zookeeper_config.clear();
    }
    add_nodes(nodes, reading);
    note_unjoined_nodes(nodes, reading);
    for (const Configuration& node : nodes) {
        if (node["process.roles"] == "controller" || node.nodes == 0) continue;
        Orchestration& added = reading.deployment.orchestrations.emplace_back(node.orchestration);
        const Written* setting = sim::lookup(node.settings, advertising_key(node));
        added.has_one_listener = broker_listeners(node, advertising_key(node)).size() < 2;
        const Written at = setting ? *setting : Written{"", "", node.path, node.line};
        const auto text =
            fmt::format("In line {} of {}, advertise each broker's own DNS name", at.line, at.path);
        added.advertised = {advertised_by(node, nodes), manual_place(text, at.path, at.line)};
        added.has_remote_clients &= added.advertised.value != Advertised::kUnknown;
    }
}

}  // namespace assize::scenarios::audit
