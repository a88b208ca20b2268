#pragma once

#include <string_view>
#include <vector>

#include "model/config/broker_config.h"
#include "model/metadata/features.h"
#include "model/metadata/image.h"
#include "model/metadata/record.h"
#include "model/metadata/rejection.h"
#include "model/wire/error_code.h"

namespace assize::model::controller {

using metadata::BrokerIds;
using metadata::BrokerRegistration;
using metadata::Decision;
using metadata::MetadataImage;
using metadata::MetadataRecord;
using metadata::PartitionRegistration;
using metadata::reject;
using metadata::Rejection;
using metadata::TopicImage;
using wire::ErrorCode;

/// Input of all decisions: the cluster with all decided records applied, committed or not, and the
/// configuration of the controller.
struct ClusterView {
    const MetadataImage& image;
    const config::BrokerConfig& config;

    /// Returns true if partitions have eligible leader replicas (KIP-966).
    bool elr_enabled() const {
        return image.feature_level(metadata::kEligibleLeaderReplicasVersion) > 0;
    }
};

/// The records that an operation writes, and the response after they are committed.
template <class Response>
struct ControllerResult {
    std::vector<MetadataRecord> records;
    Response response;
    /// Reason in facts about partitions, if the name of the operation is not
    /// enough.
    std::string_view reason = {};
    /// True if the records must be committed together; false if several batches are allowed.
    bool atomic = true;
};

/// A partition with its topic.
struct PartitionRef {
    const TopicImage& topic;
    std::int32_t index;
    const PartitionRegistration& registration;
};

/// Calls `visit` for all partitions, ordered by topic id and index.
template <class Visit>
void for_each_partition(const MetadataImage& image, Visit visit) {
    for (const auto& [id, topic] : image.topics.by_id()) {
        for (std::size_t index = 0; index < topic->partitions.size(); ++index) {
            visit(
                PartitionRef{*topic, static_cast<std::int32_t>(index), *topic->partitions[index]});
        }
    }
}

/// Returns the sender if it is registered with that epoch.
/// Fails: kStaleBrokerEpoch.
Decision<const BrokerRegistration*> check_broker_epoch(const MetadataImage& image,
                                                       std::int32_t broker, std::int64_t epoch);

}  // namespace assize::model::controller
