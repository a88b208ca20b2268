#pragma once

#include <cstdint>
#include <string_view>

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// An acknowledged send that a reader did not get.
struct Missing {
    ledger::SendRef send;
    /// The place of the record now or before, if known.
    std::optional<ledger::RecordLocation> location = std::nullopt;
    /// The reader that passed it. Null if the place is unknown, or if no reader got there.
    const ledger::ReadSpan* read_span = nullptr;
    /// The reset that moved the reader past the record, if any.
    const ledger::ReadSpan::Turn* reset = nullptr;
    std::int64_t position_before_reset = 0;
};

/// The result of a search for missing sends.
struct MissingSends {
    Cases<Missing> cases;
    std::int64_t acknowledged = 0;
    std::int64_t excused = 0;        // Deleted by retention or DeleteRecords.
    std::int64_t unchecked = 0;      // The final check did not read their partitions to the end.
    std::string why_unchecked = {};  // The reason for the first of them.
    std::int64_t behind = 0;         // Not yet delivered to a consumer that was running.
    std::int64_t for_consumers = 0;  // Records that consumers without a group had to read ...
    std::int64_t passed = 0;         // ... and those that they skipped.
    std::int64_t expired = 0;        // Deleted by retention before such a consumer read them.
    const ledger::ReadSpan* late = nullptr;
};
MissingSends find_missing(const ledger::Ledger& ledger, const Contract& contract,
                          Property property);
void tell(PropertyVerdict& verdict, const ledger::Ledger& ledger, const Missing& missing);
/// Adds the exposure. Makes the verdict undecided if some sends could not be checked.
void add_to(PropertyVerdict& verdict, const ledger::Ledger& ledger, const MissingSends& missing);

/// delivery.at-least-once: each acknowledged send is delivered to the final read, and to each
/// consumer that runs at the end, from its first position on. Records that were deleted by
/// retention or on request do not count. Promised for producers with acks=all, except for allowed
/// losses, and records skipped by auto.offset.reset=latest after the position was out of range. A
/// consumer group processes each record from its first position on; this is promised if it commits
/// offsets after processing. Source: C3 and C7, and the loss oracle.
class AtLeastOnce final : public LedgerProperty {
public:
    /// Requires: the arguments outlive this object.
    AtLeastOnce(const ledger::Ledger& ledger, const GroupDelivery& groups)
        : LedgerProperty(ledger), groups_(groups) {}
    PropertyVerdict finish(const Contract& contract) override;

private:
    const GroupDelivery& groups_;
};

}  // namespace assize::checkers
