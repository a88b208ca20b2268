#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/contract/contract.h"
#include "checkers/contract/property.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// A property that is decided by the ledger at the end of the run.
class LedgerProperty : public PropertyChecker {
public:
    /// Requires: `ledger` outlives this object, and handles each event.
    explicit LedgerProperty(const ledger::Ledger& ledger) : ledger_(ledger) {}

protected:
    const ledger::Ledger& ledger_;
};

class GroupDelivery;

/// All properties that a ledger alone decides: delivery.* and order.*, without order.key.
/// Requires: both outlive them.
std::vector<std::unique_ptr<PropertyChecker>> ledger_properties(const ledger::Ledger& ledger,
                                                                const GroupDelivery& groups);

/// Counts the violations of a property, and keeps one to describe: the first that breaks a promise,
/// or else the first of all.
template <class Case>
class Cases {
public:
    void add(const Guarantee& guarantee, const Case& found) {
        count_ += 1;
        if (first_ && (guarantee_.promise == guarantee.promise || is_promised(guarantee_))) return;
        if (first_ && !is_promised(guarantee)) return;
        first_ = found;
        guarantee_ = guarantee;
    }
    std::int64_t count() const { return count_; }
    /// Returns nothing if there are no violations.
    const std::optional<Case>& first() const { return first_; }
    std::optional<Case>& first() { return first_; }
    /// Returns the promise that this case breaks, if any, with the reason.
    const Guarantee& guarantee() const { return guarantee_; }

private:
    static bool is_promised(const Guarantee& guarantee) {
        return guarantee.promise == Promise::kPromised;
    }

    std::int64_t count_ = 0;
    std::optional<Case> first_;
    Guarantee guarantee_{.promise = Promise::kNone, .reason = ""};
};

/// Returns true if any record was written or delivered. Otherwise nothing was tested.
bool saw_records(const ledger::Ledger& ledger);

/// Returns a verdict without violations: "held" if anything was tested, or else "vacuous". The
/// promise is that of the whole run.
PropertyVerdict initial_verdict(Property property, const Contract& contract, bool tested);
/// Changes the verdict to "violated". The caller adds the summary and the fields after it.
template <class Case>
void mark_violated(PropertyVerdict& verdict, const Cases<Case>& cases) {
    verdict.status = Status::kViolated;
    verdict.promise = cases.guarantee().promise;
    verdict.reason = cases.guarantee().reason;
    verdict.cases = cases.count();
}

/// Returns true if a reader has isolation.level=read_committed.
bool reads_committed(const Contract& contract, const ledger::Ledger& ledger,
                     const ledger::ReadSpan& read_span);

/// Returns the promise of a property for the sends of one producer.
Guarantee guarantee_for(const Contract& contract, Property property, const ledger::Ledger& ledger,
                        ledger::SendRef send);
/// Returns the same for a place: nothing is promised from an allowed loss on.
Guarantee guarantee_for_location(const Contract& contract, Property property,
                                 const ledger::Ledger& ledger, ledger::SendRef send,
                                 const ledger::RecordLocation& location);

/// Returns the promise of a property that always holds, for a record written in that leader epoch:
/// nothing is promised where such records are an allowed loss.
Guarantee guarantee_for_offset(const Contract& contract, Property property,
                               const ledger::Ledger& ledger, std::uint32_t partition,
                               std::int64_t offset, std::optional<std::int32_t> leader_epoch);

/// Returns why the leader may have missed, at an event, the marker that ends the transaction of a
/// written batch of records.
std::optional<std::string> excuse_by_unread_end(const Contract& contract,
                                                const ledger::Ledger& ledger, std::uint32_t records,
                                                sim::EventId event);
/// The same for the transaction of a record. None if it is not committed.
std::optional<std::string> excuse_by_unread_commit(const Contract& contract,
                                                   const ledger::Ledger& ledger,
                                                   const ledger::OffsetRow& row,
                                                   sim::EventId event);
/// Returns why a leader may have hidden a committed record from a read span, as an aborted one.
std::optional<std::string> excuse_for_hidden_record(const Contract& contract,
                                                    const ledger::Ledger& ledger,
                                                    const ledger::ReadSpan& read_span,
                                                    std::int64_t offset);
/// Returns the leader epoch of a written batch, or nothing for kNoNumber.
std::optional<std::int32_t> epoch_of(const ledger::Ledger& ledger, std::uint32_t written);

/// Adds the exposure to risks: "sends", "batches_retried", "answers_lost", "elections".
void count_risks(PropertyVerdict& verdict, const ledger::Ledger& ledger);

}  // namespace assize::checkers
