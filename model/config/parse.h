#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/config/broker_config.h"
#include "model/config/client_config.h"
#include "model/config/key_definitions.h"
#include "model/config/topic_config.h"
#include "model/config/values.h"
#include "sim/result.h"

namespace assize::model::config {

constexpr Scope scope_of(const BrokerConfig*) {
    return Scope::kBroker;
}
constexpr Scope scope_of(const TopicConfig*) {
    return Scope::kTopic;
}
constexpr Scope scope_of(const ProducerConfig*) {
    return Scope::kProducer;
}
constexpr Scope scope_of(const ConsumerConfig*) {
    return Scope::kConsumer;
}
constexpr Scope scope_of(const AdminConfig*) {
    return Scope::kAdmin;
}
/// The scope whose keys a config holds.
template <class C>
constexpr Scope kScope = scope_of(static_cast<const C*>(nullptr));

/// The error for an invalid setting, INVALID_CONFIG on the wire. `message` names the key, the value
/// and the allowed values, or suggests a similar key.
struct ConfigError {
    std::string key;
    std::string message;
};

/// The treatment of keys that Kafka does not have. Brokers ignore them, as in Kafka;
/// elsewhere they are refused, since the key is probably misspelt.
enum class UnknownKeys : std::uint8_t { kRefused, kIgnored };

/// Returns a config with these settings, and Kafka's defaults for all others. check() finds no
/// error in it. As in Kafka, defaults are adjusted to explicit settings: `enable.idempotence` is
/// off if a setting conflicts with it, and `delivery.timeout.ms` is increased to `linger.ms` +
/// `request.timeout.ms`, unless they are set themselves.
/// C: BrokerConfig, ProducerConfig, ConsumerConfig or AdminConfig.
/// Fails: an unknown key, a value out of range, values that conflict.
template <class C>
sim::Result<C, ConfigError> parse(const Settings& settings,
                                  UnknownKeys unknown = UnknownKeys::kRefused);

/// Returns `config`, overridden by these settings.
/// C: like parse(), or TopicConfig, with the settings of a topic on top of topic_defaults().
template <class C>
sim::Result<C, ConfigError> parse_onto(C config, const Settings& settings,
                                       UnknownKeys unknown = UnknownKeys::kRefused);

/// Returns the settings with the canonical_text() of each value.
/// Fails: an unknown key, a value that the key does not allow.
sim::Result<Settings, ConfigError> canonical_settings(Scope scope, const Settings& settings,
                                                      UnknownKeys unknown = UnknownKeys::kRefused);

/// Checks a config that was not made by parse(). Returns the first error, or none.
template <class C>
std::optional<ConfigError> check(const C& config);

}  // namespace assize::model::config
