#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace assize::model::config {

/// Types of keys, by Kafka's numbers in DescribeConfigs.
enum class KeyType : std::int8_t {
    kBoolean = 1,
    kString = 2,
    kInt = 3,
    kShort = 4,
    kLong = 5,
    kDouble = 6,
    kList = 7,
    kClass = 8,
    kPassword = 9,
};

/// A set of keys with unique names.
enum class Scope : std::uint8_t {
    kBroker,
    kTopic,
    kGroup,
    kClientMetrics,
    kProducer,
    kConsumer,
    kAdmin,
};

/// The ways in which a running broker can change a key.
enum class Update : std::uint8_t {
    kReadOnly,
    kOwn,       // For one broker, but not for all brokers at once.
    kListener,  // For one listener of a broker, with the listener's prefix.
    kDynamic,   // For one broker or for all brokers.
};

/// A configuration key of Kafka 4.4, or of Kafka 3.9 with ZooKeeper: a row of keys.tsv.
struct KeyDefinition {
    std::string_view name;
    KeyType type;
    std::optional<std::string_view> default_text;  // None for null and for required keys.
    /// Ranges ("1..", "0..1") and words, separated by |. A ~ in front makes words case-insensitive.
    /// Empty if every value of the type is allowed.
    std::string_view allowed;
    Update update;
    bool is_internal;      // DescribeConfigs lists it only if it is set.
    bool counts_threads;   // A running broker can at most double or halve it.
    bool needs_zookeeper;  // Kafka 4.4 does not have it.
    bool is_plugin_key;    // The authorizer reads it; the admin APIs treat it as an unknown key.
    std::optional<std::string_view> default_in_3_9;  // None if it was the same.
    std::string_view broker_keys;    // The broker's keys that a topic or group falls back to.
    std::string_view documentation;  // Empty if the model does not support the key.

    bool ignores_case() const { return allowed.starts_with('~'); }
};

/// Returns all keys of a scope, ordered by name.
std::span<const KeyDefinition> definitions_of(Scope scope);
/// Returns null if the scope has no such key.
const KeyDefinition* find_key(Scope scope, std::string_view name);

/// Returns the broker's key at the end of `listener.name.LISTENER.[MECHANISM.]KEY`. Null for all
/// other names.
const KeyDefinition* find_listener_key(std::string_view name);

/// Returns the synonyms of a broker's key, including `name`, separated by blanks, the strongest
/// first.
std::string_view broker_synonyms(std::string_view name);

/// Returns the key most similar to `misspelt`, or none if no key is similar.
std::optional<std::string_view> nearest_key(Scope scope, std::string_view misspelt);

}  // namespace assize::model::config
