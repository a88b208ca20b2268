#include "scenarios/serve/real_clients.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "model/zookeeper/jute.h"
#include "scenarios/run/run.h"
#include "scenarios/run/run_config.h"
#include "scenarios/serve/served_plan.h"
#include "scenarios/target/world.h"

namespace assize::scenarios::serve {

void RealClients::open(World& world, checkers::RunConfig& setup) {
    world_ = &world;
    setup_ = &setup;
    setup.date_shift = header_.date_shift;
    setup.has_real_clients = true;
    setup.producers.clear();
    setup.consumers.clear();
    setup.pipelines.clear();
    began_ = world.simulation().now();

    std::vector<ServedListener> listeners;
    for (const std::string& name : world.brokers()) {
        const model::config::BrokerConfig& config = world.cluster().config_of(name);
        const auto external = external_listener(config);
        INVARIANT(external.has_value(), "each served broker has an external listener");
        listeners.push_back(
            {.broker = config.node_id,
             .address = {world.host(name).id(), external->port},
             .request_bytes_max = static_cast<std::size_t>(config.socket_request_max_bytes)});
        if (uses_tls(external->security.protocol)) {
            listeners.back().tls_issuers = config.credentials->trusted_issuers;
        }
    }
    for (const sim::Address& address : world.cluster().zookeeper_addresses()) {
        listeners.push_back({std::nullopt, address, model::zookeeper::kFrameBytesMax});
    }
    TopicNames names;
    if (const auto* image = world.cluster().image()) {
        for (const auto& [name, id] : image->topics.ids_by_name()) names.add(to_string(id), name);
    }
    sim::Process& process = world.add_external_clients(*this);
    recorder_ = std::make_unique<Recorder>(process.host(), setup, std::move(names), list_);
    gateway_ = std::make_unique<Gateway>(world, process, std::move(listeners), *recorder_);
    source_.on_ready(*gateway_);
}

void RealClients::run_until(sim::Instant limit) {
    // Inputs come after the events that the runner has caused at this instant.
    world_->simulation().run_for(sim::Duration::zero());
    source_.run_until(*gateway_, limit);
    ended_ = limit;
    note_topics();
}

/// Adds the topics and partitions that clients have created to the setup of the checkers.
void RealClients::note_topics() {
    const auto* image = world_->cluster().image();
    if (!image || image->end_offset() == metadata_end_) return;
    metadata_end_ = image->end_offset();
    for (const auto& [name, id] : image->topics.ids_by_name()) {
        const auto& partitions = image->topics.find(id)->partitions;
        if (partitions.empty()) continue;
        const auto [entry, is_new] = topics_.try_emplace(name, TopicPlan{.name = name});
        TopicPlan& topic = entry->second;
        if (!is_new && topic.partitions >= std::ssize(partitions)) continue;
        topic.partitions = static_cast<std::int32_t>(partitions.size());
        if (is_new) {
            topic.replication_factor = static_cast<std::int16_t>(partitions[0]->replicas.size());
            topic.config = image->configs_of({model::metadata::ConfigResourceType::kTopic, name});
        }
        const auto known = std::ranges::find(setup_->topics, name, &checkers::TopicSetup::name);
        if (known == setup_->topics.end()) {
            setup_->topics.push_back(setup_of_topic(world_->plan(), topic));
        } else {
            known->partitions = std::max(known->partitions, topic.partitions);
        }
    }
}

std::optional<std::string> RealClients::address_of(const std::string& node) const {
    if (!world_) return std::nullopt;
    auto port = header_.ports.begin();
    for (const auto* servers : {&world_->brokers(), &world_->zookeepers()}) {
        for (const std::string& name : *servers) {
            if (name == node) return host_and_port(header_.host, *port);
            ++port;
        }
    }
    return std::nullopt;
}

void RealClients::report(RunResult& result) const {
    result.served = true;
    if (!gateway_) return;
    for (const ObservedProducer& producer : recorder_->producers()) {
        result.stats.records_acked += producer.acknowledged();
    }
    for (const ObservedConsumer& consumer : recorder_->consumers()) {
        result.stats.records_delivered += consumer.delivered();
    }
    // Real clients decide what is sent and when the session ends, so the plan is not to blame.
    const auto is_idle = [](const RunError& each) {
        return each.kind == RunError::Kind::kIdleFault;
    };
    for (const RunError& error : result.errors) {
        if (is_idle(error)) result.notes.push_back(error.what);
    }
    std::erase_if(result.errors, is_idle);
    if (requests() == 0) result.notes.emplace_back("no client sent a request");
    if (gateway_->dropped() == 0) return;
    result.notes.push_back(
        fmt::format("connections dropped: {}; the events client_dropped have the reasons",
                    gateway_->dropped()));
}

}  // namespace assize::scenarios::serve
