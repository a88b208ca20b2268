#include "scenarios/run/experiments/set_arguments.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "model/config/key_definitions.h"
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
        if (advice_.key == checkers::change::kMembers) return add_members();
        if (advice_.key == checkers::change::kThrottle) return add_throttle();
        if (advice_.key == checkers::change::kRestart)
            return {fmt::format(R"({}{{at="{}",shut_down="{}",for="1s"}})", kNewFault,
                                advice_.proposed, advice_.where)};
        if (advice_.key == checkers::change::kDeadLetters) return add_dead_letter_topic();
        if (advice_.key.ends_with("_byte_rate")) return raise_quota();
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
        if (advice_.key == "socket.connection.setup.timeout.ms" && !is_raised(advice_))
            set(table, "socket.connection.setup.timeout.max.ms", advice_.proposed);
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

    /// Only the last table of consumers can grow, because the others would rename the later ones.
    SetArguments add_members() {
        const std::int32_t more =
            number() - sim::parse_number<std::int32_t>(advice_.present).value_or(0);
        const auto& consumers = scenario_.consumers;
        if (!consumers.empty() && advice_.where == "group " + consumers.back().group.value_or(""))
            set(fmt::format("consumer.{}", consumers.size() - 1), "count",
                std::to_string(consumers.back().count + more));
        for (std::size_t i = 0; i < scenario_.pipelines.size(); ++i) {
            if (advice_.where == "group " + scenario_.pipelines[i].group)
                set(fmt::format("pipeline.{}", i), "workers", advice_.proposed);
        }
        return arguments_;
    }

    SetArguments add_throttle() {
        for (std::size_t i = 0; i < scenario_.topics.size(); ++i) {
            for (const char* side : {"leader", "follower"})
                set(fmt::format("topic.{}.config.{}", i, side), "replication.throttled.replicas",
                    "*");
        }
        arguments_.push_back(fmt::format(
            R"({0}{{at="0s",alter_brokers.config={{"leader.replication.throttled.rate"={1},)"
            R"("follower.replication.throttled.rate"={1}}}}})",
            kNewFault, advice_.proposed));
        return arguments_;
    }

    SetArguments add_dead_letter_topic() {
        constexpr const char* kName = "dead-letters";
        bool needs_topic = false;
        for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
            const auto* poison = std::get_if<fault::Poison>(&scenario_.faults[i].action);
            if (!poison || poison->policy == model::PoisonPolicy::kDeadLetter) continue;
            set(fmt::format("fault.{}.poison", i), "policy", "dead_letter");
            if (poison->dead_letter_topic) continue;
            set(fmt::format("fault.{}.poison", i), "dead_letter_topic", kName);
            needs_topic = true;
        }
        if (needs_topic && !sim::find_by(scenario_.topics, kName, &TopicPlan::name))
            set(fmt::format("topic.{}", scenario_.topics.size()), "name", kName);
        return arguments_;
    }

    SetArguments raise_quota() {
        const auto covers = [](const std::optional<std::string>& entity, const std::string& name) {
            return !entity || entity == kDefaultEntity || entity == name;
        };
        const auto raise = [&](const std::string& table, const QuotaPlan& quota) {
            const auto& [user, client_id] = advice_.identity;
            if (!covers(quota.user, user) || !covers(quota.client_id, client_id)) return;
            for (const auto& [key, rate] : quota.rates()) {
                if (advice_.key == key && rate && std::to_string(*rate) == advice_.present)
                    set(table, key, advice_.proposed + "B/s");
            }
        };
        for (std::size_t i = 0; i < scenario_.security.quotas.size(); ++i)
            raise(fmt::format("security.quota.{}", i), scenario_.security.quotas[i]);
        for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
            if (const auto* quota = std::get_if<fault::SetQuota>(&scenario_.faults[i].action))
                raise(fmt::format("fault.{}.set_quota", i), quota->table);
        }
        return arguments_;
    }

    void change_cluster() {
        const std::string& key = advice_.key;
        if (key == "controller.quorum.voters") {
            grow(Roles::kController);
        } else if (key == "zookeeper.connect") {
            set("cluster", "zookeepers", advice_.proposed);
        } else if (advice_.where == kEachNode) {
            set_in("cluster");
        } else if (model::metadata::find_feature(key)) {
            set_in("cluster.features");
        } else if (advice_.where == "brokers" || advice_.where == "controllers") {
            set_in("cluster.config");
            for (const auto& [name, node] : scenario_.cluster.nodes) {
                if (node.config.contains(key)) set_in("cluster.nodes." + name + ".config");
            }
            if (key.ends_with(".replication.factor")) grow(Roles::kBroker);
            if (key == "group.consumer.session.timeout.ms")
                set("cluster.config",
                    is_raised(advice_) ? "group.consumer.max.session.timeout.ms"
                                       : "group.consumer.min.session.timeout.ms",
                    advice_.proposed);
        } else if (sim::contains(format::names_of_nodes(scenario_), advice_.where)) {
            set_in("cluster.nodes." + advice_.where +
                   (key.ends_with("bandwidth") ? "" : ".config"));
        }
    }

    /// Changes the topic's table, or the operator's actions if the present value comes from one.
    void change_config(const std::string& table, const TopicPlan& topic) {
        std::vector<std::string> actions;
        bool is_by_operator = false;
        for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
            const auto* change = std::get_if<fault::AlterTopic>(&scenario_.faults[i].action);
            const std::string* value = change ? sim::lookup(change->config, advice_.key) : nullptr;
            if (!value || change->topic != topic.name) continue;
            actions.push_back(fmt::format("fault.{}.alter_topic", i));
            is_by_operator |= *value == advice_.present;
        }
        for (const std::string& each : is_by_operator ? actions : std::vector{table})
            set_in(each + ".config");
    }

    /// Returns the proposed replicas in an order in which those that remain keep their places.
    std::vector<std::int32_t> moved(std::vector<std::int32_t> replicas) const {
        const std::vector<std::int32_t>& proposed = advice_.replicas.second;
        std::set<std::int32_t> added(proposed.begin(), proposed.end());
        for (std::int32_t& each : replicas) {
            if (added.erase(each) == 0) each = -1;
        }
        for (std::int32_t& each : replicas) {
            if (each < 0) each = added.extract(added.begin()).value();
        }
        return replicas;
    }

    void change_topic(const std::string& table, const TopicPlan& topic) {
        if (advice_.where != "topic " + topic.name) return;
        std::set<std::int32_t> brokers;
        if (advice_.key == "replication.factor") {
            set(table, "replication_factor", advice_.proposed);
            brokers = grow(Roles::kBroker);
        } else if (advice_.key != checkers::change::kReplicas) {
            return change_config(table, topic);
        }
        for (std::size_t i = 0; i < topic.assignment.size(); ++i) {
            std::vector<std::int32_t> replicas = topic.assignment[i];
            const std::string key = fmt::format("assignment.{}", i);
            const std::set<std::int32_t> present(replicas.begin(), replicas.end());
            if (std::ranges::equal(advice_.replicas.first, present))
                set(table, key, fmt::format("[{}]", fmt::join(moved(replicas), ",")));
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
            // In one group, the consumers of a table would no longer each read everything.
            if (advice_.key == "group.id" && tables[i].count > 1) continue;
            if (std::count(first, first + tables[i].count, advice_.where) > 0)
                change_client(fmt::format("{}.{}", kind, i), *first);
        }
    }

    void change_client(const std::string& table, const std::string& first_name) {
        if (advice_.key == "commitSync()" || advice_.key == "enable.auto.commit") {
            set(table, "commit", "after");
            set(table, "concurrent", "false");
        } else if (advice_.key == "group.id") {
            set(table, "group", first_name);
            set(table, "commit", "after");
        } else if (advice_.key == "flush()") {
            set(table, "flush_before_abort", "true");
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
