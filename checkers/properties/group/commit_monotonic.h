#pragma once

#include <cstdint>
#include <vector>

#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// A commit whose offset is lower than the offset of the previous commit.
struct Regress {
    std::uint32_t group;
    std::uint32_t partition;
    const state::CommittedOffset* before;
    const state::CommittedOffset* after;
    /// The request that committed `after`, or null if the request is unknown.
    const state::CommitRequest* request;
};
/// Returns true if a seek, a reset or a truncation moved the consumer to a lower position before
/// the consumer sent `request`. `higher` is the earlier commit of a higher offset, or null if that
/// commit is unknown. If the same consumer sent `higher`, the position must have moved after the
/// consumer read the records that `higher` covers.
bool was_set_back(const state::Ledger& ledger, const state::CommitRequest* higher,
                  const state::CommitRequest& request, std::uint32_t partition);
/// Returns the decreases of committed offsets that are not explained by a change of the consumer's
/// position.
std::vector<Regress> find_regressions(const RunState& run);
Violation violation_of(const Regress& found, const state::Ledger& ledger);

}  // namespace assize::checkers
