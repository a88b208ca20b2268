#include "checkers/properties/liveness/transactions_close.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/caveats/stuck_partitions.h"
#include "checkers/caveats/stuck_producers.h"
#include "checkers/core/field.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

using ledger::kNoNumber;

namespace {

/// transaction.abort.timed.out.transaction.cleanup.interval.ms, and the time to write markers.
constexpr sim::Duration kTimeToNotice = sim::Duration::seconds(10);
constexpr sim::Duration kTimeForMarkers = sim::Duration::seconds(20);
constexpr std::size_t kEarlierStatesKept = 8;

}  // namespace

void TransactionsClose::on_event(const Events& event) {
    if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        on(*changed, event);
    } else if (const auto* healed = event.as<model::HealingEnded>()) {
        healed_ = event.at;
        if (!healed->whole) not_whole_ = healed->lacks.empty() ? "not whole" : healed->lacks;
    }
}

void TransactionsClose::on(const model::TransactionStateChanged& fact, const sim::Event& event) {
    Known& known = known_[fact.producer_id];
    std::deque<Known>& before = before_[fact.producer_id];
    if (!known.id.empty()) before.push_back(known);
    if (before.size() > kEarlierStatesKept) before.pop_front();
    const bool was_in_flight = known.is_under_way();
    known.id = fact.transactional_id;
    known.state = fact.to;
    known.epoch = fact.producer_epoch;
    known.timeout = sim::Duration::milliseconds(fact.timeout_ms);
    known.changed_at = event.id;
    if (!was_in_flight) known.since = event.at;
    known.partitions = names_in(fact.partitions);
}

/// Undoes the changes of a replaced coordinator that are not in the log of its successor.
void TransactionsClose::forget_truncated() {
    for (const auto& [producer_id, states] : before_) {
        const auto last =
            std::ranges::find(states, coordinators_.last_change(producer_id), &Known::changed_at);
        if (last != states.end()) known_.at(producer_id) = *last;
    }
}

sim::Duration TransactionsClose::overdue_by(const Known& known) const {
    const sim::Instant begin = std::max(known.since, healed_);
    return clock_.now() - begin - (known.timeout + kTimeToNotice + kTimeForMarkers);
}

bool TransactionsClose::is_overdue(const Known& known) const {
    return overdue_by(known) > sim::Duration::zero();
}

std::optional<TransactionsClose::Hanging> TransactionsClose::judge(
    std::uint32_t partition, const ledger::Logs::OpenedTransaction& open) const {
    const ledger::WrittenBatch& batch = ledger_.logs().written()[open.opened_by];
    const std::string& name = ledger_.partition_name(partition);
    const auto found = known_.find(batch.producer_id);
    const Known* known = found == known_.end() ? nullptr : &found->second;
    const bool is_awaited =
        known && known->is_under_way() && known->partitions.contains(name) && !is_overdue(*known);
    if (is_awaited) return std::nullopt;
    return Hanging{.partition = name,
                   .first = open.first,
                   .producer_id = batch.producer_id,
                   .known = known,
                   .written = batch.written};
}

std::optional<std::string> TransactionsClose::excuse_for(const Hanging& hanging,
                                                         const Contract& contract) const {
    const StuckProducers& producers = contract.stuck_producers();
    if (auto why = producers.excuse_for_open_transaction(topic_of(hanging.partition))) return why;
    const Known* known = hanging.known;
    if (!known) return std::nullopt;
    if (known->is_under_way() && is_overdue(*known)) {
        if (auto why = producers.excuse_for_late_timeout(overdue_by(*known))) return why;
    }
    const StuckPartitions& partitions = contract.stuck_partitions();
    for (const std::string& partition : known->partitions) {
        if (auto why = partitions.excuse_for_refused_writes(topic_of(partition))) return why;
        if (!known->state.starts_with("Prepare")) continue;
        if (auto why = partitions.excuse_for_refused_marker(partition)) return why;
    }
    return std::nullopt;
}

PropertyVerdict TransactionsClose::finish(const Contract& contract) {
    static_cast<void>(ledger_.record_index());
    forget_truncated();
    std::optional<Hanging> first;
    std::int64_t opened = 0, open = 0, hanging = 0;
    const auto add = [&](Hanging found) {
        hanging += 1;
        if (!first) first = std::move(found);
    };
    const auto& partitions = ledger_.logs().partitions();
    for (std::uint32_t i = 0; i < partitions.size(); ++i) {
        opened += std::ssize(partitions[i].transactions);
        if (partitions[i].deletion_of(INT64_MAX - 1)) continue;  // The topic was deleted.
        for (const ledger::Logs::OpenedTransaction& each : partitions[i].transactions) {
            if (each.marker != kNoNumber) continue;
            open += 1;
            if (auto found = judge(i, each)) add(std::move(*found));
        }
    }
    for (const auto& [producer_id, known] : known_) {
        if (first || !known.is_under_way() || !is_overdue(known)) continue;
        add({.partition = "", .producer_id = producer_id, .known = &known});
    }
    Guarantee guarantee = contract.of(Property::kTransactionsClose);
    if (!not_whole_.empty()) {
        guarantee = {.promise = Promise::kNone,
                     .reason = "the cluster did not recover: " + not_whole_};
    }
    if (first && guarantee.promise == Promise::kPromised) {
        auto excuse = excuse_for(*first, contract);
        if (excuse) guarantee = {.promise = Promise::kNone, .reason = std::move(*excuse)};
    }
    PropertyVerdict verdict{.name = std::string(to_string(Property::kTransactionsClose)),
                            .promise = guarantee.promise,
                            .reason = std::move(guarantee.reason),
                            .status = opened > 0 ? Status::kHeld : Status::kVacuous};
    verdict.exposure = {{"opened_in_partitions", opened}, {"open_at_the_end", open}};
    verdict.cases = hanging;
    if (!first) return verdict;
    tell(verdict, *first);
    if (!first->known) return verdict;
    const auto* lost = contract.forgotten().find(
        {.kind = UncommittedRecord::Kind::kAddition, .id = first->known->id});
    if (lost) lost->add_to(verdict.witness);
    return verdict;
}

void TransactionsClose::tell(PropertyVerdict& verdict, const Hanging& hanging) const {
    verdict.status = Status::kViolated;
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
        verdict.summary = fmt::format(
            "the {} never ends in {}: no consumer with read_committed "
            "gets beyond offset {}",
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
            {known->changed_at, std::string(is_late_batch ? kBatchIsLateFromHere
                                                          : "the last state at its coordinator")});
        verdict.subjects.push_back({"transaction", known->id, known->epoch, known->epoch + 1});
    }
    keep_few(verdict.witness);
}

}  // namespace assize::checkers
