#include "checkers/explain/causes/metadata_causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/state/cluster/replica_logs.h"

namespace assize::checkers {

void MetadataCauses::on_event(const Events& event) {
    if (const auto* advanced = event.as<model::KraftHighWatermarkAdvanced>()) {
        return on(*advanced, event.id);
    }
    if (const auto* won = event.as<model::KraftElectionWon>()) return on(*won, event.id);
    const auto name = partition_of(event);
    if (name && trace_.name(*name) == kMetadataLabel) on_log(event);
}

void MetadataCauses::on_log(const Events& event) {
    if (const auto* appended = event.as<model::BatchAppended>()) {
        Node& node = nodes_[appended->broker];
        node.log_end = appended->end;
        node.loss.clear();
    } else if (const auto* synced = event.as<model::RecoveryPointMoved>()) {
        nodes_[synced->broker].synced_end = synced->to;
    } else if (const auto* truncated = event.as<model::LogTruncated>()) {
        nodes_[truncated->broker].log_end = truncated->to;
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        on_restart(loaded->broker, loaded->log_end, event.id);
    } else if (const auto* created = event.as<model::LogCreated>()) {
        on_restart(created->broker, created->log_start, event.id);
    }
}

void MetadataCauses::on_restart(std::int32_t id, std::int64_t log_end, sim::EventId event) {
    Node& node = nodes_[id];
    if (log_end >= std::exchange(node.log_end, log_end)) return;
    node.loss.clear();
    if (std::max(log_end, node.synced_end) < std::exchange(node.committed_end, 0)) {
        node.loss.push_back({node.committed_at, fmt::format("node {} has not synced that", id)});
    }
    node.loss.push_back({event, "has lost metadata"});
    causes_.push_back({.steps = node.loss});
}

void MetadataCauses::on(const model::KraftHighWatermarkAdvanced& payload, sim::EventId event) {
    if (!payload.as_leader) return;
    for (auto& [id, node] : nodes_) {
        if (node.log_end < payload.to) continue;
        node.committed_end = payload.to;
        node.committed_at = event;
    }
}

/// Shows the records that the new controller lost. If the controller lost no records, shows the
/// records that another node lost.
void MetadataCauses::on(const model::KraftElectionWon& payload, sim::EventId event) {
    if (payload.pre_vote) return;
    std::vector<WitnessStep> steps;
    for (const auto& [id, node] : nodes_) {
        if (!node.loss.empty() && (steps.empty() || id == payload.node)) steps = node.loss;
    }
    if (steps.empty()) return;
    steps.push_back({event, "elected after that loss"});
    causes_.push_back({.steps = std::move(steps)});
}

}  // namespace assize::checkers
