#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/explain/causes/cause.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Collects the possible causes of violations in the metadata log:
/// - A node loses records in a restart. The records may have been committed before the node synced
///   them (KAFKA-10533).
/// - A controller is elected after such a loss.
class MetadataCauses {
public:
    using Events = EventOf<model::BatchAppended, model::RecoveryPointMoved, model::LogTruncated,
                           model::LogLoaded, model::LogCreated, model::KraftHighWatermarkAdvanced,
                           model::KraftElectionWon>;

    /// Requires: the trace outlives this object.
    explicit MetadataCauses(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    std::span<const CausalEvent> all() const { return causes_; }

private:
    struct Node {
        std::int64_t log_end = 0;
        std::int64_t synced_end = 0;
        /// The latest high watermark of the leader that this node's log had already reached when
        /// the leader set it.
        std::int64_t committed_end = 0;
        sim::EventId committed_at{0};  // The event that set `committed_end`.
        /// The steps that show how the node lost records. Empty if the node has appended since
        /// then.
        std::vector<WitnessStep> loss;
    };

    void on_log(const Events& event);
    void on_restart(std::int32_t id, std::int64_t log_end, sim::EventId event);
    void on(const model::KraftHighWatermarkAdvanced& payload, sim::EventId event);
    void on(const model::KraftElectionWon& payload, sim::EventId event);

    const sim::Trace& trace_;
    std::map<std::int32_t, Node> nodes_;
    std::vector<CausalEvent> causes_;
};

}  // namespace assize::checkers
