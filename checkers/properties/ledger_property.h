#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// A property that is decided by the ledger.
class LedgerProperty : public PropertyChecker {
public:
    /// Requires: `ledger` outlives this object, and handles each event.
    explicit LedgerProperty(const state::Ledger& ledger) : ledger_(ledger) {}
    Answers answers() const override { return Answers::kAfterSearch; }

protected:
    const state::Ledger& ledger_;
};

class GroupDelivery;

/// All properties that a ledger alone decides: delivery.* and order.*, without order.key.
/// Requires: both outlive them.
std::vector<std::unique_ptr<PropertyChecker>> ledger_properties(const state::Ledger& ledger,
                                                                const GroupDelivery& groups);

/// Returns true if any record was written or delivered. Otherwise nothing was tested.
bool saw_records(const state::Ledger& ledger);

/// Returns true if a reader has isolation.level=read_committed.
bool reads_committed(const RunState& run, const state::Ledger& ledger,
                     const state::ReadSpan& read_span);

/// Returns the scope of a transaction; an empty one for kNoNumber.
Scope scope_of_transaction(const state::Ledger& ledger, std::uint32_t transaction);
/// Returns the event by which the outcome of a transaction is final: the end of the next committed
/// one with its transactional id, whose markers close all that is still open.
sim::EventId settled_by(std::uint32_t transaction, const RunState& run);
/// Returns the scope of a record: its place, its producer and its transaction. `send` may be
/// unknown.
Scope scope_of(const state::Ledger& ledger, state::SendRef send,
               const state::RecordLocation& location);
/// Returns the name of the producer of a send; empty if that is unknown.
std::string producer_of(const state::Ledger& ledger, state::SendRef send);
/// Returns what is known of a send at an offset.
state::RecordLocation location_of(const state::Ledger& ledger, state::SendRef send,
                                  std::uint32_t partition, std::int64_t offset);
/// Returns the event that removed a record from its place: the election of a leader without it, or
/// a deletion. kNoEvent if that is unknown.
sim::EventId removal_of(const state::Ledger& ledger, const state::RecordLocation& location);

/// Returns the last event that changed what readers get of a send: its append, its removal, or the
/// marker of its transaction. kNoEvent if there was none.
sim::EventId last_change_of(state::SendRef send, const RunState& run);

/// Returns the leader epoch of a written batch, or nothing for kNoNumber.
std::optional<std::int32_t> epoch_of(const state::Ledger& ledger, std::uint32_t written);

/// Adds the exposure to risks: "sends", "batches_retried", "answers_lost", "elections".
void count_risks(Findings& findings, const state::Ledger& ledger);

}  // namespace assize::checkers
