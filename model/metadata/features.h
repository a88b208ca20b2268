#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::model::metadata {

/// The finalized level of each feature by name. Missing features have level 0.
using FeatureLevels = std::map<std::string, std::int16_t, std::less<>>;

/// A feature of the cluster (KIP-584): its finalized level selects the rules that all nodes follow.
struct Feature {
    std::string_view name;
    std::int16_t min_supported;
    std::int16_t max_supported;
    /// The level in a new cluster. None for kraft.version, which is not in the metadata log.
    std::optional<std::int16_t> initial_level;
};

/// Returns the features of Kafka 4.4, in the order in which it reports them.
std::span<const Feature> supported_features();
/// Returns null if there is no feature of that name.
const Feature* find_feature(std::string_view name);

inline constexpr std::string_view kMetadataVersion = "metadata.version";
inline constexpr std::string_view kEligibleLeaderReplicasVersion =
    "eligible.leader.replicas.version";
inline constexpr std::string_view kTransactionVersion = "transaction.version";

/// Checks whether a new cluster can have that level. Fails: with a message about allowed levels.
sim::Result<void, std::string> check_feature_level(std::string_view name, std::int64_t level);

/// Returns the levels of a new cluster: those of Kafka 4.4, overridden by `chosen`.
/// Departs: share.version and streams.version are 0, because those groups are not simulated.
/// Requires: check_feature_level() accepts each of `chosen`.
FeatureLevels initial_levels(const FeatureLevels& chosen);

}  // namespace assize::model::metadata
