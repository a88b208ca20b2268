#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "scenarios/search/batch/shrink/choices.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/batch/shrink/simplify.h"

namespace assize::scenarios {

namespace {

// --- One partition of a topic.

/// Renames a partition in the strings of a plan. For example, "leader(orders-2)" becomes
/// "leader(orders-0)".
class PartitionRenamer {
public:
    PartitionRenamer(std::string from, std::string to)
        : from_(std::move(from)), to_(std::move(to)) {}

    void rename(std::string& text) const {
        const std::size_t at = text.find(from_);
        if (at == std::string::npos || is_part_of_a_name(text, at)) return;
        text.replace(at, from_.size(), to_);
    }
    void rename(std::vector<std::string>& texts) const {
        for (std::string& text : texts) rename(text);
    }
    void rename(std::optional<std::string>& text) const {
        if (text) rename(*text);
    }
    void rename(EventPattern& pattern) const {
        rename(pattern.by);
        rename(pattern.partition);
    }

    void rename(FaultAction& action) const {
        const FaultReferences used = references_of(action);
        for (std::string* partition : used.partitions) rename(*partition);
        for (std::vector<Target>* side : used.sides()) rename(*side);
        for (Target* target : used.targets) {
            std::vector<Target> parts = parts_of(*target);
            rename(parts);
            *target = list_of(parts);
        }
    }

private:
    /// Returns true if the match is part of a longer name, as "orders-1" is part of "orders-10" and
    /// of "my-orders-1".
    bool is_part_of_a_name(const std::string& text, std::size_t at) const {
        const auto is_letter = [](char c) {
            return std::string_view("(), ").find(c) == std::string_view::npos;
        };
        const std::size_t end = at + from_.size();
        return (at > 0 && is_letter(text[at - 1])) || (end < text.size() && is_letter(text[end]));
    }

