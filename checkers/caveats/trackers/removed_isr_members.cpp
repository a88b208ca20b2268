#include "checkers/caveats/trackers/removed_isr_members.h"

namespace assize::checkers {

void RemovedIsrMembers::on_event(const Events& event) {
    with_partition<model::BecameLeader>(shadows_, event, [&](const auto& payload, const auto& log) {
        const LossOracle::PartitionState* state = losses_.in_force(log);
        if (!state) return;
        const auto is_awaited = [&](std::int32_t broker) {
            return sim::contains(payload.replicas, model::BrokerId(broker));
        };
        const std::int64_t committed = losses_.committed_end(log);
        auto& members = members_[log.number];
        members.erase(payload.broker.value());
        for (auto& [broker, member] : members) {
            if (is_awaited(broker) && !member.end) member.end = committed;
        }
        for (const std::int32_t broker : state->leaving) {
            if (!state->isr.contains(broker) || is_awaited(broker)) continue;
            members[broker] = {may_lack_from(log, broker).value_or(committed)};
        }
    });
}

void RemovedIsrMembers::update(const PartitionShadow& partition) {
    const LossOracle::PartitionState& state = *losses_.in_force(partition);
    std::erase_if(members_[partition.number],
                  [&](const auto& entry) { return !state.isr.contains(entry.first); });
}

std::optional<std::int64_t> RemovedIsrMembers::may_lack_from(const PartitionShadow& partition,
                                                             std::int32_t broker) const {
    const auto* members = sim::lookup(members_, partition.number);
    const Member* member = members ? sim::lookup(*members, broker) : nullptr;
    if (!member) return std::nullopt;
    const ReplicaShadow* log = partition.find(model::BrokerId(broker));
    if (member->end && log && log->end.value() >= *member->end) return std::nullopt;
    return member->from;
}

}  // namespace assize::checkers
