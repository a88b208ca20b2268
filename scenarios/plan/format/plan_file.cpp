#include "scenarios/plan/format/plan_file.h"

#include <utility>

#include "scenarios/plan/consumer_defaults.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/format/toml_text.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/hidden_text.h"

namespace assize::scenarios {

namespace {

// Moves the settings of ZooKeeper servers from `cluster.ensemble` to `cluster.nodes`. Servers that
// have the cluster-wide settings get no entry.
void add_zookeepers(ClusterScenario& cluster) {
    auto servers = std::exchange(cluster.ensemble.nodes, {});
    servers.resize(static_cast<std::size_t>(cluster.zookeepers));
    const model::ZooKeeperNodeConfig usual{.disk = cluster.disk, .start_up = cluster.start_up};
    std::int32_t id = 0;
    for (const model::ZooKeeperNodeConfig& server : servers) {
        id += 1;
        if (server == usual) continue;
        cluster.nodes.emplace(model::zookeeper_name(id), NodeScenario{.rack = server.rack,
                                                                      .clock = server.clock,
                                                                      .disk = server.disk,
                                                                      .cpu = cluster.cpu,
                                                                      .bandwidth = server.bandwidth,
                                                                      .start_up = server.start_up});
    }
}

ClusterScenario cluster_of(const Plan& plan) {
    ClusterScenario cluster{.cluster_id = plan.cluster.cluster_id,
                            .zookeepers = plan.cluster.zookeepers,
                            .ensemble = plan.cluster.ensemble,
                            .config = plan.cluster.settings,
                            .features = plan.cluster.features,
                            .link = plan.link,
                            .rack_links = plan.rack_links,
                            .first_producer_epoch = plan.cluster.first_producer_epoch,
                            .refuses_early_fetches = plan.cluster.refuses_early_fetches,
                            .places_in_order = plan.cluster.places_in_order,
                            .logs = plan.cluster.logs,
                            .orchestrator = plan.orchestrator,
                            .dns_ttl = plan.dns_ttl};
    // Use the disk, CPU and start-up values of the first node as the cluster-wide values. The file
    // then lists only the values in which the other nodes differ.
    if (!plan.cluster.nodes.empty()) {
        cluster.disk = plan.cluster.nodes.front().disk;
        cluster.cpu = plan.cluster.nodes.front().cpu;
        cluster.start_up = plan.cluster.nodes.front().start_up;
    }
    for (const model::NodeConfig& node : plan.cluster.nodes) {
        cluster.nodes.emplace(node.name(), NodeScenario{.roles = node.roles,
                                                        .rack = node.rack,
                                                        .config = node.settings,
                                                        .clock = node.clock,
                                                        .disk = node.disk,
                                                        .cpu = node.cpu,
                                                        .bandwidth = node.bandwidth,
                                                        .start_up = node.start_up});
    }
    add_zookeepers(cluster);
    return cluster;
}

ProducerScenario producer_table(const ProducerPlan& producer) {
    ProducerScenario scenario{.name = producer.name,
                              .config = producer.config,
                              .host = producer.host,
                              .starts = producer.starts,
                              .timestamps = producer.timestamps,
                              .sends = producer.sends,
                              .rule = producer.rule,
                              .resend = producer.resend,
                              .user = producer.user};
    if (producer.content) {
        scenario.key = producer.content->key;
        scenario.value = producer.content->value;
        scenario.headers = producer.content->headers;
        scenario.lines = producer.content->lines;
        scenario.binary_records = producer.content->binary_records;
    }
    if (!producer.transactions) return scenario;
    scenario.transactional_id = producer.transactions->transactional_id;
    scenario.records_per_transaction = producer.transactions->records;
    scenario.abort_ratio = producer.transactions->abort_ratio;
    if (producer.transactions->flush_before_abort) scenario.flush_before_abort = true;
    if (producer.transactions->restart_when_fenced) scenario.restart_when_fenced = true;
    return scenario;
}

ConsumerScenario consumer_table(const ConsumerPlan& consumer) {
    ConsumerScenario scenario{.name = consumer.name,
                              .topics = consumer.topics,
                              .config = consumer.config,
                              .host = consumer.host,
                              .user = consumer.user};
    if (!consumer.membership) return scenario;
    const MembershipPlan& membership = *consumer.membership;
    scenario.group = membership.group;
    scenario.pattern = membership.pattern;
    scenario.commits = membership.commits;
    scenario.commit_leader_epoch = membership.commit_leader_epoch;
    scenario.processing = membership.processing;
    scenario.concurrent = membership.concurrent;
    if (membership.joins) scenario.joins = {*membership.joins};
    if (membership.leaves) scenario.leaves = {*membership.leaves};
    return scenario;
}

// Removes each entry of `table` that has the same value in `defaults`.
void omit_defaults(format::Table& table, const format::Table& defaults) {
    std::erase_if(table.entries, [&](const format::Entry& entry) {
        const format::Entry* same = defaults.find(entry.key);
        return same && format::write_line(entry) == format::write_line(*same);
    });
}

// Removes the values that equal those in `base` from a table, or from each table of an array.
template <class S>
void omit_defaults_of(format::Table& scenario, std::string_view key, const S& base = S{}) {
    format::Entry* entry = scenario.find(key);
    if (!entry) return;
    const format::Table defaults = format::write_fields(base);
    if (format::Table* table = entry->value.table()) return omit_defaults(*table, defaults);
    for (format::Value& each : std::get<format::Array>(entry->value.is)) {
        omit_defaults(*each.table(), defaults);
    }
}

format::Table without_defaults(const Scenario& scenario) {
    const Scenario defaults;
    format::Table table = format::write_fields(scenario, &defaults);
    omit_defaults_of<PhaseScenario>(table, "phases");
    omit_defaults_of<TopicPlan>(table, "topic");
    omit_defaults_of<ProducerScenario>(table, "producer");
    // ConsumerScenario leaves the keys of a group member unset. MembershipPlan has their defaults.
    const ConsumerPlan member{.name = "", .topics = {}, .membership = MembershipPlan{.group = ""}};
    omit_defaults_of(table, "consumer", consumer_table(member));
    omit_defaults_of<PipelinePlan>(table, "pipeline");
    return table;
}

void hide_in_commands(std::string_view key, format::Value& value) {
    if (format::Table* table = value.table()) {
        for (format::Entry& each : table->entries) {
            hide_in_commands(each.key, each.value);
            if (key != "config" || !each.value.text()) continue;
            const std::string setting = each.key + "=" + *each.value.text();
            if (without_secrets(setting, TextKind::kMessage) != setting)
                each.value.is = std::string("***");
        }
    } else if (auto* array = std::get_if<format::Array>(&value.is)) {
        for (format::Value& each : *array) hide_in_commands(key, each);
    } else if (value.text() &&
               (key == "command" || key == "setup" || key == "load" || key == "check")) {
        value.is = without_secrets(*value.text(), TextKind::kShell);
    }
}

}  // namespace

Scenario as_scenario(const Plan& plan) {
    const bool all = plan.phases.healing.what == HealingPlan::What::kEverything;
    Scenario scenario{
        .name = plan.scenario,
        .title = plan.title,
        .on = plan.on,
        .clients = plan.clients,
        .seed = plan.seed,
        .reseed = plan.reseed,
        .bug = plan.cluster.bug,
        .cluster = cluster_of(plan),
        .topics = plan.topics,
        .pipelines = plan.pipelines,
        .phases = {.warm_up = plan.phases.warm_up,
                   .faults = plan.phases.faults,
                   .heal = {.what = all ? HealingScenario::What::kEverything
                                        : HealingScenario::What::kCore,
                            .core = plan.phases.healing.core},
                   .within = plan.phases.healing.within,
                   .heal_all_if_needed =
                       plan.phases.healing.heal_all_if_needed ? std::optional(true) : std::nullopt,
                   .after_recovery = plan.phases.after_recovery,
                   .checks = plan.phases.checks},
        .faults = plan.faults,
        .expect = plan.expect,
        .expected_caveats = plan.expected_caveats,
        .policy = plan.policy,
        .limits = plan.limits,
        .security = plan.security,
        .real_clients = plan.real_clients,
        .app = plan.app,
        .kafka = plan.kafka,
        .share_consumers = plan.share_consumers,
    };
    if (plan.schedule != SchedulePlan{}) scenario.schedule = plan.schedule;
    for (const ProducerPlan& each : plan.producers)
        scenario.producers.push_back(producer_table(each));
    for (const ConsumerPlan& consumer : plan.consumers) {
        ConsumerScenario& each = scenario.consumers.emplace_back(consumer_table(consumer));
        for (const auto& own : format::kDefaultsOfConsumers) {
            each.config.emplace(own.key, own.in_kafka);
        }
    }
    for (PipelinePlan& each : scenario.pipelines) {
        for (const auto& own : format::kDefaultsOfPipelines) {
            each.consumer_config.emplace(own.key, own.in_kafka);
        }
    }
    return scenario;
}

std::string to_toml(const Plan& plan, Defaults defaults) {
    const Scenario scenario = as_scenario(plan);
    return format::write_toml(defaults == Defaults::kOmitted ? without_defaults(scenario)
                                                             : format::write_fields(scenario));
}

std::string plan_without_secrets(const std::string& text) {
    auto table = format::read_toml(text, "");
    format::Entry* app = table ? table->find("app") : nullptr;
    if (!app) return table ? without_secrets(text, TextKind::kSetting) : "";
    hide_in_commands(app->key, app->value);
    return without_secrets(format::write_toml(*table), TextKind::kSetting);
}

std::string action_line(const FaultPlan& fault) {
    const format::Value table = format::FaultCodec::write(fault);
    return format::write_line(*table.table()->find(name_of(fault.action)));
}

std::vector<std::string> fault_lines_of(const Plan& plan) {
    std::vector<std::string> lines;
    for (FaultPlan fault : plan.faults) {
        fault.drawn = fault.optional = fault.saved = false;
        const format::Value table = format::FaultCodec::write(fault);
        std::string& line = lines.emplace_back();
        for (const format::Entry& entry : table.table()->entries) {
            line += (line.empty() ? "" : ", ") + format::write_line(entry);
        }
    }
    return lines;
}

bool is_plan(std::string_view text) {
    const auto table = format::read_toml(text, "");
    return table && table->find("plan");
}

sim::Result<Plan, std::vector<FileError>> read_plan(std::string_view text, std::string_view path,
                                                    std::span<const std::string> settings,
                                                    const BrokerFile& broker_file,
                                                    Secrets* secrets) {
    auto scenario =
        TRY(format::read_file(format::Language::kPlan, text, path, settings, broker_file, secrets));
    return plan_of(scenario, scenario.seed);
}

}  // namespace assize::scenarios
