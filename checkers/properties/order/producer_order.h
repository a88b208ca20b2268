#pragma once

#include <cstdint>
#include <vector>

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// Selects which sends are compared: all sends to a partition, or only sends with the same key.
enum class OrderOf : std::uint8_t { kPartition, kKey };

/// Two sends of which the later send has the lower offset. Both sends come from the same producer,
/// with no restart between them.
struct Reordering {
    state::SendRef earlier;
    state::RecordLocation earlier_at;
    state::SendRef later;
    state::RecordLocation later_at;
    OrderOf order;
};

/// Returns the sends that have a higher offset than a later send. If a send was written several
/// times, only the first copy counts, because a retry is allowed to write a batch again.
std::vector<Reordering> find_reorderings(const state::Ledger& ledger, OrderOf order);
Violation violation_of(const Reordering& found, const state::Ledger& ledger);

}  // namespace assize::checkers
