#include "model/controller/decisions.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>

#include "model/metadata/delta.h"

namespace assize::model::controller {

namespace {

using metadata::ConfigResource;
using metadata::ConfigResourceType;
using Update = wire::UpdateFeaturesRequest::FeatureUpdate;

constexpr std::string_view kKraftVersion = "kraft.version";
constexpr const char* kMinIsrKey = "min.insync.replicas";

enum class UpgradeType : std::int8_t {
    kUnknown = 0,
    kUpgrade = 1,
    kSafeDowngrade = 2,
    kUnsafeDowngrade = 3,
};

/// The levels of metadata.version that changed the format of records. Downgrades below one of them
/// are refused.
constexpr std::array<std::int16_t, 11> kMetadataChanges = {7,  8,  11, 13, 14, 15,
                                                           17, 23, 30, 32, 33};

Decision<void> reject_update(const Update& update, std::string_view why) {
    return reject(ErrorCode::kInvalidUpdateVersion,
                  fmt::format("Invalid update version {} for feature {}. {}",
                              update.max_version_level, update.feature, why));
}

Decision<void> check_direction(const Update& update, std::int16_t now) {
    const auto type = UpgradeType(update.upgrade_type);
    if (update.max_version_level < now && type == UpgradeType::kUpgrade) {
        return reject_update(update,
                             "Can't downgrade the version of this feature without setting the "
                             "upgrade type to either safe or unsafe downgrade.");
    }
    if (update.max_version_level > now && type != UpgradeType::kUpgrade) {
        return reject_update(update, "Can't downgrade to a newer version.");
    }
    return {};
}

Decision<void> check_update(const MetadataImage& image, const Update& update, bool validate_only) {
    if (update.upgrade_type <= 0 || update.upgrade_type > 3) {
        return reject_update(update, "The controller does not support the given upgrade type.");
    }
    const metadata::Feature* feature = metadata::find_feature(update.feature);
    const std::int16_t level = update.max_version_level;
    if (!feature || level < feature->min_supported || level > feature->max_supported) {
        return reject_update(update, "Not all nodes of the cluster support it.");
    }
    if (update.feature == kKraftVersion && level > 0 && !validate_only) {
        return reject_update(update, "The voters of this cluster are static.");
    }
    const std::int16_t now = image.feature_level(update.feature);
    if (auto checked = check_direction(update, now); !checked) return checked;
    const bool loses_metadata = update.feature == metadata::kMetadataVersion &&
                                std::ranges::any_of(kMetadataChanges, [&](std::int16_t change) {
                                    return level < change && change <= now;
                                });
    if (loses_metadata) {
        return reject_update(update,
                             "Refusing to perform the requested downgrade because it might delete "
                             "metadata information.");
    }
    return {};
}

/// Sets min.insync.replicas for the cluster if needed, and removes it from single brokers.
void add_min_insync_replicas(const ClusterView& view, std::vector<MetadataRecord>& records) {
    const ConfigResource all{ConfigResourceType::kBroker, ""};
    if (!view.image.configs_of(all).contains(kMinIsrKey)) {
        records.push_back(
            to_record(all, kMinIsrKey, std::to_string(view.config.min_insync_replicas)));
    }
    for (const auto& [resource, settings] : *view.image.configs) {
        const bool is_broker = resource.type == ConfigResourceType::kBroker && resource != all;
        if (is_broker && settings.contains(kMinIsrKey)) {
            records.push_back(to_record(resource, kMinIsrKey, std::nullopt));
        }
    }
}

}  // namespace

Decision<ControllerResult<wire::UpdateFeaturesResponse>> update_features(
    const ClusterView& view, const wire::UpdateFeaturesRequest& request) {
    ControllerResult<wire::UpdateFeaturesResponse> result;
    result.response.error_message.reset();
    for (const Update& update : request.feature_updates) {
        TRY(check_update(view.image, update, request.validate_only));
        auto& response = result.response.results.emplace_back();
        response.feature = update.feature;
        response.error_message.reset();
        if (request.validate_only || update.feature == kKraftVersion) continue;
        if (update.feature == metadata::kEligibleLeaderReplicasVersion &&
            update.max_version_level > 0) {
            add_min_insync_replicas(view, result.records);
        }
        result.records.emplace_back(wire::FeatureLevelRecord{
            .name = update.feature, .feature_level = update.max_version_level});
    }
    return result;
}

}  // namespace assize::model::controller
