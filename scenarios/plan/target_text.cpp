#include "scenarios/plan/target_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "model/metadata/topic_name.h"
#include "scenarios/plan/cluster_mode.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/plan/topology.h"
#include "sim/numbers.h"

namespace assize::scenarios::format {

namespace {

using Kind = TargetText::Kind;

constexpr std::pair<std::string_view, Kind> kWords[] = {
    {"brokers", Kind::kBrokers},
    {"controllers", Kind::kControllers},
    {"zookeepers", Kind::kZooKeepers},
    {"nodes", Kind::kNodes},
    {"clients", Kind::kClients},
    {"controller", Kind::kController},
    {"zookeeper leader", Kind::kZooKeeperLeader},
    {"zookeeper followers", Kind::kZooKeeperFollowers},
    {"random broker", Kind::kRandomBroker},
    {"random controller", Kind::kRandomController},
    {"random zookeeper", Kind::kRandomZooKeeper},
    {"random node", Kind::kRandomNode},
    {"random producer", Kind::kRandomProducer},
    {"random consumer", Kind::kRandomConsumer},
    {"random client", Kind::kRandomClient},
    {kRandomApp, Kind::kRandomApp},
    {"random rack", Kind::kRandomRack},
    {"random leader", Kind::kRandomLeader},
    {"random follower", Kind::kRandomFollower},
};

constexpr std::pair<std::string_view, Kind> kRoles[] = {
    {"leader", Kind::kLeader},
    {"nth leader", Kind::kNthLeader},
    {"followers", Kind::kFollowers},
    {"follower", Kind::kFollower},
    {"isr", Kind::kIsr},
    {"coordinator", Kind::kCoordinator},
    {"member", Kind::kMember},
    {"rack", Kind::kRack},
    {"client", Kind::kClientId},
};

std::string_view trimmed(std::string_view text) {
    while (text.starts_with(' ')) text.remove_prefix(1);
    while (text.ends_with(' ')) text.remove_suffix(1);
    return text;
}

bool is_in_a_group(Kind kind) {
    return kind == Kind::kCoordinator || kind == Kind::kMember || kind == Kind::kRandomMember;
}

// Parses a role such as "leader(orders-0)", "follower(orders-0, 1)" or "member(billing, 0)".
std::optional<TargetText> parse_role(std::string_view text) {
    const auto open = text.find('(');
    if (open == std::string_view::npos || !text.ends_with(')')) return std::nullopt;
    const auto role = std::ranges::find(kRoles, text.substr(0, open),
                                        [](const auto& each) { return each.first; });
    if (role == std::end(kRoles)) return std::nullopt;
    TargetText target{.kind = role->second};
    std::string_view inside = text.substr(open + 1, text.size() - open - 2);
    const bool has_name = target.kind != Kind::kNthLeader;
    if (!has_name || target.kind == Kind::kFollower || target.kind == Kind::kMember) {
        const auto comma = inside.rfind(',');
        if (has_name && comma == std::string_view::npos) return std::nullopt;
        const auto nth =
            sim::parse_number<std::int32_t>(has_name ? trimmed(inside.substr(comma + 1)) : inside);
        if (!nth || *nth < 0) return std::nullopt;
        target.nth = *nth;
        if (!has_name) return target;
        inside = inside.substr(0, comma);
    }
    if (is_in_a_group(target.kind) || target.kind == Kind::kRack ||
        target.kind == Kind::kClientId) {
        target.name = trimmed(inside);
        return target;
    }
    target.partition = parse_partition(trimmed(inside));
    if (!target.partition) return std::nullopt;
    return target;
}

std::optional<TargetText> parse_random_member(std::string_view text) {
    constexpr std::string_view kPrefix = "random member of ";
    if (!text.starts_with(kPrefix)) return std::nullopt;
    return TargetText{.kind = Kind::kRandomMember,
                      .name = std::string(trimmed(text.substr(kPrefix.size())))};
}

std::optional<TargetText> parse_random_follower(std::string_view text) {
    for (const std::string_view prefix : {"random follower of ", "a follower of "}) {
        if (!text.starts_with(prefix)) continue;
        auto partition = parse_partition(trimmed(text.substr(prefix.size())));
        if (!partition) return std::nullopt;
        return TargetText{.kind = Kind::kRandomFollower, .partition = std::move(partition)};
    }
    return std::nullopt;
}

std::vector<std::string> names_of_all(const Scenario& scenario) {
    std::vector<std::string> names = names_of_nodes(scenario);
    std::ranges::move(names_of_clients(scenario), std::back_inserter(names));
    std::ranges::move(names_of_copies(scenario.app), std::back_inserter(names));
    if (!scenario.app) return names;
    if (scenario.app->copies > 0) names.emplace_back(kAppTarget);
    for (const ServicePlan& each : scenario.app->services) names.push_back(each.name);
    return names;
}

// Returns the names that have the same prefix as `text`. For example, only brokers are suggested as
// corrections for "broker-4".
std::vector<std::string> names_of_the_same_kind(std::string_view text, const Scenario& scenario) {
    const auto dash = text.find('-');
    const bool numbered = dash != std::string_view::npos && dash + 1 < text.size() &&
                          text.find_first_not_of("0123456789", dash + 1) == std::string_view::npos;
    if (!numbered) return {};
    std::vector<std::string> names = names_of_all(scenario);
    std::erase_if(names, [&](const std::string& name) {
        return !name.starts_with(text.substr(0, dash + 1));
    });
    return names;
}

std::string no_such_target(std::string_view text, const Scenario& scenario) {
    std::vector<std::string> known = names_of_all(scenario);
    const bool names_app = text == kAppTarget || text == kRandomApp || text == name_of_copy(1);
    if (names_app && scenario.app && scenario.app->copies == 0)
        return fmt::format("the target '{}' needs -- COMMAND; or name a service", text);
    if (names_app && !scenario.app) {
        return "this session has no application as a target; only `assize serve --set app.copies=1 "
               "-- COMMAND` starts one";
    }
    for (const auto& [word, kind] : kWords) known.emplace_back(word);
    for (const TopicPlan& topic : scenario.topics) {
        for (const std::string_view role : {"leader", "followers", "isr"}) {
            for (int i = 0; i < std::min(topic.partitions, 100); ++i) {
                known.push_back(fmt::format("{}({}-{})", role, topic.name, i));
            }
        }
    }
    for (const std::string& group : names_of_groups(scenario)) {
        known.push_back(fmt::format("coordinator({})", group));
        known.push_back(fmt::format("member({}, 0)", group));
        known.push_back(fmt::format("random member of {}", group));
    }
    for (const std::string& id : names_of_transactional_ids(scenario)) {
        known.push_back(fmt::format("coordinator({})", id));
    }
    if (const auto alike = names_of_the_same_kind(text, scenario); !alike.empty()) {
        return fmt::format("there is no target '{}'; there are {}", text, fmt::join(alike, ", "));
    }
    const std::string meant = did_you_mean(text, known);
    if (!meant.empty()) return fmt::format("there is no target '{}'{}", text, meant);
    return fmt::format(
        "there is no target '{}'; targets are names ({}), brokers, controllers, nodes, clients, "
        "controller, zookeepers, zookeeper leader, leader(PARTITION), followers(PARTITION), "
        "follower(PARTITION, N), rack(NAME), client(CLIENT.ID), "
        "isr(PARTITION), coordinator(GROUP or TRANSACTIONAL-ID), member(GROUP, N), and in "
        "scenarios 'random broker' and the like",
        text, fmt::join(names_of_all(scenario), ", "));
}

ModeNeed need_of_target(const TargetText& target) {
    switch (target.kind) {
        case Kind::kControllers:
        case Kind::kRandomController: return ModeNeed::kKraft;
        case Kind::kZooKeepers:
        case Kind::kZooKeeperLeader:
        case Kind::kZooKeeperFollowers:
        case Kind::kRandomZooKeeper: return ModeNeed::kZooKeeper;
        case Kind::kName: return need_of_node(target.name);
        default: return ModeNeed::kNone;
    }
}

// Checks the name in "coordinator(name)". The name must be either a group or a transactional id. A
// name that is used for both is ambiguous.
std::string validate_coordinated(const std::string& name, const Scenario& scenario) {
    const auto is_in = [&](const std::vector<std::string>& names) {
        return sim::contains(names, name);
    };
    const std::vector<std::string> ids = names_of_transactional_ids(scenario);
    if (!is_in(ids)) {
        const std::string wrong = validate_group(name, scenario);
        if (wrong.empty() || ids.empty()) return wrong;
        return fmt::format("{}; the transactional ids are {}", wrong, fmt::join(ids, ", "));
    }
    if (!is_in(names_of_groups(scenario))) return "";
    return fmt::format("'{}' is a group and a transactional id: each has a coordinator", name);
}

std::string validate_membership(const TargetText& target, const Scenario& scenario) {
    if (target.kind == Kind::kCoordinator) return validate_coordinated(target.name, scenario);
    if (std::string wrong = validate_group(target.name, scenario); !wrong.empty()) return wrong;
    const std::size_t members = names_of_members(scenario, target.name).size();
    if (target.kind != Kind::kMember || static_cast<std::size_t>(target.nth) < members) return "";
    return fmt::format("there is no member {} of {}: it has {}, counted from 0", target.nth,
                       target.name, members);
}

bool is_known_only_in_a_session(const TargetText& target) {
    // The target "outside" means all real clients.
    if (target.kind == Kind::kName) return target.name == "outside";
    return target.partition || is_in_a_group(target.kind);
}

}  // namespace

std::optional<TargetText> parse_target(std::string_view text) {
    if (parts_of(Target(text)).size() > 1) return std::nullopt;
    for (const auto& [word, kind] : kWords) {
        if (word == text) return TargetText{.kind = kind};
    }
    if (auto role = parse_role(text)) return role;
    if (auto follower = parse_random_follower(text)) return follower;
    if (auto member = parse_random_member(text)) return member;
    if (text.empty() || text.find_first_of(" ()") != std::string_view::npos) return std::nullopt;
    return TargetText{.kind = Kind::kName, .name = std::string(text)};
}

std::string validate_target(std::string_view text, const Scenario& scenario) {
    const auto target = parse_target(text);
    if (!target) return no_such_target(text, scenario);
    const std::string what = fmt::format("the target '{}'", text);
    if (auto wrong = validate_mode(what, need_of_target(*target), scenario.cluster);
        !wrong.empty() && !(scenario.kafka.migration_controllers && target->kind == Kind::kName)) {
        if (!scenario.cluster.has_zookeeper()) return wrong;
        return wrong + "; 'controller' is the broker that was elected";
    }
    if (target->kind == Kind::kRandomApp)
        return scenario.app && scenario.app->copies > 0 ? "" : no_such_target(text, scenario);
    if (scenario.real_clients && target->kind == Kind::kRandomLeader) return "";
    if (scenario.real_clients && target->is_random()) {
        Scenario closed = scenario;
        closed.real_clients.reset();
        return validate_target(text, closed);
    }
    if (scenario.real_clients && is_known_only_in_a_session(*target)) return "";
    if (target->kind == Kind::kName) {
        const std::vector<std::string> names = names_of_all(scenario);
        const bool there =
            sim::contains(names, target->name) || find_service(scenario.app, target->name);
        return there ? "" : no_such_target(text, scenario);
    }
    if (target->kind == Kind::kRack) return validate_rack(target->name, scenario);
    if (target->kind == Kind::kRandomRack && names_of_racks(scenario).empty()) {
        return fmt::format("'{}' needs the key 'racks' of [cluster]", text);
    }
    if (is_in_a_group(target->kind)) return validate_membership(*target, scenario);
    if (target->partition) {
        std::string wrong = validate_partition(to_string(*target->partition), scenario);
        if (!wrong.empty()) return wrong;
        const std::int32_t followers =
            find_topic(scenario, target->partition->topic)->replication_factor - 1;
        if (target->kind == Kind::kFollower && target->nth >= followers) {
            return fmt::format("there is no follower {} of {}: it has {}, counted from 0",
                               target->nth, to_string(*target->partition), followers);
        }
    }
    const bool needs_topic =
        target->kind == Kind::kRandomLeader || target->kind == Kind::kRandomFollower;
    if (needs_topic && scenario.topics.empty()) {
        return fmt::format("'{}' needs a [[topic]]", text);
    }
    const bool needs_producer =
        target->kind == Kind::kRandomProducer || target->kind == Kind::kRandomClient;
    if (needs_producer && scenario.producers.empty()) {
        return fmt::format("'{}' needs a [[producer]]", text);
    }
    if (target->kind == Kind::kRandomConsumer && scenario.consumers.empty()) {
        return fmt::format("'{}' needs a [[consumer]]", text);
    }
    return "";
}

std::string validate_topic(std::string_view name, const Scenario& scenario) {
    if (scenario.real_clients && model::metadata::is_valid_topic_name(name)) return "";
    if (sim::find_by(scenario.topics, name, &TopicPlan::name)) return "";
    const std::vector<std::string> known = names_of_topics(scenario);
    if (sim::contains(known, name)) return "";
    const std::string meant = did_you_mean(name, known);
    if (!meant.empty()) return fmt::format("there is no topic '{}'{}", name, meant);
    return known.empty()
               ? fmt::format("there is no topic '{}'; a [[topic]] is missing", name)
               : fmt::format("there is no topic '{}'; there are {}", name, fmt::join(known, ", "));
}

std::string validate_listener(std::string_view name, const Scenario& scenario) {
    const model::ClusterConfig cluster = cluster_of(scenario.cluster);
    for (const model::NodeConfig& node : cluster.nodes) {
        const auto all = listeners_of(cluster, node);
        if (all.empty() || listener_named(all, name).advertised.name == name) continue;
        return fmt::format(
            "{0} has no listener '{1}'; define 'listeners' in [cluster.nodes.{0}.config]",
            node.name(), name);
    }
    return "";
}

std::string validate_broker(std::int32_t id, const Scenario& scenario) {
    const auto nodes = cluster_of(scenario.cluster).nodes;
    const bool there = std::ranges::any_of(nodes, [id](const model::NodeConfig& node) {
        return node.is_broker() && node.id.value() == id;
    });
    if (there) return "";
    return fmt::format("there is no broker {}; there are {}", id,
                       fmt::join(names_of_brokers(scenario), ", "));
}

std::string validate_rack(std::string_view name, const Scenario& scenario) {
    const std::vector<std::string> known = names_of_racks(scenario);
    if (sim::contains(known, name)) return "";
    if (known.empty()) return fmt::format("there is no rack '{}'; [cluster] has no 'racks'", name);
    return fmt::format("there is no rack '{}'; there are {}", name, fmt::join(known, ", "));
}

std::string validate_group(std::string_view name, const Scenario& scenario) {
    if (scenario.real_clients) return "";
    const std::vector<std::string> known = names_of_groups(scenario);
    if (sim::contains(known, name)) return "";
    if (known.empty()) {
        return fmt::format("there is no group '{}'; no [[consumer]] has the key 'group'", name);
    }
    const std::string meant = did_you_mean(name, known);
    if (!meant.empty()) return fmt::format("there is no group '{}'{}", name, meant);
    return fmt::format("there is no group '{}'; there are {}", name, fmt::join(known, ", "));
}

std::string validate_transactional_id(std::string_view id, const Scenario& scenario) {
    if (scenario.real_clients) return "";
    const std::vector<std::string> known = names_of_transactional_ids(scenario);
    if (sim::contains(known, id)) return "";
    if (known.empty()) {
        return fmt::format("there is no transactional id '{}'; no [[producer]] has one", id);
    }
    return fmt::format("there is no transactional id '{}'; there are {}", id,
                       fmt::join(known, ", "));
}

std::string validate_partition(std::string_view text, const Scenario& scenario) {
    const auto partition = parse_partition(text);
    if (!partition) {
        return fmt::format("expected a partition such as orders-0, found '{}'", text);
    }
    const auto topic = find_topic(scenario, partition->topic);
    if (!topic || scenario.real_clients) return validate_topic(partition->topic, scenario);
    const std::int32_t count = topic->partitions;
    if (partition->partition < count) return "";
    return fmt::format("there is no partition {}: {} has {}, counted from 0", text,
                       partition->topic, count);
}

}  // namespace assize::scenarios::format
