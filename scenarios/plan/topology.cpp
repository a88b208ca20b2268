#include "scenarios/plan/topology.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>

#include "model/config/unsupported.h"
#include "model/metadata/topic_name.h"
#include "scenarios/plan/kafka_release.h"
#include "sim/numbers.h"

namespace assize::scenarios::format {

namespace {

using model::config::ProcessRoles;
using model::config::Scope;

// Parses digits without a sign or leading zeros.
std::optional<std::int32_t> parse_count(std::string_view text) {
    if (text.empty() || text.front() < '0' || text.front() > '9') return std::nullopt;
    if (text.size() > 1 && text.front() == '0') return std::nullopt;
    return sim::parse_number<std::int32_t>(text);
}

model::NodeConfig node_of(std::string_view name, const NodeScenario& from) {
    const auto parsed = parse_node_name(name);
    const ProcessRoles by_name =
        parsed && parsed->is_broker ? ProcessRoles::kBroker : ProcessRoles::kController;
    return {.id = model::BrokerId(parsed ? parsed->id : -1),
            .roles = from.roles.value_or(by_name),
            .rack = from.rack,
            .settings = from.config,
            .clock = from.clock,
            .disk = from.disk,
            .cpu = from.cpu,
            .bandwidth = from.bandwidth,
            .start_up = from.start_up};
}

std::optional<std::string> rack_in_turn(const ClusterScenario& cluster, std::size_t index) {
    if (cluster.racks.empty()) return std::nullopt;
    return cluster.racks[index % cluster.racks.size()];
}

std::optional<std::string> rack_of_client(const ClientHost& host,
                                          const model::config::Settings& consumer) {
    const auto rack = consumer.find("client.rack");
    if (host.rack || rack == consumer.end() || rack->second.empty()) return host.rack;
    return rack->second;
}

std::vector<model::NodeConfig> counted_nodes(const ClusterScenario& cluster) {
    const bool combined = cluster.roles == Layout::kCombined && !cluster.has_zookeeper();
    const std::int32_t controllers = cluster.has_zookeeper() ? 0 : cluster.controllers.value_or(3);
    auto nodes = combined ? model::ClusterConfig::combined(cluster.brokers).nodes
                          : model::ClusterConfig::separate(cluster.brokers, controllers).nodes;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        model::NodeConfig& node = nodes[i];
        const auto index = node.is_broker() ? i : i - static_cast<std::size_t>(cluster.brokers);
        if (node.is_broker()) {
            node.id = model::BrokerId(cluster.first_broker_id + static_cast<std::int32_t>(i));
        }
        node.rack = rack_in_turn(cluster, index);
        node.disk = cluster.disk;
        node.cpu = cluster.cpu;
        node.bandwidth = cluster.bandwidth;
        node.start_up = cluster.start_up;
        const auto own = cluster.nodes.find(node.name());
        if (own == cluster.nodes.end()) continue;
        if (own->second.rack) node.rack = own->second.rack;
        node.settings = own->second.config;
        node.clock = own->second.clock;
        node.disk = own->second.disk;
        node.cpu = own->second.cpu;
        node.bandwidth = own->second.bandwidth;
        node.start_up = own->second.start_up;
    }
    return nodes;
}

model::EnsembleConfig ensemble_of(const ClusterScenario& cluster) {
    model::EnsembleConfig ensemble = cluster.ensemble;
    const NodeScenario usual{
        .disk = cluster.disk, .bandwidth = cluster.bandwidth, .start_up = cluster.start_up};
    for (const std::string& name : names_of_zookeepers(cluster.zookeepers)) {
        const auto own = cluster.nodes.find(name);
        const NodeScenario& node = own == cluster.nodes.end() ? usual : own->second;
        const auto rack = node.rack ? node.rack : rack_in_turn(cluster, ensemble.nodes.size());
        ensemble.nodes.push_back({.clock = node.clock,
                                  .disk = node.disk,
                                  .bandwidth = node.bandwidth,
                                  .start_up = node.start_up,
                                  .rack = rack});
    }
    return ensemble;
}

// Returns the name of each client. Clients without an explicit name are called "<kind>-<number>".

template <class Clients>
std::vector<std::string> numbered_names(const Clients& clients, std::string_view kind) {
    std::vector<std::string> names;
    for (const auto& each : clients) {
        for (int i = 0; i < each.count; ++i) {
            names.push_back(each.name.value_or(fmt::format("{}-{}", kind, names.size() + 1)));
        }
    }
    return names;
}

}  // namespace

