#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.h"
#include "model/config/key_facts.h"
#include "model/types.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios::format {

// Nodes, clients and topics of a scenario.

/// Adds the defaults of an older release that differ from those of Kafka 4.4 and have an effect in
/// the model.
model::config::Settings with_defaults(model::config::Scope scope, Release release,
                                      model::config::Settings settings);

/// Returns the nodes in the order of plans: brokers by id, then controllers by id.
model::ClusterConfig cluster_of(const ClusterScenario& cluster);

/// Parsed name such as "broker-1" or "controller-101"; none if the text is not such a name.
struct NodeName {
    bool is_broker;
    std::int32_t id;
};
std::optional<NodeName> parse_node_name(std::string_view name);

/// Returns the number of a server such as "zookeeper-1"; none if the text is not such a name.
std::optional<std::int32_t> parse_zookeeper_name(std::string_view name);

/// Returns "zookeeper-1" ... for an ensemble of that size.
std::vector<std::string> names_of_zookeepers(std::int32_t zookeepers);
/// Returns the brokers, the controllers and the ZooKeeper servers.
std::vector<std::string> names_of_nodes(const model::ClusterConfig& cluster);
std::vector<std::string> names_of_brokers(const Scenario& scenario);
/// Returns the nodes of which a majority stores the metadata: controllers, or ZooKeeper servers.
std::vector<std::string> names_of_voters(const Scenario& scenario);
/// Returns the target that selects these.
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
/// Returns the transactions of one of the producers, counted from 0; none if it has no
/// transactional id.
std::optional<TransactionsPlan> transactions_of(const ProducerScenario& producers,
                                                std::size_t index);

/// Returns the transactional ids of producers and workers, without duplicates.
std::vector<std::string> names_of_transactional_ids(const Scenario& scenario);

/// Returns the rack of each node and client that is in one, by its name.
std::map<std::string, std::string> racks_by_host(const Plan& plan);
/// Returns the racks of the nodes and clients, sorted and without duplicates.
std::vector<std::string> names_of_racks(const Scenario& scenario);

/// Returns the topics that exist at any time of the run: see topics_ever().
std::vector<std::string> names_of_topics(const Scenario& scenario);
/// Return the internal topics with the state of groups and of transactions, as a broker creates
/// them.
TopicPlan offsets_topic(const model::config::BrokerConfig& broker);
TopicPlan transactions_topic(const model::config::BrokerConfig& broker);

/// Returns none if the cluster has no broker, or if its settings are invalid.
std::optional<model::config::BrokerConfig> config_of_first_broker(const Scenario& scenario);

/// Also finds __consumer_offsets if there are groups, and __transaction_state if there are
/// transactions.
std::optional<TopicPlan> find_topic(const Scenario& scenario, std::string_view name);

/// Parses a topic-partition such as "orders-0". Returns none if the text is invalid.
std::optional<model::TopicPartition> parse_partition(std::string_view text);

}  // namespace assize::scenarios::format
