#include "checkers/invariants/replication/eligible_replicas.h"

#include <utility>

namespace assize::checkers {

void EligibleReplicas::on_change(const Change& change) {
    const std::uint64_t now = change.decided_at.value();
    const auto before = std::exchange(in_sync_, {});
    for (const std::int32_t broker : change.isr) {
        in_sync_.emplace(broker, sim::value_or(before, broker, Member{.joined_at = now}));
    }
    const bool is_full = static_cast<std::int32_t>(change.isr.size()) >= change.min_isr;
    if (is_full || change.unclean) return left_.clear();
    for (const auto& [broker, member] : before) {
        left_.insert_or_assign(broker, Member{.joined_at = member.joined_at, .left_at = now});
    }
    std::erase_if(left_, [&](const auto& entry) {
        return change.isr.contains(entry.first) || !change.replicas.contains(entry.first);
    });
}

EligibleReplicas::Brokers EligibleReplicas::find(const ProcessHistory& processes,
                                                 sim::EventId valid_since) const {
    Brokers eligible;
    for (const auto& [broker, member] : left_) {
        const bool is_unclean = processes.unclean_registration_of(model::BrokerId(broker)) >
                                sim::EventId(member.joined_at);
        if (!is_unclean && member.left_at > valid_since.value()) eligible.insert(broker);
    }
    return eligible;
}

}  // namespace assize::checkers
