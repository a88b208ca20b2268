#pragma once

#include <vector>

#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {

/// A send that appears twice, either in the log or among the records that one reader received.
struct Duplicate {
    state::SendRef send;
    state::RecordLocation one;
    state::RecordLocation other;
    /// The period of reading in which one reader received the record twice. The reader may have
    /// received the same offset twice. Or it received two copies, and one copy was later truncated.
    const state::ReadSpan* read_span = nullptr;
    sim::EventId again = state::kNoEvent;
    bool is_first = true;  // False for the third and later copies of a send.
};

/// Returns one Duplicate for each copy of a send after the first copy.
std::vector<Duplicate> find_duplicates(const state::Ledger& ledger);
Violation violation_of(const Duplicate& duplicate, const state::Ledger& ledger);

}  // namespace assize::checkers
