#include "scenarios/tools/run/summary.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/console/build_info.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/run/needed_faults.h"
#include "scenarios/tools/run/exit_status.h"

namespace assize::scenarios {

namespace {

std::string counted(std::ptrdiff_t count, std::string_view what) {
    return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

std::string cluster_words(const Plan& plan) {
    using model::config::ProcessRoles;
    const auto count = [&](ProcessRoles roles) {
        return std::ranges::count(plan.cluster.nodes, roles, &model::NodeConfig::roles);
    };
    std::vector<std::string> words;
    if (const auto both = count(ProcessRoles::kBrokerAndController); both > 0) {
        words.push_back(counted(both, "combined node"));
    }
    if (const auto brokers = count(ProcessRoles::kBroker); brokers > 0) {
        words.push_back(counted(brokers, "broker"));
    }
    if (const auto controllers = count(ProcessRoles::kController); controllers > 0) {
        words.push_back(counted(controllers, "controller"));
    }
    if (plan.cluster.zookeepers > 0) {
        words.push_back(counted(plan.cluster.zookeepers, "ZooKeeper server"));
    }
    const SecurityPlan security = completed(plan.security, plan.cluster);
    if (is_secure(security)) words.emplace_back(to_string(security.protocol));
    if (security.authorizer) words.emplace_back("ACLs");
    return fmt::format("{}", fmt::join(words, ", "));
}

std::string fault_words(const Plan& plan, const RunResult& result) {
    std::set<std::string_view> kinds(result.steered.begin(), result.steered.end());
    for (const FaultPlan& fault : plan.faults) kinds.insert(name_of(fault.action));
    return fmt::format("{}", fmt::join(kinds, ", "));
}

}  // namespace

reports::RunSummary summary_of(const Plan& plan, const std::string& path, const RunResult& result,
                               const std::string& reproduce) {
    // Faults without effect come first: the verdict is about a run without them.
    std::vector<std::string> notes = errors_in_words(path, result);
    std::ranges::copy(result.notes, std::back_inserter(notes));
    return {.scenario = plan.scenario,
            .path = path,
            .title = plan.title,
            .seed = plan.seed,
            .version = std::string(build_info().version),
            .git = std::string(build_info().git_revision),
            .cluster = cluster_words(plan),
            .faults = fault_words(plan, result),
            .bug = plan.cluster.bug ? std::string(to_string(*plan.cluster.bug)) : "",
            .stats = {.events = static_cast<std::int64_t>(result.stats.events),
                      .virtual_ns = result.stats.virtual_time.nanoseconds(),
                      .wall_ns = result.stats.wall_ns,
                      .records_acked = result.stats.records_acked,
                      .records_delivered = result.stats.records_delivered,
                      .faults = result.stats.faults,
                      .faults_idle = result.stats.faults_idle},
            .trace_hash = result.trace_hash,
            .notes = std::move(notes),
            .reproduce = reproduce,
            .stopped_early = result.stopped_early,
            .verdict = result.verdict,
            .completed = !result.stopped_early,
            .exit_code = static_cast<int>(exit_code_of(result))};
}

void find_needed_faults(const Plan& plan, reports::RunSummary& summary) {
    const bool has_effect = reports::has_effect(reports::headline_of(summary.verdict));
    if (!has_effect || summary.stopped_early || summary.stats.faults == 0) return;
    const InterruptGuard guard;
    summary.needed_faults =
        faults_needed_for(plan, summary.verdict, summary.stats.events, kEventsOfReruns,
                          {.reproduce = summary.reproduce,
                           .interrupted = InterruptGuard::is_interrupt_requested,
                           .sees_nodes = summary.verdict.not_checked.empty()});
}

}  // namespace assize::scenarios
