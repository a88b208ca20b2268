#include "scenarios/batch/shrink/parts.h"

#include <algorithm>
#include <array>
#include <functional>
#include <span>
#include <vector>

#include "scenarios/batch/shrink/dangling.h"
#include "scenarios/plan/consumer_defaults.h"

namespace assize::scenarios {

namespace {

template <class T>
void erase_range(std::vector<T>& list, std::size_t begin, std::size_t end) {
    const auto at = [&](std::size_t i) {
        return list.begin() + static_cast<std::ptrdiff_t>(std::min(i, list.size()));
    };
    list.erase(at(begin), at(end));
}

/// The elements of one list of the plan.
template <auto member>
constexpr Parts list_parts(std::string_view name) {
    return {.name = name,
            .count = [](const Plan& plan) { return (plan.*member).size(); },
            .remove = [](Plan& plan, std::size_t begin,
                         std::size_t end) { erase_range(plan.*member, begin, end); }};
}

/// The elements of one list of [security].
template <auto member>
constexpr Parts security_parts(std::string_view name) {
    return {.name = name,
            .count = [](const Plan& plan) { return (plan.security.*member).size(); },
            .remove = [](Plan& plan, std::size_t begin,
                         std::size_t end) { erase_range(plan.security.*member, begin, end); }};
}

// --- Records: the sends of all producers, one after the other.

void remove_records(Plan& plan, std::size_t begin, std::size_t end) {
    for (ProducerPlan& producer : plan.producers) {
        const std::size_t size = producer.sends.size();
        erase_range(producer.sends, std::min(begin, size), std::min(end, size));
        begin -= std::min(begin, size);
        end -= std::min(end, size);
    }
}

// --- Nodes.

template <bool (model::NodeConfig::*has_role)() const>
constexpr Parts node_parts(std::string_view name) {
    return {.name = name,
            .count =
                [](const Plan& plan) {
                    return static_cast<std::size_t>(
                        std::ranges::count_if(plan.cluster.nodes, has_role));
                },
            .remove =
                [](Plan& plan, std::size_t begin, std::size_t end) {
                    std::size_t number = 0;
                    std::erase_if(plan.cluster.nodes, [&](const model::NodeConfig& node) {
                        if (!(node.*has_role)()) return false;
                        const std::size_t mine = number++;
                        return mine >= begin && mine < end;
                    });
                }};
}

// An ensemble loses its last two servers at a time: from five to three to one.

std::size_t count_pairs_of_zookeepers(const Plan& plan) {
    return static_cast<std::size_t>(plan.cluster.zookeepers / 2);
}

void remove_pairs_of_zookeepers(Plan& plan, std::size_t begin, std::size_t end) {
    const std::size_t pairs = std::min(end, count_pairs_of_zookeepers(plan)) - begin;
    plan.cluster.zookeepers -= 2 * static_cast<std::int32_t>(pairs);
    plan.cluster.ensemble.nodes.resize(static_cast<std::size_t>(plan.cluster.zookeepers));
}

// --- Kafka's keys, wherever the plan sets them.

using SettingsVisitor = std::function<void(model::config::Settings&)>;

/// Hides the keys that each plan file has, so that they cannot be removed.
void visit_without(model::config::Settings& settings,
                   std::span<const format::ConsumerDefault> defaults,
                   const SettingsVisitor& visit) {
    model::config::Settings hidden;
    for (const auto& each : defaults) hidden.insert(settings.extract(each.key));
    visit(settings);
    settings.merge(hidden);
}

void each_settings(Plan& plan, const SettingsVisitor& visit) {
    visit(plan.cluster.settings);
    for (model::NodeConfig& node : plan.cluster.nodes) visit(node.settings);
    for (TopicPlan& topic : plan.topics) visit(topic.config);
    for (ProducerPlan& producer : plan.producers) visit(producer.config);
    for (ConsumerPlan& consumer : plan.consumers) {
        visit_without(consumer.config, format::kDefaultsOfConsumers, visit);
    }
    for (PipelinePlan& pipeline : plan.pipelines) {
        visit_without(pipeline.consumer_config, format::kDefaultsOfPipelines, visit);
        visit(pipeline.producer_config);
    }
}

constexpr std::string_view kBrokerSessionKey = "broker.session.timeout.ms";

/// Takes out the heartbeat interval if it belongs to a session timeout. With the default interval
/// and a short session, brokers would be fenced all the time.
model::config::Settings::node_type take_heartbeat(model::config::Settings& settings) {
    if (!settings.contains(kBrokerSessionKey)) return {};
    return settings.extract("broker.heartbeat.interval.ms");
}

std::size_t count_settings(const Plan& plan) {
    std::size_t count = 0;
    Plan copy = plan;
    each_settings(copy, [&](model::config::Settings& each) {
        take_heartbeat(each);
        count += each.size();
    });
    return count;
}

void remove_settings(Plan& plan, std::size_t begin, std::size_t end) {
    std::size_t number = 0;
    each_settings(plan, [&](model::config::Settings& settings) {
        auto heartbeat = take_heartbeat(settings);
        std::erase_if(settings, [&](const auto&) {
            const std::size_t mine = number++;
            return mine >= begin && mine < end;
        });
        if (settings.contains(kBrokerSessionKey)) settings.insert(std::move(heartbeat));
    });
}

constexpr std::array kAllParts{
    list_parts<&Plan::faults>("faults"),
    list_parts<&Plan::pipelines>("pipelines"),
    list_parts<&Plan::consumers>("consumers"),
    list_parts<&Plan::producers>("producers"),
    list_parts<&Plan::topics>("topics"),
    Parts{.name = "records", .count = count_records, .remove = remove_records},
    node_parts<&model::NodeConfig::is_broker>("brokers"),
    node_parts<&model::NodeConfig::is_controller>("controllers"),
    Parts{.name = "zookeepers",
          .count = count_pairs_of_zookeepers,
          .remove = remove_pairs_of_zookeepers},
    security_parts<&SecurityPlan::acls>("acls"),
    security_parts<&SecurityPlan::quotas>("quotas"),
    security_parts<&SecurityPlan::certificates>("certificates"),
    security_parts<&SecurityPlan::users>("users"),
    Parts{.name = "settings", .count = count_settings, .remove = remove_settings},
};

}  // namespace

std::size_t count_records(const Plan& plan) {
    std::size_t count = 0;
    for (const ProducerPlan& producer : plan.producers) count += producer.sends.size();
    return count;
}

std::span<const Parts> all_parts() {
    return kAllParts;
}

Plan without(const Plan& plan, const Parts& parts, std::size_t begin, std::size_t end) {
    Plan smaller = plan;
    parts.remove(smaller, begin, end);
    drop_dangling(smaller);
    return smaller;
}

}  // namespace assize::scenarios
