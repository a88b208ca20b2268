#include "checkers/properties/liveness/transactions_close.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/field.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

using state::kNoNumber;

namespace {

/// kTimeToNotice is the interval at which a coordinator looks for timed-out transactions
/// (transaction.abort.timed.out.transaction.cleanup.interval.ms). kTimeForMarkers is the time that
/// we allow for writing the markers.
constexpr sim::Duration kTimeToNotice = sim::Duration::seconds(10);
constexpr sim::Duration kTimeForMarkers = sim::Duration::seconds(20);
constexpr std::size_t kEarlierStatesKept = 8;

/// Returns the transactional id of the first transaction that has a record at `from` or later in
/// the partition, and that was not aborted. Returns an empty string if there is none.
std::string first_unaborted_id(const state::Ledger& ledger, std::uint32_t partition,
                               std::int64_t from) {
    std::string id;
    ledger.record_index().offsets(partition).for_each_in(
        from, INT64_MAX, [&](std::int64_t, const state::OffsetRow& row) {
            if (!id.empty() || !row.send.known()) return;
            const std::uint32_t number = ledger.sends().at(row.send).transaction;
            if (number == kNoNumber) return;
            const state::Transaction& transaction = ledger.transactions().all()[number];
            if (!transaction.is_reported(state::Transaction::End::kAbort))
                id = ledger.word(transaction.id);
        });
    return id;
}

}  // namespace

void TransactionsClose::on_event(const Events& event) {
    if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        on(*changed, event);
    } else {
        healed_ = event.at;
    }
}

void TransactionsClose::on(const model::TransactionStateChanged& payload, const sim::Event& event) {
    Known& known = known_[payload.producer_id];
    std::deque<Known>& before = before_[payload.producer_id];
    if (!known.id.empty()) before.push_back(known);
    if (before.size() > kEarlierStatesKept) before.pop_front();
    const bool was_in_flight = known.is_under_way();
    known.id = payload.transactional_id;
    known.state = payload.to;
    known.epoch = payload.producer_epoch;
    known.timeout = sim::Duration::milliseconds(payload.timeout_ms);
    known.changed_at = event.id;
    if (!was_in_flight) known.since = event.at;
    known.partitions = names_in(payload.partitions);
}

/// After a change of the coordinator, the new coordinator's log can be missing the latest state
/// changes. This function undoes these changes in `known_`.
void TransactionsClose::forget_truncated() {
    for (const auto& [producer_id, states] : before_) {
        const auto last =
            std::ranges::find(states, coordinators_.last_change(producer_id), &Known::changed_at);
        Known& known = known_.at(producer_id);
        if (last != states.end()) known = *last;
        // When a producer id has used up its epochs, its last transaction completes under the next
        // producer id. The old producer id then has no open transaction, so we mark it as dead.
        if (coordinators_.last_change(producer_id) > known.changed_at) known.state = "Dead";
    }
}

bool TransactionsClose::is_overdue(const Known& known) const {
    const sim::Instant begin = std::max(known.since, healed_);
    return clock_.now() - begin > known.timeout + kTimeToNotice + kTimeForMarkers;
}

std::optional<TransactionsClose::Hanging> TransactionsClose::judge(
    std::uint32_t partition, const state::WrittenBatches::OpenedTransaction& open) const {
    const state::WrittenBatch& batch = ledger_.logs().written()[open.opened_by];
    const std::string& name = ledger_.partition_name(partition);
    const Known* known = sim::lookup(known_, batch.producer_id);
    const bool is_awaited =
        known && known->is_under_way() && known->partitions.contains(name) && !is_overdue(*known);
    if (is_awaited) return std::nullopt;
    return Hanging{.partition = name,
                   .first = open.first,
                   .producer_id = batch.producer_id,
                   .known = known,
                   .written = batch.written};
}

Findings TransactionsClose::finish(const RunState& run) {
    static_cast<void>(ledger_.record_index());
    if (!ledger_.sees_nodes()) return seen_by_reader(run);
    forget_truncated();
    Findings findings{.property = Property::kTransactionsClose};
    std::int64_t opened = 0, open = 0;
    std::set<std::int64_t> reported;  // The producer ids that already have a violation.
    const auto add = [&](const Hanging& found) {
        reported.insert(found.producer_id);
        findings.violations.push_back(
            {.anomaly = Anomaly::kOpenTransaction,
             .scope = {.partition = found.partition,
                       .offsets = Range::of(found.first),
                       .transactional_id = found.known ? found.known->id : ""},
             .at = run.last_event(),
             .describe = [this, found](PropertyVerdict& verdict) { tell(verdict, found); }});
    };
    const auto& partitions = ledger_.logs().partitions();
    for (std::uint32_t i = 0; i < partitions.size(); ++i) {
        opened += std::ssize(partitions[i].transactions);
        if (partitions[i].topic_deletion()) continue;
        for (const state::WrittenBatches::OpenedTransaction& each : partitions[i].transactions) {
            if (each.marker != kNoNumber) continue;
            open += 1;
            if (const auto found = judge(i, each)) add(*found);
        }
    }
    for (const auto& [producer_id, known] : known_) {
        if (reported.contains(producer_id) || !known.is_under_way() || !is_overdue(known)) continue;
        add({.partition = "", .producer_id = producer_id, .known = &known});
    }
    findings.was_tested = opened > 0;
    findings.exposure = {{"opened_in_partitions", opened}, {"open_at_the_end", open}};
    return findings;
}

