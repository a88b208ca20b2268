#include "model/broker/api_versions_response.h"

#include <algorithm>
#include <bit>
#include <string>

#include "model/config/release.h"
#include "model/metadata/features.h"
#include "model/wire/error_code.h"
#include "sim/stable_sort.h"

namespace assize::model::broker {

namespace {

bool is_alphanumeric(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

// Matches [a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?
bool is_software_name(std::string_view name) {
    return !name.empty() && is_alphanumeric(name.front()) && is_alphanumeric(name.back()) &&
           std::ranges::all_of(name,
                               [](char c) { return is_alphanumeric(c) || c == '-' || c == '.'; });
}

/// Returns the error for an invalid request. From version 3 on the request has the name of the
/// client's software, and from version 5 on it can have the expected cluster and node.
wire::ErrorCode check(const wire::ApiVersionsRequest& request, std::int16_t version,
                      const NodeIdentity& self) {
    if (version < 3) return wire::ErrorCode::kNone;
    if (!is_software_name(request.client_software_name) ||
        !is_software_name(request.client_software_version)) {
        return wire::ErrorCode::kInvalidRequest;
    }
    const bool names_node = request.node_id != -1;
    if (request.cluster_id.has_value() != names_node) return wire::ErrorCode::kInvalidRequest;
    const bool is_expected = !names_node || (*request.cluster_id == self.cluster_id &&
                                             request.node_id == self.node.value());
    return is_expected ? wire::ErrorCode::kNone : wire::ErrorCode::kRebootstrapRequired;
}

void list_apis(const rpc::ApiVersionTable& offered, wire::ApiVersionsResponse& response) {
    for (const rpc::ApiVersionRange& range : offered.ranges()) {
        // librdkafka before 2.0 sends record batches of format 2 only to brokers that list old
        // versions of Produce. They are not supported (KAFKA-18659).
        const bool lists_old_versions = range.key == wire::ApiKey::kProduce;
        response.api_keys.push_back(
            {.api_key = static_cast<std::int16_t>(range.key),
             .min_version = lists_old_versions ? std::int16_t{0} : range.min,
             .max_version = range.max});
    }
}

// Versions before 4 cannot represent a feature whose minimum level is 0.
void list_supported_features(std::int16_t version, wire::ApiVersionsResponse& response) {
    for (const metadata::Feature& feature : metadata::supported_features()) {
        if (version < 4 && feature.min_supported == 0) continue;
        response.supported_features.push_back({.name = std::string(feature.name),
                                               .min_version = feature.min_supported,
                                               .max_version = feature.max_supported});
    }
}

/// Returns the bucket of a text in a Java HashMap with `buckets` buckets.
std::size_t java_bucket(std::string_view text, std::size_t buckets) {
    std::uint32_t hash = 0;
    for (const char c : text) hash = 31 * hash + static_cast<unsigned char>(c);
    return (hash ^ (hash >> 16)) & (buckets - 1);
}

/// Lists the levels in Kafka's order, that of a hash map with a capacity for all features except
/// metadata.version.
void list_finalized_features(const metadata::MetadataImage& image,
                             wire::ApiVersionsResponse& response) {
    auto& levels = response.finalized_features;
    for (const auto& [name, level] : *image.features) {
        if (level <= 0) continue;
        levels.push_back({.name = name, .max_version_level = level, .min_version_level = level});
    }
    if (levels.empty()) return;
    sim::stable_partition(
        levels, [](const auto& level) { return level.name != metadata::kMetadataVersion; });
    const std::size_t buckets = std::bit_ceil((levels.size() - 1) * 4 / 3 + 1);
    sim::stable_sort(levels, {},
                     [&](const auto& level) { return java_bucket(level.name, buckets); });
    if (image.applied) response.finalized_features_epoch = image.applied->offset.value();
}

}  // namespace

wire::ApiVersionsResponse api_versions_response_to(const wire::ApiVersionsRequest& request,
                                                   std::int16_t version, const NodeIdentity& self,
                                                   const rpc::ApiVersionTable& offered,
                                                   const metadata::MetadataImage& image) {
    wire::ApiVersionsResponse response{.error_code = check(request, version, self)};
    if (response.error_code != wire::ErrorCode::kNone) return response;
    if (self.release == config::Release::k3_9) {
        for (const config::OfferedApi& api : config::apis_of_3_9()) {
            response.api_keys.push_back({.api_key = static_cast<std::int16_t>(api.key),
                                         .min_version = api.min,
                                         .max_version = api.max});
        }
        response.finalized_features_epoch = 0;  // The version of /feature, which has no features.
        return response;
    }
    list_apis(offered, response);
    list_supported_features(version, response);
    list_finalized_features(image, response);
    return response;
}

}  // namespace assize::model::broker
