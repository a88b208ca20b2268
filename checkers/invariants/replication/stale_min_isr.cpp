#include "checkers/invariants/replication/stale_min_isr.h"

#include <iterator>

namespace assize::checkers {

void StaleMinIsr::on_leader(std::int32_t broker, std::int32_t min_isr) {
    leader_ = broker;
    min_isr_of_leader_ = min_isr;
}

void StaleMinIsr::update(const State& state) {
    std::erase_if(behind_, [&](const auto& entry) { return !state.elr.contains(entry.first); });
    const bool is_stale =
        state.leader_lags && leader_ == state.leader && min_isr_of_leader_ < state.min_isr;
    if (!is_stale || std::ssize(state.isr) < min_isr_of_leader_) return;
    for (const std::int32_t broker : state.elr) behind_.try_emplace(broker, state.committed_end);
}

std::optional<std::int64_t> StaleMinIsr::may_lack_from(std::int32_t broker) const {
    const auto found = behind_.find(broker);
    return found == behind_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace assize::checkers
