#pragma once

#include <string_view>

#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {

/// A send that occurs twice, in the log or among the records of one reader.
struct Duplicate {
    ledger::SendRef send;
    ledger::RecordLocation one;
    ledger::RecordLocation other;
    /// The reader that got it twice: at the same offset, or at two of which one was truncated.
    const ledger::ReadSpan* read_span = nullptr;
    sim::EventId again = ledger::kNoEvent;
};

/// Returns all duplicates, with the promise of `property` to their producers.
Cases<Duplicate> find_duplicates(const ledger::Ledger& ledger, const Contract& contract,
                                 Property property);
void tell(PropertyVerdict& verdict, const ledger::Ledger& ledger, const Duplicate& duplicate);

/// delivery.at-most-once: no send is in the log at two offsets, and no reader gets one twice.
/// Truncated copies, such as those of a replaced leader, only count if one reader got both.
/// Promised for producers with idempotence or without retries.
/// A consumer group processes no record twice; this is promised if it commits offsets before
/// processing. Source: P6, C5 and C7.
class AtMostOnce final : public LedgerProperty {
public:
    /// Requires: the arguments outlive this object.
    AtMostOnce(const ledger::Ledger& ledger, const GroupDelivery& groups)
        : LedgerProperty(ledger), groups_(groups) {}
    PropertyVerdict finish(const Contract& contract) override;

private:
    const GroupDelivery& groups_;
};

}  // namespace assize::checkers
