#include "scenarios/search/batch/shrink/ordinary.h"

#include <algorithm>
#include <variant>

#include "scenarios/plan/target_text.h"

namespace assize::scenarios {
namespace {

/// Returns false if the target can select a client outside a group. A fault would kill that client,
/// although the plan says that it is shut down.
bool can_shut_down(const Target& target, const Plan& plan) {
    return std::ranges::all_of(parts_of(target), [&](const Target& part) {
        using enum format::TargetText::Kind;
        const auto text = format::parse_target(part);
        if (!text || text->kind == kClients || text->kind == kRack || text->kind == kClientId)
            return false;
        const auto consumer = std::ranges::find(plan.consumers, part, &ConsumerPlan::name);
        if (consumer != plan.consumers.end()) return consumer->membership.has_value();
        return std::ranges::count(plan.producers, part, &ProducerPlan::name) == 0;
    });
}

}  // namespace

Plan with_three_replicas(Plan plan) {
    std::vector<model::NodeConfig>& nodes = plan.cluster.nodes;
    const auto resets_internal_topics = [](model::config::Settings& settings) {
        return std::erase_if(settings, [](const auto& each) {
                   return (each.first == "offsets.topic.replication.factor" ||
                           each.first == "transaction.state.log.replication.factor") &&
                          (each.second == "1" || each.second == "2");
               }) > 0;
    };
    bool has_few = resets_internal_topics(plan.cluster.settings);
    for (model::NodeConfig& node : nodes) has_few |= resets_internal_topics(node.settings);
    for (const TopicPlan* topic : topics_of(plan))
        has_few |= topic->replication_factor < kUsualReplicas;
    if (!has_few) return plan;

    const auto is_broker = &model::NodeConfig::is_broker;
    for (std::int32_t id = 1; std::ranges::count_if(nodes, is_broker) < kUsualReplicas; ++id) {
        const model::NodeConfig added{.id = model::BrokerId(id)};
        const auto next = std::ranges::lower_bound(nodes, added.id, {}, &model::NodeConfig::id);
        if (std::ranges::count(nodes, added.id, &model::NodeConfig::id) == 0)
            nodes.insert(next, added);
    }
    for (TopicPlan* topic : topics_of(plan)) {
        topic->replication_factor = std::max(topic->replication_factor, kUsualReplicas);
        for (std::vector<std::int32_t>& replicas : topic->assignment) {
            for (const model::NodeConfig& node : nodes) {
                if (node.is_broker() && std::ssize(replicas) < kUsualReplicas &&
                    !sim::contains(replicas, node.id.value()))
                    replicas.push_back(node.id.value());
            }
        }
    }
    return plan;
}

bool loses_third_replica(const Plan& plan, const Plan& candidate) {
    return std::ranges::any_of(candidate.topics, [&](const TopicPlan& topic) {
        const auto before = std::ranges::find(plan.topics, topic.name, &TopicPlan::name);
        return topic.replication_factor < kUsualReplicas && before != plan.topics.end() &&
               before->replication_factor >= kUsualReplicas;
    });
}

std::optional<MilderFault> milder_form_of(const FaultAction& action, const Plan& plan) {
    if (const auto* wipe = std::get_if<fault::Wipe>(&action))
        return MilderFault{fault::Crash{wipe->target}, "a lost disk instead of a crash"};
    if (const auto* loss = std::get_if<fault::PowerLoss>(&action))
        return MilderFault{fault::Crash{loss->target}, "a power loss instead of a crash"};
    const auto* crash = std::get_if<fault::Crash>(&action);
    if (crash && can_shut_down(crash->target, plan))
        return MilderFault{fault::ShutDown{crash->target}, "a crash instead of a clean shutdown"};
    using Fate = fault::Message::Fate;
    const auto* late = std::get_if<fault::Message>(&action);
    if (!late || (late->fate != Fate::kDelay && late->fate != Fate::kHold)) return std::nullopt;
    fault::Message lost = *late;
    lost.fate = Fate::kDrop;
    lost.by = sim::Duration::zero();
    return MilderFault{lost, "a late message instead of a connection reset"};
}

std::vector<Plan> make_ordinary(const Plan& plan) {
    std::vector<Plan> plans{with_three_replicas(plan)};
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        if (const auto milder = milder_form_of(plan.faults[i].action, plan))
            plans.emplace_back(plan).faults[i].action = milder->action;
    }
    return plans;
}

}  // namespace assize::scenarios
