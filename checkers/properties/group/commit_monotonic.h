#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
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
    /// The request that committed the lower offset (`after`), or null if the request is unknown.
    const state::CommitRequest* request;
};
/// Returns true if `request` commits a lower offset because the consumer's position had moved back,
/// through a seek, a reset or a truncation. `higher` is the earlier commit of a higher offset, or
/// null if that commit is unknown. If the same consumer sent both commits, it must have read the
/// records for `higher` before it moved back, and must have sent `request` after the move.
bool was_set_back(const state::Ledger& ledger, const state::CommitRequest* higher,
                  const state::CommitRequest& request, std::uint32_t partition);
/// Returns the decreases of committed offsets that are not explained by a change of the consumer's
/// position.
std::vector<Regress> find_regressions(const RunState& run);
Violation violation_of(const Regress& found, const state::Ledger& ledger);
/// Returns a sentence about a committed offset that changed wrongly. `to` is std::nullopt if the
/// group no longer has a committed offset.
std::string describe_moved_offset(std::string_view group, std::string_view partition,
                                  std::int64_t from, std::optional<std::int64_t> to);

}  // namespace assize::checkers
