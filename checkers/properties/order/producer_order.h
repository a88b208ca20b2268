#pragma once

#include <string_view>

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// Two sends of one incarnation of a producer whose offsets are in the reverse order.
struct Reordering {
    ledger::SendRef earlier;
    ledger::RecordLocation earlier_at;
    ledger::SendRef later;
    ledger::RecordLocation later_at;
};

/// Selects the pairs of sends to compare.
enum class OrderOf : std::uint8_t { kPartition, kKey };

/// Returns the sends whose offset is higher than that of a later send. If a send was written
/// several times, the first copy counts: with retries, a batch may legally occur again.
Cases<Reordering> find_reorderings(const ledger::Ledger& ledger, const Contract& contract,
                                   Property property, OrderOf order);
void tell(PropertyVerdict& verdict, const ledger::Ledger& ledger, const Reordering& found);

/// order.producer: the records that one incarnation of a producer sends to a partition are there in
/// the order of their sends. Promised with idempotence, with
/// max.in.flight.requests.per.connection=1 or with retries=0. Never promised for a send that had
/// failed before the later one was sent, since a request in flight may still be written, for
/// example by a leader that was paused. Source: P7 and C6.
class ProducerOrder final : public LedgerProperty {
public:
    using LedgerProperty::LedgerProperty;
    PropertyVerdict finish(const Contract& contract) override;
};

}  // namespace assize::checkers
