#pragma once

#include <cstdint>
#include <optional>
#include <set>

#include "checkers/core/router.h"
#include "checkers/invariants/replication/loss.h"
#include "checkers/state/cluster/replica_logs.h"

namespace assize::checkers {

/// The interface to the trackers, which watch a run for signs of Kafka's known bugs. The invariant
/// checkers do not recognize any bug themselves, so the class that runs them (WhiteBox) calls the
/// trackers. The code in checkers/caveats/trackers/ implements this interface.
///
/// A run may stop at the first violation that has no known cause. The trackers must therefore see
/// an event before the WhiteBox reports a violation at that event.
class CauseTrackers {
public:
    virtual ~CauseTrackers() = default;

    /// Adds the handlers that receive an event before the checkers' copies of the logs and the loss
    /// oracle are updated for the event.
    virtual void add_before_logs(Router& router) = 0;
    /// Adds the handlers that receive an event after the checkers' copies of the logs are updated,
    /// but before transactions are checked.
    virtual void add_after_logs(Router& router) = 0;
    /// Called after the loss oracle has received a new committed state of the partition.
    virtual void on_in_force(const PartitionShadow& partition) = 0;

    /// A known reason why a replica that can be elected may be missing committed records.
    struct Shortfall {
        Loss::Cause cause;
        std::int64_t from;          // The first offset that the replica may be missing.
        bool deletes_logs = false;  // True if all ISR members are about to delete their logs.
    };
    /// Returns a known reason why a new committed state with this leader and ISR may lose records.
    /// Called before the state takes effect.
    virtual std::optional<Shortfall> shortfall_of(const PartitionShadow& partition,
                                                  std::optional<std::int32_t> leader,
                                                  const std::set<std::int32_t>& isr) const = 0;
    /// Returns a known reason why the next state may add a tainted replica to the ISR. A replica is
    /// tainted if a fault may have removed its records.
    virtual std::optional<Loss::Cause> why_tainted_may_join(const PartitionShadow& partition,
                                                            std::int32_t leader_epoch) const = 0;
    /// Returns a known reason why the replica's log may differ from the committed records, or null
    /// if no reason is known.
    virtual const UndetectedDivergence* divergence_of(const PartitionShadow& partition,
                                                      std::int32_t broker) const = 0;
};

}  // namespace assize::checkers
