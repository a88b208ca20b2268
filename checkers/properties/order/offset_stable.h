#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// order.offset-stable: an offset of a partition always has the same record, for all readers, and
/// for the producer that got the offset in a response. A topic that is created again starts from
/// the beginning. Source: `one_record_per_offset`.
class OffsetStable final : public LedgerProperty {
public:
    using LedgerProperty::LedgerProperty;
    Findings finish(const RunState& run) override;
};

}  // namespace assize::checkers
