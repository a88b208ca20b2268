#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// group.orderly-handover: if a member gives a partition back in order, and none of its commits for
/// the records fails or goes unanswered, the next owner repeats nothing that it has processed.
/// Vacuous if no member that had processed records gave a partition back.
/// Source: Kafka, ConsumerRebalanceListener.onPartitionsRevoked; enable.auto.commit.
class OrderlyHandover final : public LedgerProperty {
public:
    /// Requires: the arguments outlive this object.
    OrderlyHandover(const state::Ledger& ledger, const GroupDelivery& groups)
        : LedgerProperty(ledger), groups_(groups) {}
    Findings finish(const RunState& run) override;

private:
    const GroupDelivery& groups_;
};

}  // namespace assize::checkers
