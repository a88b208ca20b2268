#pragma once

#include <cstdint>
#include <optional>

#include "model/controller/cluster_view.h"
#include "model/metadata/registration.h"

namespace assize::model::controller {

enum class Election : std::uint8_t {
    kOnline,     // The current leader if possible, else the first one in sync.
    kPreferred,  // The first replica if possible.
    kUnclean,    // If none in sync is available, the first online one; may lose records.
};

/// State of brokers: that of the image, with exceptions for brokers whose change is being
/// written.
struct Liveness {
    const MetadataImage& image;
    std::optional<BrokerId> leaving = std::nullopt;
    std::optional<BrokerId> coming = std::nullopt;

    /// Returns true if the broker is active and its directory for the partition is online.
    bool may_lead(const PartitionRegistration& partition, BrokerId broker) const;
};

/// Computes the consequences of a change to a partition: completion of a reassignment, the leader,
/// the eligible leader replicas (KIP-966), and the resulting record.
/// Set the fields, then call build() once.
/// Source: PartitionChangeBuilder.
/// Departs: the ELR holds replicas only.
class PartitionChangeBuilder {
public:
    PartitionChangeBuilder(const ClusterView& view, const PartitionRef& partition,
                           Liveness liveness, std::int32_t min_isr);

    Election election = Election::kOnline;
    BrokerIds isr;  // Target values; initially those of the partition.
    BrokerIds replicas;
    BrokerIds adding;
    BrokerIds removing;
    metadata::LeaderRecoveryState leader_recovery_state;
    BrokerIds unclean_shutdown = {};  // Replicas that may lack data: no longer eligible.

    /// Returns none if nothing changes.
    std::optional<wire::PartitionChangeRecord> build();

private:
    struct Elected {
        std::optional<BrokerId> leader;
        bool unclean = false;
    };

    void complete_reassignment();
    void settle_elr();
    Elected elect() const;
    bool is_valid_leader(BrokerId broker) const;
    bool is_last_known_leader_electable() const;
    void elect_into(wire::PartitionChangeRecord& record);
    void bump_leader_epoch_if_replicas_left(wire::PartitionChangeRecord& record) const;
    void write_elr(wire::PartitionChangeRecord& record) const;
    void write_assignment(wire::PartitionChangeRecord& record) const;
    std::size_t effective_min_isr() const;

    const ClusterView& view_;
    const PartitionRegistration& before_;
    Liveness liveness_;
    std::int32_t min_isr_;
    wire::PartitionChangeRecord record_;  // Has the ids of topic and partition.
    BrokerIds elr_;
};

/// Returns the directory of a new replica: the broker's only one, or unassigned.
Uuid default_directory(const MetadataImage& image, BrokerId broker);

}  // namespace assize::model::controller
