#include "scenarios/serve/plan_with_listeners.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "model/config/key_text.h"
#include "model/events/trial.h"
#include "scenarios/kafka/nodes/addresses.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::serve {

Plan without_workload(Plan plan) {
    if (has_traffic(plan)) return plan;
    for (ProducerPlan& producer : plan.producers) {
        producer.sends.clear();
        producer.rule.reset();
    }
    return plan;
}

sim::Result<Plan, std::string> with_listeners(Plan plan, const SessionHeader& header) {
    const auto brokers = std::ranges::count_if(plan.cluster.nodes, &model::NodeConfig::is_broker);
    const auto servers = brokers + plan.cluster.zookeepers;
    if (servers != std::ssize(header.ports)) {
        return sim::Failure(
            fmt::format("the session had {} brokers{}, but the plan has {}", header.ports.size(),
                        servers > brokers ? " and ZooKeeper servers" : "", servers));
    }
    const model::ClusterConfig secured = secured_cluster(plan);
    const bool is_taken =
        std::ranges::count(model::broker::secure_listener_names(secured.settings), "EXTERNAL") > 0;
    const std::string name = is_taken || plan.on ? "SERVED" : "EXTERNAL";
    const auto prefix_of = [](const std::string& listener) {
        return model::config::lowered("listener.name." + listener + ".");
    };
    const std::string original = prefix_of(client_listener(plan));
    const SecurityProtocol protocol = completed(plan.security, plan.cluster).protocol;
    auto port = header.ports.begin();
    for (model::NodeConfig& node : plan.cluster.nodes) {
        if (!node.is_broker()) continue;
        const std::string address = host_and_port(header.host, *port++);
        const auto config = model::config_of(secured, node);
        if (!config || (!is_taken && external_listener(*config))) continue;
        model::config::Settings file = config->settings_of_file();
        const auto add = [&](const std::string& key, std::string_view rest) {
            const std::string& list = file[key];
            node.settings[key] =
                fmt::format("{}{}{}:{}", list, list.empty() ? "" : ",", name, rest);
        };
        add("listeners", fmt::format("//:{}", real::kServedPort));
        add("advertised.listeners", "//" + address);
        add("listener.security.protocol.map", to_string(protocol));
        for (const auto& [key, value] : file) {
            if (!key.starts_with(original)) continue;
            node.settings[prefix_of(name) + key.substr(original.size())] = value;
        }
    }
    if (auto error = model::check(secured_cluster(plan)))
        return sim::Failure(std::move(error->message));
    return plan;
}

std::optional<model::broker::BrokerListener> external_listener(
    const model::config::BrokerConfig& broker) {
    const auto listeners = model::broker::listeners_of(broker.settings_of_file(), "");
    if (!listeners) return std::nullopt;
    for (const std::string_view name : {"SERVED", "EXTERNAL"}) {
        for (const model::broker::BrokerListener& each : *listeners) {
            if (each.advertised.name == name) return each;
        }
    }
    return std::nullopt;
}

sim::Duration boot_time_of(Plan plan) {
    if (plan.on) return sim::Duration::zero();  // Real nodes need more real time than virtual time.
    plan.app.reset();  // run() rejects a plan that has an application but no real clients.
    struct FirstPhase final : sim::TraceSubscriber {
        FirstPhase(sim::Trace& of, std::optional<sim::Duration>& found) : trace(of), began(found) {
            trace.subscribe(*this);
        }
        ~FirstPhase() override { trace.unsubscribe(*this); }
        void on_event(const sim::Event& event) override {
            if (!began && event.as<model::PhaseBegan>()) began = event.at.since_origin();
        }
        sim::Trace& trace;
        std::optional<sim::Duration>& began;
    };
    std::optional<sim::Duration> began;
    const auto observe = [&](sim::Trace& trace) {
        return std::make_unique<FirstPhase>(trace, began);
    };
    run(plan, {.observers = {observe}, .interrupted = [&] { return began.has_value(); }});
    return began.value_or(sim::Duration::zero());
}

std::string host_and_port(const std::string& host, std::uint16_t port) {
    if (host.find(':') != std::string::npos) return fmt::format("[{}]:{}", host, port);
    return fmt::format("{}:{}", host, port);
}

}  // namespace assize::scenarios::serve
