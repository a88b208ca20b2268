#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/property_table.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/properties/witness_builder.h"
#include "sim/stable_sort.h"

namespace assize::checkers {
namespace {

using state::Delivery;
using state::kNoEvent;
using state::kNoNumber;
using state::Ledger;
using state::OffsetRow;
using state::ReadSpan;
using state::Transaction;
using state::TransactionFate;
using state::WrittenBatch;

constexpr sim::EventId kNever{std::numeric_limits<std::uint64_t>::max()};

/// The part of a transaction in one partition.
struct Opened {
    std::int64_t first;
    std::int64_t producer_id;
    sim::EventId began;
    sim::EventId ended;  // kNoEvent if the end is unknown.
    /// The event at which the transaction's marker was committed, so that read_committed consumers
    /// may read past the transaction. kNever if no marker was ever committed.
    sim::EventId stable;
};

Opened opened_by(const WrittenBatch& batch, std::uint32_t marker,
                 const state::WrittenBatches& logs) {
    Opened opened{batch.base, batch.producer_id, batch.written, kNoEvent, kNever};
    if (marker == kNoNumber) return opened;
    opened.ended = logs.written()[marker].written;
    if (logs.written()[marker].committed != kNoEvent)
        opened.stable = logs.written()[marker].committed;
    return opened;
}

/// Finds the marker that closed a batch in a deleted topic. We use the producer's next committed
/// marker, even if the last leader lost that marker. No election followed, so the other replicas
/// may still have had the marker. Returns kNoNumber if there is no such marker.
std::uint32_t marker_before_deletion(const WrittenBatch& batch, const state::WrittenBatches& logs) {
    if (!logs.partitions()[batch.partition].topic_deletion()) return kNoNumber;
    const auto found = std::ranges::find_if(logs.written(), [&](const WrittenBatch& each) {
        return each.partition == batch.partition && each.is_marker() &&
               each.producer_id == batch.producer_id && each.written > batch.written &&
               each.committed != kNoEvent;
    });
    return found == logs.written().end()
               ? kNoNumber
               : static_cast<std::uint32_t>(found - logs.written().begin());
}

/// Returns the transaction that contains a record. If the append is unknown, we use the producer's
/// events, which show that the transaction was open until the commit started.
/// Requires: The record must be part of a transaction.
Opened opened_at(std::int64_t offset, const OffsetRow& row, const Ledger& ledger) {
    if (row.written != kNoNumber) {
        const WrittenBatch& batch = ledger.logs().written()[row.written];
        return opened_by(batch, batch.closed_by, ledger.logs());
    }
    const state::Send& send = ledger.sends().at(row.send);
    const Transaction& transaction = ledger.transactions().all()[send.transaction];
    return {offset, transaction.producer_id, send.invoked, transaction.end_began,
            transaction.end_began == kNoEvent ? kNever : transaction.end_began};
}

/// Determines when the offsets of a partition become stable, which means visible to read_committed
/// consumers.
class StableOffsets {
public:
    StableOffsets(const Ledger& ledger, std::uint32_t partition) {
        const state::WrittenBatches& logs = ledger.logs();
        for (const state::WrittenBatches::OpenedTransaction& each :
             logs.partitions()[partition].transactions) {
            const WrittenBatch& first = logs.written()[each.opened_by];
            add(opened_by(
                first, each.marker == kNoNumber ? marker_before_deletion(first, logs) : each.marker,
                logs));
        }
        if (ledger.sees_nodes()) return;
        // The run has no events from the brokers, so we use the producers' events. These show when
        // a transaction ended only if its producer requested a commit, so we add only such
        // transactions.
        const std::int64_t log_start = ledger.log_start_seen(partition);
        ledger.record_index().offsets(partition).for_each(
            [&](std::int64_t offset, const OffsetRow& row) {
                const bool was_in_log = row.fate == state::OffsetFate::kRead || offset < log_start;
                if (row.seen_fate != TransactionFate::kCommitted || !was_in_log) return;
                const Transaction& transaction =
                    ledger.transactions().all()[ledger.sends().at(row.send).transaction];
                if (transaction.asked == Transaction::End::kCommit)
                    add(opened_at(offset, row, ledger));
            });
    }

