#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "checkers/state/clients/entries.h"

namespace assize::checkers {

/// Calls visit(delivery, minimum offset, previous delivery) for each delivery of a read span. A
/// reader continues at its position. If that was changed, the previous delivery is null.
template <class Visit>
void for_each_delivery(const ledger::ReadSpan& read_span, Visit visit) {
    const ledger::Delivery* before = nullptr;
    std::int64_t at_least = std::max<std::int64_t>(read_span.from, 0);
    std::size_t turn = 0;
    for (std::size_t i = 0; i < read_span.deliveries.size(); ++i) {
        for (; turn < read_span.turns.size() && read_span.turns[turn].index <= i; ++turn) {
            at_least = read_span.turns[turn].position;
            before = nullptr;
        }
        const ledger::Delivery& delivery = read_span.deliveries[i];
        visit(delivery, at_least, before);
        at_least = std::max(at_least, delivery.offset + 1);
        before = &delivery;
    }
}

}  // namespace assize::checkers
