#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checkers/state/group_positions.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns how many copies of a result its readers get: those in the log that are in no transaction
/// or in a committed one.
std::int64_t committed_copies(const state::Ledger& ledger, state::SendRef result);

/// Sets which inputs the application of a pipeline processed: those that have a committed result,
/// once for each copy of it.
void take_results(GroupPartition& history, const state::Ledger& ledger);

/// The committed results of a partition whose fold is not that of all inputs of their key, in the
/// order of the log.
struct WrongFolds {
    struct Case {
        std::int64_t offset;  // Of the input.
        state::SendRef input;
        state::SendRef result;
        std::string expected;  // "3/00c0ffee00c0ffee"
        std::string observed;
        sim::EventId event;     // When the result was made.
        sim::EventId restored;  // The first result of its worker since it got the partition.
    };
    std::int64_t count = 0;
    std::optional<Case> first = std::nullopt;
};

/// Requires: the pipeline began with the first record of the partition, and has seen all that was
/// deleted since.
WrongFolds find_wrong_folds(const GroupPartition& history, const state::Ledger& ledger);

}  // namespace assize::checkers
