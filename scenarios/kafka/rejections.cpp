#include "scenarios/kafka/rejections.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <type_traits>
#include <variant>

#include "model/events.h"
#include "model/metadata/features.h"
#include "model/planted_bug_list.h"
#include "reports/words/quoting.h"
#include "scenarios/kafka/nodes/settings.h"
#include "scenarios/kafka/proxy/proxy.h"
#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/plan/real_node_events.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/plan/target_text.h"
#include "scenarios/plan/topology.h"
#include "scenarios/plan/withheld_keys.h"
#include "scenarios/run/config_notes.h"
#include "sim/events.h"
#include "sim/legend.h"
#include "sim/native/os/subprocess.h"
#include "sim/network/events.h"

namespace assize::scenarios::real {

namespace {

using namespace fault::on_kafka;

/// Returns the reason why real nodes do not support the action, or an empty string if they do.
std::string_view rejection_of_action(FaultAction action) {
    if (const auto* message = std::get_if<fault::Message>(&action)) {
        if (message->is_in_broker()) return "an invented answer would not be Kafka's";
        if (message->api.starts_with(fault::kZabApi))
            return "the proxy does not read the messages between ZooKeeper's servers";
    }
    if (const auto* altered = std::get_if<fault::AlterBrokers>(&action)) {
        for (const auto& [key, value] : altered->config) {
            if (is_withheld_from_nodes(key))
                return "it sets a listener, a file, a class or a login";
        }
    }
    if (const auto* disk = std::get_if<fault::Disk>(&action)) {
        if (std::holds_alternative<sim::disk_fault::RotsBit>(disk->fault.effect) ||
            std::holds_alternative<sim::disk_fault::Misdirects>(disk->fault.effect))
            return kNoCorruption;
    }
    const auto* roll = std::get_if<fault::RollingRestart>(&action);
    if (roll && roll->new_addresses) return kNoNames;
    const FaultKind& kind = kind_of(action);
    // The clients keep their simulated hosts, whose power and clocks can fail in real time too.
    const bool suits_clients =
        kind.on_kafka == kOnlyInVirtualTime && kind.area != model::FaultArea::kDisk;
    const auto of_clients = [](const Target* target) { return selects_only_clients(*target); };
    if (suits_clients && std::ranges::all_of(references_of(action).all_targets(), of_clients))
        return {};
    return kind.on_kafka;
}

std::string_view missing_for(const FaultAction& action, const Plan& plan) {
    if (std::holds_alternative<fault::ChangeQuorum>(action) && !plan.kafka.voters)
        return "it needs a dynamic quorum; set 'voters' in [kafka]";
    if (std::holds_alternative<fault::RemoteStore>(action) && plan.kafka.tiered_storage != true)
        return "it needs tiered_storage = true in [kafka]";
    if (std::holds_alternative<fault::SetFeature>(action) && plan.cluster.zookeepers > 0 &&
        !plan.kafka.migration_controllers)
        return "it needs KRaft";
    if (std::holds_alternative<fault::Migrate>(action) && !plan.kafka.migration_controllers)
        return "it needs 'migration_controllers' in [kafka]";
    const auto has_two_directories = [&](const model::NodeConfig& node) {
        const auto config = model::config_of(plan.cluster, node);
        return !config || config->log_dirs.size() > 1;
    };
    if (std::holds_alternative<fault::MoveLog>(action) &&
        std::ranges::none_of(plan.cluster.nodes, has_two_directories))
        return "it needs a broker with several log.dirs";
    return {};
}

std::string_view missing_for_stall(const FaultAction& action, const Plan& plan) {
    const auto* stall = std::get_if<fault::StallThread>(&action);
    if (stall && plan.kafka.jars == Jars::kOriginal)
        return "stall_thread needs rewritten jars, but kafka.jars is \"original\"";
    if (stall && !plan.on && stall->target == fault::StallThread().target)
        return "the nodes are simulated, so stall_thread needs a target such as \"clients\"";
    return {};
}

/// Returns true if the predicate `property` holds for any Kafka node or ZooKeeper server.
bool any_node_has(const Plan& plan, auto property) {
    return std::ranges::any_of(plan.cluster.nodes, property) ||
           (plan.cluster.zookeepers > 0 &&
            std::ranges::any_of(plan.cluster.ensemble.nodes, property));
}

struct SettingRow {
    bool is_set;
    std::string_view name;
    std::string_view reason = {};
};

bool chooses_listener(const Plan& plan) {
    return std::ranges::any_of(hosts_of_clients(plan),
                               [](const auto& each) { return each.second.listener.has_value(); });
}

std::vector<SettingRow> impossible_settings(const Plan& plan) {
    const SecurityPlan security = completed(plan.security, plan.cluster);
    const auto own_clock = [](const auto& node) { return node.clock != sim::ClockOptions{}; };
    const auto own_capacity = [](const auto& node) {
        return node.disk.capacity_bytes != sim::DiskProfile{}.capacity_bytes;
    };
    // The model accepts a small buffer, so that a short run can fill it.
    const auto small_buffer = [&](const model::NodeConfig& node) {
        const auto config = model::config_of(plan.cluster, node);
        return config && config->log_cleaner_dedupe_buffer_size <=
                             std::int64_t{config->log_cleaner_threads} << 20U;
    };
    return {
        {plan.cluster.bug.has_value(), "a planted bug (variant)", "only the model has these"},
        {is_secure(security), "TLS or SASL", kNoLogins},
        {security.authorizer, "an authorizer", kNoLogins},
        {plan.cluster.first_producer_epoch != 0, "cluster.first_producer_epoch",
         "a new cluster begins with the epoch 0"},
        {any_node_has(plan, own_clock), "the clock of a node", kOnlyInVirtualTime},
        {any_node_has(plan, own_capacity), "the capacity of a disk", kOnlyInVirtualTime},
        {std::ranges::any_of(plan.cluster.nodes, small_buffer),
         "this log.cleaner.dedupe.buffer.size",
         "Kafka starts only with more than 1 MiB for each cleaner thread"},
        {plan.cluster.logs.has_value(), "[cluster.logs]",
         "a real broker recovers only the data that it has"},
        {chooses_listener(plan), "host.listener", "each real broker has one listener"},
        {plan.app.has_value(), "[app]", "only the clients of the plan can drive it"},
    };
}

std::vector<SettingRow> impossible_for_java(const Plan& plan, supervisor::Clock clock) {
    using enum model::PlantedBug;
    constexpr model::PlantedBug kBugsOfClients[] = {
        kFetchUnstableOffsets,     kOwnedPartitionsWithoutGeneration,
        kNoCommitBeforeRevocation, kAutoCommitAhead,
        kEpochOfDeletedTopic,      kEpochBumpAfterAppend,
        kFailedSendIgnored};
    const auto needs_names = [](const FaultPlan& each) {
        return rejection_of_action(each.action) == kNoNames;
    };
    const auto lists_brokers = [](const auto& each) { return !each.second.bootstrap.empty(); };
    const auto uses_zookeeper = [](const ConsumerPlan& each) {
        return std::ranges::count(each.config, model::config::Settings::value_type(
                                                   "offsets.storage", "zookeeper")) > 0;
    };
    return {
        {clock == supervisor::Clock::kReal, "real time", "they run only in virtual time"},
        {std::ranges::count(kBugsOfClients, plan.cluster.bug) > 0, "a planted bug of a client",
         "only the model has these"},
        {is_secure(completed(plan.security, plan.cluster)), "TLS or SASL",
         "they have no certificates and passwords"},
        {std::ranges::any_of(plan.consumers, uses_zookeeper), "offsets.storage=zookeeper",
         "Kafka 2.0 removed that consumer"},
        {std::ranges::any_of(hosts_of_clients(plan), lists_brokers), "host.bootstrap",
         "they start with all brokers"},
        {chooses_listener(plan), "host.listener", "they reach only the default listener"},
        {std::ranges::any_of(plan.faults, needs_names), "dns, reschedule or new_addresses",
         kNoNames},
        {plan.app.has_value(), "[app]", "the application brings its own clients"},
    };
}

template <class... Tuples>
bool is_event_in(std::string_view event) {
    const auto has_it = [event](const std::vector<sim::LegendEntry>& kinds) {
        return std::ranges::count(kinds, event, &sim::LegendEntry::name) > 0;
    };
    return (has_it(sim::legend_of(std::type_identity<Tuples>())) || ...);
}

}  // namespace

std::vector<FileError> rejections_of(const Plan& plan, std::string_view path,
                                     supervisor::Clock clock) {
    std::vector<FileError> rejections;
    const auto reject = [&](int line, std::string_view name, std::string_view reason) {
        if (reason == kOnlyInVirtualTime && clock == supervisor::Clock::kVirtual) return;
        rejections.push_back({std::string(path), line, line > 0 ? 1 : 0,
                              fmt::format("{} cannot be given to a real Kafka: {}", name, reason)});
    };
    for (const SettingRow& row : impossible_settings(plan)) {
        if (row.is_set) reject(0, row.name, row.reason);
    }
    if (const std::string part = part_that_needs_kafka(plan);
        !part.empty() && clock == supervisor::Clock::kReal)
        reject(0, part, "it needs virtual time");
    for (const std::string& why : rejected_settings(plan.cluster)) reject(0, "a setting", why);
    for (std::size_t i = 0; i < plan.faults.size(); ++i) {
        const FaultPlan& fault = plan.faults[i];
        const std::string name = fmt::format("fault {} ({})", i + 1, name_of(fault.action));
        if (const std::string_view why = rejection_of_action(fault.action); !why.empty())
            reject(fault.line, name, why);
        if (const std::string_view why = missing_for(fault.action, plan); !why.empty())
            reject(fault.line, name, why);
        const auto* trigger = std::get_if<AtEvent>(&fault.begins);
        if (!trigger) continue;
        for (const auto& pattern : {std::optional(trigger->when), trigger->before}) {
            if (!pattern || is_visible(*pattern)) continue;
            reject(fault.line, "the trigger of " + name,
                   fmt::format("the proxy cannot see {}; assize confirm replaces such a trigger",
                               pattern->event));
        }
    }
    return rejections;
}

std::vector<FileError> rejections_of_real_parts(const Plan& plan, std::string_view path,
                                                supervisor::Clock clock) {
    std::vector<FileError> rejections;
    if (plan.on) rejections = rejections_of(plan, path, clock);
    for (const FaultPlan& each : plan.faults) {
        if (const std::string_view why = missing_for_stall(each.action, plan); !why.empty())
            rejections.push_back(
                {std::string(path), each.line, each.line > 0 ? 1 : 0, std::string(why)});
    }
    for (const auto& [scope, settings] : settings_in(plan)) {
        using enum model::config::Scope;
        if (!(scope == kBroker || scope == kTopic ? plan.on : plan.clients)) continue;
        for (const auto& [key, value] : settings) {
            if (!needs_permission(scope, key, value)) continue;
            rejections.push_back({std::string(path), 0, 0,
                                  fmt::format("{} would make Kafka load a class or a file; remove "
                                              "it, or add --allow-setting {}",
                                              key, reports::for_shell(key))});
        }
    }
    if (!plan.clients) return rejections;
    for (const auto& [is_set, name, reason] : impossible_for_java(plan, clock)) {
        if (is_set)
            rejections.push_back(
                {std::string(path), 0, 0,
                 fmt::format("{} cannot be given to the Java clients: {}", name, reason)});
    }
    return rejections;
}

std::vector<FileError> lasting_rejections(Plan plan, std::string_view path,
                                          supervisor::Clock clock) {
    for (FaultPlan& fault : plan.faults) fault.begins = AtTime{sim::Duration::zero()};
    return rejections_of_real_parts(plan, path, clock);
}

bool needs_old_transactions(const Plan& plan, const std::string& nodes) {
    if (plan.clients || !is_release_at_least(nodes, 4, 0)) return false;
    // Produce has version 13 since 4.1, and TxnOffsetCommit has version 6 since 4.4.
    if (!is_release_at_least(nodes, 4, 1)) return has_transactions(plan);
    return !is_release_at_least(nodes, 4, 4) &&
           std::ranges::count(plan.pipelines, PipelineOffsets::kInTransaction,
                              &PipelinePlan::offsets) > 0;
}

std::string rejection_of_releases(const Plan& plan, const std::string& nodes,
                                  const std::string& clients) {
    using namespace model::metadata;
    const auto is_3x = [](const std::string& version) {
        return !version.empty() && !is_release_at_least(version, 4, 0);
    };
    for (const std::string& version : {nodes, clients}) {
        if (!plan.share_consumers.empty() && !version.empty() &&
            !is_release_at_least(version, 4, 1))
            return "[[share_consumer]] needs Kafka 4.1 or later";
    }
    if ((plan.kafka.voters || plan.kafka.tiered_storage == true ||
         plan.kafka.migration_controllers) &&
        !nodes.empty() && !is_release_at_least(nodes, 3, 9))
        return "a dynamic quorum, tiered storage and a migration need Kafka 3.9 or later";
    FeatureLevels levels = simulated_twin_of(plan, nodes).cluster.features;
    const bool has_version_2 =
        levels.emplace(kTransactionVersion, std::int16_t{2}).first->second > 1;
    if (has_version_2 && needs_old_transactions(plan, nodes)) {
        return fmt::format(
            "our clients send transactional requests in versions that Kafka {} lacks: use 4.4 or "
            "--clients, or set \"transaction.version\" = 1 in [cluster.features]",
            nodes);
    }
    if (plan.cluster.zookeepers > 0 && is_release_at_least(nodes, 4, 0))
        return fmt::format("the plan has ZooKeeper, which Kafka {} no longer supports", nodes);
    if (is_3x(nodes) && plan.cluster.zookeepers == 0 &&
        (has_version_2 || levels[std::string(kEligibleLeaderReplicasVersion)] > 0))
        return fmt::format("[cluster.features] has a level that Kafka {} lacks", nodes);
    const auto has_new_group = [](const model::config::Settings& config) {
        return format::has_consumer_protocol(config);
    };
    if ((is_3x(nodes) || is_3x(clients)) &&
        (std::ranges::any_of(plan.consumers, has_new_group, &ConsumerPlan::config) ||
         std::ranges::any_of(plan.pipelines, has_new_group, &PipelinePlan::consumer_config)))
        return "group.protocol=consumer needs nodes and clients of Kafka 4.0 or later";
    // For these nodes, the simulated clients use the heartbeat of 3.9, which has no pattern.
    const auto sends_pattern = [&](const ConsumerPlan& each) {
        return each.membership && each.membership->pattern && has_new_group(each.config);
    };
    if (clients.empty() && !nodes.empty() && !is_release_at_least(nodes, 4, 1) &&
        std::ranges::any_of(plan.consumers, sends_pattern))
        return "a pattern with group.protocol=consumer needs nodes of Kafka 4.1, or --clients";
    return {};
}

std::vector<std::string> notes_on_ignored_settings(const Plan& plan, supervisor::Clock clock) {
    const bool is_real = clock == supervisor::Clock::kReal;
    const auto own_disk = [](const auto& node) { return node.disk != sim::DiskProfile{}; };
    const auto own_start = [](const auto& node) { return node.start_up > sim::Duration::zero(); };
    const auto own_cpu = [](const auto& node) { return node.cpu != model::broker::CpuProfile{}; };
    const SettingRow rows[]{
        {plan.cluster.refuses_early_fetches, "cluster.refuses_early_fetches"},
        {plan.cluster.places_in_order, "cluster.places_in_order"},
        {is_real && plan.schedule != SchedulePlan{}, "[schedule]"},
        {is_real && any_node_has(plan, own_disk), "the profile of a disk"},
        {std::ranges::any_of(plan.cluster.nodes, own_cpu), "the profile of a CPU"},
        {is_real && any_node_has(plan, own_start), "start_up"},
    };
    std::vector<std::string> notes;
    for (const SettingRow& row : rows) {
        if (row.is_set) notes.push_back(fmt::format("real nodes ignore {}", row.name));
    }
    return notes;
}

bool selects_only_clients(const Target& target) {
    return std::ranges::all_of(parts_of(target), [](const Target& part) {
        using enum format::TargetText::Kind;
        const auto parsed = format::parse_target(part);
        if (!parsed) return false;
        if (parsed->kind == kName)
            return !format::parse_node_name(part) && !format::parse_zookeeper_name(part);
        return parsed->kind == kClients || parsed->kind == kMember || parsed->kind == kClientId;
    });
}

bool is_visible(const EventPattern& pattern) {
    return pattern.concerns_app() || (pattern.by && selects_only_clients(*pattern.by)) ||
           std::ranges::count(kProxyEvents, pattern.event) > 0 ||
           is_event_in<sim::ProcessAndHostEvents, sim::NetworkEvents, model::TrialEvents,
                       model::ClientEvents, model::GroupClientEvents,
                       model::TransactionClientEvents, RealNodeEvents>(pattern.event);
}

}  // namespace assize::scenarios::real
