#include "checkers/properties/transaction/read_committed.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/witness.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {
namespace {

using ledger::Delivery;
using ledger::kNoEvent;
using ledger::kNoNumber;
using ledger::Ledger;
using ledger::OffsetRow;
using ledger::ReadSpan;
using ledger::Transaction;
using ledger::TransactionFate;
using ledger::WrittenBatch;

constexpr sim::EventId kNever{std::numeric_limits<std::uint64_t>::max()};

/// The events at which the offsets of a partition become stable.
class StableOffsets {
public:
    StableOffsets(const ledger::Logs& logs, const ledger::Logs::Partition& partition)
        : partition_(partition) {
        sim::EventId stable = kNoEvent;
        for (const ledger::Logs::OpenedTransaction& each : partition.transactions) {
            sim::EventId closed = kNever;
            if (each.marker != kNoNumber) closed = logs.written()[each.marker].committed;
            stable = std::max(stable, closed == kNoEvent ? kNever : closed);
            stable_from_.push_back(stable);
        }
    }

    /// Returns the open transaction that kept an offset from being stable at an event, or null.
    const ledger::Logs::OpenedTransaction* open_at(const ledger::Logs& logs, std::int64_t offset,
                                                   sim::EventId event) const {
        const auto& all = partition_.transactions;
        const auto next =
            std::ranges::upper_bound(all, offset, {}, &ledger::Logs::OpenedTransaction::first);
        auto index = std::distance(all.begin(), next) - 1;
        if (index < 0 || stable_from_[static_cast<std::size_t>(index)] < event) return nullptr;
        for (; index >= 0; --index) {
            const ledger::Logs::OpenedTransaction& each = all[static_cast<std::size_t>(index)];
            if (each.marker == kNoNumber) return &each;
            const sim::EventId committed = logs.written()[each.marker].committed;
            if (committed == kNoEvent || committed > event) return &each;
        }
        return nullptr;
    }

private:
    const ledger::Logs::Partition& partition_;
    std::vector<sim::EventId> stable_from_;  // For offsets from each transaction on.
};

struct DirtyRead {
    const ReadSpan* read_span;
    Delivery delivery;
    std::uint32_t written;                // The batch of the record.
    TransactionFate fate;                 // Of the record itself.
    std::uint32_t opened_by = kNoNumber;  // The first batch of the open transaction, if any.
};

class DirtyReadSearch {
public:
    DirtyReadSearch(const Ledger& ledger, const RunState& run) : ledger_(ledger), run_(run) {
        static_cast<void>(ledger.record_index());
        for (const ledger::Logs::Partition& partition : ledger.logs().partitions()) {
            stable_.emplace_back(ledger.logs(), partition);
        }
    }

    std::vector<DirtyRead> search() {
        for (const ReadSpan& read_span : ledger_.read_spans().all()) {
            const std::string& reader = ledger_.read_spans().reader_name(read_span.reader);
            if (!run_.setup().consumer(reader)) continue;
            delivered_ += std::ssize(read_span.deliveries);
            if (read_span.partition >= stable_.size()) continue;
            for (const Delivery& delivery : read_span.deliveries) look_at(read_span, delivery);
        }
        return std::move(found_);
    }
    std::int64_t delivered() const { return delivered_; }
    std::int64_t aborted() const { return aborted_; }

private:
    void look_at(const ReadSpan& read_span, const Delivery& delivery) {
        const OffsetRow* row =
            ledger_.record_index().offsets(read_span.partition).find(delivery.offset);
        // Another record is there now: the one that was read is lost.
        if (!row || row->written == kNoNumber || row->send != delivery.send) return;
        if (delivery.event < ledger_.logs().written()[row->written].written) return;
        const TransactionFate fate = ledger_.fate_of(*row);
        DirtyRead found{
            .read_span = &read_span, .delivery = delivery, .written = row->written, .fate = fate};
        if (fate != TransactionFate::kAborted) {
            const auto* open = stable_[read_span.partition].open_at(ledger_.logs(), delivery.offset,
                                                                    delivery.event);
            // A transaction that began after the read is in another log, which replaced that one.
            if (!open || delivery.event < ledger_.logs().written()[open->opened_by].written) return;
            found.opened_by = open->opened_by;
        }
        aborted_ += fate == TransactionFate::kAborted ? 1 : 0;
        found_.push_back(found);
    }

