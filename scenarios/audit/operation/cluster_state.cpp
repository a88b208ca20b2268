#include "scenarios/audit/operation/cluster_state.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "scenarios/audit/cluster/assumptions.h"
#include "scenarios/audit/cluster/topic_traits.h"
#include "sim/containers.h"

namespace assize::scenarios::audit {

namespace {

/// The first release that limits the minimum ISR by the number of replicas.
/// Source: Partition.effectiveMinIsr.
constexpr KafkaVersion kFirstWithLimitedMinIsr{3, 7};

bool has_broker_files(const Deployment& deployment) {
    return deployment.has_known_defaults && std::ranges::any_of(deployment.nodes, &Node::is_broker);
}

/// Finds the values that a setting of a topic has on the brokers, whose defaults may differ.
class TopicSettings {
public:
    explicit TopicSettings(const Deployment& deployment) : deployment_(deployment) {}

    /// Returns no value if no input has the setting.
    std::set<std::string> values_of(const Topic& topic, const std::string& key) {
        if (const auto* own = sim::lookup(topic.config, key)) return {*own};
        const auto [known, is_new] =
            defaults_.try_emplace(std::string(broker_key_for(topic.name, key)));
        if (!is_new || !deployment_.has_known_defaults) return known->second;
        for (const Node& node : deployment_.nodes) {
            if (node.is_broker())
                known->second.emplace(
                    value_in(node.config, model::config::Scope::kBroker, known->first));
        }
        return known->second;
    }

private:
    const Deployment& deployment_;
    std::map<std::string, std::set<std::string>> defaults_;
};

void take_partitions(Deployment& deployment, ClusterState& state) {
    auto reported = std::exchange(deployment.state.partitions, {});
    std::map<std::string_view, const Topic*> sorted;
    for (const Topic& topic : deployment.topics) sorted[topic.name] = &topic;
    TopicSettings settings(deployment);
    bool has_several_minimums = false;
    for (const auto& [name, topic] : sorted) {
        auto* partitions = sim::lookup(reported, topic->name);
        if (!partitions) {
            state.topics_without_state.push_back(topic->name);
            continue;
        }
        for (PartitionState& each : *partitions) {
            // Without an ELR, the last replica of an offline partition stays in its ISR.
            if (!each.leader) each.isr.clear();
            state.partitions.push_back(
                {std::move(each), static_cast<std::uint32_t>(state.topics.size())});
        }
        const auto minimums = settings.values_of(*topic, "min.insync.replicas");
        has_several_minimums |= minimums.size() > 1;
        std::optional<std::int32_t> min_isr;
        for (const std::string& text : minimums)
            min_isr =
                std::max(min_isr.value_or(0), static_cast<std::int32_t>(whole_number_in(text)));
        state.topics.push_back(
            {.name = topic->name,
             .min_isr = min_isr,
             .is_unclean =
                 settings.values_of(*topic, "unclean.leader.election.enable").contains("true"),
             .first_partition =
                 static_cast<std::uint32_t>(state.partitions.size() - partitions->size()),
             .partitions = static_cast<std::uint32_t>(partitions->size())});
    }
    if (has_several_minimums)
        state.assumed.emplace_back(
            "The brokers differ in min.insync.replicas, so the largest value counts.");
}

/// A new replica copies the log of the leader, so only that size counts.
void take_sizes(ReportedState& reported, ClusterState& state) {
    for (const auto& [topic, sizes] : std::exchange(reported.sizes, {})) {
        const auto first = state.find_partition(topic, 0);
        const std::uint32_t count =
            first ? state.topics[state.partitions[*first].topic].partitions : 0;
        const auto is_unknown = [&](const ReportedState::ReplicaSize& each) {
            return std::cmp_greater_equal(each.partition, count);
        };
        if (std::ranges::any_of(sizes, is_unknown) &&
            !std::ranges::binary_search(state.topics_without_state, topic))
            state.topics_without_state.insert(
                std::ranges::lower_bound(state.topics_without_state, topic), topic);
        for (const ReportedState::ReplicaSize& each : sizes) {
            const auto number = static_cast<std::uint32_t>(each.partition);
            if (number < count && state.partitions[*first + number].leader == each.broker)
                state.partitions[*first + number].bytes = each.bytes;
        }
    }
}

void add_brokers(const Deployment& deployment, ClusterState& state) {
    const ReportedState& reported = deployment.state;
    std::map<std::int32_t, bool> is_in_some_isr;
    for (const ClusterState::Partition& partition : state.partitions) {
        for (const std::int32_t id : partition.replicas)
            is_in_some_isr[id] |= sim::contains(partition.isr, id);
    }
    for (const auto& [id, is_in_isr] : is_in_some_isr) state.nodes[id] = {};
    for (const Node& node : deployment.nodes) {
        if (!node.is_broker() || node.given_id != node.id) continue;
        state.nodes[node.id].rack = deployment.has_assumed_racks ? std::nullopt : node.rack;
    }
    for (const auto& [id, broker] : reported.brokers) {
        // --racks may also give the rack of a node that is only a controller.
        const bool is_broker = state.nodes.contains(id) || broker.is_running ||
                               broker.has_log_directory || !reported.voters.contains(id);
        state.nodes[id].is_broker = is_broker;
        if (broker.rack) state.nodes[id].rack = broker.rack;
    }
    BrokerIds silent, unseen;
    for (auto& [id, node] : state.nodes) {
        const ReportedState::Broker& broker = sim::value_or_empty(reported.brokers, id);
        if (!node.is_broker) continue;
        // The sizes may be much older than the list of brokers.
        if (reported.lists_all_running_brokers) {
            node.is_running = broker.is_running == true && broker.has_log_directory != false;
        } else if (broker.has_log_directory) {
            node.is_running = *broker.has_log_directory;
        } else if (!is_in_some_isr.contains(id)) {
            unseen.push_back(id);
        } else if (!is_in_some_isr[id]) {
            node.is_running = false;
            silent.push_back(id);
        }
    }
    if (!silent.empty()) {
        state.assumed.push_back(
            fmt::format("A broker that has replicas but is in no ISR counts as down: {}.",
                        fmt::join(silent, ", ")));
    }
    if (!unseen.empty()) {
        state.assumed.push_back(fmt::format("A broker without replicas counts as running: {}.",
                                            fmt::join(unseen, ", ")));
    }
}

/// A broker can fail between two commands, so a list of brokers overrules the ISRs.
void drop_stopped_brokers_from_isrs(ClusterState& state) {
    BrokerIds stopped;
    for (const auto& [id, node] : state.nodes) {
        if (!node.is_running) stopped.push_back(id);
    }
    if (stopped.empty()) return;
    bool has_dropped = false;
    for (ClusterState::Partition& each : state.partitions) {
        has_dropped |=
            std::erase_if(each.isr, [&](auto id) { return sim::contains(stopped, id); }) > 0;
        if (!sim::contains(each.isr, each.leader))
            each.leader = each.isr.empty() ? std::nullopt : std::optional(each.isr.front());
    }
    if (has_dropped)
        state.assumed.emplace_back(
            "A broker that is not listed as running, or whose log directories have all failed, is "
            "down even if it is in an ISR.");
}

/// If the inputs describe brokers and none of them has a rack, the others have none either.
void settle_missing_racks(const Deployment& deployment, ClusterState& state) {
    bool is_described = has_broker_files(deployment) && !deployment.has_assumed_racks &&
                        std::ranges::none_of(deployment.nodes, [](const Node& each) {
                            return each.rack.has_value();
                        });
    for (const auto& [id, node] : state.nodes) is_described |= node.rack == "";
    if (!is_described || state.count_racks() > 0) return;
    for (auto& [id, node] : state.nodes) node.rack = "";
}

void add_voters(const Deployment& deployment, ClusterState& state) {
    using enum ClusterState::Node::Vote;
    auto voters = deployment.state.voters;
    const auto is_of_quorum = [&](const auto& node) {
        return voters.contains(node.first) || deployment.state.observers.contains(node.first);
    };
    if (!deployment.state.observers.empty() && std::ranges::none_of(state.nodes, is_of_quorum)) {
        state.assumed.emplace_back(
            "The quorum has none of the brokers as an observer, so it belongs to another cluster.");
        return;
    }
    const bool has_roles = has_broker_files(deployment);
    if (voters.empty() && has_roles && deployment.has_only_combined_nodes() &&
        deployment.nodes.size() == state.nodes.size()) {
        for (const auto& [id, node] : state.nodes) voters[id] = std::nullopt;
    }
    // The file of one broker does not show the roles of the others.
    const auto is_only_broker = [&](const auto& each) {
        const Node* node = sim::find_by(deployment.nodes, each.first, &Node::id);
        return node && !node->is_controller() && node->given_id.value_or(node->id) == node->id;
    };
    state.knows_voters = !voters.empty() || deployment.zookeepers > 0 ||
                         (has_roles && std::ranges::all_of(state.nodes, is_only_broker));
    for (const auto& [id, is_in_sync] : voters) {
        ClusterState::Node& node = state.nodes.try_emplace(id, false).first->second;
        // The controller of a running broker can be behind.
        node.vote = is_in_sync ? (*is_in_sync ? kInSync : kOut) : node.is_running ? kUnknown : kOut;
        if (node.is_broker && !node.is_running && deployment.state.lists_all_running_brokers)
            node.vote = kOut;
    }
}

}  // namespace

std::string ClusterState::name_of(std::uint32_t partition) const {
    const Topic& topic = topics[partitions[partition].topic];
    return fmt::format("{}-{}", topic.name, partition - topic.first_partition);
}

std::optional<std::uint32_t> ClusterState::find_partition(std::string_view topic,
                                                          std::int64_t number) const {
    const auto found = std::ranges::lower_bound(topics, topic, {}, &Topic::name);
    if (found == topics.end() || found->name != topic || number < 0 ||
        std::cmp_greater_equal(number, found->partitions))
        return std::nullopt;
    return found->first_partition + number;
}

std::int32_t ClusterState::min_isr_of(const Partition& partition, std::size_t replicas) const {
    const std::int32_t configured = topics[partition.topic].min_isr.value_or(1);
    if (release && *release < kFirstWithLimitedMinIsr) return configured;
    return std::min(configured, static_cast<std::int32_t>(replicas));
}

std::size_t ClusterState::count_racks() const {
    std::set<std::string> racks;
    for (const auto& [id, node] : nodes) {
        if (node.is_broker && node.rack && !node.rack->empty()) racks.insert(*node.rack);
    }
    return racks.size();
}

BrokerIds without(BrokerIds all, const BrokerIds& others) {
    std::erase_if(all, [&](std::int32_t id) { return sim::contains(others, id); });
    return all;
}

ClusterState take_cluster_state(Deployment& deployment) {
    ClusterState state{.active_controller = deployment.state.active_controller,
                       .release = deployment.version,
                       .has_zookeeper = deployment.zookeepers > 0,
                       .has_eligible_leaders = deployment.has_eligible_leaders()};
    take_partitions(deployment, state);
    take_sizes(deployment.state, state);
    add_brokers(deployment, state);
    drop_stopped_brokers_from_isrs(state);
    settle_missing_racks(deployment, state);
    add_voters(deployment, state);
    return state;
}

}  // namespace assize::scenarios::audit
