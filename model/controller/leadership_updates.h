#pragma once

#include <cstdint>
#include <vector>

#include "model/controller/cluster_view.h"
#include "model/controller/partition_change.h"

namespace assize::model::controller {

/// Settings of a topic that elections depend on.
struct ElectionRules {
    std::int32_t min_isr;
    bool unclean;
};
ElectionRules election_rules(const ClusterView& view, const TopicImage& topic);

/// Adds updates for a broker that is fenced or unregistered, without the broker's own record.
void add_updates_for_leaving(const ClusterView& view, BrokerId broker,
                             std::vector<MetadataRecord>& records);
/// Adds updates for a broker that can lead again: partitions without a leader get one if possible.
void add_updates_for_coming(const ClusterView& view, BrokerId broker,
                            std::vector<MetadataRecord>& records);
/// Adds updates for a broker that restarted after an unclean shutdown and may lack data (KIP-966).
void add_updates_for_unclean_shutdown(const ClusterView& view, BrokerId broker,
                                      std::vector<MetadataRecord>& records);
/// Adds updates for lost replicas in these directories of the broker.
void add_updates_for_failed_directories(const ClusterView& view, BrokerId broker,
                                        const std::vector<Uuid>& failed,
                                        std::vector<MetadataRecord>& records);

/// Adds the update of one partition whose replica on the broker is offline.
void add_update_for_offline_replica(const ClusterView& view, BrokerId broker,
                                    const PartitionRef& partition,
                                    std::vector<MetadataRecord>& records);

/// Returns true if the broker leads a partition.
bool leads_partitions(const MetadataImage& image, BrokerId broker);

// --- Elections.

/// Type of a requested election, by Kafka's numbers.
enum class ElectionType : std::int8_t { kPreferred = 0, kUnclean = 1 };

/// Elects a leader on request.
/// Fails: kElectionNotNeeded, kPreferredLeaderNotAvailable, kEligibleLeadersNotAvailable.
Decision<wire::PartitionChangeRecord> elect_leader(const ClusterView& view,
                                                   const PartitionRef& partition,
                                                   ElectionType type);

/// Returns the elections that make the preferred replica the leader of each partition where it can
/// lead and does not.
/// Source: ReplicationControlManager.maybeBalancePartitionLeaders.
std::vector<MetadataRecord> balance_leaders(const ClusterView& view);

/// Returns unclean elections for partitions that have no leader and whose topics allow that.
/// Source: ReplicationControlManager.maybeElectUncleanLeaders.
std::vector<MetadataRecord> elect_where_leaderless(const ClusterView& view);

}  // namespace assize::model::controller
