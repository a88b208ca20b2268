#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the hosts that got an answer to ListOffsets, or OFFSET_OUT_OF_RANGE, from a leader that
/// was replaced without knowing it. Kafka's leaders have no lease, so the end offset may be below
/// committed records. Source: docs/caveats.md.
class StaleEndOffsets {
public:
    using Events = EventOf<model::BecameLeader, model::BecameFollower, model::ReplicaStopped,
                           model::MessageSent>;

    /// Requires: `trace` outlives this object.
    explicit StaleEndOffsets(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Returns the last such answer about a topic that reached the host between two events.
    std::optional<sim::EventId> find(std::int64_t host, const std::string& topic, sim::EventId from,
                                     sim::EventId to) const;

private:
    using Incarnation = std::pair<std::uint32_t, std::uint32_t>;  // Process and incarnation.
    struct Leadership {
        std::string topic_id;
        std::int32_t epoch;
    };

    const sim::Trace& trace_;
    std::map<Incarnation, std::map<sim::NameId, Leadership>> led_;  // By partition.
    /// By partition and topic id: a topic that is created again begins with epoch 0.
    std::map<std::pair<sim::NameId, std::string>, std::int32_t> latest_epochs_;
    std::map<std::pair<std::int64_t, std::string>, std::vector<sim::EventId>>
        reached_;  // By host and topic.
};

}  // namespace assize::checkers
