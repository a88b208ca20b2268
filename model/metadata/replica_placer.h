#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/metadata/image.h"
#include "model/metadata/refusal.h"
#include "sim/random.h"

namespace assize::model::metadata {

/// A broker that replicas can be placed on.
struct UsableBroker {
    BrokerId id;
    std::optional<std::string> rack;
    bool fenced;
};

/// Returns registered brokers that are not shutting down, ordered by id.
std::vector<UsableBroker> usable_brokers(const MetadataImage& image);

/// Distributes replicas over racks, and within a rack over its brokers. Each partition starts one
/// rack later than the one before, so that the numbers of leaders per rack (or per broker, without
/// racks) differ by at most one. Within a rack, leaders can be less balanced, as in Kafka. The
/// first rack is random. A fenced broker is used only if its rack has no other, and never as
/// leader.
/// Source: StripedReplicaPlacer.
/// Fails: kInvalidReplicationFactor.
Decision<std::vector<BrokerIds>> place_replicas(const std::vector<UsableBroker>& brokers,
                                                std::int32_t partitions,
                                                std::int32_t replication_factor,
                                                sim::Random& random);

}  // namespace assize::model::metadata
