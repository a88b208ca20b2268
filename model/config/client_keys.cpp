#include <fmt/format.h>

#include <utility>

#include "model/config/key.h"

namespace assize::model::config {

namespace {

/// Like key(), for a member of a client's ClientSecurity.
template <class C, auto member>
Key<C> security_key(std::string_view name) {
    using T = decltype(type_of(member));
    return {.facts = find_key(kScope<C>, name),
            .read =
                [](C& config, std::string_view text, const Format& format) {
                    auto value = Value<T>::read(text, format);
                    if (value) config.security.*member = std::move(*value);
                    return value.has_value();
                },
            .write =
                [](const C& config, const Format& format) {
                    return Value<T>::write(config.security.*member, format);
                }};
}

/// Returns the keys of all clients, followed by those of this type.
template <class C>
std::vector<Key<C>> with_common(std::vector<Key<C>> own) {
    std::vector<Key<C>> all = {
        key<&C::client_id>("client.id"),
        key<&C::metadata_max_age>("metadata.max.age.ms"),
        key<&C::request_timeout>("request.timeout.ms"),
        key<&C::retry_backoff>("retry.backoff.ms"),
        key<&C::retry_backoff_max>("retry.backoff.max.ms"),
        key<&C::reconnect_backoff>("reconnect.backoff.ms"),
        key<&C::reconnect_backoff_max>("reconnect.backoff.max.ms"),
        key<&C::connections_max_idle>("connections.max.idle.ms"),
        key<&C::socket_connection_setup_timeout>("socket.connection.setup.timeout.ms"),
        key<&C::socket_connection_setup_timeout_max>("socket.connection.setup.timeout.max.ms"),
        key<&C::metadata_recovery_strategy>("metadata.recovery.strategy"),
        key<&C::metadata_recovery_rebootstrap_trigger>("metadata.recovery.rebootstrap.trigger.ms"),
        security_key<C, &ClientSecurity::protocol>("security.protocol"),
        security_key<C, &ClientSecurity::sasl_mechanism>("sasl.mechanism"),
        security_key<C, &ClientSecurity::sasl_jaas_config>("sasl.jaas.config"),
        security_key<C, &ClientSecurity::ssl_endpoint_identification_algorithm>(
            "ssl.endpoint.identification.algorithm"),
        security_key<C, &ClientSecurity::ssl_enabled_protocols>("ssl.enabled.protocols"),
    };
    for (Key<C>& each : own) all.push_back(std::move(each));
    return all;
}

bool is_set(const Settings& set, std::string_view key) {
    return set.contains(key);
}

ConfigError conflict(std::string_view key, std::string_view message) {
    return ConfigError{std::string(key), std::string(message)};
}

std::optional<ConfigError> against_sasl(const ClientSecurity& security) {
    if (!uses_sasl(security.protocol)) return std::nullopt;
    const std::string& name = security.sasl_mechanism;
    if (name != "PLAIN" && name != "SCRAM-SHA-256" && name != "SCRAM-SHA-512") {
        return conflict("sasl.mechanism",
                        fmt::format("sasl.mechanism {} is not supported: use PLAIN, SCRAM-SHA-256 "
                                    "or SCRAM-SHA-512",
                                    name));
    }
    if (security.sasl_jaas_config) return std::nullopt;
    return conflict("sasl.jaas.config", "SASL needs sasl.jaas.config, with username and password");
}

}  // namespace

template <>
const std::vector<Key<ProducerConfig>>& keys() {
    using P = ProducerConfig;
    static const std::vector<Key<P>> kTable = with_common<P>({
        key<&P::acks>("acks"),
        key<&P::enable_idempotence>("enable.idempotence"),
        key<&P::retries>("retries"),
        key<&P::max_in_flight_requests_per_connection>("max.in.flight.requests.per.connection"),
        key<&P::batch_size>("batch.size"),
        key<&P::linger>("linger.ms"),
        key<&P::buffer_memory>("buffer.memory"),
        key<&P::max_block>("max.block.ms"),
        key<&P::delivery_timeout>("delivery.timeout.ms"),
        key<&P::max_request_size>("max.request.size"),
        key<&P::compression_type>("compression.type"),
        key<&P::partitioner_adaptive_partitioning_enable>(
            "partitioner.adaptive.partitioning.enable"),
        key<&P::partitioner_availability_timeout>("partitioner.availability.timeout.ms"),
        key<&P::partitioner_ignore_keys>("partitioner.ignore.keys"),
        key<&P::transactional_id>("transactional.id"),
        key<&P::transaction_timeout>("transaction.timeout.ms"),
    });
    return kTable;
}

template <>
const std::vector<Key<ConsumerConfig>>& keys() {
    using C = ConsumerConfig;
    static const std::vector<Key<C>> kTable = with_common<C>({
        key<&C::client_rack>("client.rack"),
        key<&C::group_id>("group.id"),
        key<&C::group_instance_id>("group.instance.id"),
        key<&C::group_protocol>("group.protocol"),
        key<&C::group_remote_assignor>("group.remote.assignor"),
        key<&C::partition_assignment_strategy>("partition.assignment.strategy"),
        key<&C::auto_offset_reset>("auto.offset.reset"),
        key<&C::enable_auto_commit>("enable.auto.commit"),
        key<&C::auto_commit_interval>("auto.commit.interval.ms"),
        key<&C::offsets_storage>("offsets.storage"),
        key<&C::max_poll_records>("max.poll.records"),
        key<&C::max_poll_interval>("max.poll.interval.ms"),
        key<&C::session_timeout>("session.timeout.ms"),
        key<&C::heartbeat_interval>("heartbeat.interval.ms"),
        key<&C::fetch_min_bytes>("fetch.min.bytes"),
        key<&C::fetch_max_wait>("fetch.max.wait.ms"),
        key<&C::fetch_max_bytes>("fetch.max.bytes"),
        key<&C::max_partition_fetch_bytes>("max.partition.fetch.bytes"),
        key<&C::isolation_level>("isolation.level"),
        key<&C::default_api_timeout>("default.api.timeout.ms"),
        key<&C::check_crcs>("check.crcs"),
        key<&C::allow_auto_create_topics>("allow.auto.create.topics"),
    });
    return kTable;
}

template <>
const std::vector<Key<AdminConfig>>& keys() {
    using A = AdminConfig;
    static const std::vector<Key<A>> kTable = with_common<A>({
        key<&A::default_api_timeout>("default.api.timeout.ms"),
        key<&A::retries>("retries"),
    });
    return kTable;
}

namespace {

// Returns the error for settings that an idempotent producer does not allow.
std::optional<ConfigError> against_idempotence(const ProducerConfig& config) {
    if (config.acks != Acks::kAll) {
        return conflict("acks",
                        "Must set acks to all in order to use the idempotent producer. "
                        "Otherwise we cannot guarantee idempotence.");
    }
    if (config.retries == 0) {
        return conflict("retries",
                        "Must set retries to non-zero when using the idempotent producer.");
    }
    if (config.max_in_flight_requests_per_connection > 5) {
        return conflict("max.in.flight.requests.per.connection",
                        "Must set max.in.flight.requests.per.connection to at most 5 to use the "
                        "idempotent producer.");
    }
    return std::nullopt;
}

}  // namespace

std::optional<ConfigError> settle(ProducerConfig& config, const Settings& set) {
    if (against_idempotence(config) && !is_set(set, "enable.idempotence")) {
        config.enable_idempotence = false;
    }
    const sim::Duration least = config.linger + config.request_timeout;
    if (config.delivery_timeout < least && !is_set(set, "delivery.timeout.ms")) {
        config.delivery_timeout = least;
    }
    return std::nullopt;
}

std::optional<ConfigError> find_conflict(const ProducerConfig& config) {
    if (config.enable_idempotence) {
        if (auto error = against_idempotence(config)) return error;
    } else if (config.transactional_id) {
        return conflict("transactional.id",
                        "Cannot set a transactional.id without also enabling "
                        "idempotence.");
    }
    if (config.delivery_timeout < config.linger + config.request_timeout) {
        return conflict("delivery.timeout.ms",
                        "delivery.timeout.ms should be equal to or larger "
                        "than linger.ms + request.timeout.ms");
    }
    if (config.compression_type == CompressionType::kProducer) {
        return conflict("compression.type",
                        "Invalid value producer for configuration compression.type: only topics "
                        "may have it");
    }
    return against_sasl(config.security);
}

namespace {

// Returns the first key that only members of the classic protocol have.
std::optional<ConfigError> against_protocol(const ConsumerConfig& config, const Settings& set) {
    if (config.group_protocol == GroupProtocol::kClassic) return std::nullopt;
    for (const char* key :
         {"partition.assignment.strategy", "heartbeat.interval.ms", "session.timeout.ms"}) {
        if (!is_set(set, key)) continue;
        return conflict(key, fmt::format("{} cannot be set when group.protocol=CONSUMER", key));
    }
    return std::nullopt;
}

}  // namespace

std::optional<ConfigError> settle(ConsumerConfig& config, const Settings& set) {
    if (auto error = against_protocol(config, set)) return error;
    if (config.group_id) return std::nullopt;
    if (config.enable_auto_commit && is_set(set, "enable.auto.commit")) {
        return conflict("enable.auto.commit",
                        "enable.auto.commit cannot be set to true when default group id (null) is "
                        "used.");
    }
    config.enable_auto_commit = false;
    return std::nullopt;
}

std::optional<ConfigError> find_conflict(const ConsumerConfig& config) {
    if (config.heartbeat_interval >= config.session_timeout) {
        return conflict("heartbeat.interval.ms",
                        "Heartbeat must be set lower than the session timeout");
    }
    if (config.group_protocol == GroupProtocol::kClassic && config.group_remote_assignor) {
        return conflict("group.remote.assignor",
                        "group.remote.assignor cannot be set when group.protocol=CLASSIC");
    }
    return against_sasl(config.security);
}

std::optional<ConfigError> settle(AdminConfig& config, const Settings& set) {
    if (config.default_api_timeout < config.request_timeout &&
        !is_set(set, "default.api.timeout.ms")) {
        config.default_api_timeout = config.request_timeout;
    }
    return std::nullopt;
}

std::optional<ConfigError> find_conflict(const AdminConfig& config) {
    if (config.default_api_timeout < config.request_timeout) {
        return conflict("default.api.timeout.ms",
                        "The specified value of default.api.timeout.ms must be no smaller than "
                        "the value of request.timeout.ms.");
    }
    return against_sasl(config.security);
}

}  // namespace assize::model::config