    const Ledger& ledger_;
    const RunState& run_;
    std::vector<StableOffsets> stable_;  // By partition.
    std::vector<DirtyRead> found_;
    std::int64_t delivered_ = 0;
    std::int64_t aborted_ = 0;  // Delivered though their transactions are aborted.
};

/// Adds the transaction of a send to the subjects of the verdict. Returns its name.
std::string about_transaction(PropertyVerdict& verdict, const Ledger& ledger,
                              ledger::SendRef send) {
    const std::uint32_t number =
        send.known() ? ledger.sends().at(send).transaction : ledger::kNoNumber;
    if (number == kNoNumber) return "a transaction";
    const Transaction& transaction = ledger.transactions().all()[number];
    verdict.subjects.push_back({"transaction", ledger.word(transaction.id),
                                transaction.producer_epoch, transaction.producer_epoch + 1});
    return fmt::format("transaction {} of {} (epoch {})", transaction.number,
                       ledger.transactions().producer_name(transaction),
                       transaction.producer_epoch);
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const DirtyRead& found) {
    WitnessBuilder builder(verdict, ledger);
    const ReadSpan& read_span = *found.read_span;
    const std::string& reader = builder.reader(read_span);
    const std::string location = builder.location(read_span.partition, found.delivery.offset);
    const std::string record =
        found.delivery.send.known() ? builder.name(found.delivery.send) : std::string("a record");
    const OffsetRow& row =
        *ledger.record_index().offsets(read_span.partition).find(found.delivery.offset);
    const auto& written = ledger.logs().written();
    const WrittenBatch& batch = written[row.written];
    builder.step(batch.written, record + " is written");
    if (found.fate == TransactionFate::kAborted) {
        const std::string name = about_transaction(verdict, ledger, found.delivery.send);
        verdict.summary = fmt::format("{} read record {} of {}, which is aborted", reader, record,
                                      builder.partition(read_span.partition));
        verdict.expected = fmt::format("no record of {}", name);
        builder.step(written[batch.closed_by].written, "its transaction is aborted there");
    } else {
        const WrittenBatch& opened = written[found.opened_by];
        const OffsetRow* first =
            ledger.record_index().offsets(read_span.partition).find(opened.base);
        const std::string name =
            about_transaction(verdict, ledger, first ? first->send : ledger::SendRef{});
        verdict.summary = fmt::format("{} read {} before {} had ended", reader, location, name);
        verdict.expected = fmt::format("nothing from {} on, the last stable offset",
                                       builder.location(read_span.partition, opened.base));
        builder.step(opened.written, "the transaction begins there");
        if (opened.closed_by != kNoNumber) {
            builder.step(written[opened.closed_by].written, "it ends there");
        }
        builder.about(read_span.partition, opened.base);
    }
    verdict.observed = fmt::format("{} = {}", location, record);
    builder.step(found.delivery.event, fmt::format("{} reads it", reader));
    if (found.delivery.send.known()) builder.about(found.delivery.send);
    builder.about(read_span.partition, found.delivery.offset);
    builder.close();
}

/// The scope has the transaction that the reader did not wait for, or that was aborted.
Violation violation_of(const DirtyRead& found, const RunState& run) {
    const Ledger& ledger = run.ledger();
    const auto& written = ledger.logs().written();
    const bool is_aborted = found.fate == TransactionFate::kAborted;
    const WrittenBatch& batch = written[is_aborted ? found.written : found.opened_by];
    const OffsetRow* first = ledger.record_index().offsets(batch.partition).find(batch.base);
    Scope scope = scope_of(
        ledger, first ? first->send : ledger::SendRef{},
        {.partition = batch.partition, .offset = found.delivery.offset, .written = found.written});
    scope.peer =
        std::exchange(scope.client, ledger.read_spans().reader_name(found.read_span->reader));
    const bool is_own = written[found.written].producer_id == batch.producer_id;
    // Until the marker is committed, a loss can change the outcome that the reader relied on.
    const sim::EventId closed =
        batch.closed_by == kNoNumber ? kNoEvent : written[batch.closed_by].committed;
    return {
        .anomaly = is_aborted ? Anomaly::kAbortedRead
                   : is_own   ? Anomaly::kUncommittedRead
                              : Anomaly::kUnstableRead,
        .scope = std::move(scope),
        .at = std::max(found.delivery.event, closed == kNoEvent ? run.last_event() : closed),
        .describe = [&ledger, found](PropertyVerdict& verdict) { tell(verdict, ledger, found); }};
}

}  // namespace

Findings ReadCommitted::finish(const RunState& run) {
    DirtyReadSearch search(ledger_, run);
    Findings findings{.property = Property::kReadCommitted};
    for (const DirtyRead& each : search.search())
        findings.violations.push_back(violation_of(each, run));
    findings.was_tested = search.delivered() > 0 && !ledger_.transactions().all().empty();
    findings.exposure["delivered"] = search.delivered();
    if (!findings.violations.empty()) findings.exposure["aborted"] = search.aborted();
    return findings;
}

}  // namespace assize::checkers
