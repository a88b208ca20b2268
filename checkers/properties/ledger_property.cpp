#include "checkers/properties/ledger_property.h"

#include <algorithm>

namespace assize::checkers {

using state::Ledger;
using state::SendRef;

namespace {

/// Returns the election that permanently lost the record at `offset`, which the leader `without`
/// did not have. Another broker may have led after it and committed the record. In that case, the
/// record is lost only when the broker without it leads again. The log end does not reveal that
/// election, because this broker has written another record at the offset.
sim::EventId lasting_election(const state::WrittenBatches::Partition& log,
                              const Leadership& without, const state::WrittenBatch& batch,
                              std::int64_t offset) {
    bool is_back = false;
    for (const Leadership& each : log.leaderships()) {
        if (each.epoch <= without.epoch) continue;
        if (each.leader != without.leader) {
            is_back |= each.event < batch.committed && each.log_end.value() > offset;
        } else if (is_back && each.event > batch.committed) {
            return each.event;
        }
    }
    return without.event;
}

}  // namespace

bool saw_records(const Ledger& ledger) {
    return !ledger.logs().written().empty() || ledger.read_spans().delivered() > 0;
}

bool reads_committed(const RunState& run, const Ledger& ledger, const state::ReadSpan& read_span) {
    const ConsumerSetup* consumer =
        run.setup().consumer(ledger.read_spans().reader_name(read_span.reader));
    return consumer && consumer->reads_committed;
}

Scope scope_of_transaction(const Ledger& ledger, std::uint32_t transaction) {
    if (transaction == state::kNoNumber) return {};
    return {.transactional_id = ledger.word(ledger.transactions().all()[transaction].id),
            .transactions = Range::of(transaction)};
}

sim::EventId settled_by(std::uint32_t transaction, const RunState& run) {
    const std::vector<state::Transaction>& all = run.ledger().transactions().all();
    for (std::size_t next = transaction + 1; next < all.size(); ++next) {
        const bool is_own = all[next].id == all[transaction].id;
        if (is_own && all[next].is_reported(state::Transaction::End::kCommit))
            return all[next].ended;
    }
    return run.last_event();
}

Scope scope_of(const Ledger& ledger, SendRef send, const state::RecordLocation& location) {
    Scope scope =
        send.known() ? scope_of_transaction(ledger, ledger.sends().at(send).transaction) : Scope();
    if (location.partition != state::kNoNumber)
        scope.partition = ledger.partition_name(location.partition);
    scope.offsets = Range::of(location.offset);
    scope.leader_epochs = Range::of(epoch_of(ledger, location.written).value_or(-1));
    scope.client = producer_of(ledger, send);
    return scope;
}

std::string producer_of(const Ledger& ledger, SendRef send) {
    return send.known() ? ledger.sends().producer_name(send.producer) : std::string();
}

state::RecordLocation location_of(const Ledger& ledger, SendRef send, std::uint32_t partition,
                                  std::int64_t offset) {
    state::RecordLocation found{.partition = partition, .offset = offset};
    if (!send.known()) return found;
    ledger.record_index().for_each_location(send, [&](const state::RecordLocation& each) {
        if (each.partition == partition && each.offset == offset) found = each;
    });
    return found;
}

sim::EventId appearance_of(const Ledger& ledger, const state::RecordLocation& location) {
    if (location.written == state::kNoNumber)
        return std::max(location.delivered, location.final_read);
    return ledger.logs().written()[location.written].written;
}

SendRef result_of(const Ledger& ledger, const state::ReadSpan& read_span,
                  const state::Transformation& made) {
    const state::Sends& sends = ledger.sends();
    const std::uint32_t producer =
        sends.find_producer(ledger.read_spans().reader_name(read_span.reader));
    if (producer == state::kNoNumber || made.output >= sends.of(producer).size()) return {};
    return {producer, made.output};
}

sim::EventId removal_of(const Ledger& ledger, const state::RecordLocation& location) {
    if (location.written == state::kNoNumber) return state::kNoEvent;
    const state::WrittenBatch& batch = ledger.logs().written()[location.written];
    const state::WrittenBatches::Partition& log = ledger.logs().at(location.partition);
    // Find the election of a leader that did not have the record. Prefer the first such election
    // after the record was committed and a leader last began with it. An earlier election did not
    // lose the record permanently, because a later leader brought the record back.
    sim::EventId overwritten = sim::EventId(UINT64_MAX), present = batch.committed;
    for (const auto& [epoch, batches] : log.by_epoch) {
        const state::WrittenBatch& first = ledger.logs().written()[batches.front()];
        if (epoch > batch.leader_epoch && first.base <= location.offset)
            overwritten = std::min(overwritten, first.written);
    }
    for (const Leadership& each : log.leaderships()) {
        if (each.epoch.value() > batch.leader_epoch && each.log_end.value() > location.offset &&
            each.event < overwritten)
            present = std::max(present, each.event);
    }
    const Leadership* without = nullptr;
    for (const Leadership& each : log.leaderships()) {
        if (each.epoch.value() <= batch.leader_epoch || each.log_end.value() > location.offset)
            continue;
        without = &each;
        if (each.event > present) break;
    }
    sim::EventId elected = without ? without->event : state::kNoEvent;
    if (without && !batch.survives)
        elected = lasting_election(log, *without, batch, location.offset);
    // The old leader may append the batch after the election, if it does not yet know that it has
    // been replaced. In that case, we return the event of the append instead of the election.
    if (elected != state::kNoEvent) elected = std::max(elected, batch.written);
    // If the final log kept the batch until its deletion, an earlier election did not lose it.
    const auto* deletion = log.deletion_of(location.offset);
    return deletion && batch.survives ? std::max(elected, deletion->event) : elected;
}

sim::EventId last_change_of(SendRef send, const RunState& run) {
    sim::EventId last = state::kNoEvent;
    if (!send.known()) return last;
    const auto& written = run.ledger().logs().written();
    run.ledger().record_index().for_each_location(send, [&](const state::RecordLocation& each) {
        if (each.written == state::kNoNumber) return;
        const state::WrittenBatch& batch = written[each.written];
        last = std::max(last, batch.written);
        if (batch.closed_by != state::kNoNumber)
            last = std::max(last, written[batch.closed_by].written);
        if (each.survives || each.deleted) return;
        const sim::EventId removed = removal_of(run.ledger(), each);
        last = std::max(last, removed == state::kNoEvent ? run.last_event() : removed);
    });
    return last;
}

sim::EventId loss_of(const Ledger& ledger, state::SendRef send,
                     const state::RecordLocation& location) {
    const sim::EventId removed = removal_of(ledger, location);
    const Leadership* election =
        ledger.logs().loss_before_deletion(location.written, location.offset);
    return election ? std::max({election->event, removed, ledger.sends().at(send).ended}) : removed;
}

std::optional<std::int32_t> epoch_of(const Ledger& ledger, std::uint32_t written) {
    if (written == state::kNoNumber) return std::nullopt;
    return ledger.logs().written()[written].leader_epoch;
}

void count_risks(Findings& findings, const Ledger& ledger) {
    std::int64_t sends = 0;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        sends += static_cast<std::int64_t>(ledger.sends().of(producer).size());
    }
    std::int64_t retried = 0;
    std::int64_t lost = 0;
    for (const state::SentBatch& batch : ledger.sends().batches()) {
        if (batch.retried == state::kNoEvent) continue;
        retried += 1;
        // These errors mean that the response was lost, so the batch may have been written.
        const std::string& error = ledger.word(batch.retry_error);
        if (error == "NETWORK_EXCEPTION" || error == "REQUEST_TIMED_OUT") lost += 1;
    }
    std::int64_t elections = 0;
    for (const auto& partition : ledger.logs().partitions()) {
        // The first leader is not counted, because it did not replace another leader.
        const auto count = static_cast<std::int64_t>(partition.leaderships().size());
        elections += count > 0 ? count - 1 : 0;
    }
    findings.exposure["sends"] = sends;
    findings.exposure["batches_retried"] = retried;
    findings.exposure["answers_lost"] = lost;
    if (ledger.sees_nodes()) findings.exposure["elections"] = elections;
}

}  // namespace assize::checkers
