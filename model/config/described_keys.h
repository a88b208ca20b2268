#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/key_definitions.h"
#include "model/config/values.h"

namespace assize::model::config {

/// The source of a key's value, by Kafka's numbers in DescribeConfigs.
enum class Source : std::int8_t {
    kTopic = 1,
    kDynamicBroker = 2,
    kDynamicDefaultBroker = 3,
    kStaticBroker = 4,
    kDefault = 5,
    kBrokerLogger = 6,
    kClientMetrics = 7,
    kGroup = 8,
};

/// The places where keys of a broker are set, the strongest first.
struct BrokerSettings {
    const Settings& own;              // Dynamically, for this broker.
    const Settings& of_all;           // Dynamically, for all brokers.
    const Settings& file;             // At its start.
    Release release = Release::k4_4;  // Determines the keys and their defaults.
};

/// A key with its value, as DescribeConfigs returns it.
struct DescribedKey {
    struct Synonym {
        std::string name;
        std::optional<std::string> value;
        Source source;
    };

    std::string name;
    const KeyDefinition* definition =
        nullptr;  // Null if Kafka does not have the key: its value is hidden.
    std::optional<std::string> value = std::nullopt;
    Source source = Source::kDefault;
    std::vector<Synonym> synonyms = {};  // All places that have a value, the strongest first.

    bool is_sensitive() const { return !definition || definition->type == KeyType::kPassword; }
    /// Requires: the key is one of a broker.
    bool is_read_only() const { return !definition || definition->update == Update::kReadOnly; }
};

/// Returns the effective value of a broker's key, or none if it is null.
std::optional<std::string> value_at_broker(std::string_view key, const BrokerSettings& broker);

/// Returns all keys of a broker.
std::vector<DescribedKey> describe_broker(const BrokerSettings& broker);
/// Returns the keys that are set for all brokers.
std::vector<DescribedKey> describe_all_brokers(const Settings& of_all);
/// Returns all keys of a topic with the settings `own`. Its other values are those of `broker`.
std::vector<DescribedKey> describe_topic(const Settings& own, const BrokerSettings& broker);
/// Like describe_topic() for the response to CreateTopics. A value that the broker sets under
/// another name has the broker as its source there, but counts as a default in describe_topic().
std::vector<DescribedKey> describe_new_topic(const Settings& own, const BrokerSettings& broker);
std::vector<DescribedKey> describe_group(const Settings& own, const BrokerSettings& broker);
std::vector<DescribedKey> describe_client_metrics(const Settings& own);

}  // namespace assize::model::config