    std::string from_;
    std::string to_;
};

void rename_partition(Plan& plan, const std::string& from, const std::string& to) {
    const PartitionRenamer renamer(from, to);
    for (FaultPlan& fault : plan.faults) {
        renamer.rename(fault.action);
        if (auto* event = std::get_if<AtEvent>(&fault.begins)) {
            renamer.rename(event->when);
            if (event->before) renamer.rename(*event->before);
        }
    }
}

/// Removes the sends to `topic` that did not go to `partition`. `choices` tells to which partition
/// each send went in an earlier run of the plan.
void keep_sends(Plan& plan, const std::string& topic, std::int32_t partition,
                const Choices& choices) {
    for (ProducerPlan& producer : plan.producers) {
        std::int64_t number = 0;
        std::erase_if(producer.sends, [&](const SendPlan& send) {
            const auto* chosen = sim::lookup(choices.partitions, {producer.name, number++});
            return send.topic == topic && chosen && *chosen != partition;
        });
        for (SendPlan& send : producer.sends) {
            if (send.topic == topic) send.partition.reset();
        }
        if (producer.rule && producer.rule->topic == topic) producer.rule->partition.reset();
    }
}

Plan with_only(Plan plan, std::size_t number, std::int32_t partition, const Choices& choices) {
    TopicPlan& topic = plan.topics[number];
    const std::string name = topic.name;
    const auto replicas = choices.replicas.find(fmt::format("{}-{}", name, partition));
    topic.partitions = 1;
    topic.assignment.clear();
    if (replicas != choices.replicas.end()) topic.assignment = {replicas->second};
    keep_sends(plan, name, partition, choices);
    if (partition != 0) {
        rename_partition(plan, name + "-0", name + "-gone");
        rename_partition(plan, fmt::format("{}-{}", name, partition), name + "-0");
    }
    drop_dangling(plan);
    return plan;
}

// --- Defaults.

void reset_hardware(Plan& plan) {
    for (model::NodeConfig& node : plan.cluster.nodes) {
        const model::NodeConfig fresh{.id = node.id};
        node.disk = fresh.disk;
        node.cpu = fresh.cpu;
        node.bandwidth = fresh.bandwidth;
        node.start_up = fresh.start_up;
    }
    for (auto& server : plan.cluster.ensemble.nodes) {
        server = {.clock = server.clock, .rack = server.rack};
    }
}

/// A change that simplifies the cluster of a plan. The change need not check whether it applies,
/// because a plan that stays the same is not used as a candidate.
using ClusterChange = void (*)(Plan& plan);
constexpr ClusterChange kClusterChanges[] = {
    [](Plan& plan) {
        plan.security = {};
        drop_dangling(plan);
    },
    [](Plan& plan) {
        plan.security.authorizer = false;
        plan.security.acls.clear();
    },
    [](Plan& plan) { plan.security.mechanism = Mechanism::kPlain; },
    [](Plan& plan) { plan.security.reauthenticate.reset(); },
    [](Plan& plan) {
        plan.security.between_brokers.reset();
        plan.security.to_controllers.reset();
    },
    [](Plan& plan) {
        plan.link = {};
        reset_hardware(plan);
    },
    [](Plan& plan) { plan.link = {}; },
    [](Plan& plan) { plan.rack_links.clear(); },
    [](Plan& plan) { plan.orchestrator.reset(); },
    [](Plan& plan) { plan.dns_ttl.reset(); },
    [](Plan& plan) { plan.cluster.logs.reset(); },
    [](Plan& plan) { plan.cluster.first_producer_epoch = 0; },
    [](Plan& plan) { plan.cluster.refuses_early_fetches = false; },
    reset_hardware,
    [](Plan& plan) {
        for (model::NodeConfig& node : plan.cluster.nodes) node.clock = {};
        for (auto& server : plan.cluster.ensemble.nodes) server.clock = {};
    },
    [](Plan& plan) {
        plan.cluster.ensemble.snap_count = model::EnsembleConfig().snap_count;
        plan.cluster.ensemble.commit_log_count = model::EnsembleConfig().commit_log_count;
    },
    [](Plan& plan) {
        for (model::NodeConfig& node : plan.cluster.nodes) node.rack.reset();
        for (auto& server : plan.cluster.ensemble.nodes) server.rack.reset();
        plan.rack_links.clear();
        drop_dangling(plan);
    },
    [](Plan& plan) { plan.cluster.features = {}; },
    [](Plan& plan) { plan.reseed.reset(); },
    [](Plan& plan) { plan.schedule = {}; },
    [](Plan& plan) {
        plan.phases.healing.what = HealingPlan::What::kEverything;
        plan.phases.healing.core.clear();
        plan.phases.healing.heal_all_if_needed = false;
    },
    [](Plan& plan) {
        for (TopicPlan& topic : plan.topics) topic.assignment.clear();
    },
};

}  // namespace

std::vector<Plan> keep_one_partition(const Plan& plan) {
    constexpr std::int32_t kPartitionsTried = 8;
    std::vector<Plan> plans;
    const auto has_more = [](const TopicPlan& topic) { return topic.partitions > 1; };
    if (std::ranges::none_of(plan.topics, has_more)) return plans;
    const Choices choices = choices_of(plan);
    for (std::size_t i = 0; i < plan.topics.size(); ++i) {
        if (!has_more(plan.topics[i])) continue;
        const std::int32_t count = std::min(plan.topics[i].partitions, kPartitionsTried);
        for (std::int32_t partition = 0; partition < count; ++partition) {
            plans.push_back(with_only(plan, i, partition, choices));
        }
    }
    return plans;
}

std::vector<Plan> reset_cluster(const Plan& plan) {
    std::vector<Plan> plans;
    for (const ClusterChange change : kClusterChanges) change(plans.emplace_back(plan));
    for (std::size_t i = 0; i < plan.topics.size(); ++i) {
        if (plan.topics[i].replication_factor <= 1 || !plan.topics[i].assignment.empty()) continue;
        plans.emplace_back(plan).topics[i].replication_factor -= 1;
    }
    return plans;
}

}  // namespace assize::scenarios
