#pragma once

#include <vector>

#include "checkers/core/router.h"
#include "checkers/explain/causes/metadata_causes.h"
#include "checkers/explain/causes/replication_causes.h"
#include "checkers/explain/causes/transaction_causes.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Adds causes to the witnesses of broken promises, which otherwise show only the impact.
///
/// The causes are events that precede the impact: a late EndTxn, or those in its partition. A
/// promise that has none gets the steps of the first violation of the run: one bug often breaks
/// several promises in turn. A first violation of a `control.` promise replaces the causes, too.
class Causes {
public:
    /// Requires: the arguments outlive this object.
    Causes(const sim::Trace& trace, const ProcessHistory& processes,
           const PartitionHistory& shadows, const state::Ledger& ledger)
        : replication_(trace, processes, shadows), metadata_(trace), transactions_(ledger) {}

    /// Requires: the shadows get each event before the router does.
    void add_to(Router& router);

    /// The causes replace the first steps of a witness, but not the acknowledgement, if there is no
    /// room.
    void explain(std::vector<PropertyVerdict>& properties) const;

private:
    std::vector<WitnessStep> find_causes_of(const PropertyVerdict& verdict) const;

    ReplicationCauses replication_;
    MetadataCauses metadata_;
    TransactionCauses transactions_;
};

}  // namespace assize::checkers
