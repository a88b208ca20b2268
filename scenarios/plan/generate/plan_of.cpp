#include "scenarios/plan/generate/plan_of.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/plan/consumer_defaults.h"
#include "scenarios/plan/generate/draw.h"
#include "scenarios/plan/generate/random_faults.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/plan/topology.h"
#include "sim/random.h"

namespace assize::scenarios {

namespace {

using model::config::Scope;

model::config::Settings client_config(const Scenario& scenario, Scope scope,
                                      const model::config::Settings& own) {
    return format::with_defaults(scope, scenario.cluster.defaults, own);
}

std::optional<SendRule> rule_of_sends(const ProducerScenario& producer, const Scenario& scenario,
                                      std::uint64_t seed) {
    constexpr sim::Duration kLongestSession = sim::Duration::seconds(1'000 * 86'400);
    const PhaseScenario& phases = scenario.phases;
    // The application under test needs a finite input. If the scenario has an application, a
    // producer with a record limit therefore sends all of its records, even after the phases have
    // ended.
    const bool outlasts_phases = scenario.app ? producer.records.has_value()
                                              : scenario.real_clients == RealClientsRole::kBeside;
    if (!producer.sends.empty() || (!producer.rate && !producer.every)) return producer.rule;
    return SendRule{
        .topic = producer.topic,
        .partition = producer.partition,
        .rate = producer.rate,
        .every = producer.every,
        .from = producer.starts ? phases.warm_up + *producer.starts : sim::Duration::zero(),
        .until = outlasts_phases ? kLongestSession : phases.warm_up + phases.faults,
        .records = producer.records,
        .keys = producer.keys,
        .value_bytes = producer.value_bytes,
        .tombstones = producer.tombstones,
        .seed = seed};
}

std::vector<ProducerPlan> producers_of(const Scenario& scenario, std::uint64_t seed) {
    const std::vector<std::string> names = format::names_of_producers(scenario);
    std::vector<ProducerPlan> producers;
    for (const ProducerScenario& each : scenario.producers) {
        for (int i = 0; i < each.count; ++i) {
            const std::string& name = names[producers.size()];
            ProducerPlan producer{
                .name = name,
                .config = client_config(scenario, Scope::kProducer, each.config),
                .host = each.host,
                .starts = each.starts,
                .transactions = format::transactions_of(each, static_cast<std::size_t>(i)),
                .timestamps = each.timestamps,
                .sends = each.sends,
                .rule = rule_of_sends(each, scenario, seed),
                .resend = each.resend,
                .user = each.user};
            RecordTemplate content{each.key, each.value, each.headers, each.lines,
                                   each.binary_records};
            if (content != RecordTemplate{}) producer.content = std::move(content);
            producers.push_back(std::move(producer));
        }
    }
    // A SendRule that generates few records is normally expanded into a list of these records. If a
    // producer already has a SendRule, the scenario comes from a plan file. In that case expand
    // nothing, so that the plan is read back unchanged.
    const auto has_rule = [](const ProducerScenario& each) { return each.rule.has_value(); };
    if (std::ranges::none_of(scenario.producers, has_rule)) list_sends_if_few(producers);
    return producers;
}

/// Returns the group membership of the consumer with this index, counted from 0. Returns
/// std::nullopt if the consumers have no group.
std::optional<MembershipPlan> membership_of(const ConsumerScenario& consumers, std::size_t index) {
    if (!consumers.group) return std::nullopt;
    const MembershipPlan defaults;
    return MembershipPlan{
        .group = *consumers.group,
        .pattern = consumers.pattern,
        .commits = consumers.commits.value_or(defaults.commits),
        .commit_leader_epoch = consumers.commit_leader_epoch.value_or(defaults.commit_leader_epoch),
        .processing = consumers.processing.value_or(defaults.processing),
        .concurrent = consumers.concurrent.value_or(defaults.concurrent),
        .joins = time_of_client(consumers.joins, index),
        .leaves = time_of_client(consumers.leaves, index)};
}

/// Returns the Kafka settings of the consumer with this index. If the table defines several static
/// members, each member's number (counted from 1) is appended to its group.instance.id.
model::config::Settings own_config(const ConsumerScenario& consumers, std::size_t index) {
    model::config::Settings config = consumers.config;
    const auto instance = config.find("group.instance.id");
    if (consumers.count > 1 && instance != config.end()) {
        instance->second += fmt::format("-{}", index + 1);
    }
    return config;
}

std::vector<ConsumerPlan> consumers_of(const Scenario& scenario) {
    const std::vector<std::string> names = format::names_of_consumers(scenario);
    std::vector<ConsumerPlan> consumers;
    for (const ConsumerScenario& each : scenario.consumers) {
        for (int i = 0; i < each.count; ++i) {
            const auto index = static_cast<std::size_t>(i);
            ConsumerPlan consumer{
                .name = names[consumers.size()],
                .config = client_config(scenario, Scope::kConsumer, own_config(each, index)),
                .host = each.host,
                .topics = each.topics,
                .membership = membership_of(each, index),
                .user = each.user};
            for (const auto& own : format::kDefaultsOfConsumers) {
                consumer.config.emplace(own.key, own.in_file);
            }
            consumers.push_back(std::move(consumer));
        }
    }
    return consumers;
}

std::vector<PipelinePlan> pipelines_of(const Scenario& scenario) {
    std::vector<PipelinePlan> pipelines = scenario.pipelines;
    for (PipelinePlan& each : pipelines) {
        each.consumer_config = client_config(scenario, Scope::kConsumer, each.consumer_config);
        each.producer_config = client_config(scenario, Scope::kProducer, each.producer_config);
        for (const auto& own : format::kDefaultsOfPipelines) {
            each.consumer_config.emplace(own.key, own.in_file);
        }
    }
    return pipelines;
}

std::vector<FaultPlan> faults_of(const Scenario& scenario, const sim::Random& random) {
    std::vector<FaultPlan> faults = scenario.faults;
    for (std::size_t i = 0; i < scenario.random_faults.size(); ++i) {
        sim::Random own = random.split("random faults", i);
        std::ranges::move(format::draw_faults(scenario.random_faults[i], scenario, own),
                          std::back_inserter(faults));
    }
    for (std::size_t i = 0; i < faults.size(); ++i) {
        sim::Random own = random.split("targets", i);
        format::draw_targets(faults[i], scenario, own);
    }
    return faults;
}

HealingPlan healing_of(const Scenario& scenario, const sim::Random& random) {
    using What = HealingScenario::What;
    HealingPlan healing{.within = scenario.phases.within,
                        .heal_all_if_needed = scenario.phases.heal_all_if_needed.value_or(false)};
    if (scenario.phases.heal.what == What::kEverything) return healing;
    healing.what = HealingPlan::What::kCore;
    healing.core = scenario.phases.heal.core;
    if (scenario.phases.heal.what == What::kRandomCore) {
        sim::Random own = random.split("core");
        healing.core = format::draw_core(scenario, own);
    }
    return healing;
}

}  // namespace

Plan plan_of(const Scenario& scenario, std::uint64_t seed) {
    const sim::Random random = sim::Random(seed).split("plan");
    Plan plan{
        .scenario = scenario.name,
        .title = scenario.title,
        .on = scenario.on,
        .clients = scenario.clients,
        .seed = seed,
        .reseed = scenario.reseed,
        .cluster = format::cluster_of(scenario.cluster),
        .link = scenario.cluster.link,
        .rack_links = scenario.cluster.rack_links,
        .topics = scenario.topics,
        .producers = producers_of(scenario, seed),
        .consumers = consumers_of(scenario),
        .pipelines = pipelines_of(scenario),
        .faults = faults_of(scenario, random),
        .phases = {.warm_up = scenario.phases.warm_up,
                   .faults = scenario.phases.faults,
                   .healing = healing_of(scenario, random),
                   .after_recovery = scenario.phases.after_recovery,
                   .checks = scenario.phases.checks},
        .schedule = scenario.schedule.value_or(SchedulePlan{}),
        .expect = scenario.expect,
        .expected_caveats = scenario.expected_caveats,
        .policy = scenario.policy,
        .limits = scenario.limits,
        .security = scenario.security,
        .real_clients = scenario.real_clients,
        .app = scenario.app,
        .orchestrator = scenario.cluster.orchestrator,
        .dns_ttl = scenario.cluster.dns_ttl,
        .kafka = scenario.kafka,
        .share_consumers = scenario.share_consumers,
    };
    plan.cluster.bug = scenario.bug;
    return plan;
}

}  // namespace assize::scenarios
