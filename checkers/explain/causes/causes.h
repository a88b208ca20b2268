#pragma once

#include <vector>

#include "checkers/core/router.h"
#include "checkers/explain/causes/metadata_causes.h"
#include "checkers/explain/causes/replication_causes.h"
#include "checkers/explain/causes/transaction_causes.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Adds causes to the witness of each violation. A witness is the list of events that shows how a
/// violation happened. Without the causes, a witness shows only the impact.
///
/// The causes are events before the impact: a late EndTxn request, or events in the affected
/// partition. One bug often violates several guarantees in turn, so the run's first violation can
/// also serve as the cause. Its steps are used if no other cause is found. They are always used if
/// the name of the first violated guarantee starts with `control.`.
class Causes {
public:
    /// Requires: the arguments outlive this object.
    Causes(const sim::Trace& trace, const ProcessHistory& processes,
           const PartitionHistory& shadows, const state::Ledger& ledger)
        : replication_(trace, processes, shadows), metadata_(trace), transactions_(ledger) {}

    /// Registers the collectors of causes with the router.
    /// Requires: The PartitionHistory that was passed to the constructor receives each event before
    /// the router does.
    void add_to(Router& router);

    /// Adds the causes to each witness. If a witness is full, the causes replace its first steps,
    /// except for the acknowledgement.
    void explain(std::vector<PropertyVerdict>& properties) const;

private:
    std::vector<WitnessStep> find_causes_of(const PropertyVerdict& verdict) const;

    ReplicationCauses replication_;
    MetadataCauses metadata_;
    TransactionCauses transactions_;
};

}  // namespace assize::checkers
