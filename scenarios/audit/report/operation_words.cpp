// The sentences about the state of a cluster and about an operation.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <span>

#include "checkers/caveat_list.h"
#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/report/operation_report.h"
#include "scenarios/audit/search/impact_columns.h"

namespace assize::scenarios::audit::wording {

using reports::count_of;

namespace {

/// The predicate for one partition and for several, at present and in a step.
struct RiskPredicates {
    const char* one_now;
    const char* many_now;
    const char* one;
    const char* many;
};
/// The predicates are in the order of Risk::Kind.
constexpr std::array<RiskPredicates, Risk::kNames.size()> kRiskPredicates{{
    {"has no majority now", "", "loses its majority", ""},
    {"is offline now", "are offline now", "goes offline", "go offline"},
    {"is below its minimum ISR now", "are below their minimum ISR now",
     "falls below its minimum ISR", "fall below their minimum ISR"},
    {"has a move that cannot end", "have moves that cannot end", "never finishes its move",
     "never finish their moves"},
    {"", "", "stays on a removed broker", "stay on a removed broker"},
    {"", "", "ends with fewer replicas", "end with fewer replicas"},
    {"is in one rack", "are in one rack", "ends in one rack", "end in one rack"},
    {"", "", "can no longer spare a rack", "can no longer spare a rack"},
    {"rejects writes after one more fault", "reject writes after one more fault", "", ""},
}};

std::string nodes_text(const BrokerIds& ids, std::string_view noun) {
    return fmt::format("{}{} {}", noun, ids.size() == 1 ? "" : "s", fmt::join(ids, ","));
}

std::string missing_nodes_clause(const Risk& risk, std::string_view noun) {
    if (risk.nodes.empty()) return "";
    return fmt::format("; {} {} down or behind", nodes_text(risk.nodes, noun),
                       risk.nodes.size() == 1 ? "is" : "are");
}

std::string why_move_is_stuck(const Risk& risk) {
    if (risk.left == 0) return "its move cannot end, because it has no leader";
    if (risk.nodes.empty())
        return "its move cannot end, because it replaces a move that is running";
    return fmt::format("its move needs {}, which {} down or behind",
                       nodes_text(risk.nodes, "broker"), risk.nodes.size() == 1 ? "is" : "are");
}

}  // namespace

std::string step_name(const OperationStep& step) {
    constexpr const char* kNames[] = {"now", "reassign", "remove ", "restart "};
    return fmt::format("{}{}", kNames[static_cast<std::size_t>(step.kind)],
                       fmt::join(step.nodes, ","));
}

std::string risk_reason(const Risk& risk, const OperationStep& step, const ClusterState& state) {
    using enum Risk::Kind;
    const bool is_now = step.kind == OperationStep::Kind::kNow;
    const auto in_sync = [&](std::string_view noun) {
        const bool is_one = risk.left == 1;
        return fmt::format("{} {} in sync", count_of(risk.left, noun),
                           is_now ? (is_one ? "is" : "are") : (is_one ? "stays" : "stay"));
    };
    switch (risk.kind) {
        case kQuorum:
            return fmt::format("{}, and the majority is {}{}", in_sync("voter"), risk.needed,
                               missing_nodes_clause(risk, "voter"));
        case kOffline: {
            const bool is_unclean =
                state.topics[state.partitions[*risk.partition].topic].is_unclean;
            return (is_now ? "it has no leader" : "all its in-sync replicas stop") +
                   missing_nodes_clause(risk, "broker") +
                   (is_unclean && !risk.nodes.empty() ? ", and an unclean election loses records"
                                                      : "");
        }
        case kBelowMinIsr:
        case kOneMoreFault:
            return fmt::format("{}, and writes need {}{}{}", in_sync("replica"), risk.needed,
                               risk.ends_with_copy ? " as soon as the new replicas are added" : "",
                               missing_nodes_clause(risk, "broker"));
        case kStuck: return why_move_is_stuck(risk);
        case kLeftOnRemovedBroker:
            return "it still has a replica on " + nodes_text(risk.nodes, "broker");
        case kFewerReplicas:
            return fmt::format("it gets {} instead of {}", count_of(risk.left, "replica"),
                               risk.needed);
        case kFewerRacks:
            return fmt::format(
                "the loss of one rack would leave {} of its replicas {}, and writes need {}",
                risk.left, fmt::join(risk.nodes, ","), risk.needed);
        case kOneRack:
            return fmt::format("its replicas {} are all in rack {}", fmt::join(risk.nodes, ","),
                               *state.nodes.at(risk.nodes.front()).rack);
    }
    return "";
}

std::string exact_risks_sentence(const AuditResult& result) {
    if (!result.operation) return "";
    const std::vector<OperationStep>& steps = result.operation->answer.steps;
    std::vector<std::string> clauses;
    for (const auto some : {std::span(steps).subspan(1), std::span(steps).first(1)}) {
        std::array<std::vector<bool>, Risk::kNames.size()> is_hit;
        for (const OperationStep& step : some) {
            for (const Risk& risk : step.risks) {
                std::vector<bool>& own = is_hit[static_cast<std::size_t>(risk.kind)];
                own.resize(result.operation->before.partitions.size() + 1);
                own[risk.partition.value_or(0)] = true;
            }
        }
        for (std::size_t index = 0; index < is_hit.size(); ++index) {
            const auto kind = static_cast<Risk::Kind>(index);
            const std::int64_t count = std::ranges::count(is_hit[index], true);
            if (count == 0 || result.policy.allows(kind)) continue;
            const RiskPredicates& words = kRiskPredicates[index];
            const bool is_now = some.front().kind == OperationStep::Kind::kNow;
            clauses.push_back(fmt::format(
                "{} {}", kind == Risk::Kind::kQuorum ? "the quorum" : count_of(count, "partition"),
                count == 1 ? (is_now ? words.one_now : words.one)
                           : (is_now ? words.many_now : words.many)));
        }
    }
    std::string text = reports::listed(clauses);
    if (text.starts_with("the")) text[0] = 'T';
    return text;
}

std::string safe_operation_sentence(const AuditResult& result) {
    const AuditedOperation& operation = *result.operation;
    if (std::ranges::any_of(operation.answer.steps,
                            [](const OperationStep& each) { return !each.risks.empty(); }))
        return "The operation has no other risks than those that --allow accepts";
    const std::int64_t count = std::ssize(operation.before.partitions);
    return fmt::format("No step of the operation was found to put {} at risk",
                       count == 1 ? "the partition" : "one of the " + count_of(count, "partition"));
}

std::string state_text(const ClusterState& state) {
    std::int64_t brokers = 0, voters = 0, without_rack = 0;
    BrokerIds down;
    for (const auto& [id, node] : state.nodes) {
        brokers += node.is_broker;
        voters += node.vote != ClusterState::Node::Vote::kNone;
        without_rack += node.is_broker && !node.rack;
        if (!node.is_running) down.push_back(id);
    }
    std::string text = count_of(brokers, "broker");
    if (const auto racks = static_cast<std::int64_t>(state.count_racks()))
        text += " in " + count_of(racks, "rack");
    if (without_rack > 0) text += fmt::format(" ({} with an unknown rack)", without_rack);
    if (voters > 0) text += ", " + count_of(voters, "voter");
    if (!state.knows_voters) text += ", an unknown quorum";
    text += fmt::format(", {} of {}", count_of(std::ssize(state.partitions), "partition"),
                        count_of(std::ssize(state.topics), "topic"));
    if (!down.empty())
        text += fmt::format("; {} {} down", nodes_text(down, "broker"),
                            down.size() == 1 ? "is" : "are");
    return state.release ? fmt::format("Kafka {}, {}", state.release->text(), text) : text;
}

std::string group_text(const AuditedOperation& operation, const PlacementGroup& group) {
    using Replica = Placement::Replica;
    constexpr std::pair<const char*, const char*> kVerbs[] = {{"", ""},
                                                              {"restarts", "restart"},
                                                              {"stops", "stop"},
                                                              {"leaves", "leave"},
                                                              {"joins", "join"}};
    const std::vector<Replica>& replicas = group.placement.replicas;
    std::vector<std::string> changes;
    for (std::size_t role = 1; role < std::size(kVerbs); ++role) {
        const auto count =
            std::ranges::count(replicas, static_cast<Replica::Role>(role), &Replica::role);
        if (count > 0)
            changes.push_back(
                fmt::format("{} {}", count, count == 1 ? kVerbs[role].first : kVerbs[role].second));
    }
    std::vector<bool> is_member(operation.before.partitions.size());
    for (const PlacementGroup::Member& each : group.members) is_member[each.partition] = true;
    const std::int64_t others = std::ranges::count(is_member, true) - 1;
    const auto down = std::ranges::count(replicas, Replica::Sync::kDown, &Replica::sync);
    if (down > 0) changes.push_back(fmt::format("{} {} down", down, down == 1 ? "is" : "are"));
    const auto& min_isr = group.placement.min_isr;
    return fmt::format(
        "{}{}: {} of {} in sync, min.insync.replicas{}{}; {}",
        operation.before.name_of(group.members.front().partition),
        others > 0 ? " and " + reports::grouped(others) + " more" : "",
        std::ranges::count(replicas, Replica::Sync::kInSync, &Replica::sync),
        count_of(std::ssize(replicas) -
                     std::ranges::count(replicas, Replica::Role::kJoins, &Replica::role),
                 "replica"),
        min_isr ? fmt::format("={}", *min_isr) : " unknown",
        group.placement.is_unclean ? ", unclean elections" : "", reports::listed(changes));
}

std::vector<std::string> bug_warnings(const AuditedOperation& operation) {
    const auto& release = operation.before.release;
    std::vector<std::string> warnings;
    for (const auto& [id, partitions] : operation.answer.bugs) {
        const std::string names =
            operation.before.name_of(partitions.front()) +
            (partitions.size() > 1
                 ? " and " + reports::grouped(std::ssize(partitions) - 1) + " more"
                 : "");
        const checkers::CaveatInfo* bug = checkers::find_caveat(id);
        if (!bug) {
            warnings.push_back(
                fmt::format("{} ({}): In Kafka 3.8 to 4.2, a move does not end while a replica "
                            "that it keeps is "
                            "not in sync. Workaround: repair or replace that replica.",
                            id, names));
        } else if (const auto has_bug = release ? release_has_bug(*release, *bug) : std::nullopt;
                   has_bug != false) {
            warnings.push_back(fmt::format("{} ({}): {}. Affected releases: {}.{} Workaround: {}.",
                                           id, names, bug->summary, bug->versions,
                                           has_bug ? "" : " It is not known whether yours has it.",
                                           bug->workaround_in_words()));
        }
    }
    return warnings;
}

std::string size_text(std::int64_t bytes) {
    constexpr const char* kUnits[] = {"KB", "MB", "GB", "TB", "PB"};
    if (bytes < 1000) return fmt::format("{} B", bytes);
    std::size_t unit = 0;
    for (; bytes >= 999'950 && unit + 1 < std::size(kUnits); ++unit) bytes /= 1000;
    const std::int64_t tenths = (bytes + 50) / 100;
    return fmt::format("{}.{} {}", tenths / 10, tenths % 10, kUnits[unit]);
}

std::vector<std::vector<SimulatedRisk>> simulated_risks(const AuditResult& result) {
    const Steps& answer = result.operation->answer;
    std::vector<std::vector<SimulatedRisk>> risks(answer.steps.size());
    std::vector<bool> is_listed(answer.groups.size());
    for (const CellPosition place : affected_places(result)) {
        if (!place.row->step || place.cell().concern != Concern::kRisk) continue;
        const std::size_t group = place.row->step->group;
        if (is_listed[group]) continue;
        is_listed[group] = true;
        for (const PlacementGroup::Member& each : answer.groups[group].members)
            risks[each.step].push_back({each.partition, place});
    }
    return risks;
}

}  // namespace assize::scenarios::audit::wording
