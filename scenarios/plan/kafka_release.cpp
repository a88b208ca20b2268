#include "scenarios/plan/kafka_release.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "model/metadata/features.h"

namespace assize::scenarios {

bool is_release_at_least(const std::string& version, int major, int minor) {
    std::pair<int, int> own;
    std::sscanf(version.c_str(), "%d.%d", &own.first, &own.second);
    return own >= std::pair(major, minor);
}

void add_features_of_release(const std::string& version, model::ClusterConfig& cluster) {
    if (version.empty() || cluster.zookeepers > 0) return;
    if (!is_release_at_least(version, 4, 0))
        cluster.features.emplace(model::metadata::kTransactionVersion, std::int16_t{0});
    if (!is_release_at_least(version, 4, 1))
        cluster.features.emplace(model::metadata::kEligibleLeaderReplicasVersion, std::int16_t{0});
}

void add_migration_controllers(const KafkaPlan& kafka, model::ClusterConfig& cluster) {
    if (!kafka.migration_controllers) return;
    for (const model::NodeConfig& node :
         model::ClusterConfig::separate(1, *kafka.migration_controllers).nodes) {
        if (node.is_controller()) cluster.nodes.push_back(node);
    }
}

bool needs_kafka(const FaultPlan& fault) {
    FaultAction action = fault.action;
    for (const Target* target : references_of(action).all_targets()) {
        if (target->find("share-consumer-") != Target::npos) return true;
    }
    if (const auto* roll = std::get_if<fault::RollingRestart>(&action))
        return roll->release.has_value();
    return std::visit(
        [](const auto& one) { return std::is_convertible_v<decltype(one), fault::KafkaFault>; },
        action);
}

Jars jars_of(const Plan& plan) {
    return plan.kafka.jars.value_or(
        std::ranges::any_of(plan.faults, stalls_thread) ? Jars::kStalls : Jars::kOriginal);
}

void pin_jars(Plan& plan) {
    if (jars_of(plan) != Jars::kOriginal) plan.kafka.jars = jars_of(plan);
}

std::string part_that_needs_kafka(const Plan& plan) {
    if (!plan.share_consumers.empty()) return "[[share_consumer]]";
    if (plan.kafka != KafkaPlan{.jvms = plan.kafka.jvms, .jars = plan.kafka.jars})
        return "the table [kafka]";
    const FaultPlan* fault = sim::find_where(plan.faults, [&](const FaultPlan& each) {
        return stalls_thread(each) ? !plan.clients : needs_kafka(each);
    });
    return fault ? "this " + std::string(name_of(fault->action)) : "";
}

Plan simulated_twin_of(Plan plan, const std::string& version) {
    plan.kafka = {};
    plan.share_consumers.clear();
    std::erase_if(plan.faults, needs_kafka);
    // The model has no remote store, so it would reject these topics.
    for (TopicPlan* topic : topics_of(plan)) topic->config.erase("remote.storage.enable");
    plan.on = plan.clients = std::nullopt;
    add_features_of_release(version, plan.cluster);
    return plan;
}

}  // namespace assize::scenarios
