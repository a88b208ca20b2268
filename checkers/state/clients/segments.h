#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "checkers/state/clients/entries.h"

namespace assize::checkers {

/// Calls visit(delivery, minimum offset, previous delivery) for each delivery of a reading. A
/// reader continues at its position. If that was changed, the previous delivery is null.
template <class Visit>
void for_each_delivery(const ledger::Reading& reading, Visit visit) {
    const ledger::Delivery* before = nullptr;
    std::int64_t at_least = std::max<std::int64_t>(reading.from, 0);
    std::size_t turn = 0;
    for (std::size_t i = 0; i < reading.deliveries.size(); ++i) {
        for (; turn < reading.turns.size() && reading.turns[turn].index <= i; ++turn) {
            at_least = reading.turns[turn].position;
            before = nullptr;
        }
        const ledger::Delivery& delivery = reading.deliveries[i];
        visit(delivery, at_least, before);
        at_least = std::max(at_least, delivery.offset + 1);
        before = &delivery;
    }
}

}  // namespace assize::checkers
