#include "scenarios/audit/cluster/assumptions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "model/config/key_definitions.h"
#include "model/config/parse.h"
#include "model/config/ranges.h"
#include "model/config/release.h"
#include "model/config/unsupported.h"
#include "model/config/words.h"
#include "scenarios/audit/cluster/topic_traits.h"
#include "scenarios/plan/cluster_mode.h"

namespace assize::scenarios::audit {

namespace {

struct EarlierDefault {
    KafkaVersion before;
    model::config::Scope scope;
    const char* key;
    const char* value;
};
/// Defaults that were different in earlier releases. The unsafe defaults of earlier producers are
/// left to questions_about(), because a producer can be newer than its cluster.
/// Source: Kafka's upgrade notes; KIP-106, KIP-186, KIP-537, KIP-735.
constexpr EarlierDefault kEarlierDefaults[] = {
    {{0, 11}, model::config::Scope::kBroker, "unclean.leader.election.enable", "true"},
    {{2, 0}, model::config::Scope::kBroker, "offsets.retention.minutes", "1440"},
    {{2, 5}, model::config::Scope::kBroker, "replica.lag.time.max.ms", "10000"},
    {{2, 5}, model::config::Scope::kBroker, "zookeeper.session.timeout.ms", "6000"},
    {{3, 0}, model::config::Scope::kConsumer, "session.timeout.ms", "10000"},
};

struct LaterProtection {
    KafkaVersion since;
    const char* name;
};
/// Protections against data loss, with the release that introduced each. The simulation always has
/// them, even if the user's release is older.
constexpr LaterProtection kLaterProtections[] = {
    {{0, 11}, "truncation by leader epochs (KIP-101)"},
    {{2, 0}, "truncation after fast leader changes (KIP-279)"},
    {{2, 1}, "the fencing of fetches from an old epoch (KIP-320)"},
    {{2, 2}, "broker epochs (KIP-380)"},
    {{2, 7}, "ISR changes by the controller (KIP-497)"},
    {{2, 8}, "topic ids (KIP-516)"},
    {{3, 6}, "the verification of transactional writes (KIP-890)"},
};

/// The broker settings that provide defaults for topics. The bool is true if a smaller value of the
/// setting is less safe.
constexpr std::pair<const char*, bool> kDefaultsOfTopics[] = {
    {"default.replication.factor", true},       {"min.insync.replicas", true},
    {"offsets.topic.replication.factor", true}, {"transaction.state.log.replication.factor", true},
    {"transaction.state.log.min.isr", true},    {"unclean.leader.election.enable", false},
    {"log.flush.interval.messages", false},     {"log.flush.interval.ms", false},
};

void add_assumption(Deployment& deployment, Note::Weight weight, std::string text) {
    deployment.assumed.push_back({weight, std::move(text)});
}

void assume_nodes(Deployment& deployment) {
    using enum model::config::ProcessRoles;
    const std::set<std::int32_t> holders = deployment.brokers_with_replicas();
    std::int32_t needed = 3;
    for (const Topic& topic : deployment.topics)
        needed = std::max<std::int32_t>(needed, topic.replication_factor);
    if (deployment.nodes.empty() && deployment.topics.empty()) {
        deployment.nodes.push_back(
            {.id = 1,
             .config = {{"default.replication.factor", "3"}, {"min.insync.replicas", "2"}}});
        grow_to(deployment, kBroker, deployment.stated_brokers.value_or(3));
        add_assumption(
            deployment, Note::Weight::kLoss,
            fmt::format("No cluster is given, so a safe one is used: {} brokers with volumes, "
                        "default.replication.factor=3 and min.insync.replicas=2.",
                        deployment.nodes.size()));
    }
    const std::int64_t given = std::ssize(brokers_in(deployment));
    const std::int64_t brokers = std::max(
        std::ssize(holders), given > 0 ? given : deployment.stated_brokers.value_or(needed));
    if (given == 0) deployment.has_known_defaults = false;
    if (brokers > given) {
        grow_to(deployment, kBroker, brokers);
        add_assumption(
            deployment, Note::Weight::kLoss,
            fmt::format("{} of {} brokers are not described, so they get {}.", brokers - given,
                        brokers,
                        given > 0 ? "the settings of the first broker" : "Kafka's defaults"));
    }
    if (deployment.zookeepers > 0 || !controllers_in(deployment).empty()) return;
    // Assume KRaft for Kafka 3.3 and later, because KRaft became ready for production in 3.3.
    // Assume ZooKeeper for older releases.
    const bool is_kraft = deployment.version.value_or(KafkaVersion{}) >= KafkaVersion{3, 3};
    if (is_kraft) grow_to(deployment, kController, 3);
    deployment.zookeepers = is_kraft ? 0 : 3;
    add_assumption(deployment, Note::Weight::kOutage,
                   fmt::format("No quorum is described, so 3 {} run on separate hosts.",
                               is_kraft ? "controllers" : "ZooKeeper servers"));
}

/// Gives unknown brokers the minimum ISR that is safe for three replicas. Topics with fewer
/// replicas are at risk with any minimum, and keep Kafka's default.
void assume_minimum_isr(Deployment& deployment) {
    if (deployment.has_known_defaults) return;
    for (Node& node : deployment.nodes) node.config.emplace("min.insync.replicas", "2");
    for (Topic& topic : deployment.topics) {
        if (topic.replication_factor < 3) topic.config.emplace("min.insync.replicas", "1");
    }
    add_assumption(deployment, Note::Weight::kLoss,
                   "A topic with three or more replicas has min.insync.replicas=2 instead of "
                   "Kafka's default, unless an input gives its value.");
}

void assume_release(Deployment& deployment) {
    const KafkaVersion simulated = deployment.zookeepers > 0 ? KafkaVersion{3, 9} : KafkaVersion{};
    if (!deployment.version && deployment.zookeepers == 0 &&
        deployment.state.cannot_describe_elrs) {
        deployment.version = KafkaVersion{3, 7};
        add_assumption(deployment, Note::Weight::kLoss,
                       "No release is given. The topics have \"Elr: N/A\", as with ZooKeeper or "
                       "before 3.8, so Kafka 3.7 is assumed.");
    }
    if (!deployment.version || (deployment.zookeepers > 0 && *deployment.version > simulated)) {
        add_assumption(
            deployment, Note::Weight::kOutage,
            fmt::format("{}, so Kafka {} is assumed.",
                        deployment.version ? "Kafka 4 cannot use ZooKeeper" : "No release is given",
                        simulated.text()));
        deployment.version = simulated;
    }
    const KafkaVersion version = *deployment.version;
    const KafkaVersion features = deployment.feature_version();
    if (deployment.has_eligible_leaders()) {
        add_assumption(deployment, Note::Weight::kLoss,
                       "Eligible leader replicas (KIP-966) are on, as in a cluster created with "
                       "4.1 or later.");
    }
    if (version == simulated && features == simulated) return;
    const bool is_pinned = features < std::min(version, simulated);
    std::string text = fmt::format("Kafka {}{} is simulated as {}", version.text(),
                                   is_pinned ? " with the metadata version " + features.text() : "",
                                   deployment.zookeepers > 0 ? "3.9 with ZooKeeper" : "4.4");
    if (!deployment.has_eligible_leaders()) {
        text += ", with its own defaults and without eligible leader replicas (KIP-966)";
    }
    std::vector<std::string> lacking;
    for (const LaterProtection& each : kLaterProtections) {
        if (features < each.since) lacking.emplace_back(each.name);
    }
    if (!lacking.empty()) {
        text +=
            fmt::format(". It can lose more than the simulation shows, because it does not have {}",
                        fmt::join(lacking, ", "));
    }
    if (!deployment.has_eligible_leaders()) {
        text +=
            ". An upgrade to 4.1 with KRaft protects against the loss of the last in-sync replica";
    }
    const bool matters = !lacking.empty() || is_pinned || !deployment.has_eligible_leaders();
    add_assumption(deployment, matters ? Note::Weight::kLoss : Note::Weight::kNone, text + ".");
}

void assume_earlier_defaults(Deployment& deployment) {
    using enum model::config::Scope;
    std::set<std::string> used;
    for (const EarlierDefault& each : kEarlierDefaults) {
        if (*deployment.version >= each.before) continue;
        const auto give = [&](model::config::Settings& settings) {
            if (settings.emplace(each.key, each.value).second) {
                used.insert(fmt::format("{}={}", each.key, each.value));
            }
        };
        for (Node& node : deployment.nodes) {
            if (each.scope == kBroker) give(node.config);
        }
        for (Client& client : deployment.clients) {
            const bool is_given = client.source < deployment.sources.size();
            if (is_given && each.scope == client.scope) give(client.config);
        }
    }
    if (used.empty()) return;
    add_assumption(deployment, Note::Weight::kOutage,
                   fmt::format("These defaults of Kafka {} are used: {}.",
                               deployment.version->text(), fmt::join(used, ", ")));
}

void assume_clients(Deployment& deployment) {
    using enum model::config::Scope;
    for (const auto scope : {kProducer, kConsumer}) {
        if (std::ranges::count(deployment.clients, scope, &Client::scope) > 0) continue;
        deployment.clients.push_back({.scope = scope, .source = deployment.sources.size()});
        add_assumption(
            deployment, Note::Weight::kLoss,
            scope == kProducer
                ? "No producer is given, so Java's defaults since 3.0 are used (acks=all, "
                  "enable.idempotence=true). Older clients and librdkafka have weaker defaults."
                : "No consumer is given, so a group with Java's defaults is used "
                  "(enable.auto.commit=true, auto.offset.reset=latest).");
    }
}

std::vector<const Node*> nodes_other_than(const Deployment& deployment,
                                          model::config::ProcessRoles roles) {
    std::vector<const Node*> nodes;
    for (const Node& node : deployment.nodes) {
        if (node.roles != roles) nodes.push_back(&node);
    }
    return nodes;
}

using WhyDropped = std::pair<Note::Weight, std::string>;

struct DroppedKeys {
    Note::Weight weight;
    std::string_view patterns;  // Space-separated patterns for model::config::matches().
    const char* reason;
};
constexpr DroppedKeys kDroppedKeys[] = {
    {Note::Weight::kOutage, "remote.* log.remote.* *local.retention.*",
     "Tiered storage is not simulated"},
    {Note::Weight::kNone, "log.dir log.dirs metadata.log.dir",
     "A simulated node has one disk, which fails as a whole"},
    {Note::Weight::kNone, "*num.partitions", "Each simulated topic has one partition"},
    {Note::Weight::kNone,
     "*listener* *ssl.* sasl.* security.* *authorizer* super.users allow.everyone.* "
     "connections.max.reauth.ms client.id",
     "Addresses, names and security do not change the answer"},
};

std::optional<WhyDropped> why_dropped(model::config::Release release, model::config::Scope scope,
                                      const std::string& key, const std::string& value) {
    using enum Note::Weight;
    namespace config = model::config;
    if (key == Client::kAutoOffsetStore) return std::nullopt;
    for (const DroppedKeys& each : kDroppedKeys) {
        for (const std::string_view pattern : config::Words(each.patterns)) {
            if (config::matches(pattern, key)) return WhyDropped(each.weight, each.reason);
        }
    }
    if (!config::find_key(scope, key) && !config::reason_retired(key)) {
        const auto meant = config::nearest_key(scope, key);
        if (!meant) return WhyDropped(kNone, "Kafka 4.4 does not have these keys");
        return WhyDropped(kLoss, fmt::format("These keys are probably misspellings of {}", *meant));
    }
    if (config::why_unavailable(release, scope, key, value)) {
        return WhyDropped(kOutage, release == config::Release::k4_4
                                       ? "These keys apply only to ZooKeeper"
                                       : "These keys apply only to KRaft");
    }
    if (scope == config::Scope::kTopic && broker_key_for("", key).empty()) {
        return WhyDropped(kNone, "Sizes, retention and other keys of topics do not affect a run");
    }
    if (config::reason_retired(key) || config::reason_without_effect(scope, key)) {
        return WhyDropped(kNone, "These keys have no effect in the simulation");
    }
    return std::nullopt;
}

}  // namespace

Deployment with_assumptions(Deployment deployment) {
    deployment.assumed.clear();
    assume_nodes(deployment);
    assume_minimum_isr(deployment);
    assume_release(deployment);
    assume_earlier_defaults(deployment);
    assume_clients(deployment);
    // The ids of the replicas say nothing about assumed racks, so spread the replicas evenly.
    for (Topic& topic : deployment.topics) {
        if (deployment.has_assumed_racks) topic.assignment.clear();
    }
    return deployment;
}

std::vector<Note> assumptions_about_software(Deployment deployment) {
    deployment.assumed.clear();
    assume_release(deployment);
    assume_earlier_defaults(deployment);
    assume_clients(deployment);
    return deployment.assumed;
}

std::set<std::string> questions_about(const Deployment& deployment) {
    using enum model::config::Scope;
    std::set<std::string> questions = deployment.questions;
    if (deployment.nodes.empty() || !deployment.has_known_defaults) {
        questions.insert(
            "Add the settings of the brokers, such as min.insync.replicas: pass server.properties "
            "or the files that deploy the brokers.");
    }
    if (deployment.has_assumed_racks) {
        questions.insert(
            "Add the rack of each broker: pass each broker's server.properties, or use "
            "--bootstrap-server.");
    }
    // Since 3.0, Java's producer is idempotent and has acks=all by default. Source: KIP-679.
    const bool may_be_old =
        deployment.version ? *deployment.version < KafkaVersion{3, 0} : deployment.zookeepers > 0;
    for (const Client& client : deployment.clients) {
        if (!may_be_old || client.scope != kProducer ||
            client.config.contains("enable.idempotence") ||
            client.config.contains("transactional.id"))
            continue;
        questions.insert(fmt::format(
            "Add enable.idempotence to {}, because a producer before 3.0 has acks=1 and no "
            "idempotence by default.",
            deployment.sources[client.source].path));
    }
    return questions;
}

void assume_weakest_broker(Deployment& deployment) {
    const auto size = [](const std::string& value) {
        return std::pair(value.empty() || value == "true", whole_number_in(value));
    };
    for (const auto& [key, is_smaller_weaker] : kDefaultsOfTopics) {
        // Maps each value of the key to the brokers that use this value.
        std::map<std::string, std::set<std::int32_t>> brokers;
        for (const Node* node : brokers_in(deployment)) {
            brokers[value_in(node->config, model::config::Scope::kBroker, key)].insert(node->id);
        }
        if (brokers.size() < 2) continue;
        std::vector<std::string> parts;
        std::string weakest = brokers.begin()->first;
        for (const auto& [value, ids] : brokers) {
            parts.push_back(fmt::format("{} at broker {}", value.empty() ? "not set" : value,
                                        fmt::join(ids, ", ")));
            if ((size(value) < size(weakest)) == is_smaller_weaker) weakest = value;
        }
        for (Node& node : deployment.nodes) {
            node.config[key] = weakest;
            if (weakest.empty()) node.config.erase(key);
        }
        // This note comes first, because a difference between brokers is probably a mistake.
        deployment.assumed.insert(
            deployment.assumed.begin(),
            {Note::Weight::kLoss,
             fmt::format("The brokers disagree on {} ({}). All get the weakest value.", key,
                         fmt::join(parts, "; "))});
    }
}

std::vector<const Node*> brokers_in(const Deployment& deployment) {
    return nodes_other_than(deployment, model::config::ProcessRoles::kController);
}

std::vector<const Node*> controllers_in(const Deployment& deployment) {
    return nodes_other_than(deployment, model::config::ProcessRoles::kBroker);
}

void grow_to(Deployment& deployment, model::config::ProcessRoles role, std::int64_t count) {
    const auto peers = role == model::config::ProcessRoles::kBroker ? brokers_in : controllers_in;
    std::int32_t id = 0;
    for (const Node& node : deployment.nodes) id = std::max(id, node.id);
    for (std::size_t turn = 0; std::ssize(peers(deployment)) < count; ++turn) {
        const auto brokers = brokers_in(deployment);
        const auto others = peers(deployment);
        Node node{.id = ++id, .roles = role};
        if (!deployment.nodes.empty()) {
            const Node& first = brokers.empty() ? deployment.nodes.front() : *brokers.front();
            node.config = first.config;
            const Node& peer = others.empty() ? first : *others[turn % others.size()];
            node.has_volume = peer.has_volume;
            node.erased_by = peer.erased_by;
        }
        if (!others.empty()) node.rack = others[turn % others.size()]->rack;
        deployment.nodes.push_back(std::move(node));
    }
}

std::string value_in(const model::config::Settings& settings, model::config::Scope scope,
                     std::string_view key) {
    if (const auto own = settings.find(key); own != settings.end()) return own->second;
    const auto* definition = model::config::find_key(scope, key);
    return std::string(definition ? definition->default_text.value_or("") : "");
}

std::int64_t whole_number_in(std::string_view text) {
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

std::vector<FileError> keep_simulated_keys(Deployment& deployment) {
    using enum model::config::Scope;
    std::map<WhyDropped, std::set<std::string>> dropped;
    std::vector<FileError> errors;
    const auto keep = [&](model::config::Settings& settings, model::config::Scope scope,
                          std::size_t source, const std::string& owner) {
        std::erase_if(settings, [&](const auto& setting) {
            const auto why = why_dropped(release_of(deployment.zookeepers), scope, setting.first,
                                         setting.second);
            if (why) dropped[*why].insert(setting.first);
            return why.has_value();
        });
        auto own = settings.extract(Client::kAutoOffsetStore);
        const auto canonical =
            model::config::canonical_settings(release_of(deployment.zookeepers), scope, settings);
        if (canonical) settings = *canonical;
        settings.insert(std::move(own));
        if (canonical) return;
        const bool has_source = source < deployment.sources.size();
        const FileError error{.path = has_source ? deployment.sources[source].path : "",
                              .message = owner + canonical.error().message};
        if (!sim::contains(errors, error)) errors.push_back(error);
    };
    for (Node& node : deployment.nodes) keep(node.config, kBroker, 0, "");
    // Cache the filtered configurations, because thousands of topics usually share a few
    // configurations. Speed matters here, because the search for fixes calls this function for
    // every change that it tries.
    std::map<model::config::Settings, model::config::Settings> kept;
    for (Topic& topic : deployment.topics) {
        const auto [known, is_new] = kept.try_emplace(topic.config, topic.config);
        if (is_new) keep(known->second, kTopic, 0, fmt::format("topic {}: ", topic.name));
        topic.config = known->second;
    }
    for (Client& client : deployment.clients) keep(client.config, client.scope, client.source, "");
    deployment.ignored.clear();
    for (const auto& [why, keys] : dropped) {
        deployment.ignored.push_back(
            {why.first, fmt::format("{}: {}.", why.second, fmt::join(keys, ", "))});
    }
    return errors;
}

}  // namespace assize::scenarios::audit
