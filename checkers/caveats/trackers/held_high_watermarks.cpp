#include "checkers/caveats/trackers/held_high_watermarks.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {

void HeldHighWatermarks::on_event(const Events& event) {
    if (const auto* changed = event.as<model::BrokerFencingChanged>()) {
        if (!changed->fenced && !changed->in_controlled_shutdown)
            unfenced_by_[changed->broker] = changed->offset;
    } else if (const auto* applied = event.as<model::MetadataApplied>()) {
        for (const auto& [broker, offset] : unfenced_by_) {
            if (applied->from <= offset && offset < applied->end)
                note_unfencing(applied->node, broker);
        }
    } else if (event.emitter && event.as<model::CallFailed>()->call == "initTransactions") {
        const auto* producer = run_.setup().producer(run_.trace().name(event.emitter->process));
        if (!producer) return;
        if (const auto why = why_held(run_.state_partition_of(producer->transactional_id)))
            failed_starts.insert_or_assign(producer->name, std::pair(event.id, *why));
    }
}

void HeldHighWatermarks::note_unfencing(std::int32_t leader, std::int32_t follower) {
    const auto note = [&](const std::string& partition) {
        const PartitionShadow* logs = run_.losses().logs_of(partition);
        if (!logs || !logs->latest || logs->latest->leader.value() != leader) return;
        const ReplicaShadow* own = logs->find(logs->latest->leader);
        const ReplicaShadow* copy = logs->find(model::BrokerId(follower));
        // A follower that lacks records of earlier leaders has never caught up with this one.
        if (!own || !copy || copy->end < logs->latest->log_end) return;
        awaited_from_.insert_or_assign({partition, follower},
                                       Awaited{logs->latest->epoch.value(), own->high_watermark});
    };
    for (const ConsumerSetup& each : run_.setup().consumers) {
        if (each.membership) note(run_.offsets_partition_of(each.membership->group));
    }
    for (const ProducerSetup& each : run_.setup().producers) {
        if (!each.transactional_id.empty()) note(run_.state_partition_of(each.transactional_id));
    }
}

std::optional<std::string> HeldHighWatermarks::why_held(const std::string& partition) const {
    const ReplicaShadow* leader = run_.losses().log_of_leader(partition);
    if (!leader || leader->high_watermark >= leader->end) return std::nullopt;
    const LossOracle::PartitionState& state = *run_.losses().in_force(partition);
    const PartitionShadow& logs = *run_.losses().logs_of(partition);
    const auto has_all = [&](std::int32_t broker) {
        const ReplicaShadow* log = logs.find(model::BrokerId(broker));
        return log && log->end == leader->end;
    };
    if (!std::ranges::all_of(state.isr, has_all)) return std::nullopt;
    const bool has_gone_back =
        run_.processes().find(run_.setup().node_name(*state.leader)).has_clock_gone_back;
    for (const std::int32_t broker : state.replicas) {
        const ReplicaShadow* follower = logs.find(model::BrokerId(broker));
        if (state.isr.contains(broker) || run_.is_running(broker) || !follower) continue;
        const Awaited* awaited_from = sim::lookup(awaited_from_, std::pair(partition, broker));
        if (follower->end >= leader->high_watermark || has_gone_back ||
            (awaited_from &&
             *awaited_from == Awaited{state.leader_epoch, leader->high_watermark})) {
            return fmt::format(
                "{} stopped before it joined the ISR of {}, and holds the high watermark at {} "
                "until the next write",
                run_.setup().node_name(broker), partition, leader->high_watermark.value());
        }
    }
    return std::nullopt;
}

}  // namespace assize::checkers
