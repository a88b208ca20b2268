#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "model/config/broker_config.h"
#include "model/metadata/delta.h"
#include "model/metadata/image.h"
#include "model/types.h"
#include "model/wire/messages/update_metadata.h"

namespace assize::model::broker {

/// The leader of a partition in UpdateMetadata, and its leader epoch in StopReplica, while its
/// topic is being deleted.
inline constexpr std::int32_t kDuringDelete = -2;

/// Returns none for a negative id: no leader, or no controller.
std::optional<BrokerId> broker_if_any(std::int32_t id);

/// A broker's metadata with ZooKeeper: the sum of the UpdateMetadata requests that it accepted, and
/// the settings that it read. No epochs are compared, so a later request always wins.
///
/// In the image, all brokers are live and have the epoch -1. An offline replica is in the directory
/// kDirectoryLost. A partition without replicas is one that no request has had yet.
/// Source: Kafka 3.9, ZkMetadataCache. Departs: a topic is removed with its first deleted
/// partition; states of an unknown topic without an id are ignored.
class ZkMetadataCache {
public:
    /// Requires: `config` outlives this object.
    explicit ZkMetadataCache(const config::BrokerConfig& config) : config_(config) {}

    const metadata::MetadataImage& image() const { return image_; }
    /// Returns the sender of the last request.
    std::optional<BrokerId> controller() const { return controller_; }

    /// Returns the id that Metadata shows for a topic that the image lacks: zero, unless the last
    /// request with the topic deleted it when it was missing already. Kafka keeps that id.
    Uuid leftover_id(const std::string& topic) const;

    /// Applies a request of version 5 or later. A topic that only gets another id does not count as
    /// deleted.
    metadata::MetadataDelta update(const wire::UpdateMetadataRequest& request);
    /// Replaces the dynamic settings of a resource.
    metadata::MetadataDelta set_config(const metadata::ConfigResource& resource,
                                       config::Settings settings);

private:
    void adopt_id(const wire::UpdateMetadataRequest::TopicState& topic);
    void update(metadata::TopicsImage& topics,
                const wire::UpdateMetadataRequest::TopicState& topic) const;
    std::size_t least_partitions(const std::string& topic) const;
    metadata::MetadataDelta replace_by(metadata::MetadataImage next);

    const config::BrokerConfig& config_;
    metadata::MetadataImage image_;
    std::optional<BrokerId> controller_;
    std::map<std::string, Uuid> leftover_ids_;
};

}  // namespace assize::model::broker
