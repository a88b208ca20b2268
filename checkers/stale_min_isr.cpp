#include "checkers/stale_min_isr.h"

#include <iterator>

namespace assize::checkers {

void StaleMinIsr::on_leader(std::int32_t broker, std::int32_t min_isr) {
    leader_ = broker;
    min_isr_of_leader_ = min_isr;
}

void StaleMinIsr::update(const State& state) {
    std::erase_if(behind_, [&](std::int32_t broker) { return !state.elr.contains(broker); });
    const bool is_stale = leader_ && leader_ == state.leader && min_isr_of_leader_ < state.min_isr;
    if (is_stale && std::ssize(state.isr) >= min_isr_of_leader_) {
        behind_.insert(state.elr.begin(), state.elr.end());
    }
}

}  // namespace assize::checkers
