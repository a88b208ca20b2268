#pragma once

// The rules for a run with real nodes, in which events inside the nodes cannot be observed. See
// RunConfig::sees_nodes.
// Source: docs/kafka/invariants.md#without-the-facts-of-nodes.

#include <vector>

#include "checkers/caveats/matching/attribution.h"
#include "checkers/contract/contract.h"
#include "checkers/properties/property.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Returns true if the event could not be observed on a real node. An outside observer sees only
/// the node's messages, the state of its process, and the admin API's responses about partitions,
/// topics and the controller.
bool is_inside_node(const sim::Event& event, const RunState& run);

/// Decides which violations and expectations count when only clients can be observed.
/// Requires: The arguments must outlive this object.
class WithoutNodes {
public:
    WithoutNodes(const RunState& run, const Contract& contract, const Attribution& attribution)
        : run_(run), contract_(contract), attribution_(attribution) {}

    /// Removes the violations that the clients' events cannot prove. If the guarantee needs events
    /// from inside the nodes, all its violations are removed. Otherwise, only the violations about
    /// records of a deleted topic are removed.
    void discard_unfounded(Findings& findings) const;

    /// Returns the expectations that can be decided from the clients' events. A scenario may expect
    /// a caveat that only the nodes' events would show. The effects of that caveat then appear as
    /// violations without a known cause. In that case, we expect these violations instead of the
    /// caveat.
    /// Requires: Attribution::observe() must have been called.
    std::vector<Expectation> decidable(const std::vector<Expectation>& expectations,
                                       const std::vector<Findings>& all);

    /// Moves the guarantees that need events from inside the nodes to Verdict::not_checked, and
    /// lists the open questions in Verdict::missing_checks. The run becomes undecided if only the
    /// nodes could show the expected violations, or if a topic was deleted and created again.
    /// Requires: decidable() must have been called.
    void complete(Verdict& verdict);

private:
    /// Returns the anomalies of the violations that break a promised guarantee and have no known
    /// cause.
    Anomalies unexplained_in(const Findings& findings) const;

    const RunState& run_;
    const Contract& contract_;
    const Attribution& attribution_;
    std::vector<MissingCheck> open_;
    /// True if only events from inside the nodes could show the expected violations.
    bool expects_unseen_ = false;
};

}  // namespace assize::checkers
