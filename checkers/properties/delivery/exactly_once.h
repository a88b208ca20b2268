#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// delivery.exactly-once: at least once and at most once. Promised if both are. A pipeline has
/// exactly one committed result for each input, which follows from all inputs before it (T12); this
/// is promised if offsets and results are in one transaction. The exposure is the balance of the
/// ledger: each send and each offset is counted in exactly one row.
class ExactlyOnce final : public LedgerProperty {
public:
    /// Requires: the arguments outlive this object.
    ExactlyOnce(const ledger::Ledger& ledger, const GroupDelivery& groups)
        : LedgerProperty(ledger), groups_(groups) {}
    PropertyVerdict finish(const Contract& contract) override;

private:
    const GroupDelivery& groups_;
};

}  // namespace assize::checkers
