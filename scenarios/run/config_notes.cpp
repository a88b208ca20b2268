#include "scenarios/run/config_notes.h"

#include <fmt/format.h>

#include <map>
#include <utility>
#include <variant>

#include "model/config/key_definitions.h"
#include "model/config/release.h"
#include "model/config/unsupported.h"
#include "model/config/words.h"
#include "model/security/jaas.h"
#include "model/security/listener_security.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/plan/withheld_keys.h"
#include "scenarios/run/run_config.h"

namespace assize::scenarios {

namespace {

using model::config::Scope;
using model::config::Settings;

// Returns a note for each topic whose min.insync.replicas exceeds its number of replicas. Kafka
// then silently uses the number of replicas as the minimum.
std::vector<std::string> notes_on_replicas(const checkers::RunConfig& setup) {
    std::vector<std::string> notes;
    for (const checkers::TopicSetup& topic : setup.topics) {
        const bool is_internal = topic.name.starts_with("__");
        if (is_internal || topic.min_insync_replicas <= topic.replication_factor) continue;
        notes.push_back(fmt::format(
            "topic {} has min.insync.replicas={} and {} replica{}. Kafka uses {} instead, so with "
            "acks=all a record may be on {} only",
            topic.name, topic.min_insync_replicas, topic.replication_factor,
            topic.replication_factor == 1 ? "" : "s", topic.replication_factor,
            topic.replication_factor == 1 ? "one broker"
                                          : fmt::format("{} brokers", topic.replication_factor)));
    }
    return notes;
}

// Returns a note if the heartbeat interval of brokers is more than half of their session timeout.
// Source: Kafka, KafkaConfig.validateValues, which logs an error.
std::vector<std::string> notes_on_heartbeats(const checkers::ClusterSetup& cluster) {
    if (cluster.heartbeat_interval * 2 <= cluster.session_timeout) return {};
    return {fmt::format(
        "broker.heartbeat.interval.ms={} is more than half of broker.session.timeout.ms={}, so the "
        "controller fences a broker {}, and other brokers take over its partitions",
        cluster.heartbeat_interval / sim::Duration::milliseconds(1),
        cluster.session_timeout / sim::Duration::milliseconds(1),
        cluster.has_too_rare_heartbeats() ? "between two heartbeats"
                                          : "that misses one heartbeat")};
}

/// A plan can configure security with Kafka's own keys, and secured_cluster() then adds to these
/// settings. Returns notes that tell the user what was added.
std::vector<std::string> notes_on_added_users(const Plan& plan) {
    Settings given = plan.cluster.settings;
    if (model::broker::secure_listener_names(given).empty() && !given.contains("super.users")) {
        return {};
    }
    Settings used = secured_cluster(plan).settings;
    std::vector<std::string> notes;
    const auto note_login = [&](const std::string& listener, const std::string& mechanism_key) {
        const auto login = model::security::node_login(used, listener, mechanism_key);
        if (!login || !login->sasl_jaas_config) return;
        const auto own = model::security::node_login(given, listener, mechanism_key);
        auto jaas = model::security::Jaas::parse(*login->sasl_jaas_config);
        if (!jaas || jaas->options["username"] != kNodeUser) return;
        const bool has_own = own && own->sasl_jaas_config;
        auto own_jaas = model::security::Jaas::parse(has_own ? *own->sasl_jaas_config : "");
        if (own_jaas && own_jaas->options["username"] == kNodeUser) return;
        notes.push_back(fmt::format(
            "nodes log in at {} as `{}`, a user that Assize adds: {}", listener, kNodeUser,
            has_own ? "the username in `sasl.jaas.config` is a user of the scenario's clients"
                    : "`sasl.jaas.config` has no username and password, which real nodes need"));
    };
    if (const auto listeners = model::broker::secure_listener_names(used); !listeners.empty()) {
        note_login(listeners.front(), "sasl.mechanism.inter.broker.protocol");
        const std::string controllers =
            used.emplace("controller.listener.names", "CONTROLLER").first->second;
        note_login(controllers.substr(0, controllers.find(',')),
                   "sasl.mechanism.controller.protocol");
    }
    const std::string added = used["super.users"].substr(given["super.users"].size());
    if (!added.empty()) {
        notes.push_back(
            fmt::format("Assize adds {} to `super.users`, so the run does not show whether your "
                        "nodes have the rights that they need",
                        added.substr(added.starts_with(';') ? 1 : 0)));
    }
    return notes;
}

/// The reasons why a setting has no effect in the model. The reasons that can change the result of
/// a run the most come first.
enum class NoteWeight : std::uint8_t { kOtherMode, kMisspelt, kChangesRecords, kSmall };

/// Returns true for a key that the plan's real nodes get, even if the model would ignore it.
bool is_used_by_kafka(Scope scope, const std::string& key, const Plan& plan) {
    if (is_allowed_setting(key) && (scope == Scope::kBroker ? plan.on : plan.clients)) return true;
    if (!plan.on || !find_key(scope, key)) return false;
    if (scope != Scope::kBroker) return scope == Scope::kTopic;
    return !is_withheld_from_nodes(key) ||
           (plan.kafka.tiered_storage == true && tunes_tiered_storage(key));
}

NoteWeight weight_of_key(Scope scope, const Settings::value_type& setting, const Plan& plan) {
    namespace config = model::config;
    constexpr std::string_view kChangingRecords =
        "remote.* log.remote.* local.retention.* log.local.retention.* *.policy.class.name "
        "interceptor.classes partitioner.class zookeeper.metadata.migration.enable "
        "transaction.two.phase.commit.enable";
    const auto& [key, value] = setting;
    if (!find_key(scope, key)) {
        const bool is_known = config::find_listener_key(key) || config::reason_retired(key);
        return !is_known && nearest_key(scope, key) ? NoteWeight::kMisspelt : NoteWeight::kSmall;
    }
    if (why_unavailable(plan.cluster.release(), scope, key, value)) return NoteWeight::kOtherMode;
    return matches_any_key(kChangingRecords, key) ? NoteWeight::kChangesRecords
                                                  : NoteWeight::kSmall;
}

}  // namespace

SettingsByScope settings_in(const Plan& plan) {
    SettingsByScope settings;
    const auto add = [&](Scope scope, const Settings& more) {
        for (const auto& [key, value] : more) {
            if (!settings[scope].contains(key) || needs_permission(scope, key, value))
                settings[scope][key] = value;
        }
    };
    Settings of_cluster = plan.cluster.settings;
    if (!model::broker::secure_listener_names(of_cluster).empty()) {
        for (const char* key : model::broker::kListenerKeys) of_cluster.erase(key);
    }
    add(Scope::kBroker, of_cluster);
    for (const auto& node : plan.cluster.nodes) {
        Settings own = node.settings;
        for (const char* key : model::broker::kListenerKeys) {
            if (node.is_broker()) own.erase(key);
        }
        add(Scope::kBroker, own);
    }
    for (const auto& topic : plan.topics) add(Scope::kTopic, topic.config);
    for (const auto& producer : plan.producers) add(Scope::kProducer, producer.config);
    for (const auto& consumer : plan.consumers) add(Scope::kConsumer, consumer.config);
    for (const auto& pipeline : plan.pipelines) {
        add(Scope::kConsumer, pipeline.consumer_config);
        add(Scope::kProducer, pipeline.producer_config);
    }
    for (const FaultPlan& each : plan.faults) {
        if (const auto* create = std::get_if<fault::CreateTopic>(&each.action)) {
            add(Scope::kTopic, create->topic.config);
        } else if (const auto* topic = std::get_if<fault::AlterTopic>(&each.action)) {
            add(Scope::kTopic, topic->config);
        } else if (const auto* brokers = std::get_if<fault::AlterBrokers>(&each.action)) {
            add(Scope::kBroker, brokers->config);
        }
    }
    return settings;
}

std::vector<std::string> config_notes(const Plan& plan) {
    const checkers::RunConfig setup = run_config(plan);
    std::map<NoteWeight, SettingsByScope> by_weight;
    for (const auto& [scope, of_scope] : settings_in(plan)) {
        for (const auto& each : of_scope) {
            const NoteWeight weight = weight_of_key(scope, each, plan);
            if (weight != NoteWeight::kOtherMode && is_used_by_kafka(scope, each.first, plan))
                continue;
            by_weight[weight][scope].insert(each);
        }
    }
    std::vector<std::string> notes;
    const auto add = [&](std::vector<std::string> more) {
        for (std::string& note : more) {
            if (!sim::contains(notes, note)) notes.push_back(std::move(note));
        }
    };
    const auto add_keys = [&](NoteWeight weight) {
        for (const auto& [scope, of_scope] : by_weight[weight]) {
            add(notes_on(scope, of_scope, plan.cluster.release()));
        }
    };
    if (!setup.has_zookeeper() && plan.cluster.settings.contains("zookeeper.connect")) {
        notes.push_back(
            "the settings are for a cluster with ZooKeeper, but this run uses KRaft. For "
            "ZooKeeper, add `--set cluster.zookeepers=3`");
    }
    add_keys(NoteWeight::kOtherMode);
    if (!setup.has_zookeeper()) add(notes_on_heartbeats(setup.cluster));
    add(notes_on_replicas(setup));
    add_keys(NoteWeight::kMisspelt);
    add_keys(NoteWeight::kChangesRecords);
    add(notes_on_added_users(plan));
    add_keys(NoteWeight::kSmall);
    return notes;
}

std::optional<std::string> note_on_short_healing(const Plan& plan,
                                                 const checkers::RunConfig& setup) {
    using namespace sim::literals;
    const sim::Duration within = plan.phases.healing.within;
    const sim::Duration session = setup.cluster.session_timeout;
    const sim::Duration tick = setup.has_zookeeper() ? setup.cluster.zookeeper_tick : 0_s;
    if (within > session + tick) return std::nullopt;
    return fmt::format(
        "phases.within={} may be too short for any cluster with these settings: a broker that "
        "crashed cannot register again until its old session has expired, after "
        "{}.session.timeout.ms={}{}",
        to_words(within), setup.has_zookeeper() ? "zookeeper" : "broker", session / 1_ms,
        setup.has_zookeeper() ? " and up to a tick_time of " + to_words(tick) : "");
}

}  // namespace assize::scenarios
