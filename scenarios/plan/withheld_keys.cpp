#include "scenarios/plan/withheld_keys.h"

#include "model/config/key_definitions.h"
#include "model/config/unsupported.h"
#include "model/config/words.h"
#include "scenarios/plan/permissions.h"
#include "sim/containers.h"

namespace assize::scenarios {

namespace {

/// The keys that are never passed to real nodes, as patterns for model::config::matches(). They
/// include the connection limits per address, because the proxy makes all connections from one
/// address.
constexpr std::string_view kWithheldKeys =
    "*listener* controller.quorum.voters controller.quorum.bootstrap.servers "
    "controller.quorum.auto.join.enable zookeeper.connect zookeeper.ssl.* zookeeper.set.acl "
    "zookeeper.clientCnxnSocket zookeeper.metadata.migration.enable broker.id max.connections* "
    "log.dir *log.dirs metadata.log.dir remote.* kafka.metrics.* metric.reporters config.providers "
    "ssl.* sasl.* security.* delegation.token.* *.class *.class.name *.assignors";
/// These keys name classes, but are still passed to real nodes. That is safe, because the model
/// accepts only classes that come with Kafka.
constexpr std::string_view kKeysWithKnownClasses = "authorizer.class.name replica.selector.class";
/// The other keys of nodes and clients whose texts are passed to a JVM. The classes in
/// partition.assignment.strategy must also belong to Kafka.
constexpr std::string_view kKeysWithHarmlessTexts =
    "acks auto.offset.reset broker.rack client.id client.rack compression.type "
    "errors.deadletterqueue.topic.name.prefix group.consumer.migration.policy "
    "group.coordinator.rebalance.protocols group.id group.instance.id group.protocol "
    "group.remote.assignor group.streams.rack.aware.assignment.tags isolation.level "
    "log.cleanup.policy log.message.timestamp.type metadata.recovery.strategy "
    "metrics.recording.level offsets.storage partition.assignment.strategy process.roles "
    "security.protocol super.users transactional.id";
/// The keys with which a JVM would load a class or open a file.
constexpr std::string_view kKeysThatLoad =
    "*.class *.class.name *.class.path *.classes *.reporters *.providers *.jaas.config *.location "
    "*.url *.cmd";

}  // namespace

bool matches_any_key(std::string_view patterns, std::string_view key) {
    for (const std::string_view pattern : model::config::Words(patterns)) {
        if (model::config::matches(pattern, key)) return true;
    }
    return false;
}

bool may_name_code(model::config::Scope scope, std::string_view key) {
    using model::config::KeyType;
    const model::config::KeyDefinition* definition = model::config::find_key(scope, key);
    const bool is_text =
        definition &&
        (definition->type == KeyType::kString || definition->type == KeyType::kList ||
         definition->type == KeyType::kClass || definition->type == KeyType::kPassword);
    return is_text && !matches_any_key(kKeysWithHarmlessTexts, key) &&
           !matches_any_key(kKeysWithKnownClasses, key);
}

bool is_allowed_setting(std::string_view key) {
    return sim::contains(permissions().settings, key);
}

bool needs_permission(model::config::Scope scope, std::string_view key, std::string_view value) {
    const model::config::KeyDefinition* definition = model::config::find_key(scope, key);
    if (value.empty() || (definition && definition->default_text == value)) return false;
    return matches_any_key(kKeysThatLoad, key) && !matches_any_key(kKeysWithKnownClasses, key) &&
           !is_allowed_setting(key);
}

bool is_withheld_from_nodes(std::string_view key) {
    if (is_allowed_setting(key)) return false;
    if (!model::config::find_key(model::config::Scope::kBroker, key)) return true;
    if (may_name_code(model::config::Scope::kBroker, key)) return true;
    return matches_any_key(kWithheldKeys, key) && !matches_any_key(kKeysWithKnownClasses, key);
}

bool tunes_tiered_storage(std::string_view key) {
    return key.starts_with("remote.") && key.find("class") == key.npos;
}

}  // namespace assize::scenarios
