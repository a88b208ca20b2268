#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/key_definitions.h"
#include "model/config/values.h"

namespace assize::model::config {

// The configuration keys of Kafka that the model does not support.

/// Keys that are accepted but have no effect. A run that sets one prints a note.
struct WithoutEffect {
    enum class Of : std::uint8_t { kAll, kNodes, kClients, kProducers };  // kNodes: and topics.
    Of of;
    std::string_view keys;  // Patterns separated by blanks: see matches().
    std::string_view reason;
};
inline constexpr WithoutEffect kWithoutEffect[] = {
    // Determined by the scenario.
    {WithoutEffect::Of::kNodes,
     "node.id broker.id process.roles broker.rack controller.quorum.voters "
     "controller.quorum.bootstrap.servers controller.quorum.auto.join.enable zookeeper.connect",
     "`[cluster]` of the scenario defines the nodes"},
    {WithoutEffect::Of::kNodes,
     "listeners advertised.listeners early.start.listeners inter.broker.listener.name "
     "controller.listener.names listener.security.protocol.map",
     "only the `config` of a single broker can change listeners, and only its own"},
    {WithoutEffect::Of::kClients, "bootstrap.*",
     "`host.bootstrap` names the brokers with which a client starts"},
    {WithoutEffect::Of::kClients, "client.dns.lookup metadata.cluster.check.enable",
     "each name has one address, and no broker takes over the address of another"},
    {WithoutEffect::Of::kNodes,
     "num.io.threads num.network.threads background.threads queued.max.*",
     "requests cost CPU time by `[cluster.cpu]`"},
    {WithoutEffect::Of::kAll,
     "*socket.*.buffer.bytes socket.listen.backlog.size send.buffer.bytes receive.buffer.bytes",
     "`[cluster.link]` determines the behaviour of connections"},

    // Not simulated.
    {WithoutEffect::Of::kAll, "ssl.keystore.* ssl.truststore.* ssl.key.password",
     "simulated certificates come from `[security]`; only `assize serve` reads such files"},
    {WithoutEffect::Of::kAll,
     "ssl.cipher.suites ssl.*manager.algorithm ssl.provider ssl.secure.random.implementation "
     "ssl.allow.* ssl.engine.factory.class security.providers",
     "simulated TLS has no ciphers, and `assize serve` uses the defaults of OpenSSL"},
    {WithoutEffect::Of::kAll,
     "sasl.kerberos.* sasl.oauthbearer.* sasl.login.* sasl.*.callback.handler.class "
     "principal.builder.class delegation.token.*",
     "logins use certificates, PLAIN or SCRAM, with Kafka's own classes"},
    {WithoutEffect::Of::kClients, "ssl.protocol", "`ssl.enabled.protocols` alone selects versions"},
    {WithoutEffect::Of::kNodes, "zookeeper.ssl.* zookeeper.set.acl zookeeper.clientCnxnSocket",
     "connections to ZooKeeper are neither encrypted nor authenticated"},
    {WithoutEffect::Of::kNodes,
     "remote.* log.remote.* local.retention.* log.local.retention.* "
     "follower.fetch.last.tiered.offset.enable",
     "there is no tiered storage: all records are on the disks of the brokers"},
    {WithoutEffect::Of::kNodes, "*connection.creation.rate max.connections*",
     "there are no limits for connections"},
    {WithoutEffect::Of::kNodes,
     "replica.alter.log.dirs.io.max.bytes.per.second num.replica.alter.log.dirs.threads "
     "alter.log.dirs.replication.quota.*",
     "replicas do not move between log directories"},
    {WithoutEffect::Of::kAll,
     "metric.reporters metrics.* kafka.metrics.* telemetry.* enable.metrics.push "
     "controller.performance.*",
     "there are no metrics: the trace of the run has all events"},
    {WithoutEffect::Of::kAll,
     "*.policy.class.name config.providers interceptor.classes partitioner.class *.serializer "
     "*.deserializer client.quota.callback.class",
     "no Java class is loaded"},
    {WithoutEffect::Of::kNodes, "zookeeper.metadata.migration.enable",
     "the migration from ZooKeeper to KRaft is not simulated"},
    {WithoutEffect::Of::kNodes, "log.cleaner.io.*", "the log cleaner has no I/O limit"},
    {WithoutEffect::Of::kNodes, "metadata.log.segment.ms",
     "segments of the metadata log are rolled by size alone"},
    {WithoutEffect::Of::kNodes,
     "log.preallocate preallocate log.initial.task.delay.ms cordoned.log.dirs "
     "internal.metadata.delete.delay.millis",
     "simulated log directories do not need it"},
    {WithoutEffect::Of::kAll,
     "compression.*.level max.decompressed.message.bytes buffer.memory.allocation.strategy",
     "each codec has one level, and batches are decompressed whole"},
    {WithoutEffect::Of::kNodes,
     "socket.connection.setup.timeout* "
     "controller.quorum.fetch.max.bytes "
     "controller.quorum.fetch.snapshot.max.bytes "
     "internal.metadata.max.batch.size.in.bytes *.purgatory.purge.interval.requests "
     "max.request.partition.size.limit request.timeout.ms server.max.startup.time.ms "
     "unstable.feature.versions.enable",
     "the model has a fixed value for it"},
    {WithoutEffect::Of::kProducers, "client.rack partitioner.rack.aware",
     "producers of the model do not prefer brokers of their rack"},
    {WithoutEffect::Of::kClients,
     "metadata.max.idle.ms exclude.internal.topics "
     "internal.throw.on.fetch.stable.offset.unsupported",
     "the clients of the model do not have this feature"},

    // Not implemented yet.
    {WithoutEffect::Of::kNodes,
     "group.consumer.assignors group.consumer.assignor.offload.enable "
     "group.coordinator.rebalance.protocols",
     "coordinators have the assignors uniform and range, and use them at once"},
    {WithoutEffect::Of::kNodes,
     "group.coordinator.append.linger.ms group.coordinator.background.threads "
     "group.coordinator.cached.buffer.max.bytes group.coordinator.threads offsets.load.buffer.size "
     "offsets.topic.compression.codec",
     "a coordinator appends the records of each request separately"},
    {WithoutEffect::Of::kNodes, "group.share.* group.streams.*",
     "share groups and streams groups are not supported yet"},
    {WithoutEffect::Of::kAll, "share.* errors.deadletterqueue.*",
     "share groups are not supported yet"},
    {WithoutEffect::Of::kNodes, "transaction.state.log.load.buffer.size",
     "a coordinator reads its log in parts of a fixed size"},
    {WithoutEffect::Of::kProducers, "transaction.two.phase.commit.enable",
     "producers do not support two-phase commit yet"},
};

/// Keys of nodes in earlier releases. Kafka 4.4 ignores them, like all unknown keys.
struct Retired {
    std::string_view keys;  // As in WithoutEffect.
    std::string_view reason;
};
inline constexpr Retired kRetired[] = {
    {"eligible.leader.replicas.enable",
     "the feature `eligible.leader.replicas.version` in `[cluster.features]` replaces it"},
    {"inter.broker.protocol.version", "brokers use the latest protocol of their release"},
    {"broker.id.generation.enable reserved.broker.max.id",
     "`[cluster]` of the scenario defines the nodes"},
};

/// Rejected keys of clients, because the scenario determines them.
struct Rejected {
    std::string_view key;
    std::string_view reason;
};
inline constexpr Rejected kRefused[] = {
    {"transactional.id", "`transactional_id` in [[producer]] or [[pipeline]] sets it"},
    {"group.id", "`group` in [[consumer]] or [[pipeline]] sets it"},
    {"enable.auto.commit",
     "`commit` in [[consumer]], or `offsets` in [[pipeline]], determines when offsets are "
     "committed"},
};

/// Returns true if the name matches the pattern, in which * matches any text.
bool matches(std::string_view pattern, std::string_view name);

/// Returns the reason why a key has no effect, or none if it has one.
/// Requires: `scope` is that of brokers, topics or a kind of client.
std::optional<std::string_view> reason_without_effect(Scope scope, std::string_view key);

/// Returns the reason why a key of an earlier release was removed, or none for other keys.
std::optional<std::string_view> reason_retired(std::string_view key);

/// Returns notes on the settings without effect: "`num.io.threads` has no effect here: ...".
std::vector<std::string> notes_on(Scope scope, const Settings& settings,
                                  Release release = Release::k4_4);

/// Returns the reason why a client cannot have this key, or none if it can.
std::optional<std::string> rejection_of(std::string_view key);

}  // namespace assize::model::config
