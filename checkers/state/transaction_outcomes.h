#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns the outcome of the transaction that a send was in, at its place in the log; that of a
/// committed copy, if there are several. None if its record is in no log.
std::optional<state::TransactionFate> fate_of_send(const state::Ledger& ledger,
                                                   state::SendRef send);

/// The outcome of one transaction, part by part: its records in the logs, and the offsets that it
/// had for groups.
struct TransactionTally {
    /// An offset of a group.
    struct Offset {
        std::uint32_t group;
        std::uint32_t partition;
        const state::CommitRequest* request;
    };

    std::int64_t committed = 0;
    std::int64_t aborted = 0;
    std::int64_t missing = 0;  // In no log.
    // The first of each.
    state::SendRef first_committed = {};
    state::SendRef first_aborted = {};
    state::SendRef first_missing = {};
    std::optional<Offset> offset_committed = std::nullopt;
    std::optional<Offset> offset_aborted = std::nullopt;

    bool is_committed() const { return committed > 0 || offset_committed; }
    bool is_aborted() const { return !is_committed() && (aborted > 0 || offset_aborted); }
    /// True if only a part of the transaction is committed.
    bool is_torn() const {
        return is_committed() && (aborted > 0 || missing > 0 || offset_aborted);
    }
};

/// Returns a tally for each of Transactions::all(). Time is linear in the sends.
/// Sends for which `is_left_out` returns true are not counted.
std::vector<TransactionTally> tally_transactions(
    const state::Ledger& ledger, const std::function<bool(state::SendRef)>& is_left_out = {});

}  // namespace assize::checkers
