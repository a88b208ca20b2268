#pragma once

#include <map>
#include <string>

#include "scenarios/run/faults/triggers/down_counts.h"

namespace assize::scenarios {

/// Runs the probes of Plan::orchestrator, and restarts nodes that exit without a fault of the plan.
/// It is part of the deployment, so it also works after the faults have ended. It does nothing if
/// the plan has no orchestrator.
///
/// Source: Kubernetes, Pod Lifecycle. Departs: The first start of the cluster is not probed.
class Orchestrator : sim::NonCopyable {
public:
    /// Requires: This object and its arguments exist as long as the simulation runs.
    Orchestrator(World& world, DownCounts& down_counts);

private:
    /// The state of the probes for one incarnation of a node.
    struct Probes {
        sim::IncarnationId incarnation{0};
        sim::Instant started_at = sim::Instant::origin();
        sim::Instant passed_at = started_at;
        sim::Instant next_at = started_at;
        std::int32_t failures = 0;
        bool is_open = false;      // The broker has opened its port.
        bool has_started = false;  // A probe has succeeded.
    };

    void look();
    void probe(const std::string& name, Probes& probes);
    void restart(const std::string& name);

    World& world_;
    DownCounts& down_counts_;
    std::map<std::string, Probes> probes_;
    std::map<std::string, sim::Duration> backoffs_;  // The wait before the next restart.
};

}  // namespace assize::scenarios
