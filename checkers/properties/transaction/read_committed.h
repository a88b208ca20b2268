#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// isolation.read-committed: a consumer with isolation.level=read_committed gets no record of an
/// aborted or open transaction, and none above the last stable offset, which is the start of the
/// first transaction without a committed marker. Other consumers are checked as well, but without a
/// promise. Vacuous without transactions. Source: `reads_only_committed` and
/// `valid_last_stable_offset`.
class ReadCommitted final : public LedgerProperty {
public:
    using LedgerProperty::LedgerProperty;
    Findings finish(const RunState& run) override;
};

}  // namespace assize::checkers
