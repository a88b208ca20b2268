#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "checkers/core/router.h"
#include "checkers/invariants/replication/loss.h"
#include "checkers/state/cluster/replica_logs.h"

namespace assize::checkers {

/// The trackers of Kafka's known bugs, as the white box sees them. The invariants recognise no bug
/// themselves; checkers/caveats/trackers/ implements this interface.
///
/// A run may stop at its first unexplained violation, so these trackers must see an event before
/// the white box reports a violation at that event.
class CauseTrackers {
public:
    virtual ~CauseTrackers() = default;

    /// Adds the handlers that get an event before the logs and the loss oracle show it.
    virtual void add_before_logs(Router& router) = 0;
    /// Adds the handlers that get an event when the logs show it, before transactions are checked.
    virtual void add_after_logs(Router& router) = 0;
    /// Called when the loss oracle has a new committed state of the partition.
    virtual void on_in_force(const PartitionShadow& partition) = 0;

    /// A known reason why an eligible replica may lack committed records.
    struct Shortfall {
        Loss::Cause cause;
        std::int64_t from;          // The first offset that the replica may lack.
        bool deletes_logs = false;  // The logs of the whole ISR are about to be deleted.
    };
    /// Called with the leader and the ISR of a committed state, before it is in force.
    virtual std::optional<Shortfall> shortfall_of(const PartitionShadow& partition,
                                                  std::optional<std::int32_t> leader,
                                                  const std::set<std::int32_t>& isr) const = 0;
    /// Returns a known reason why the next state may add a tainted replica to the ISR.
    virtual std::optional<Loss::Cause> why_tainted_may_join(const PartitionShadow& partition,
                                                            std::int32_t leader_epoch) const = 0;
    /// Returns null if there is no known reason why the log of the replica may differ.
    virtual const UndetectedDivergence* divergence_of(const PartitionShadow& partition,
                                                      std::int32_t broker) const = 0;
};

}  // namespace assize::checkers
