#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// order.no-skip: a reader does not skip existing records while it reads from one to the next. A
/// record exists if another reader got it or a leader committed it. Control records and records
/// that were deleted by then may be skipped. Source: `read_in_offset_order`; the gaps are proved by
/// the ledger.
class NoSkip final : public LedgerProperty {
public:
    using LedgerProperty::LedgerProperty;
    Findings finish(const RunState& run) override;
};

}  // namespace assize::checkers
