#pragma once

#include <cstdint>
#include <vector>

#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// A commit of a lower offset than the one before it.
struct Regress {
    std::uint32_t group;
    std::uint32_t partition;
    const state::CommittedOffset* before;
    const state::CommittedOffset* after;
    const state::CommitRequest* request;  // Of `after`. Null: unknown.
};
/// Returns true if a seek, a reset or a truncation moved the consumer to a lower position before
/// it committed `request`, and after it read the records of `higher` if that is its own.
/// Null: unknown.
bool was_set_back(const state::Ledger& ledger, const state::CommitRequest* higher,
                  const state::CommitRequest& request, std::uint32_t partition);
/// Returns those that no change of a position accounts for.
std::vector<Regress> find_regressions(const RunState& run);
Violation violation_of(const Regress& found, const state::Ledger& ledger);

}  // namespace assize::checkers
