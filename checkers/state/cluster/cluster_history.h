#pragma once

#include "checkers/core/router.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"

namespace assize::checkers {

/// The history of the cluster in a run. All checkers, caveats and explanations share one instance.
struct ClusterHistory {
    /// The trace must outlive this object.
    explicit ClusterHistory(const sim::Trace& trace) : processes(trace), partitions(trace) {}

    /// Subscribes the history to events. Call this before adding any reader of the history, so that
    /// a query during an event already includes that event.
    void add_to(Router& router) {
        router.add(processes);
        router.add(partitions);
    }

    ProcessHistory processes;
    PartitionHistory partitions;
};

}  // namespace assize::checkers
