#pragma once

#include <vector>

#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {

/// A send that occurs twice, in the log or among the records of one reader.
struct Duplicate {
    state::SendRef send;
    state::RecordLocation one;
    state::RecordLocation other;
    /// The reader that got it twice: at the same offset, or at two of which one was truncated.
    const state::ReadSpan* read_span = nullptr;
    sim::EventId again = state::kNoEvent;
    bool is_first = true;  // False for the third copy of a send, and later ones.
};

/// Returns all duplicates: one for each further copy of a send.
std::vector<Duplicate> find_duplicates(const state::Ledger& ledger);
Violation violation_of(const Duplicate& duplicate, const state::Ledger& ledger);

/// delivery.at-most-once: no send is in the log at two offsets, and no reader gets one twice.
/// Truncated copies, such as those of a replaced leader, only count if one reader got both.
/// A consumer group processes no record twice. Source: `written_at_most_once`,
/// `delivered_at_most_once` and `processing_follows_commits`.
class AtMostOnce final : public LedgerProperty {
public:
    /// Requires: the arguments outlive this object.
    AtMostOnce(const state::Ledger& ledger, const GroupDelivery& groups)
        : LedgerProperty(ledger), groups_(groups) {}
    Findings finish(const RunState& run) override;

private:
    const GroupDelivery& groups_;
};

}  // namespace assize::checkers
