#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "model/config/broker_config.h"
#include "model/config/key_definitions.h"
#include "model/config/values.h"
#include "model/wire/api_key.h"

namespace assize::model::config {

// The differences between the two releases that a cluster can be: Kafka 4.4 with KRaft, and Kafka
// 3.9 with ZooKeeper. keys.tsv has those of single keys: `default_in_3.9`, and the flag
// `zookeeper`.

/// The versions [min, max] of an API.
struct OfferedApi {
    wire::ApiKey key;
    std::int16_t min;
    std::int16_t max;
};

/// Returns the APIs that a broker of Kafka 3.9 with ZooKeeper lists, ordered by key. Those of 4.4
/// are the rows of the broker's request table.
/// Source: tests/conformance/zookeeper/what_is_offered.transcript.
std::span<const OfferedApi> apis_of_3_9();

/// Returns the version in which a request is sent to a broker of that release: `wanted`, or the
/// release's highest one if that is lower. This is the result of a negotiation with ApiVersions.
std::int16_t usable_version(Release release, wire::ApiKey api, std::int16_t wanted);

/// Returns false if the release does not list the API. A request for it closes the connection.
bool has_api(Release release, wire::ApiKey api);

/// Returns null if the release does not have the key, or if it belongs to a plugin.
const KeyDefinition* find_key(Release release, Scope scope, std::string_view name);

/// Returns the default of a key in a release. None for null and for required keys.
std::optional<std::string_view> default_of(Release release, const KeyDefinition& key);

/// Returns the configuration of a broker of that release without any settings.
BrokerConfig broker_defaults(Release release);

/// Returns the reason why a cluster of that release cannot have a setting, or none if it can: "a
/// cluster with ZooKeeper has no controller quorum". Invalid values are not checked.
std::optional<std::string_view> why_unavailable(Release release, Scope scope, std::string_view key,
                                                std::string_view value);

/// Returns the reason why a cluster of that release cannot have a level of a feature, or none if it
/// can. With ZooKeeper there are no finalized features; the levels that describe its behaviour are
/// accepted, and have no effect. Unknown features and levels are not checked for 4.4.
std::optional<std::string_view> why_feature_unavailable(Release release, std::string_view feature,
                                                        std::int64_t level);

}  // namespace assize::model::config
