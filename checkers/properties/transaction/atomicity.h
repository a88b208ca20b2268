#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// atomicity.transaction: all records and offsets of a transaction are committed, or none of them,
/// and the result that the producer got is correct. Partitions without a marker do not count yet.
/// Vacuous without transactions. Source: `markers_agree` and `atomic_transactions`.
class Atomicity final : public LedgerProperty {
public:
    using LedgerProperty::LedgerProperty;
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kOnlyAtTheEnd; }
};

}  // namespace assize::checkers
