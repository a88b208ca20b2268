#include "checkers/core/run_config.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {

const TopicSetup* RunConfig::topic(std::string_view name) const {
    return sim::find_by(topics, name, &TopicSetup::name);
}

const TopicSetup* RunConfig::topic_at(std::int32_t node, std::string_view name) const {
    const auto own = std::ranges::find(nodes, node, &NodeSetup::id);
    if (own == nodes.end()) return topic(name);
    const auto found = std::ranges::find(own->topics, name, &TopicSetup::name);
    return found == own->topics.end() ? topic(name) : &*found;
}

const ProducerSetup* RunConfig::producer(std::string_view name) const {
    return sim::find_by(producers, name, &ProducerSetup::name);
}

const ConsumerSetup* RunConfig::consumer(std::string_view name) const {
    return sim::find_by(consumers, name, &ConsumerSetup::name);
}

bool RunConfig::group_reads_committed(std::string_view group) const {
    return std::ranges::any_of(consumers, [&](const ConsumerSetup& each) {
        return each.membership && each.membership->group == group && each.reads_committed;
    });
}

const PipelineSetup* RunConfig::pipeline(std::string_view group) const {
    return sim::find_by(pipelines, group, &PipelineSetup::group);
}

std::string WrongAddress::broker_in_words() const {
    return "broker-" + std::to_string(broker) + ", which advertises the unreachable address " +
           address + " (advertised.listeners)";
}

const WrongAddress* RunConfig::wrong_address(std::string_view client, std::int32_t broker) const {
    for (const WrongAddress& each : wrong_addresses) {
        if (each.broker == broker && each.client == client) return &each;
    }
    return nullptr;
}

bool RunConfig::is_node(std::string_view process) const {
    return std::ranges::count(nodes, process, &NodeSetup::name) > 0 ||
           std::ranges::count(zookeepers, process, &ZooKeeperSetup::name) > 0;
}

std::vector<std::string> RunConfig::partitions_of(std::string_view name) const {
    std::vector<std::string> partitions;
    const TopicSetup* found = topic(name);
    for (std::int32_t i = 0; found && i < found->partitions; ++i) {
        partitions.push_back(fmt::format("{}-{}", name, i));
    }
    return partitions;
}

std::string RunConfig::node_name(std::int32_t id) const {
    const auto found = std::ranges::find(nodes, id, &NodeSetup::id);
    return found == nodes.end() ? fmt::format("broker-{}", id) : found->name;
}

}  // namespace assize::checkers
