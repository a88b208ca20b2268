#include "checkers/invariants/replication/loss_oracle.h"

#include <algorithm>

namespace assize::checkers {

LossOracle::Ghost& LossOracle::ghost_of(const PartitionShadow& partition) {
    if (partition.number >= ghosts_.size()) ghosts_.resize(partition.number + 1);
    Ghost& ghost = ghosts_[partition.number];
    ghost.partition = &partition;
    return ghost;
}

const LossOracle::Ghost* LossOracle::latest_ghost(std::string_view partition) const {
    const Ghost* latest = nullptr;
    for (const auto& shadow : shadows_.with_label(partition)) {
        if (shadow->number >= ghosts_.size()) continue;
        const Ghost& ghost = ghosts_[shadow->number];
        if (!ghost.in_force) continue;
        if (!latest || latest->in_force->decided_at < ghost.in_force->decided_at) latest = &ghost;
    }
    return latest;
}

// --- Taint ---------------------------------------------------------------------------------

void LossOracle::on_event(const Events& event) {
    with_partition<model::BecameLeader>(shadows_, event, [&](const auto& payload, const auto& log) {
        add_loss_of_late_leader(log, payload);
        note_restart_of_leader(log, payload, event.id);
        if (metadata_lost_) add_loss_by_old_metadata(log, payload, event.id);
    });
    for (const LogDamage::Hit& hit : damage_.hits()) {
        Ghost& ghost = ghost_of(*hit.partition);
        const auto known = ghost.tainted.try_emplace(hit.broker, Taint{hit.from, event.id}).first;
        const model::Offset end = hit.partition->find(model::BrokerId(hit.broker))->end;
        known->second = {.from = std::min(known->second.from, hit.from),
                         .since = event.id,
                         .end_before = std::max(known->second.end_before, end.value())};
        const auto found = ghost.all_lost ? ghost.all_lost->find(hit.broker) : Taints::iterator();
        if (ghost.all_lost && found != ghost.all_lost->end()) found->second = known->second;
    }
    for (const LogDamage::Hit& hit : damage_.hits()) {
        note_whether_all_lost(*hit.partition, ghost_of(*hit.partition));
    }
    if (const auto* moved = event.as<model::LogStartMoved>()) {
        const PartitionShadow* partition = shadows_.find(event, moved->topic_id);
        if (partition) on_log_start(*partition, *moved);
    } else if (const auto* config = event.as<model::ConfigChanged>()) {
        if (config->key == "min.insync.replicas") min_isr_changed_at_ = event.id;
    } else if (const auto* feature = event.as<model::FeatureLevelChanged>()) {
        if (feature->feature == "eligible.leader.replicas.version" && feature->level == 0) {
            has_elr_ = false;
        }
    } else if (has_zookeeper_ && event.as<model::ControllerActivated>()) {
        for (const Ghost& ghost : ghosts_) {
            if (!ghost.in_force) continue;
            note_overlooked(*ghost.partition, ghost.in_force->isr, Loss::Cause::kUnnoticedRestart);
        }
    }
}

/// Stops counting records as committed once the latest leader has deleted them. The records may
/// still reappear, because the next leader may be a replica that never learned the new log start
/// offset.
void LossOracle::on_log_start(const PartitionShadow& partition, const model::LogStartMoved& event) {
    Ghost& ghost = ghost_of(partition);
    if (ghost.latest_leader == event.broker) ghost.committed.cut_begin(event.to);
}

bool LossOracle::is_tainted(const PartitionShadow& partition, std::int32_t broker) {
    Ghost& ghost = ghost_of(partition);
    if (!ghost.tainted.contains(broker)) return false;
    if (damage_.damaged_at(partition, broker)) return true;
    const ReplicaShadow* shadow = partition.find(model::BrokerId(broker));
    const bool was_read =
        shadow && shadow->exists && shadow->loaded_at.value() > damage_.fired_at(partition, broker);
    if (!was_read || shadow->end.value() < std::max(ghost.committed_end, ghost.late_end) ||
        first_committed_missing(partition, broker))
        return true;
    const ReplicaShadow* leader =
        ghost.latest_leader ? partition.find(model::BrokerId(*ghost.latest_leader)) : nullptr;
    if (has_zookeeper_ && leader &&
        shadow->end.value() < std::min(ghost.tainted.at(broker).end_before, leader->end.value()))
        return true;
    ghost.tainted.erase(broker);
    ghost.overlooked.erase(broker);
    return false;
}

void LossOracle::note_overlooked(const PartitionShadow& partition, const Brokers& members,
                                 Loss::Cause cause) {
    for (const std::int32_t broker : members) {
        if (is_tainted(partition, broker)) ghost_of(partition).overlooked.emplace(broker, cause);
    }
}

bool LossOracle::may_lead_tainted(const PartitionShadow& partition, std::int32_t broker) {
    return ghost_of(partition).overlooked.contains(broker) && is_tainted(partition, broker);
}

std::optional<std::int64_t> LossOracle::first_committed_missing(const PartitionShadow& partition,
                                                                std::int32_t broker) {
    const Ghost& ghost = ghost_of(partition);
    const ReplicaShadow* shadow = partition.find(model::BrokerId(broker));
    if (!shadow || !shadow->exists) {
        if (ghost.committed.empty()) return std::nullopt;
        return ghost.committed.begin();
    }
    const auto missing =
        partition.removed.first_missing(ghost.committed, shadow->runs, shadow->log_start.value(),
                                        std::min(shadow->end.value(), ghost.committed_end));
    // The search above skips deleted and compacted records. If such records are beyond the
    // replica's log end offset, they do count as missing, because the replica would reuse their
    // offsets as a leader.
    return missing ? missing
                   : ghost.committed.first_missing_in(shadow->runs, shadow->end.value(),
                                                      ghost.committed_end);
}

// --- What is committed, and lost -----------------------------------------------------------

void LossOracle::commit(const PartitionShadow& partition, std::int32_t leader, std::int64_t to) {
    Ghost& ghost = ghost_of(partition);
    const ReplicaShadow* shadow = partition.find(model::BrokerId(leader));
    if (!shadow || to <= ghost.committed_end) return;
    ghost.committed.append_from(shadow->runs, ghost.committed_end, to);
    ghost.committed_end = to;
}

const EpochRuns& LossOracle::committed(const PartitionShadow& partition) {
    return ghost_of(partition).committed;
}

std::int64_t LossOracle::committed_end(const PartitionShadow& partition) const {
    return partition.number < ghosts_.size() ? ghosts_[partition.number].committed_end : 0;
}

/// Notes whether faults may have removed records from all replicas that are eligible as leaders. If
/// so, committed records may be lost until the next leader starts, even if the logs change before
/// then (rule O2 in loss_oracle.h).
///
/// Does nothing while a broker that was not eligible has been elected but does not lead yet. Only
/// damage to the replicas that were eligible before that election can allow a loss.
void LossOracle::note_whether_all_lost(const PartitionShadow& partition, Ghost& ghost) {
    if (ghost.is_led_from_outside) return;
    Taints all;
    for (const std::int32_t broker : all_eligible_in(ghost)) {
        if (!is_tainted(partition, broker)) return;
        all.emplace(broker, ghost.tainted.at(broker));
    }
    // Add to the set of damaged replicas instead of replacing it. An ISR change that was in flight
    // may have made another replica eligible since the set was last computed.
    if (!ghost.all_lost) ghost.all_lost.emplace();
    ghost.all_lost->merge(all);
}

bool LossOracle::is_loss_legal(const PartitionShadow& partition) {
    Ghost& ghost = ghost_of(partition);
    note_whether_all_lost(partition, ghost);
    return ghost.unclean || ghost.all_lost || metadata_lost_;
}

std::optional<std::int64_t> LossOracle::may_be_gone_from(std::string_view partition) const {
    const Ghost* ghost = latest_ghost(partition);
    if (!ghost || !ghost->all_lost) return std::nullopt;
    if (ghost->all_lost->empty()) {
        // An empty set means that no replica is eligible, because a change of min.insync.replicas
        // has cleared the ELR. The result then depends on whether a fault hit the latest leader.
        const auto& leader = ghost->latest_leader;
        const bool was_affected = leader && damage_.fired_at(*ghost->partition, *leader) > 0;
        return was_affected ? std::optional<std::int64_t>(0) : std::nullopt;
    }
    std::int64_t from = ghost->committed_end;
    for (const auto& [broker, taint] : *ghost->all_lost) from = std::min(from, taint.from);
    return from;
}

std::optional<sim::EventId> LossOracle::may_lose_since(std::string_view partition,
                                                       Loss::Cause cause) const {
    const Ghost* ghost = latest_ghost(partition);
    if (!ghost || !ghost->unclean || ghost->unclean->cause != cause) return std::nullopt;
    return ghost->unclean->at;
}

const PartitionShadow* LossOracle::logs_of(std::string_view partition) const {
    const Ghost* ghost = latest_ghost(partition);
    return ghost ? ghost->partition : nullptr;
}

const ReplicaShadow* LossOracle::log_of_leader(std::string_view partition) const {
    const PartitionState* state = in_force(partition);
    const PartitionShadow* logs = logs_of(partition);
    if (!state || !state->leader || !logs) return nullptr;
    return logs->find(model::BrokerId(*state->leader));
}

std::optional<std::int64_t> LossOracle::damaged_at(std::string_view partition,
                                                   std::int32_t broker) const {
    const Ghost* ghost = latest_ghost(partition);
    return ghost ? damage_.damaged_at(*ghost->partition, broker) : std::nullopt;
}

}  // namespace assize::checkers