model::config::Settings with_defaults(Scope scope, Release release,
                                      model::config::Settings settings) {
    if (release == Release::k4_4) return settings;
    for (const model::config::KeyDefinition& key : model::config::definitions_of(scope)) {
        if (!key.default_in_3_9 || reason_without_effect(scope, key.name)) continue;
        settings.emplace(key.name, *key.default_in_3_9);
    }
    return settings;
}

std::vector<model::broker::BrokerListener> listeners_of(const model::ClusterConfig& cluster,
                                                        const model::NodeConfig& node) {
    const auto config = model::config_of(cluster, node);
    if (!config || !node.is_broker()) return {};
    return *model::broker::listeners_of(config->settings_of_file(), node.name());
}

const model::broker::BrokerListener& listener_named(
    const std::vector<model::broker::BrokerListener>& all, std::string_view name) {
    const auto* found =
        sim::find_where(all, [&](const auto& each) { return each.advertised.name == name; });
    return found ? *found : all.front();
}

model::ClusterConfig cluster_of(const ClusterScenario& cluster) {
    model::ClusterConfig config;
    config.cluster_id = cluster.cluster_id;
    config.first_producer_epoch = cluster.first_producer_epoch;
    config.refuses_early_fetches = cluster.refuses_early_fetches;
    config.logs = cluster.logs;
    config.places_in_order = cluster.places_in_order;
    config.settings = with_defaults(Scope::kBroker, cluster.defaults, cluster.config);
    config.zookeepers = cluster.zookeepers;
    // With ZooKeeper, `cluster.features` is not copied. Nothing is lost, because a file for such a
    // cluster may set only the feature levels that Kafka 3.9 already has.
    if (cluster.has_zookeeper()) {
        config.ensemble = ensemble_of(cluster);
    } else {
        config.features = cluster.features;
    }
    if (cluster.defaults == Release::k3_9 && !cluster.has_zookeeper()) {
        config.features.emplace(model::metadata::kEligibleLeaderReplicasVersion, std::int16_t{0});
        config.features.emplace(model::metadata::kTransactionVersion, std::int16_t{0});
    }
    const bool listed = std::ranges::any_of(
        cluster.nodes, [](const auto& node) { return node.second.roles.has_value(); });
    if (listed) {
        for (const auto& [name, node] : cluster.nodes) {
            if (!parse_zookeeper_name(name)) config.nodes.push_back(node_of(name, node));
        }
        std::ranges::sort(config.nodes, {}, [](const model::NodeConfig& node) {
            return std::tuple(!node.is_broker(), node.id);
        });
    } else {
        config.nodes = counted_nodes(cluster);
    }
    return config;
}

std::optional<NodeName> parse_node_name(std::string_view name) {
    const auto dash = name.find('-');
    if (dash == std::string_view::npos) return std::nullopt;
    const std::string_view kind = name.substr(0, dash);
    if (kind != "broker" && kind != "controller") return std::nullopt;
    const auto id = parse_count(name.substr(dash + 1));
    if (!id) return std::nullopt;
    return NodeName{.is_broker = kind == "broker", .id = *id};
}

std::optional<std::int32_t> parse_zookeeper_name(std::string_view name) {
    constexpr std::string_view kPrefix = "zookeeper-";
    return name.starts_with(kPrefix) ? parse_count(name.substr(kPrefix.size())) : std::nullopt;
}

std::vector<std::string> names_of_zookeepers(std::int32_t zookeepers) {
    std::vector<std::string> names;
    for (std::int32_t id = 1; id <= zookeepers; ++id) names.push_back(model::zookeeper_name(id));
    return names;
}

std::vector<std::string> names_of_nodes(const model::ClusterConfig& cluster) {
    auto names = sim::collect<std::string>(cluster.nodes, &model::NodeConfig::name);
    std::ranges::move(names_of_zookeepers(cluster.zookeepers), std::back_inserter(names));
    return names;
}

std::vector<std::string> names_of_brokers(const Scenario& scenario) {
    std::vector<std::string> names;
    for (const model::NodeConfig& node : cluster_of(scenario.cluster).nodes) {
        if (node.is_broker()) names.push_back(node.name());
    }
    return names;
}

