#pragma once

// The rules for a run with real nodes, whose inner facts do not exist: see RunConfig::sees_nodes.
// Source: docs/kafka/invariants.md#without-the-facts-of-nodes.

#include <vector>

#include "checkers/caveats/matching/attribution.h"
#include "checkers/contract/contract.h"
#include "checkers/properties/property.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Returns true for an event that a real node would not show. Its messages, its process, and the
/// answers of the admin API about partitions, topics and the controller can be seen from outside.
bool is_inside_node(const sim::Event& event, const RunState& run);

/// Decides which findings and expectations count. Requires: the arguments outlive this object.
class WithoutNodes {
public:
    WithoutNodes(const RunState& run, const Contract& contract, const Attribution& attribution)
        : run_(run), contract_(contract), attribution_(attribution) {}

    /// Removes the violations for which clients are no evidence: all of a property that needs
    /// nodes, and those about the records of a topic that was deleted.
    void discard_unfounded(Findings& findings) const;

    /// Returns the expectations that clients can decide. An expected caveat that was not recognised
    /// is replaced by the violations without a known cause that it can explain, if there are any.
    /// Requires: the causes were observed.
    std::vector<Expectation> decidable(const std::vector<Expectation>& expectations,
                                       const std::vector<Findings>& all);

    /// Moves the properties that need nodes to Verdict::not_checked, and adds the open questions.
    /// A run is undecided if it has no other evidence for an expected violation, or if a topic was
    /// created again. Requires: decidable() was called.
    void complete(Verdict& verdict);

private:
    /// Returns the kinds of the violations that break a promise, and have no known cause.
    Anomalies unexplained_in(const Findings& findings) const;

    const RunState& run_;
    const Contract& contract_;
    const Attribution& attribution_;
    std::vector<MissingCheck> open_;
    bool expects_unseen_ = false;  // All expected violations are of properties that need nodes.
};

}  // namespace assize::checkers
