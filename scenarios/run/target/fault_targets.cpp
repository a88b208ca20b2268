#include "scenarios/run/target/fault_targets.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "model/config/client_config.h"
#include "model/metadata/topic_name.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/target/external_clients.h"

namespace assize::scenarios {

namespace {

using NamesResult = sim::Result<Names, std::string>;

auto nobody(std::string why) {
    return sim::Failure(std::move(why));
}

Names names_of(const World& world, model::metadata::BrokerIds brokers) {
    std::ranges::sort(brokers);
    Names names;
    for (const model::BrokerId broker : brokers) names.push_back(world.name_of(broker));
    return names;
}

/// Returns the brokers that have a role in a partition, such as its leader.
/// Requires: `role` refers to a partition.
NamesResult holders_of(const World& world, const format::TargetText& role) {
    using enum format::TargetText::Kind;
    const std::string partition = to_string(*role.partition);
    const auto* state = world.registration(*role.partition);
    if (!world.cluster().image()) return nobody("there is no active controller");
    if (!state) return nobody(partition + " does not exist");
    if (role.kind == kIsr) return names_of(world, state->isr);
    if (!state->leader) return nobody(partition + " has no leader");
    if (role.kind == kLeader) return Names{world.name_of(*state->leader)};
    const Names followers =
        names_of(world, model::metadata::without(state->replicas, *state->leader));
    if (role.kind == kFollowers) return followers;
    if (role.nth >= std::ssize(followers)) {
        return nobody(fmt::format("{} has {} followers", partition, followers.size()));
    }
    return Names{followers[static_cast<std::size_t>(role.nth)]};
}

NamesResult nth_leader(const World& world, std::size_t nth) {
    const std::vector<model::TopicPartition> all = world.partitions();
    if (all.empty()) return nobody("there is no topic");
    return holders_of(
        world, {.kind = format::TargetText::Kind::kLeader, .partition = all[nth % all.size()]});
}

NamesResult unfinished_copies(const World& world) {
    Names copies = world.copies();
    std::erase_if(copies, [&](const std::string& each) { return world.has_finished(each); });
    if (copies.empty()) return nobody("the application has ended");
    return copies;
}

// --- Roles of consumer groups and transactions.

NamesResult coordinator_of(const World& world, std::string_view name) {
    const bool is_group = !names_of_members(world.plan(), name).empty();
    std::string_view topic =
        is_group ? model::metadata::kOffsetsTopic : model::metadata::kTransactionsTopic;
    if (world.external_clients() && !is_group) {
        topic = world.external_clients()->state_topic_of(name);
        if (topic.empty()) return nobody(fmt::format("no client has used '{}' yet", name));
    }
    const auto partition = world.partition_with_state(topic, name);
    if (!partition) return nobody(fmt::format("{} does not exist yet", topic));
    const auto* state = world.registration(*partition);
    if (!state || !state->leader) return nobody(to_string(*partition) + " has no leader");
    return Names{world.name_of(*state->leader)};
}

NamesResult member_of(const World& world, std::string_view group, std::size_t number) {
    const std::vector<std::string> members = names_of_members(world.plan(), group);
    if (!world.runs_own_clients() || (world.external_clients() && members.empty())) {
        if (world.plan().app) return unfinished_copies(world);
        return Names{std::string(kExternalClients)};
    }
    if (number >= members.size()) {
        return nobody(fmt::format("{} has {} members", group, members.size()));
    }
    const std::string& name = members[number];
    if (!world.is_client(name)) return nobody(fmt::format("{} has not joined {}", name, group));
    return Names{name};
}

/// Returns the simulated clients that have this client.id. If the run has real clients, the result
/// also names the real clients with this id, even if none has connected yet.
Names clients_with_id(const World& world, const std::string& id) {
    Names names;
    const auto add = [&](const std::string& name, const model::config::Settings& settings,
                         const std::string& usual) {
        const auto own = settings.find("client.id");
        const bool has_id = (own == settings.end() ? usual : own->second) == id;
        if (has_id && world.is_client(name) && !sim::contains(names, name)) names.push_back(name);
    };
    const std::string producer = model::config::ProducerConfig().client_id;
    const std::string consumer = model::config::ConsumerConfig().client_id;
    for (const ProducerPlan& each : world.plan().producers) add(each.name, each.config, producer);
    for (const ConsumerPlan& each : world.plan().consumers) add(each.name, each.config, consumer);
    for (const PipelinePlan& pipeline : world.plan().pipelines) {
        for (const WorkerPlan& each : workers_of(pipeline)) {
            add(each.name, each.producer, producer);
            add(each.name, each.consumer, consumer);
        }
    }
    if (world.external_clients()) names.push_back(fmt::format("client({})", id));
    return names;
}

NamesResult selected_by(const World& world, const format::TargetText& target, const Target& text) {
    using enum format::TargetText::Kind;
    switch (target.kind) {
        case kBrokers: return world.brokers();
        case kControllers: return world.controllers();
        case kZooKeepers: return world.zookeepers();
        case kNodes: return world.nodes();
        case kClients: return world.clients();
        case kRack: return world.in_rack(target.name);
        case kClientId: return clients_with_id(world, target.name);
        case kController: {
            const auto active = world.cluster().active_controller();
            if (!active) return nobody("there is no active controller");
            return Names{world.name_of(*active)};
        }
        case kZooKeeperLeader:
        case kZooKeeperFollowers: {
            const auto leader = world.cluster().zookeeper_leader();
            if (!leader) return nobody("ZooKeeper has no leader");
            if (target.kind == kZooKeeperLeader) return Names{*leader};
            return without(world.zookeepers(), {*leader});
        }
        case kLeader:
        case kFollowers:
        case kFollower:
        case kIsr: return holders_of(world, target);
        case kNthLeader: return nth_leader(world, static_cast<std::size_t>(target.nth));
        case kCoordinator: return coordinator_of(world, target.name);
        case kMember: return member_of(world, target.name, static_cast<std::size_t>(target.nth));
        default: break;
    }
    // If real clients replace the plan's clients, a target that names a client of the plan selects
    // the real clients instead.
    if (!world.runs_own_clients()) return world.clients();
    return nobody(fmt::format("there is no '{}'", text));
}

}  // namespace

NamesResult resolve(const World& world, const Target& target) {
    using enum format::TargetText::Kind;
    if (world.plan().app && target == kAppTarget) return unfinished_copies(world);
    if (const ServicePlan* service = find_service(world.plan().app, target);
        service && service->name == target)
        return resolve(world, service->process());
    if (world.has_finished(target)) return nobody(target + " has ended");
    if (world.is_node(target) || world.is_client(target)) return Names{target};
    if (const auto parts = parts_of(target); parts.size() > 1) return resolve_all(world, parts);
    const auto parsed = format::parse_target(target).value_or(format::TargetText{.kind = kName});
    auto names = selected_by(world, parsed, target);
    if (names && names->empty() && parsed.kind != kMember) {
        return nobody(fmt::format("no process matches '{}'", target));
    }
    return names;
}

NamesResult resolve_such(const World& world, const Target& target, std::string_view unfit,
                         const std::function<bool(const std::string&)>& fits) {
    const auto all = resolve(world, target);
    if (!all || all->empty()) return all;
    Names fitting;
    std::ranges::copy_if(*all, std::back_inserter(fitting), fits);
    if (fitting.empty()) return nobody(fmt::format("{} {}", all->front(), unfit));
    return fitting;
}

NamesResult resolve_brokers(const World& world, const Target& target) {
    return resolve_such(world, target, "is not a broker",
                        [&](const std::string& name) { return world.is_broker(name); });
}

NamesResult resolve_all(const World& world, const std::vector<Target>& targets) {
    Names all;
    for (const Target& target : targets) {
        const auto names = resolve(world, target);
        if (!names) return names;
        for (const std::string& name : *names) {
            if (!sim::contains(all, name)) all.push_back(name);
        }
    }
    return all;
}

sim::Result<model::TopicPartition, std::string> partition_named(const std::string& name) {
    const auto partition = format::parse_partition(name);
    if (!partition) return sim::Failure(fmt::format("'{}' is not a partition", name));
    return *partition;
}

Names without(Names names, const Names& others) {
    std::erase_if(names, [&](const std::string& name) { return sim::contains(others, name); });
    return names;
}

std::string in_braces(const Names& names) {
    return fmt::format("{{{}}}", fmt::join(names, " "));
}

std::string in_words(const Names& names) {
    return fmt::format("{}", fmt::join(names, " "));
}

}  // namespace assize::scenarios
