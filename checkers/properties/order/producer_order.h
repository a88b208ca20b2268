#pragma once

#include <cstdint>
#include <vector>

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// Selects the pairs of sends to compare.
enum class OrderOf : std::uint8_t { kPartition, kKey };

/// Two sends of one incarnation of a producer whose offsets are in the reverse order.
struct Reordering {
    state::SendRef earlier;
    state::RecordLocation earlier_at;
    state::SendRef later;
    state::RecordLocation later_at;
    OrderOf order;
};

/// Returns the sends whose offset is higher than that of a later send. If a send was written
/// several times, the first copy counts: with retries, a batch may legally occur again.
std::vector<Reordering> find_reorderings(const state::Ledger& ledger, OrderOf order);
Violation violation_of(const Reordering& found, const state::Ledger& ledger);

}  // namespace assize::checkers
