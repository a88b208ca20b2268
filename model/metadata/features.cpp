#include "model/metadata/features.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>
#include <vector>

#include "sim/containers.h"
#include "sim/invariant.h"

namespace assize::model::metadata {

namespace {

constexpr std::array kFeatures = {
    Feature{"group.version", 0, 1, 1},     Feature{"kraft.version", 0, 1, std::nullopt},
    Feature{kMetadataVersion, 7, 33, 33},  // 33 is 4.4-IV2.
    Feature{"share.version", 0, 2, 0},     Feature{"streams.version", 0, 1, 0},
    Feature{kTransactionVersion, 0, 2, 2}, Feature{kEligibleLeaderReplicasVersion, 0, 1, 1},
};

std::string names_of_features() {
    std::vector<std::string_view> names;
    for (const Feature& feature : kFeatures) {
        if (feature.initial_level) names.push_back(feature.name);
    }
    return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace

std::span<const Feature> supported_features() {
    return kFeatures;
}

const Feature* find_feature(std::string_view name) {
    return sim::find_by(kFeatures, name, &Feature::name);
}

sim::Result<void, std::string> check_feature_level(std::string_view name, std::int64_t level) {
    const Feature* feature = find_feature(name);
    if (!feature || !feature->initial_level) {
        return sim::Failure(
            fmt::format("Unknown feature {}: there are {}", name, names_of_features()));
    }
    if (feature->min_supported <= level && level <= feature->max_supported) return {};
    return sim::Failure(fmt::format("Invalid value {} for feature {}: allowed is [{}, {}]", level,
                                    name, feature->min_supported, feature->max_supported));
}

FeatureLevels initial_levels(const FeatureLevels& chosen) {
    FeatureLevels levels;
    for (const Feature& feature : kFeatures) {
        if (feature.initial_level) levels.emplace(feature.name, *feature.initial_level);
    }
    for (const auto& [name, level] : chosen) {
        INVARIANT(check_feature_level(name, level), "a level that the feature has");
        levels.insert_or_assign(name, level);
    }
    std::erase_if(levels, [](const auto& each) { return each.second == 0; });
    return levels;
}

}  // namespace assize::model::metadata
