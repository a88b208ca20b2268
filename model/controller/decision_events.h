#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "model/controller/cluster_view.h"
#include "sim/process.h"

namespace assize::model::controller {

/// The controller that made a decision, and the reason.
struct DecisionSource {
    BrokerId controller;
    LeaderEpoch epoch;
    std::string_view reason;
    std::optional<std::int64_t> broker_metadata_offset;  // From the heartbeat that led to it.
};

/// Emits the event about a record that the controller has just decided on: one event for each
/// record, except NoOp and registrations of controllers. `before` and `after`: the cluster without
/// and with the record.
void emit_decision(const sim::Incarnation& incarnation, const DecisionSource& decider,
                   Offset offset, const ClusterView& before, const ClusterView& after,
                   const MetadataRecord& record);

}  // namespace assize::model::controller
