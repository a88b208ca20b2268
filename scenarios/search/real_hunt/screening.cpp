#include "scenarios/search/real_hunt/screening.h"

#include <algorithm>
#include <map>

#include "checkers/core/property_table.h"
#include "model/metadata/features.h"
#include "scenarios/kafka/rejections.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/plan/kafka_release.h"
#include "sim/numbers.h"

namespace assize::scenarios {
namespace {

/// The smallest values that the swarm's settings may have on real nodes.
constexpr std::pair<const char*, std::int64_t> kMinOnRealNodes[] = {
    // Kafka's first batch of metadata is larger than the model's, and must fit into one segment.
    {"internal.metadata.log.segment.bytes", 4096},
    // A known defect would hide other failures (docs/findings/follower-overflows-index.md).
    {"log.index.size.max.bytes", 1 << 20},
};

/// Estimates the CPU time of a run on warm JVMs in milliseconds, from the simulated run of its
/// plan.
std::int64_t cost_of_real_run(const Plan& plan, const Outcome& outcome) {
    std::int64_t jvms = plan.on ? std::ssize(plan.cluster.nodes) + plan.cluster.zookeepers : 0;
    if (plan.clients) {
        jvms += std::ssize(plan.producers) + std::ssize(plan.consumers);
        for (const PipelinePlan& each : plan.pipelines) jvms += each.workers;
    }
    const auto restarts = std::ranges::count_if(plan.faults, [](const FaultPlan& fault) {
        const std::string_view kind = name_of(fault.action);
        return kind == "crash" || kind == "power_loss" || kind == "shut_down" || kind == "wipe";
    });
    const std::int64_t seconds = outcome.stats.virtual_time / sim::Duration::seconds(1);
    return 500 * (jvms + restarts) + 6 * outcome.stats.records_acked + 30 * jvms * seconds + 1;
}

}  // namespace

std::string fit_to(const RealParts& parts, Plan& plan) {
    plan.on = parts.on;
    plan.clients = parts.clients;
    if (!plan.kafka.jvms) plan.kafka.jvms = parts.jvms;
    if (parts.jars) plan.kafka.jars = parts.jars;
    pin_jars(plan);
    if (plan.on) {
        if (parts.bug) plan.cluster.bug.reset();
        std::erase_if(plan.faults, [&](const FaultPlan& fault) {
            if (!fault.drawn || needs_kafka(fault)) return false;
            Plan alone;
            alone.on = plan.on;
            alone.faults = {fault};
            return !real::lasting_rejections(alone, "", supervisor::Clock::kVirtual).empty();
        });
    }
    for (const auto& [key, least] : kMinOnRealNodes) {
        const auto found = plan.cluster.settings.find(key);
        if (plan.on && plan.scenario == kSwarmPath && found != plan.cluster.settings.end() &&
            sim::parse_number<std::int64_t>(found->second) < least)
            found->second = std::to_string(least);
    }
    if (plan.on && !is_release_at_least(parts.nodes_version, 4, 1)) {
        for (TopicPlan* topic : topics_of(plan)) {
            if (topic->config.erase("internal.segment.bytes") > 0)
                topic->config.emplace("segment.ms", "500");
        }
    }
    // These levels are the only ones that the release has. Without them, a kept plan shows whether
    // the features of a newer release prevent its failure.
    if (plan.on && !is_release_at_least(parts.nodes_version, 4, 0)) {
        std::erase_if(plan.cluster.features, [](const auto& each) {
            return each.second <= (each.first == model::metadata::kTransactionVersion ? 1 : 0);
        });
    }
    if (real::needs_old_transactions(
            plan, sim::value_or(plan.kafka.releases, "nodes", parts.nodes_version)))
        plan.cluster.features.emplace(model::metadata::kTransactionVersion, std::int16_t{1});
    if (const auto rejections = real::lasting_rejections(plan, "", supervisor::Clock::kVirtual);
        !rejections.empty())
        return rejections.front().message;
    return real::rejection_of_releases(plan, parts.nodes_version, parts.clients_version);
}

std::size_t most_promising(const std::vector<Plan>& plans, const std::vector<Outcome>& outcomes) {
    constexpr std::int64_t kWorthOfState = 1'000'000;
    std::map<std::string, std::int64_t> reached_by;
    for (const Outcome& outcome : outcomes) {
        for (const std::string& probe : outcome.probes) ++reached_by[probe];
    }
    std::vector<std::pair<bool, std::int64_t>> scores;
    for (std::size_t i = 0; i < plans.size(); ++i) {
        const Outcome& outcome = outcomes[i];
        std::int64_t worth = outcome.has_verdict() ? kWorthOfState : 0;
        for (const std::string& probe : outcome.probes) worth += kWorthOfState / reached_by[probe];
        // Such a run proves less, because its checks are incomplete or a known cause hides others.
        if (outcome.has_unscoped_caveat || outcome.ending == Outcome::Ending::kUndecided)
            worth /= 4;
        // A plan that already fails on the model comes first, if a real run could show that.
        const auto is_visible = [&](const Failure& failure) {
            const checkers::PropertyRow* row = checkers::find_property(failure.property);
            return !plans[i].on || !row || !checkers::needs_nodes(row->property);
        };
        scores.emplace_back(
            outcome.has_verdict() && std::ranges::any_of(outcome.failures, is_visible),
            worth * 1000 / cost_of_real_run(plans[i], outcome));
    }
    return static_cast<std::size_t>(std::ranges::max_element(scores) - scores.begin());
}

}  // namespace assize::scenarios
