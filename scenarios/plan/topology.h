#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/config/key_definitions.h"
#include "model/types.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios::format {

// These functions list and look up the nodes, clients and topics of a scenario.

/// Returns `settings` with the defaults of an older release added. A default is added only if it
/// differs from the default in Kafka 4.4 and has an effect in the model.
model::config::Settings with_defaults(model::config::Scope scope, Release release,
                                      model::config::Settings settings);

/// Builds the model's configuration of the cluster. The brokers come first, followed by the
/// controllers, and each group is sorted by id.
model::ClusterConfig cluster_of(const ClusterScenario& cluster);

/// Returns the listeners of a node. The list is empty for a controller, or for invalid settings.
std::vector<model::broker::BrokerListener> listeners_of(const model::ClusterConfig& cluster,
                                                        const model::NodeConfig& node);
/// Returns the listener with that name, or else the inter-broker listener.
const model::broker::BrokerListener& listener_named(
    const std::vector<model::broker::BrokerListener>& all, std::string_view name);

/// A parsed node name, such as "broker-1" or "controller-101". parse_node_name() returns
/// std::nullopt for any other text.
struct NodeName {
    bool is_broker;
    std::int32_t id;
};
std::optional<NodeName> parse_node_name(std::string_view name);

/// Returns the number in a name such as "zookeeper-1", or std::nullopt for any other text.
std::optional<std::int32_t> parse_zookeeper_name(std::string_view name);

/// Returns "zookeeper-1", "zookeeper-2" and so on, for an ensemble of the given size.
std::vector<std::string> names_of_zookeepers(std::int32_t zookeepers);
/// Returns the brokers, the controllers and the ZooKeeper servers.
std::vector<std::string> names_of_nodes(const model::ClusterConfig& cluster);
std::vector<std::string> names_of_brokers(const Scenario& scenario);
/// Returns the nodes that vote on metadata changes. These are the controllers or the ZooKeeper
/// servers.
std::vector<std::string> names_of_voters(const Scenario& scenario);
/// Returns the target that selects all nodes in names_of_voters().
Target target_of_voters(const Scenario& scenario);
std::vector<std::string> names_of_nodes(const Scenario& scenario);
std::vector<std::string> names_of_producers(const Scenario& scenario);
std::vector<std::string> names_of_consumers(const Scenario& scenario);
/// Returns the processes of all pipelines.
std::vector<std::string> names_of_workers(const Scenario& scenario);
/// Returns the producers, the consumers and the workers.
std::vector<std::string> names_of_clients(const Scenario& scenario);
/// Returns the groups of the consumers and pipelines, without duplicates.
std::vector<std::string> names_of_groups(const Scenario& scenario);
/// Returns the consumers and workers in a group.
std::vector<std::string> names_of_members(const Scenario& scenario, std::string_view group);
/// Returns the transaction settings of the producer with this index, counted from 0. Returns
/// std::nullopt if the producer has no transactional id.
std::optional<TransactionsPlan> transactions_of(const ProducerScenario& producers,
                                                std::size_t index);

/// Returns the transactional ids of producers and workers, without duplicates.
std::vector<std::string> names_of_transactional_ids(const Scenario& scenario);

/// Returns a map from the name of each node or client to its rack. Hosts without a rack are
/// omitted.
std::map<std::string, std::string> racks_by_host(const Plan& plan);
/// Returns the racks of the nodes and clients, sorted and without duplicates.
std::vector<std::string> names_of_racks(const Scenario& scenario);

/// Returns the topics that exist at any time during the run. See topics_ever().
std::vector<std::string> names_of_topics(const Scenario& scenario);
/// These two functions return the topics __consumer_offsets and __transaction_state, with the
/// settings that a broker with this configuration would give them.
TopicPlan offsets_topic(const model::config::BrokerConfig& broker);
TopicPlan transactions_topic(const model::config::BrokerConfig& broker);

/// Returns the configuration of the first broker. Returns std::nullopt if the cluster has no
/// broker, or if the broker's settings are invalid.
std::optional<model::config::BrokerConfig> config_of_first_broker(const Scenario& scenario);

/// Looks up a topic by name. It also finds __consumer_offsets if the scenario has groups, and
/// __transaction_state if the scenario has transactions.
std::optional<TopicPlan> find_topic(const Scenario& scenario, std::string_view name);

/// Parses a partition such as "orders-0". Returns std::nullopt if the text is invalid.
std::optional<model::TopicPartition> parse_partition(std::string_view text);

}  // namespace assize::scenarios::format
