#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/explain/causes/cause.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Collects the causes in the metadata log:
/// - a node loses records in a restart, which may have been committed before it had synced them
///   (KAFKA-10533);
/// - a controller is elected after such a loss.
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
        std::int64_t committed_end = 0;  // The last high watermark of a leader within its log ...
        sim::EventId committed_at{0};    // ... and its event.
        std::vector<WitnessStep> loss;   // Empty if it has appended since.
    };

    void on_log(const Events& event);
    void on_restart(std::int32_t id, std::int64_t log_end, sim::EventId event);
    void on(const model::KraftHighWatermarkAdvanced& fact, sim::EventId event);
    void on(const model::KraftElectionWon& fact, sim::EventId event);

    const sim::Trace& trace_;
    std::map<std::int32_t, Node> nodes_;
    std::vector<CausalEvent> causes_;
};

}  // namespace assize::checkers
