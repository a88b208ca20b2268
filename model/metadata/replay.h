#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/metadata/image.h"
#include "model/metadata/record.h"
#include "model/types.h"
#include "sim/result.h"

namespace assize::model::metadata {

/// The parts of the image that a record changed.
struct Touched {
    std::vector<std::pair<Uuid, std::int32_t>> partitions = {};
    std::optional<Uuid> deleted_topic = std::nullopt;
    std::optional<BrokerId> broker = std::nullopt;
    std::optional<ConfigResource> config = std::nullopt;
    bool features = false;
    bool clients = false;  // Quotas, credentials or ACLs of clients changed.
};

/// Applies a record of the metadata log. Ignores the beginning and end of a metadata transaction:
/// see MetadataLoader.
/// Fails: a record that does not match the image, which then stays unchanged.
sim::Result<Touched, ReplayError> replay(MetadataImage& image, const MetadataRecord& record);

/// Returns the partition after a change. Each change increments its epoch, and each that sets the
/// leader, even to the same one, its leader epoch.
/// Fails: unless there is a directory for each replica, and the leader is a replica.
sim::Result<PartitionRegistration, ReplayError> merge(PartitionRegistration partition,
                                                      const wire::PartitionChangeRecord& change);

}  // namespace assize::model::metadata
