#include "scenarios/experiments/set_arguments.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "model/config/key_facts.h"
#include "model/metadata/features.h"
#include "scenarios/plan/topology.h"
#include "sim/numbers.h"

namespace assize::scenarios {

namespace {

class SetArgumentWriter {
public:
    SetArgumentWriter(const checkers::Advice& advice, const Scenario& scenario)
        : advice_(advice), scenario_(scenario) {}

    SetArguments write() && {
        change_cluster();
        for (std::size_t i = 0; i < scenario_.topics.size(); ++i)
            change_topic(fmt::format("topic.{}", i), scenario_.topics[i]);
        change_client("producer", scenario_.producers, format::names_of_producers(scenario_));
        change_client("consumer", scenario_.consumers, format::names_of_consumers(scenario_));
        for (std::size_t i = 0; i < scenario_.pipelines.size(); ++i)
            change_pipeline(fmt::format("pipeline.{}", i), scenario_.pipelines[i]);
        return std::move(arguments_);
    }

private:
    using Roles = model::config::ProcessRoles;

    void set(std::string_view table, std::string_view key, std::string_view value) {
        arguments_.push_back(fmt::format("{}.{}={}", table, key, value));
    }
    void set_in(const std::string& table) {
        set(table, advice_.key, advice_.proposed);
        if (advice_.key == "enable.idempotence" && advice_.proposed == "true")
            set(table, "acks", "all");
    }
    std::int32_t number() const {
        return sim::parse_number<std::int32_t>(advice_.proposed).value_or(0);
    }

    /// Adds nodes until number() nodes have the role. Returns the ids of all nodes with the role.
    std::set<std::int32_t> grow(Roles role) {
        std::set<std::int32_t> ids;
        std::int32_t last = role == Roles::kBroker ? 0 : 100;
        for (const model::NodeConfig& node : format::cluster_of(scenario_.cluster).nodes) {
            if (node.roles != role && node.roles != Roles::kBrokerAndController) continue;
            ids.insert(node.id.value());
            last = std::max(last, node.id.value());
        }
        if (std::ssize(ids) >= number()) return ids;
        const std::string name(to_string(role));
        const bool lists_nodes = std::ranges::any_of(scenario_.cluster.nodes, [](const auto& each) {
            return each.second.roles.has_value();
        });
        while (std::ssize(ids) < number()) {
            ids.insert(++last);
            if (lists_nodes) set(fmt::format("cluster.nodes.{}-{}", name, last), "roles", name);
        }
        if (lists_nodes) return ids;
        const bool is_combined = scenario_.cluster.roles == Layout::kCombined;
        set("cluster", role == Roles::kBroker || is_combined ? "brokers" : "controllers",
            advice_.proposed);
        return ids;
    }

    void change_cluster() {
        const std::string& key = advice_.key;
        if (key == "controller.quorum.voters") {
            grow(Roles::kController);
        } else if (key == "zookeeper.connect") {
            set("cluster", "zookeepers", advice_.proposed);
        } else if (model::metadata::find_feature(key)) {
            set_in("cluster.features");
        } else if (advice_.where == "brokers" || advice_.where == "controllers") {
            set_in("cluster.config");
            for (const auto& [name, node] : scenario_.cluster.nodes) {
                if (node.config.contains(key)) set_in("cluster.nodes." + name + ".config");
            }
            if (key.ends_with(".replication.factor")) grow(Roles::kBroker);
            if (key == "group.consumer.session.timeout.ms")
                set("cluster.config", "group.consumer.min.session.timeout.ms", advice_.proposed);
        } else if (sim::contains(format::names_of_nodes(scenario_), advice_.where)) {
            set_in("cluster.nodes." + advice_.where +
                   (key.ends_with("bandwidth") ? "" : ".config"));
        }
    }

    void change_topic(const std::string& table, const TopicPlan& topic) {
        if (advice_.where != "topic " + topic.name) return;
        std::set<std::int32_t> brokers;
        if (advice_.key == "replication.factor") {
            set(table, "replication_factor", advice_.proposed);
            brokers = grow(Roles::kBroker);
        } else if (advice_.key != "replicas") {
            return set_in(table + ".config");
        }
        for (std::size_t i = 0; i < topic.assignment.size(); ++i) {
            std::vector<std::int32_t> replicas = topic.assignment[i];
            const std::string key = fmt::format("assignment.{}", i);
            const std::set<std::int32_t> present(replicas.begin(), replicas.end());
            if (advice_.present == fmt::format("[{}]", fmt::join(present, ", ")))
                set(table, key, advice_.proposed);
            for (const std::int32_t broker : brokers) {
                if (std::ssize(replicas) < number() && !present.contains(broker))
                    replicas.push_back(broker);
            }
            if (!brokers.empty()) set(table, key, fmt::format("[{}]", fmt::join(replicas, ",")));
        }
    }

    /// One table of the file can define several clients, and the change applies to all of them.
    void change_client(std::string_view kind, const auto& tables,
                       const std::vector<std::string>& names) {
        auto first = names.begin();
        for (std::size_t i = 0; i < tables.size(); first += tables[i++].count) {
            if (std::count(first, first + tables[i].count, advice_.where) > 0)
                change_client(fmt::format("{}.{}", kind, i), *first);
        }
    }

    void change_client(const std::string& table, const std::string& first_name) {
        if (advice_.key == "commitSync()" || advice_.key == "enable.auto.commit") {
            set(table, "commit", "after");
            set(table, "concurrent", "false");
        } else if (advice_.key == "group.instance.id") {
            set(table + ".config", advice_.key, first_name);
        } else {
            set_in(table + (advice_.key == "bandwidth" ? ".host" : ".config"));
        }
    }

    void change_pipeline(const std::string& table, const PipelinePlan& pipeline) {
        using model::config::Scope;
        if (advice_.where == "pipeline " + pipeline.group) {
            if (advice_.key == "ConsumerGroupMetadata") return set(table, "group_metadata", "true");
            return set(table, "offsets", "in_transaction");
        }
        if (std::ranges::count(workers_of(pipeline), advice_.where, &WorkerPlan::name) == 0) return;
        if (advice_.key == "bandwidth") return set_in(table + ".host");
        if (advice_.key == "group.instance.id")
            return set(table + ".consumer_config", advice_.key, pipeline.name);
        if (find_key(Scope::kProducer, advice_.key)) set_in(table + ".producer_config");
        if (find_key(Scope::kConsumer, advice_.key)) set_in(table + ".consumer_config");
    }

    const checkers::Advice& advice_;
    const Scenario& scenario_;
    SetArguments arguments_;
};

}  // namespace

SetArguments set_arguments_for(const checkers::Advice& advice, const Scenario& scenario) {
    return SetArgumentWriter(advice, scenario).write();
}

}  // namespace assize::scenarios
