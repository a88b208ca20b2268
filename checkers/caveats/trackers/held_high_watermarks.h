#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the high watermarks of coordinators that wait for a stopped follower outside the ISR.
///
/// The high watermark waits for the ISR, and also for any other unfenced follower that caught up
/// recently according to the leader's wall clock. The leader recomputes the high watermark only
/// after an append, a fetch from a new offset, or an ISR change. Without such an event, the high
/// watermark stays behind.
/// Source: Partition.maybeIncrementLeaderHW.
class HeldHighWatermarks {
public:
    using Events = EventOf<model::BrokerFencingChanged, model::MetadataApplied, model::CallFailed>;

    /// Requires: `run` outlives this object.
    explicit HeldHighWatermarks(const RunState& run) : run_(run) {}

    void on_event(const Events& event);

    /// Returns a sentence that names the follower for which the high watermark waits now, if any.
    std::optional<std::string> why_held(const std::string& partition) const;

    /// For each producer, the last initTransactions() that failed while the high watermark of its
    /// coordinator was held, and the result of why_held() at that time.
    std::map<std::string, std::pair<sim::EventId, std::string>> failed_starts;

private:
    using Awaited = std::pair<std::int32_t, model::Offset>;  // Leader epoch and high watermark.

    void note_unfencing(std::int32_t leader, std::int32_t follower);

    const RunState& run_;
    /// The offset of the metadata record that last unfenced each broker.
    std::map<std::int32_t, std::int64_t> unfenced_by_;
    /// The state in which the leader learned that a follower is unfenced, by partition and
    /// follower. Until then, the high watermark could pass that follower.
    std::map<std::pair<std::string, std::int32_t>, Awaited> awaited_from_;
};

}  // namespace assize::checkers
