#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "checkers/state/clients/entries.h"

namespace assize::checkers {

/// Calls visit(delivery, at_least, before) for each record that was delivered in `read_span`.
/// `at_least` is the reader's position before the delivery. `before` is the previous delivery, or
/// std::nullopt at the start of the span and after a change of the position.
template <class Visit>
void for_each_delivery(const state::ReadSpan& read_span, Visit visit) {
    std::optional<state::Delivery> before;
    std::int64_t at_least = std::max<std::int64_t>(read_span.from, 0);
    std::size_t turn = 0;
    for (std::size_t i = 0; i < read_span.deliveries.size(); ++i) {
        for (; turn < read_span.turns.size() && read_span.turns[turn].index <= i; ++turn) {
            at_least = read_span.turns[turn].position;
            before.reset();
        }
        const state::Delivery delivery = read_span.deliveries[i];
        visit(delivery, at_least, before);
        at_least = std::max(at_least, delivery.offset + 1);
        before = delivery;
    }
}

}  // namespace assize::checkers
