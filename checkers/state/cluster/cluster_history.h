#pragma once

#include "checkers/core/router.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"

namespace assize::checkers {

/// The one history of the cluster in a run, which all checkers, caveats and explanations query.
struct ClusterHistory {
    /// The trace must outlive this object.
    explicit ClusterHistory(const sim::Trace& trace) : processes(trace), partitions(trace) {}

    /// Must be called before the readers of the history are added. A query during an event then
    /// includes that event.
    void add_to(Router& router) {
        router.add(processes);
        router.add(partitions);
    }

    ProcessHistory processes;
    PartitionHistory partitions;
};

}  // namespace assize::checkers
