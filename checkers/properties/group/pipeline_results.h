#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checkers/state/group_positions.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns the number of copies of a result that readers receive. A copy counts if it is in the
/// log, and is either non-transactional or part of a committed transaction.
std::int64_t committed_copies(const state::Ledger& ledger, state::SendRef result);
/// Does the same for the result of `made`. Clients cannot see the outcome of a transaction whose
/// worker has died and whose results were deleted unread. Without the events of nodes, such a
/// result counts as committed if the next owner of the partition got a committed offset beyond its
/// input.
std::int64_t committed_copies(const state::Ledger& ledger, const state::ReadSpan& span,
                              const state::Transformation& made);

/// Stores in `history` which inputs a pipeline has processed. An input counts as processed once for
/// each committed copy of its result.
void take_results(GroupPartition& history, const state::Ledger& ledger);

/// The committed results for one partition that have a wrong fold. A fold is a digest of all inputs
/// with the same key, in log order.
struct WrongFolds {
    struct Case {
        std::int64_t offset;  // The offset of the input.
        state::SendRef input;
        state::SendRef result;
        std::string expected;  // The count and the fold, such as "3/00c0ffee00c0ffee".
        std::string observed;
        sim::EventId event;  // The event that created the result.
        /// The event at which the pipeline's worker created its first output record after it was
        /// assigned the partition.
        sim::EventId restored;
    };
    std::int64_t count = 0;
    std::optional<Case> first = std::nullopt;
};

/// Finds the committed output records whose hash of the inputs (the fold) is wrong.
/// Requires: The pipeline must have started at the first record of the partition, and must have
/// received every record that was deleted later.
WrongFolds find_wrong_folds(const GroupPartition& history, const state::Ledger& ledger);

}  // namespace assize::checkers