    /// Returns the open transaction that prevented `offset` from being stable at `event`, or null.
    const Opened* open_at(std::int64_t offset, sim::EventId event) const {
        auto index = static_cast<std::size_t>(
            std::ranges::upper_bound(all_, offset, {}, &Opened::first) - all_.begin());
        if (index == 0 || stable_from_[index - 1] < event) return nullptr;
        while (index-- > 0) {
            if (all_[index].stable > event) return &all_[index];
        }
        return nullptr;
    }

private:
    void add(const Opened& opened) {
        stable_from_.push_back(all_.empty() ? opened.stable
                                            : std::max(stable_from_.back(), opened.stable));
        all_.push_back(opened);
    }

    std::vector<Opened> all_;
    /// stable_from_[i] is the event at which the transactions all_[0] to all_[i] are all stable.
    std::vector<sim::EventId> stable_from_;
};

struct DirtyRead {
    const ReadSpan* read_span;
    Delivery delivery;
    OffsetRow row;
    /// The transaction that was aborted, or that was still open when the record was read.
    Opened transaction;
};

class DirtyReadSearch {
public:
    DirtyReadSearch(const Ledger& ledger, const RunState& run) : ledger_(ledger), run_(run) {
        static_cast<void>(ledger.record_index());
        for (std::uint32_t i = 0; i < ledger.logs().partitions().size(); ++i) {
            stable_.emplace_back(ledger, i);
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
    /// Returns true if a delivered record seems committed, although its producer has aborted it.
    bool has_disputed() const { return has_disputed_; }

private:
    void look_at(const ReadSpan& read_span, const Delivery& delivery) {
        const auto row = ledger_.record_index().offsets(read_span.partition).find(delivery.offset);
        // Skip the delivery if its record was lost and the offset now holds a different record.
        if (!row || row->send != delivery.send) return;
        if (ledger_.sees_nodes()) {
            if (row->written == kNoNumber) return;
            if (delivery.event < ledger_.logs().written()[row->written].written) return;
        }
        if (ledger_.fate_of(*row) == TransactionFate::kAborted) {
            aborted_ += 1;
            found_.push_back(
                {&read_span, delivery, *row, opened_at(delivery.offset, *row, ledger_)});
            return;
        }
        if (!ledger_.sees_nodes() && row->seen_fate == TransactionFate::kCommitted) {
            const std::uint32_t number = ledger_.sends().at(row->send).transaction;
            has_disputed_ |=
                ledger_.transactions().all()[number].is_reported(Transaction::End::kAbort);
        }
        const Opened* open = stable_[read_span.partition].open_at(delivery.offset, delivery.event);
        // We ignore a transaction that started after the read. Such a transaction belongs to a
        // later leader's log, which the reader did not see.
        if (open && open->began < delivery.event)
            found_.push_back({&read_span, delivery, *row, *open});
    }

    const Ledger& ledger_;
    const RunState& run_;
    std::vector<StableOffsets> stable_;  // Indexed by partition.
    std::vector<DirtyRead> found_;
    std::int64_t delivered_ = 0;
    /// The number of delivered records that belong to aborted transactions.
    std::int64_t aborted_ = 0;
    bool has_disputed_ = false;
};

/// Adds the transaction of a send to the subjects of the verdict. Returns the name of the
/// transaction.
std::string about_transaction(PropertyVerdict& verdict, const Ledger& ledger, state::SendRef send) {
    const std::uint32_t number =
        send.known() ? ledger.sends().at(send).transaction : state::kNoNumber;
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
    const Opened& opened = found.transaction;
    if (found.row.written != kNoNumber) {
        builder.step(ledger.logs().written()[found.row.written].written, record + " is written");
    }
    if (ledger.fate_of(found.row) == TransactionFate::kAborted) {
        const std::string name = about_transaction(verdict, ledger, found.delivery.send);
        verdict.summary = fmt::format("{} read record {} of {}, which is aborted", reader, record,
                                      builder.partition(read_span.partition));
        verdict.expected = fmt::format("no record of {}", name);
        builder.step(opened.ended, "its transaction is aborted there", StepKind::kAbortMarker);
    } else {
        const auto first = ledger.record_index().offsets(read_span.partition).find(opened.first);
        const std::string name =
            about_transaction(verdict, ledger, first ? first->send : state::SendRef{});
        verdict.summary =
            fmt::format("{} read {} before {} had ended", reader,
                        builder.place(read_span.partition, found.delivery.offset), name);
        verdict.expected = fmt::format("nothing from {} on, the last stable offset",
                                       builder.location(read_span.partition, opened.first));
        builder.step(opened.began, "the transaction begins there");
        builder.step(opened.ended, "it ends there");
        builder.about(read_span.partition, opened.first);
    }
    verdict.observed = fmt::format("{} = {}", location, record);
    builder.step(found.delivery.event, fmt::format("{} reads it", reader));
    if (found.delivery.send.known()) builder.about(found.delivery.send);
    builder.about(read_span.partition, found.delivery.offset);
    builder.close();
}

/// Creates the violation for a dirty read. Violation::scope names the transaction that was aborted,
/// or that was still open when the record was read.
Violation violation_of(const DirtyRead& found, const RunState& run) {
    const Ledger& ledger = run.ledger();
    const Opened& opened = found.transaction;
    const std::uint32_t partition = found.read_span->partition;
    const auto first = ledger.record_index().offsets(partition).find(opened.first);
    Scope scope = scope_of(
        ledger, first ? first->send : state::SendRef{},
        {.partition = partition, .offset = found.delivery.offset, .written = found.row.written});
    scope.peer =
        std::exchange(scope.client, ledger.read_spans().reader_name(found.read_span->reader));
    const TransactionFate fate = ledger.fate_of(found.row);
    const bool is_aborted = fate == TransactionFate::kAborted;
    const bool is_own =
        fate != TransactionFate::kNone &&
        opened_at(found.delivery.offset, found.row, ledger).producer_id == opened.producer_id;
    // Date the violation no earlier than the commit of the marker. Until then, a loss of records
    // can still change the outcome of the transaction.
    const sim::EventId closed = opened.stable == kNever ? run.last_event() : opened.stable;
    return {
        .anomaly = is_aborted ? Anomaly::kAbortedRead
                   : is_own   ? Anomaly::kUncommittedRead
                              : Anomaly::kUnstableRead,
        .scope = std::move(scope),
        .at = std::max(found.delivery.event, closed),
        .describe = [&ledger, found](PropertyVerdict& verdict) { tell(verdict, ledger, found); }};
}

}  // namespace

Findings check_read_committed(const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    DirtyReadSearch search(ledger, run);
    Findings findings{.property = Property::kReadCommitted};
    for (const DirtyRead& each : search.search())
        findings.violations.push_back(violation_of(each, run));
    // The output shows the first violation as its example. We put aborted reads first, because they
    // are worse than early reads.
    sim::stable_sort(findings.violations, {},
                     [](const Violation& each) { return each.anomaly != Anomaly::kAbortedRead; });
    findings.was_tested = search.delivered() > 0 && !ledger.transactions().all().empty();
    if (search.has_disputed()) {
        findings.cannot_tell =
            "a consumer received records that their producer had aborted, and only the brokers "
            "know which marker follows them: see atomicity.transaction";
    }
    findings.exposure["delivered"] = search.delivered();
    if (!findings.violations.empty()) findings.exposure["aborted"] = search.aborted();
    return findings;
}

}  // namespace assize::checkers
