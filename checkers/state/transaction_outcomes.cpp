#include "checkers/state/transaction_outcomes.h"

namespace assize::checkers {

using state::CommitRequest;
using state::kNoNumber;
using state::Ledger;
using state::RecordLocation;
using state::SendFate;
using state::SendRef;
using state::TransactionFate;

namespace {

bool is_in_no_log(const Ledger& ledger, SendRef send) {
    const SendFate fate = ledger.record_index().row_of(send).fate;
    return fate == SendFate::kLost || fate == SendFate::kCut || fate == SendFate::kNeverWritten;
}

void count_send(TransactionTally& tally, const Ledger& ledger, SendRef send) {
    const auto note = [&](std::int64_t& count, SendRef& first) {
        count += 1;
        if (!first.known()) first = send;
    };
    const auto fate = fate_of_send(ledger, send);
    if (!fate) {
        if (is_in_no_log(ledger, send)) note(tally.missing, tally.first_missing);
    } else if (*fate == TransactionFate::kCommitted) {
        note(tally.committed, tally.first_committed);
    } else if (*fate == TransactionFate::kAborted) {
        note(tally.aborted, tally.first_aborted);
    }
}

void count_offsets(std::vector<TransactionTally>& tallies, const Ledger& ledger) {
    ledger.commits().for_each([&](std::uint32_t group, std::uint32_t partition,
                                  const state::Commits::OfPartition& commits) {
        for (const CommitRequest& request : commits.requests) {
            if (request.transaction == kNoNumber) continue;
            TransactionTally& tally = tallies[request.transaction];
            const TransactionTally::Offset offset{group, partition, &request};
            if (request.fate == TransactionFate::kCommitted) tally.offset_committed = offset;
            if (request.fate == TransactionFate::kAborted) tally.offset_aborted = offset;
        }
    });
}

}  // namespace

std::optional<TransactionFate> fate_of_send(const Ledger& ledger, SendRef send) {
    std::optional<TransactionFate> found;
    ledger.record_index().for_each_location(send, [&](const RecordLocation& location) {
        if (!location.survives && !location.deleted) return;
        if (found == TransactionFate::kCommitted) return;
        found = ledger.fate_of(location);
    });
    return found;
}

std::vector<TransactionTally> tally_transactions(const Ledger& ledger,
                                                 const std::function<bool(SendRef)>& is_left_out) {
    std::vector<TransactionTally> tallies(ledger.transactions().all().size());
    if (tallies.empty()) return tallies;
    ledger.sends().for_each([&](SendRef send) {
        const std::uint32_t transaction = ledger.sends().at(send).transaction;
        if (transaction == kNoNumber || (is_left_out && is_left_out(send))) return;
        count_send(tallies[transaction], ledger, send);
    });
    count_offsets(tallies, ledger);
    return tallies;
}

}  // namespace assize::checkers
