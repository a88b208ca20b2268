#include "scenarios/run/experiments/changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "scenarios/plan/format/units.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

using checkers::Advice;

namespace {

bool has_bandwidth_of_cluster(const Advice& advice, const Scenario& scenario) {
    if (!advice.key.ends_with("bandwidth") ||
        !sim::contains(format::names_of_nodes(scenario), advice.where))
        return false;
    const ClusterScenario& cluster = scenario.cluster;
    const NodeScenario* own = sim::lookup(cluster.nodes, advice.where);
    return !own || (advice.key == "bandwidth" ? !own->bandwidth : own->disk == cluster.disk);
}

}  // namespace

std::vector<KeyChange> changes_in(const std::vector<Advice>& advice, const Scenario& scenario) {
    std::vector<KeyChange> changes;
    for (Advice each : advice) {
        if (has_bandwidth_of_cluster(each, scenario)) each.where = kEachNode;
        if (each.set.empty()) each.set = set_arguments_for(each, scenario);
        auto* same = sim::find_where(changes, [&](const KeyChange& change) {
            return change[0].key == each.key && change[0].set.empty() == each.set.empty() &&
                   is_raised(change[0]) == is_raised(each) &&
                   each.key != checkers::change::kRestart;
        });
        KeyChange& change = same ? *same : changes.emplace_back();
        if (sim::find_by(change, each.where, &Advice::where) &&
            each.key != checkers::change::kReplicas)
            continue;
        change.push_back(each);
        // The arguments also change the other clients of the same table, so name them too.
        const std::vector<std::string> clients = format::names_of_clients(scenario);
        const auto changes_table = [](const std::string& argument) {
            return !argument.starts_with("fault.") && !argument.starts_with("security.");
        };
        if (each.set.empty() || !changes_table(each.set[0]) || !sim::contains(clients, each.where))
            continue;
        for (const std::string& name : clients) {
            Advice other = each;
            other.where = name;
            if (each.proposed == each.where) other.proposed = name;
            if (name != each.where && set_arguments_for(other, scenario) == each.set)
                change.push_back(other);
        }
    }
    return changes;
}

Variation variation_of(const KeyChange& changes, const Plan& plan, const ChangeablePlan& source) {
    Variation made;
    SetArguments known;
    std::size_t faults = source.scenario.faults.size();
    for (const Advice& advice : changes) {
        for (const std::string& each : advice.set) {
            if (sim::contains(known, each)) continue;
            known.push_back(each);
            made.set.push_back(
                each.starts_with(kNewFault)
                    ? fmt::format("fault.{}={}", faults++, each.substr(kNewFault.size()))
                    : each);
        }
    }
    if (made.set.empty()) return made;
    // An application that commits in another way sends other requests, which a fault may not match.
    const auto is_call = [](const Advice& each) { return each.key.ends_with("()"); };
    for (std::size_t i = 0;
         i < source.scenario.faults.size() && std::ranges::any_of(changes, is_call); ++i) {
        const auto* message = std::get_if<fault::Message>(&plan.faults[i].action);
        if (message && message->api == "OffsetCommit" &&
            !sim::contains(made.set, fmt::format("fault.{}.optional=true", i)))
            made.set.push_back(fmt::format("fault.{}.optional=true", i));
    }
    made.plan = source.load(made.set);
    // The length of a scenario follows from its faults, unless it is given.
    if (made.plan && made.plan->phases.faults != plan.phases.faults) {
        made.set.push_back("phases.faults=" + format::to_text(plan.phases.faults));
        made.plan = source.load(made.set);
    }
    made.is_invalid = !made.plan;
    const auto drawn = [](const Plan& of, std::size_t own) {
        return std::span(of.faults).subspan(own);
    };
    if (made.plan &&
        !std::ranges::equal(drawn(*made.plan, faults), drawn(plan, source.scenario.faults.size())))
        made.plan.reset();
    // With more nodes, a random target can be another one.
    for (std::size_t i = 0; made.plan && i < source.scenario.faults.size(); ++i) {
        const auto changes_it = [&](const std::string& each) {
            return each.starts_with(fmt::format("fault.{}.", i));
        };
        if (made.plan->faults[i].action != plan.faults[i].action &&
            std::ranges::none_of(made.set, changes_it))
            made.plan.reset();
    }
    return made;
}

}  // namespace assize::scenarios