/// Checks the guarantee without events from the nodes. A transaction counts as open if the final
/// read with read_committed stops before a committed record.
Findings TransactionsClose::seen_by_reader(const RunState& run) const {
    Findings findings{.property = Property::kTransactionsClose,
                      .was_tested = !ledger_.transactions().all().empty()};
    if (!findings.was_tested || !run.healing().consumers_awaited) return findings;
    Known longest{.id = ""};
    for (const ProducerSetup& each : run.setup().producers) {
        if (!each.transactional_id.empty())
            longest.timeout = std::max(longest.timeout, each.transaction_timeout);
    }
    for (std::uint32_t i = 0; i < ledger_.record_index().partitions(); ++i) {
        const std::int64_t first = ledger_.logs().at(i).stable_end;
        sim::EventId waiting = state::kNoEvent;
        ledger_.record_index().offsets(i).for_each_in(
            first, INT64_MAX, [&](std::int64_t, const state::OffsetRow& row) {
                const state::TransactionFate fate = ledger_.fate_of(row);
                const bool is_due = fate == state::TransactionFate::kCommitted ||
                                    fate == state::TransactionFate::kNone;
                if (is_due && row.fate == state::OffsetFate::kRead && waiting == state::kNoEvent)
                    waiting = ledger_.sends().at(row.send).invoked;
            });
        if (waiting == state::kNoEvent) continue;
        const std::string& name = ledger_.partition_name(i);
        const std::string blocking_id = first_unaborted_id(ledger_, i, first);
        const auto describe = [name, first, waiting, &run](PropertyVerdict& verdict) {
            verdict.summary = fmt::format(
                "a transaction never ends, and blocks read_committed consumers of {} at offset {}",
                name, first);
            verdict.expected = "an end within transaction.timeout.ms";
            verdict.observed = fmt::format("{} still waits there", kCommittedReader);
            verdict.subjects = {{"records", name, first, first + 1}};
            verdict.witness = {{waiting, "it waits for this record"},
                               {*run.healing().consumers_awaited, "violated here"}};
        };
        // The timeouts of real clients are not known here.
        (is_overdue(longest) && !run.setup().has_real_clients ? findings.violations
                                                              : findings.doubts)
            .push_back(
                {Anomaly::kOpenTransaction,
                 {.partition = name, .offsets = Range::of(first), .transactional_id = blocking_id},
                 run.last_event(),
                 describe});
    }
    return findings;
}

void TransactionsClose::tell(PropertyVerdict& verdict, const Hanging& hanging) const {
    const Known* known = hanging.known;
    const std::string name =
        known ? fmt::format("transaction of {}", known->id)
              : fmt::format("transaction of producer id {}", hanging.producer_id);
    const bool is_overdue_only =
        known && known->is_under_way() &&
        (hanging.partition.empty() || known->partitions.contains(hanging.partition));
    if (hanging.partition.empty()) {
        verdict.summary = fmt::format("the {} never ends", name);
    } else {
        verdict.summary =
            fmt::format("the {} never ends, and blocks read_committed consumers of {} at offset {}",
                        name, hanging.partition, hanging.first);
        verdict.subjects = {{"records", hanging.partition, hanging.first, hanging.first + 1}};
    }
    verdict.expected = is_overdue_only ? "an end within transaction.timeout.ms"
                                       : "a coordinator that will write a marker there";
    verdict.observed =
        !known ? std::string("no coordinator has its producer id")
        : is_overdue_only
            ? fmt::format("it is still {}", known->state)
            : fmt::format("its coordinator has it as {}, without this partition", known->state);
    verdict.witness = {{hanging.written, "it begins there"},
                       {clock_.last_event(), "the end of the run"}};
    if (known) {
        const bool is_late_batch = !is_overdue_only && known->changed_at < hanging.written;
        verdict.witness.push_back(
            {known->changed_at,
             std::string(is_late_batch ? kBatchIsLateFromHere
                                       : "the last state at its coordinator"),
             is_late_batch ? StepKind::kBatchIsLateFromHere : StepKind::kLastState});
        verdict.subjects.push_back({"transaction", known->id, known->epoch, known->epoch + 1});
    }
    keep_few(verdict.witness);
}

}  // namespace assize::checkers
