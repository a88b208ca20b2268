#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/metadata/image.h"
#include "model/metadata/rejection.h"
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

enum class Shuffle : bool { kNo, kYes };

/// Places replicas as the KRaft controller does: over racks, and within a rack over its brokers.
/// The first rack is random, and each partition starts one rack later than the one before. After
/// as many partitions as there are unfenced brokers, the racks and their brokers are shuffled, so
/// that a large topic uses many different sets of brokers. A fenced broker is used only if its rack
/// has no other, and never as leader.
/// Source: StripedReplicaPlacer.
/// Fails: kInvalidReplicationFactor.
Decision<std::vector<BrokerIds>> place_replicas(const std::vector<UsableBroker>& brokers,
                                                std::int32_t partitions,
                                                std::int32_t replication_factor,
                                                sim::Random& random,
                                                Shuffle shuffle = Shuffle::kYes);

/// The partitions of a topic that gets more.
struct ExistingPartitions {
    std::size_t count;
    BrokerId first_replica;  // Of partition 0.
};

/// Places replicas as a cluster with ZooKeeper does. The brokers lead in turn, with alternating
/// racks. The followers are in other racks if possible, and their distance from the leader grows
/// after each round. A new topic starts at random; added partitions continue from `existing`.
/// Requires: `brokers` is ordered by id.
/// Source: Kafka 3.9, AdminUtils.assignReplicasToBrokers. Departs: if only some brokers have a
/// rack, the others count as one more rack, where Kafka rejects the request.
/// Fails: kInvalidReplicationFactor.
Decision<std::vector<BrokerIds>> place_round_robin(
    const std::vector<UsableBroker>& brokers, std::int32_t partitions,
    std::int32_t replication_factor, sim::Random& random,
    std::optional<ExistingPartitions> existing = std::nullopt);

}  // namespace assize::model::metadata
