#include "checkers/properties/group/pipeline_results.h"

#include <cstddef>
#include <map>
#include <vector>

#include "checkers/properties/ledger_property.h"
#include "checkers/state/clients/provenance.h"
#include "checkers/state/transaction_outcomes.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

using state::Ledger;
using state::OffsetFate;
using state::OffsetRow;
using state::ReadSpan;
using state::RecordLocation;
using state::SendRef;
using state::TransactionFate;
using state::Transformation;

namespace {

struct CommittedResult {
    const Transformation* made;
    SendRef result;
    const ReadSpan* read_span;
};

/// Returns the committed results, sorted by the offset of their input.
std::vector<CommittedResult> committed_results(const GroupPartition& history,
                                               const Ledger& ledger) {
    std::vector<CommittedResult> results;
    for (const ReadSpan* read_span : history.read_spans) {
        for (const Transformation& made : read_span->transformed) {
            const SendRef result = result_of(ledger, *read_span, made);
            if (committed_copies(ledger, *read_span, made) > 0)
                results.push_back({&made, result, read_span});
        }
    }
    sim::stable_sort(results, {}, [](const CommittedResult& each) { return each.made->offset; });
    return results;
}

bool is_input(const GroupPartition& history, const Ledger& ledger, std::int64_t offset,
              const OffsetRow& row) {
    const bool is_there = row.fate == OffsetFate::kRead || row.fate == OffsetFate::kUnread ||
                          row.fate == OffsetFate::kDeleted;
    if (!is_there || !row.send.known()) return false;
    return !history.reads_committed ||
           ledger.is_for_committed_readers(history.partition, offset, row);
}

}  // namespace

std::int64_t committed_copies(const Ledger& ledger, SendRef result) {
    if (!result.known()) return 0;
    std::int64_t copies = 0;
    ledger.record_index().for_each_location(result, [&](const RecordLocation& location) {
        if (!location.survives && !location.deleted) return;
        const TransactionFate fate = ledger.fate_of(location);
        const bool is_visible =
            fate == TransactionFate::kNone || fate == TransactionFate::kCommitted;
        copies += is_visible ? 1 : 0;
    });
    return copies;
}

std::int64_t committed_copies(const Ledger& ledger, const ReadSpan& span,
                              const Transformation& made) {
    const SendRef result = result_of(ledger, span, made);
    if (ledger.sees_nodes() || !result.known() ||
        fate_of_send(ledger, result) != TransactionFate::kOpen ||
        !std::ranges::all_of(ledger.record_index().locations_of(result), &RecordLocation::deleted))
        return committed_copies(ledger, result);
    for (const ReadSpan& next : ledger.read_spans().all()) {
        if (next.group != span.group || next.partition != span.partition || next.turns.empty() ||
            next.turns.front().event < made.event)
            continue;
        const ReadSpan::Turn& start = next.turns.front();
        return start.reason == model::PositionReason::kCommitted && start.position > made.offset;
    }
    return 0;
}

void take_results(GroupPartition& history, const Ledger& ledger) {
    history.inputs.resize(history.read_spans.size());
    std::map<std::int64_t, std::vector<SendRef>> dropped;  // By offset.
    for (std::size_t i = 0; i < history.read_spans.size(); ++i) {
        const ReadSpan& read_span = *history.read_spans[i];
        std::vector<state::Processing> inputs;
        for (const Transformation& made : read_span.transformed) {
            const SendRef result = result_of(ledger, read_span, made);
            std::int64_t copies = committed_copies(ledger, read_span, made);
            if (copies == 0 && result.known() &&
                fate_of_send(ledger, result) == TransactionFate::kOpen) {
                history.undecided.insert(made.offset);
            }
            for (; copies > 0; --copies) {
                inputs.push_back({.offset = made.offset, .event = made.event, .send = made.input});
            }
        }
        // An input that the pipeline drops has no effect that could be repeated, so it counts once.
        for (const state::Processing& each : read_span.processed) {
            if (sim::contains(dropped[each.offset], each.send)) continue;
            dropped[each.offset].push_back(each.send);
            inputs.push_back(each);
        }
        sim::stable_sort(inputs, {}, [](const state::Processing& each) { return each.event; });
        for (const state::Processing& each : inputs) history.inputs[i].push_back(each);
        history.processed[i] = &history.inputs[i];
    }
}

WrongFolds find_wrong_folds(const GroupPartition& history, const Ledger& ledger) {
    const std::vector<CommittedResult> results = committed_results(history, ledger);
    // For each record key, the running hash of the input records with that key.
    std::map<std::uint32_t, state::Fold> folds;
    WrongFolds wrong;
    auto next = results.begin();
    const auto& rows = ledger.record_index().offsets(history.partition);
    rows.for_each([&](std::int64_t offset, const OffsetRow& row) {
        if (next == results.end() || !is_input(history, ledger, offset, row)) return;
        state::Fold& fold = folds[ledger.sends().at(row.send).key];
        fold.add(ledger.name_of(row.send));
        while (next != results.end() && next->made->offset < offset) ++next;
        for (; next != results.end() && next->made->offset == offset; ++next) {
            const Transformation& made = *next->made;
            if (made.count == fold.count() && made.fold == fold.value()) continue;
            wrong.count += 1;
            if (wrong.first) continue;
            wrong.first = {.offset = offset,
                           .input = row.send,
                           .result = next->result,
                           .expected = state::in_digits(fold.count(), fold.value()),
                           .observed = state::in_digits(made.count, made.fold),
                           .event = made.event,
                           .restored = next->read_span->transformed.front().event};
        }
    });
    return wrong;
}

}  // namespace assize::checkers
