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
    /// If one consumer received the record twice, the period of reading in which that happened. The
    /// consumer either received the same offset twice, or received two copies of which one was
    /// later truncated.
    const state::ReadSpan* read_span = nullptr;
    sim::EventId again = state::kNoEvent;
    /// True for the first duplicate of a send, which is the send's second copy.
    bool is_first = true;
};

/// Returns one Duplicate for each copy of a send after the first copy.
std::vector<Duplicate> find_duplicates(const state::Ledger& ledger);
Violation violation_of(const Duplicate& duplicate, const state::Ledger& ledger);

}  // namespace assize::checkers
