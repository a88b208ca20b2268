#include "checkers/properties/group/pipeline_causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/state/transaction_outcomes.h"

namespace assize::checkers {

using ledger::CommitRequest;
using ledger::kNoNumber;
using ledger::Ledger;
using ledger::ReadSpan;
using ledger::Send;
using ledger::SendRef;
using ledger::TransactionFate;
using ledger::Transformation;

namespace {

/// Returns the send with the last result of an input that was made at that event, or at any if it
/// is kNoEvent. Unknown if there is none.
SendRef last_result(const PartitionHistory& history, const Ledger& ledger, std::int64_t offset,
                    sim::EventId made_at) {
    SendRef found;
    sim::EventId latest = ledger::kNoEvent;
    for (const ReadSpan* read_span : history.read_spans) {
        for (const Transformation& made : read_span->transformed) {
            const bool is_meant = made.offset == offset && made.event > latest &&
                                  (made_at == ledger::kNoEvent || made.event == made_at);
            if (!is_meant) continue;
            const std::string& worker = ledger.read_spans().reader_name(read_span->reader);
            const std::uint32_t producer = ledger.sends().find_producer(worker);
            if (producer == kNoNumber || made.output >= ledger.sends().of(producer).size()) {
                continue;
            }
            found = {producer, made.output};
            latest = made.event;
        }
    }
    return found;
}

/// Returns the outcome of the offset that a transaction had for the partition.
TransactionFate fate_of_offset(const PartitionHistory& history, std::uint32_t transaction) {
    TransactionFate fate = TransactionFate::kNone;
    for (const CommitRequest& request : history.commits->requests) {
        if (transaction != kNoNumber && request.transaction == transaction) fate = request.fate;
    }
    return fate;
}

void explain_repeat(Incident& incident, const PartitionHistory& history, const Ledger& ledger) {
    const SendRef result = last_result(history, ledger, incident.first, incident.processed);
    if (!result.known()) return;
    incident.transaction = ledger.sends().at(result).transaction;
    if (incident.processed == incident.again) {
        incident.kind = CauseKind::kResultTwice;
    } else if (fate_of_offset(history, incident.transaction) == TransactionFate::kAborted) {
        incident.kind = CauseKind::kTornTransaction;
    }
}

void explain_skip(Incident& incident, const PartitionHistory& history, const Ledger& ledger) {
    const SendRef result = last_result(history, ledger, incident.first, ledger::kNoEvent);
    if (!result.known()) return;
    incident.transaction = ledger.sends().at(result).transaction;
    const std::optional<TransactionFate> fate = fate_of_send(ledger, result);
    const TransactionFate of_offset = fate_of_offset(history, incident.transaction);
    if (!fate) {
        incident.kind = CauseKind::kResultLost;
    } else if (*fate == TransactionFate::kAborted && of_offset == TransactionFate::kCommitted) {
        incident.kind = CauseKind::kTornTransaction;
    } else if (*fate == TransactionFate::kAborted && of_offset == TransactionFate::kNone) {
        incident.kind = CauseKind::kResultAborted;
    }
}

Guarantee no_claim(std::string reason) {
    return {.promise = Promise::kNone, .reason = std::move(reason)};
}

/// Returns why a worker of the pipeline is not promised exactly once; none if it is.
std::optional<std::string> lack_of_worker(const RunConfig& setup, const std::string& worker) {
    const ProducerSetup* producer = setup.producer(worker);
    const ConsumerSetup* consumer = setup.consumer(worker);
    if (producer && producer->transactional_id.empty()) {
        return worker + " writes without transactions: what it had written is written again";
    }
    if (consumer && !consumer->reads_committed) {
        return worker + " reads with isolation.level=read_uncommitted, also what is aborted later";
    }
    return std::nullopt;
}

/// Whether all workers write with one transactional id, so that a new one fences the others.
bool has_one_id(const RunConfig& setup, const PipelineSetup& pipeline) {
    std::set<std::string_view> ids;
    for (const std::string& worker : pipeline.workers) {
        const ProducerSetup* producer = setup.producer(worker);
        if (producer) ids.insert(producer->transactional_id);
    }
    return ids.size() < 2;
}

}  // namespace

void explain_by_transaction(Incident& incident, const PartitionHistory& history,
                            const Ledger& ledger) {
    if (incident.anomaly == GroupAnomaly::kRepeated) {
        explain_repeat(incident, history, ledger);
    } else {
        explain_skip(incident, history, ledger);
    }
}

Guarantee guarantee_for_pipeline(const RunConfig& setup, const PipelineSetup& pipeline) {
    const std::string name = fmt::format("pipeline {}", pipeline.group);
    for (const std::string& worker : pipeline.workers) {
        if (auto lack = lack_of_worker(setup, worker)) return no_claim(std::move(*lack));
    }
    if (!pipeline.offsets_in_transaction) {
        return no_claim(name +
                        " commits its offsets outside of the transactions with its results: a "
                        "crash in between repeats or loses inputs");
    }
    if (!pipeline.names_member && !has_one_id(setup, pipeline)) {
        return no_claim(name +
                        " does not name its members in transactions (KIP-447): a worker that has "
                        "lost a partition can still commit results for it");
    }
    if (setup.transaction_version < 2) {
        return no_claim(fmt::format(
            "with transaction.version={} a late EndTxn can end the next transaction (KAFKA-17754)",
            setup.transaction_version));
    }
    return {.promise = Promise::kPromised,
            .reason = name + " commits its offsets and results in one transaction"};
}

Guarantee guarantee_of_pipeline(const Contract& contract, const PipelineSetup& pipeline,
                                std::string_view input) {
    Guarantee guarantee = guarantee_for_pipeline(contract.setup(), pipeline);
    if (guarantee.promise == Promise::kNone) return guarantee;
    for (const std::string_view topic : {topic_of(input), std::string_view(pipeline.output)}) {
        if (auto excuse = contract.excuse_for_topic(topic)) return no_claim(std::move(*excuse));
    }
    if (auto excuse = contract.excuse_for_coordinators()) return no_claim(std::move(*excuse));
    return guarantee;
}

}  // namespace assize::checkers
