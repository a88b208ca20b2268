#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "checkers/core/event_of.h"
#include "checkers/invariants/replication/loss_oracle.h"
#include "model/facts.h"

namespace assize::checkers {

/// The members of a partition's ELR that may lack committed records, because the leader had not
/// learnt yet that min.insync.replicas was raised.
///
/// The controller adds a replica to the ELR by the new minimum, and the leader goes on committing
/// records by the old one. The response to AlterPartition does not have the minimum.
/// Source: docs/kafka/stale-min-isr.md.
class StaleMinIsr {
public:
    using Events = EventOf<model::BecameLeader, model::MinIsrChanged, model::ConfigChanged,
                           model::MetadataApplied>;

    /// Requires: the arguments outlive this object.
    StaleMinIsr(PartitionHistory& shadows, const LossOracle& losses)
        : shadows_(shadows), losses_(losses) {}

    void on_event(const Events& event);
    /// Called after each change of the committed state of the partition.
    void update(const PartitionShadow& partition);

    /// Returns the first offset that a replica may lack.
    std::optional<std::int64_t> may_lack_from(const PartitionShadow& partition,
                                              std::int32_t broker) const;

private:
    struct Leader {
        std::optional<std::int32_t> broker = std::nullopt;
        std::int32_t min_isr = 0;
    };

    void on_leader(const PartitionShadow& partition, Leader leader);

    PartitionHistory& shadows_;
    const LossOracle& losses_;
    std::int64_t changed_at_ = -1;  // The metadata offset of the last change of the minimum.
    /// By node: the begin of the metadata that it applied last. Its logs follow all before that.
    std::map<std::int32_t, std::int64_t> metadata_begins_;
    std::map<std::size_t, Leader> leaders_;  // By the number of the partition.
    /// By the number of the partition and the broker: the first offset that the replica may lack.
    std::map<std::size_t, std::map<std::int32_t, std::int64_t>> behind_;
};

}  // namespace assize::checkers
