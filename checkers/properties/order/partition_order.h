#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// order.partition: each reader gets the records of a partition with increasing offsets, and none
/// below its first position, until the partition is assigned again or its position is changed (by a
/// seek, auto.offset.reset, or a truncation that it detected). order.offset-stable
/// checks that all readers get the same record at an offset. Together, both guarantee the same
/// order for all readers. Source: `read_in_offset_order`.
class PartitionOrder final : public LedgerProperty {
public:
    using LedgerProperty::LedgerProperty;
    Findings finish(const RunState& run) override;
};

}  // namespace assize::checkers
