#include "scenarios/plan/generate/draw.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <type_traits>
#include <utility>

#include "model/config/parse.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

using Kind = TargetText::Kind;

constexpr int kMaxTries = 100;  // The maximum number of attempts to draw a different target.

const std::string& one_of(const std::vector<std::string>& names, sim::Random& random) {
    return names[random.below(names.size())];
}

model::TopicPartition random_partition(const std::vector<TopicPlan>& topics, sim::Random& random) {
    const TopicPlan& topic = topics[random.below(topics.size())];
    return {topic.name, static_cast<std::int32_t>(random.between(0, topic.partitions - 1))};
}

Target random_follower(const TargetText& target, const Scenario& scenario, sim::Random& random) {
    const model::TopicPartition partition =
        target.partition ? *target.partition : random_partition(scenario.topics, random);
    const std::int32_t followers = find_topic(scenario, partition.topic)->replication_factor - 1;
    const auto nth = random.between(0, std::max(0, followers - 1));
    // With a replication factor of 1, the partition has no followers, and "follower(..., 0)" would
    // be invalid in a plan. Use "followers(...)" instead, which may match no broker.
    if (followers == 0) return fmt::format("followers({})", to_string(partition));
    return fmt::format("follower({}, {})", to_string(partition), nth);
}

Target drawn(const TargetText& target, const Scenario& scenario, sim::Random& random) {
    switch (target.kind) {
        case Kind::kRandomBroker: return one_of(names_of_brokers(scenario), random);
        case Kind::kRandomController:
        case Kind::kRandomZooKeeper: return one_of(names_of_voters(scenario), random);
        case Kind::kRandomNode: return one_of(names_of_nodes(scenario), random);
        case Kind::kRandomProducer: return one_of(names_of_producers(scenario), random);
        case Kind::kRandomConsumer: return one_of(names_of_consumers(scenario), random);
        case Kind::kRandomClient: return one_of(names_of_clients(scenario), random);
        case Kind::kRandomApp: return one_of(names_of_copies(scenario.app), random);
        case Kind::kRandomRack:
            return fmt::format("rack({})", one_of(names_of_racks(scenario), random));
        case Kind::kRandomLeader:
            // If the scenario defines no topics, real clients create them during the run. No
            // partition can be named yet, so select the leader by a number.
            if (scenario.topics.empty()) return fmt::format("nth leader({})", random.below(1'000));
            return fmt::format("leader({})", to_string(random_partition(scenario.topics, random)));
        case Kind::kRandomFollower: return random_follower(target, scenario, random);
        case Kind::kRandomMember: return one_of(names_of_members(scenario, target.name), random);
        default: return target.name;
    }
}

void draw_partition(std::string& partition, const Scenario& scenario, sim::Random& random) {
    if (!partition.starts_with(kRandomPartition)) return;
    constexpr std::string_view kOf = " of ";
    const std::string_view rest = std::string_view(partition).substr(kRandomPartition.size());
    std::vector<TopicPlan> topics = scenario.topics;
    if (rest.starts_with(kOf)) topics = {*find_topic(scenario, rest.substr(kOf.size()))};
    partition = to_string(random_partition(topics, random));
}

// Returns how many brokers must be healed. The healed brokers must be enough to satisfy
// min.insync.replicas. They must also include at least one replica of every acknowledged record.
std::size_t brokers_of_core(const Scenario& scenario) {
    const auto broker = config_of_first_broker(scenario);
    const auto brokers = static_cast<std::int32_t>(names_of_brokers(scenario).size());
    std::int32_t needed = 1;
    for (const TopicPlan& topic : scenario.topics) {
        std::int32_t minimum = 1;
        if (broker) {
            const auto config = model::config::parse_onto(topic_defaults(*broker), topic.config);
            if (config) minimum = std::min<std::int32_t>(config->min_insync_replicas, brokers);
        }
        needed = std::max({needed, minimum, brokers - minimum + 1});
    }
    return static_cast<std::size_t>(needed);
}

void shuffle(std::vector<std::string>& names, sim::Random& random) {
    for (std::size_t i = names.size(); i > 1; --i) std::swap(names[i - 1], names[random.below(i)]);
}

/// Returns the instance of the user's application that a fault targets. Returns std::nullopt if the
/// fault does not name exactly one instance.
std::optional<Target> only_copy_in(const FaultReferences& references) {
    std::vector<Target> copies;
    for (const Target* target : references.all_targets()) {
        std::ranges::copy_if(parts_of(*target), std::back_inserter(copies), is_name_of_copy);
    }
    return copies.size() == 1 ? std::optional(copies.front()) : std::nullopt;
}

}  // namespace

void draw_targets(FaultPlan& fault, const Scenario& scenario, sim::Random& random) {
    std::vector<Target> met;
    const auto draw = [&](Target& text) {
        const auto target = parse_target(text);
        if (target && target->is_random()) {
            for (int i = 0; i < kMaxTries; ++i) {
                text = drawn(*target, scenario, random);
                if (!sim::contains(met, text)) break;
            }
        }
        met.push_back(text);
    };
    const FaultReferences references = references_of(fault.action);
    for (Target* target : references.targets) {
        std::vector<Target> parts = parts_of(*target);
        std::ranges::for_each(parts, draw);
        *target = list_of(parts);
    }
    for (std::vector<Target>* side : references.sides()) std::ranges::for_each(*side, draw);
    for (std::string* partition : references.partitions)
        draw_partition(*partition, scenario, random);
    if (auto* event = std::get_if<AtEvent>(&fault.begins)) {
        if (event->when.by) draw(*event->when.by);
        if (event->when.concerns_app() && !event->when.by)
            event->when.by = only_copy_in(references);
        if (event->before && event->before->by) draw(*event->before->by);
    }
}

std::vector<Target> draw_core(const Scenario& scenario, sim::Random& random) {
    std::vector<std::string> controllers = names_of_voters(scenario);
    std::vector<std::string> brokers = names_of_brokers(scenario);
    const std::size_t majority = controllers.size() / 2 + 1;
    const std::size_t needed = brokers_of_core(scenario);
    shuffle(brokers, random);
    shuffle(controllers, random);
    brokers.resize(std::min(brokers.size(), needed));
    // A chosen broker that is also a controller counts towards the majority of controllers.
    std::size_t chosen = 0;
    std::vector<Target> core = brokers;
    for (const std::string& each : controllers) {
        if (sim::contains(core, each)) ++chosen;
    }
    for (const std::string& each : controllers) {
        if (chosen >= majority) break;
        if (sim::contains(core, each)) continue;
        core.push_back(each);
        ++chosen;
    }
    std::ranges::sort(core);
    return core;
}

}  // namespace assize::scenarios::format
