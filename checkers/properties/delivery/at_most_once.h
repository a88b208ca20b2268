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

}  // namespace assize::checkers