std::vector<std::string> names_of_voters(const Scenario& scenario) {
    std::vector<std::string> names = names_of_zookeepers(scenario.cluster.zookeepers);
    for (const model::NodeConfig& node : cluster_of(scenario.cluster).nodes) {
        if (node.is_controller()) names.push_back(node.name());
    }
    return names;
}

Target target_of_voters(const Scenario& scenario) {
    return scenario.cluster.has_zookeeper() ? "zookeepers" : "controllers";
}

std::vector<std::string> names_of_nodes(const Scenario& scenario) {
    model::ClusterConfig cluster = cluster_of(scenario.cluster);
    add_migration_controllers(scenario.kafka, cluster);
    return names_of_nodes(cluster);
}

std::vector<std::string> names_of_producers(const Scenario& scenario) {
    return numbered_names(scenario.producers, "producer");
}

std::vector<std::string> names_of_consumers(const Scenario& scenario) {
    return numbered_names(scenario.consumers, "consumer");
}

std::vector<std::string> names_of_workers(const Scenario& scenario) {
    std::vector<std::string> names;
    for (const PipelinePlan& pipeline : scenario.pipelines) {
        for (const WorkerPlan& each : workers_of(pipeline)) names.push_back(each.name);
    }
    return names;
}

std::vector<std::string> names_of_clients(const Scenario& scenario) {
    std::vector<std::string> names = names_of_producers(scenario);
    std::ranges::move(names_of_consumers(scenario), std::back_inserter(names));
    std::ranges::move(names_of_workers(scenario), std::back_inserter(names));
    std::ranges::move(names_of(scenario.share_consumers), std::back_inserter(names));
    return names;
}

std::vector<std::string> names_of_groups(const Scenario& scenario) {
    std::vector<std::string> groups;
    const auto add = [&](const std::string& group) {
        if (!sim::contains(groups, group)) groups.push_back(group);
    };
    for (const ConsumerScenario& each : scenario.consumers) {
        if (each.group) add(*each.group);
    }
    for (const PipelinePlan& each : scenario.pipelines) add(each.group);
    return groups;
}

std::vector<std::string> names_of_members(const Scenario& scenario, std::string_view group) {
    const std::vector<std::string> names = names_of_consumers(scenario);
    std::vector<std::string> members;
    std::size_t next = 0;
    for (const ConsumerScenario& each : scenario.consumers) {
        for (int i = 0; i < each.count; ++i, ++next) {
            if (each.group == group) members.push_back(names[next]);
        }
    }
    for (const PipelinePlan& pipeline : scenario.pipelines) {
        if (pipeline.group != group) continue;
        for (const WorkerPlan& each : workers_of(pipeline)) members.push_back(each.name);
    }
    return members;
}

std::optional<TransactionsPlan> transactions_of(const ProducerScenario& producers,
                                                std::size_t index) {
    if (!producers.transactional_id) return std::nullopt;
    TransactionsPlan transactions{.transactional_id = *producers.transactional_id};
    if (producers.count > 1) transactions.transactional_id += fmt::format("-{}", index + 1);
    if (producers.records_per_transaction)
        transactions.records = *producers.records_per_transaction;
    if (producers.abort_ratio) transactions.abort_ratio = *producers.abort_ratio;
    transactions.flush_before_abort = producers.flush_before_abort.value_or(false);
    transactions.restart_when_fenced = producers.restart_when_fenced.value_or(false);
    return transactions;
}

std::vector<std::string> names_of_transactional_ids(const Scenario& scenario) {
    std::vector<std::string> ids;
    const auto add = [&](const std::string& id) {
        if (!sim::contains(ids, id)) ids.push_back(id);
    };
    for (const ProducerScenario& each : scenario.producers) {
        for (std::size_t i = 0; i < static_cast<std::size_t>(each.count); ++i) {
            if (const auto one = transactions_of(each, i)) add(one->transactional_id);
        }
    }
    for (const PipelinePlan& pipeline : scenario.pipelines) {
        for (const WorkerPlan& each : workers_of(pipeline)) add(each.transactional_id);
    }
    return ids;
}

