#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// delivery.exactly-once: at least once and at most once. A pipeline has exactly one committed
/// result for each input, which follows from all inputs before it (`one_output_per_input`). The
/// exposure is the balance of the ledger: each send and each offset is counted in exactly one row.
class ExactlyOnce final : public LedgerProperty {
public:
    /// Requires: the arguments outlive this object.
    ExactlyOnce(const state::Ledger& ledger, const GroupDelivery& groups)
        : LedgerProperty(ledger), groups_(groups) {}
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kOnlyAtTheEnd; }

private:
    const GroupDelivery& groups_;
};

}  // namespace assize::checkers
