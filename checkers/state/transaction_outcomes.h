#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "checkers/state/ledger.h"

namespace assize::checkers {

/// Returns the outcome that the log shows for the transaction of a send. If the record is in the
/// log several times, a committed copy takes precedence. Returns std::nullopt if the record is not
/// in any log.
std::optional<state::TransactionFate> fate_of_send(const state::Ledger& ledger,
                                                   state::SendRef send);

/// The outcomes of the parts of one transaction. The parts are the records that the transaction
/// wrote and the offsets that it committed for groups.
struct TransactionTally {
    /// An offset that the transaction tried to commit for a group.
    struct Offset {
        std::uint32_t group;
        std::uint32_t partition;
        const state::CommitRequest* request;
    };

    std::int64_t committed = 0;
    std::int64_t aborted = 0;
    std::int64_t missing = 0;  // The number of records that are not in any log.
    // The first committed, aborted and missing record.
    state::SendRef first_committed = {};
    state::SendRef first_aborted = {};
    state::SendRef first_missing = {};
    std::optional<Offset> offset_committed = std::nullopt;
    std::optional<Offset> offset_aborted = std::nullopt;

    bool is_committed() const { return committed > 0 || offset_committed; }
    bool is_aborted() const { return !is_committed() && (aborted > 0 || offset_aborted); }
    /// Returns true if only a part of the transaction is committed.
    bool is_torn() const {
        return is_committed() && (aborted > 0 || missing > 0 || offset_aborted);
    }
};

/// Returns a tally for each transaction in Transactions::all(). Sends for which `is_left_out`
/// returns true are not counted. The time is linear in the number of sends.
std::vector<TransactionTally> tally_transactions(
    const state::Ledger& ledger, const std::function<bool(state::SendRef)>& is_left_out = {});

}  // namespace assize::checkers
