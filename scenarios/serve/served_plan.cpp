#include "scenarios/serve/served_plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/broker/listeners.h"

namespace assize::scenarios::serve {

Plan without_workload(Plan plan) {
    if (!plan.producers.empty()) {
        plan.expect.clear();
        plan.expected_caveats.clear();
    }
    for (ProducerPlan& producer : plan.producers) producer.sends.clear();
    return plan;
}

sim::Result<Plan, std::string> with_listeners(Plan plan, const SessionHeader& header) {
    constexpr int kSimulatedPort = 9099;
    const auto brokers = std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    const auto servers = brokers + plan.cluster.zookeepers;
    if (servers != std::ssize(header.ports)) {
        return sim::Failure(
            fmt::format("the session had {} brokers{}, but the plan has {}", header.ports.size(),
                        servers > brokers ? " and ZooKeeper servers" : "", servers));
    }
    auto port = header.ports.begin();
    for (model::NodeConfig& node : plan.cluster.nodes) {
        if (!node.is_broker()) continue;
        const std::string address = host_and_port(header.host, *port++);
        const auto config = model::config_of(plan.cluster, node);
        if (!config || external_port(*config)) continue;
        model::config::Settings file = config->settings_of_file();
        const auto add = [&](const std::string& key, const std::string& rest) {
            const std::string& list = file[key];
            node.settings[key] =
                fmt::format("{}{}{}:{}", list, list.empty() ? "" : ",", kExternalListener, rest);
        };
        add("listeners", fmt::format("//:{}", kSimulatedPort));
        add("advertised.listeners", "//" + address);
        add("listener.security.protocol.map", "PLAINTEXT");
    }
    if (auto error = model::check(plan.cluster)) return sim::Failure(std::move(error->message));
    return plan;
}

std::optional<sim::Port> external_port(const model::config::BrokerConfig& broker) {
    const auto listeners = model::broker::listeners_of(broker.settings_of_file(), "");
    if (!listeners) return std::nullopt;
    for (const model::broker::BrokerListener& each : *listeners) {
        if (each.advertised.name == kExternalListener) return each.port;
    }
    return std::nullopt;
}

std::string host_and_port(const std::string& host, std::uint16_t port) {
    if (host.find(':') != std::string::npos) return fmt::format("[{}]:{}", host, port);
    return fmt::format("{}:{}", host, port);
}

}  // namespace assize::scenarios::serve
