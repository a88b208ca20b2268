#include "checkers/properties/group/pipeline_causes.h"

#include <optional>

#include "checkers/properties/ledger_property.h"
#include "checkers/state/transaction_outcomes.h"

namespace assize::checkers {

using state::CommitRequest;
using state::kNoNumber;
using state::Ledger;
using state::ReadSpan;
using state::SendRef;
using state::TransactionFate;
using state::Transformation;

namespace {

/// Returns the send that contains the last result for the input at `offset`. If `made_at` is not
/// kNoEvent, only the results that were created at that event are considered. Returns an unknown
/// SendRef if there is no such result.
SendRef last_result(const GroupPartition& history, const Ledger& ledger, std::int64_t offset,
                    sim::EventId made_at) {
    SendRef found;
    sim::EventId latest = state::kNoEvent;
    for (const ReadSpan* read_span : history.read_spans) {
        for (const Transformation& made : read_span->transformed) {
            const bool is_meant = made.offset == offset && made.event > latest &&
                                  (made_at == state::kNoEvent || made.event == made_at);
            if (!is_meant) continue;
            const SendRef result = result_of(ledger, *read_span, made);
            if (!result.known()) continue;
            found = result;
            latest = made.event;
        }
    }
    return found;
}

/// Returns the outcome of the offset commit that the transaction contained for this partition.
TransactionFate fate_of_offset(const GroupPartition& history, std::uint32_t transaction) {
    TransactionFate fate = TransactionFate::kNone;
    for (const CommitRequest& request : history.commits->requests) {
        if (transaction != kNoNumber && request.transaction == transaction) fate = request.fate;
    }
    return fate;
}

void explain_repeat(Incident& incident, const GroupPartition& history, const Ledger& ledger) {
    const SendRef result = last_result(history, ledger, incident.first, incident.processed);
    if (!result.known()) return;
    incident.result = result;
    incident.transaction = ledger.sends().at(result).transaction;
    if (incident.processed == incident.again) {
        incident.kind = CauseKind::kResultTwice;
    } else if (fate_of_offset(history, incident.transaction) == TransactionFate::kAborted) {
        incident.kind = CauseKind::kTornTransaction;
    }
}

void explain_skip(Incident& incident, const GroupPartition& history, const Ledger& ledger) {
    const SendRef result = last_result(history, ledger, incident.first, state::kNoEvent);
    if (!result.known()) return;
    incident.result = result;
    incident.transaction = ledger.sends().at(result).transaction;
    const std::optional<TransactionFate> fate = fate_of_send(ledger, result);
    const TransactionFate of_offset = fate_of_offset(history, incident.transaction);
    if (!fate) {
        incident.kind = CauseKind::kResultLost;
    } else if (*fate == TransactionFate::kAborted && of_offset == TransactionFate::kCommitted) {
        incident.kind = CauseKind::kTornTransaction;
    } else if (*fate == TransactionFate::kAborted && of_offset == TransactionFate::kNone &&
               incident.kind != CauseKind::kOutOfRange) {
        incident.kind = CauseKind::kResultAborted;
    }
}

}  // namespace

void explain_by_transaction(Incident& incident, const GroupPartition& history,
                            const Ledger& ledger) {
    if (incident.anomaly == GroupAnomaly::kRepeated) {
        explain_repeat(incident, history, ledger);
    } else {
        explain_skip(incident, history, ledger);
    }
}

}  // namespace assize::checkers