std::map<std::string, std::string> racks_by_host(const Plan& plan) {
    std::map<std::string, std::string> racks;
    const auto add = [&](const std::string& host, const std::optional<std::string>& rack) {
        if (rack) racks.emplace(host, *rack);
    };
    for (const model::NodeConfig& node : plan.cluster.nodes) add(node.name(), node.rack);
    const auto& servers = plan.cluster.ensemble.nodes;
    for (std::int32_t id = 1; id <= plan.cluster.zookeepers && id <= std::ssize(servers); ++id) {
        add(model::zookeeper_name(id), servers[static_cast<std::size_t>(id - 1)].rack);
    }
    for (const ProducerPlan& each : plan.producers) add(each.name, each.host.rack);
    for (const ConsumerPlan& each : plan.consumers) {
        add(each.name, rack_of_client(each.host, each.config));
    }
    for (const PipelinePlan& each : plan.pipelines) {
        const auto rack = rack_of_client(each.host, each.consumer_config);
        if (!rack) continue;
        for (const WorkerPlan& worker : workers_of(each)) add(worker.name, rack);
    }
    return racks;
}

std::vector<std::string> names_of_racks(const Scenario& scenario) {
    std::set<std::string> racks;
    const Plan plan{
        .scenario = {}, .cluster = cluster_of(scenario.cluster), .pipelines = scenario.pipelines};
    for (const auto& [host, rack] : racks_by_host(plan)) racks.insert(rack);
    for (const ProducerScenario& each : scenario.producers) {
        if (each.host.rack) racks.insert(*each.host.rack);
    }
    for (const ConsumerScenario& each : scenario.consumers) {
        if (const auto rack = rack_of_client(each.host, each.config)) racks.insert(*rack);
    }
    return {racks.begin(), racks.end()};
}

std::vector<std::string> names_of_topics(const Scenario& scenario) {
    return sim::collect<std::string>(topics_ever(scenario.topics, scenario.faults),
                                     &TopicPlan::name);
}

TopicPlan transactions_topic(const model::config::BrokerConfig& broker) {
    return {
        .name = std::string(model::metadata::kTransactionsTopic),
        .partitions = broker.transaction_state_log_num_partitions,
        .replication_factor = broker.transaction_state_log_replication_factor,
        .config = {{"cleanup.policy", "compact"},
                   {"min.insync.replicas", std::to_string(broker.transaction_state_log_min_isr)}}};
}

TopicPlan offsets_topic(const model::config::BrokerConfig& broker) {
    return {.name = std::string(model::metadata::kOffsetsTopic),
            .partitions = broker.offsets_topic_num_partitions,
            .replication_factor = broker.offsets_topic_replication_factor,
            .config = {{"cleanup.policy", "compact"}}};
}

std::optional<model::config::BrokerConfig> config_of_first_broker(const Scenario& scenario) {
    const model::ClusterConfig cluster = cluster_of(scenario.cluster);
    const auto node = std::ranges::find_if(cluster.nodes, &model::NodeConfig::is_broker);
    // A plan may list only controllers and no brokers.
    if (node == cluster.nodes.end()) return std::nullopt;
    const auto broker = model::config_of(cluster, *node);
    if (!broker) return std::nullopt;
    return *broker;
}

std::optional<TopicPlan> find_topic(const Scenario& scenario, std::string_view name) {
    const bool has_offsets = name == model::metadata::kOffsetsTopic;
    if (has_offsets || name == model::metadata::kTransactionsTopic) {
        const auto users =
            has_offsets ? names_of_groups(scenario) : names_of_transactional_ids(scenario);
        const auto broker = users.empty() ? std::nullopt : config_of_first_broker(scenario);
        if (!broker) return std::nullopt;
        return has_offsets ? offsets_topic(*broker) : transactions_topic(*broker);
    }
    const std::vector<TopicPlan> topics = topics_ever(scenario.topics, scenario.faults);
    const auto found = std::ranges::find(topics, name, &TopicPlan::name);
    if (found == topics.end()) return std::nullopt;
    return *found;
}

std::optional<model::TopicPartition> parse_partition(std::string_view text) {
    const auto dash = text.rfind('-');
    if (dash == std::string_view::npos || dash == 0) return std::nullopt;
    const auto number = parse_count(text.substr(dash + 1));
    if (!number) return std::nullopt;
    return model::TopicPartition{std::string(text.substr(0, dash)), *number};
}

}  // namespace assize::scenarios::format
