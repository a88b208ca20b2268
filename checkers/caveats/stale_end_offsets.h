#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "checkers/core/event_of.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the hosts that got an answer to ListOffsets, or OFFSET_OUT_OF_RANGE, from a leader that
/// was replaced without knowing it. Kafka's leaders have no lease, so the end offset may be below
/// committed records. Source: docs/kafka/rules.md#promises-after-faults.
class StaleEndOffsets {
public:
    using Events = EventOf<model::BecameLeader, model::BecameFollower, model::ReplicaStopped,
                           model::MessageSent>;

    enum class Answer : std::uint8_t { kEndOffset, kOutOfRange };

    /// Requires: `trace` outlives this object.
    explicit StaleEndOffsets(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Returns true if a replaced leader of a partition of the topic answered the host before an
    /// event.
    bool has_reached(std::int64_t host, Answer answer, const std::string& topic,
                     sim::EventId before) const {
        const auto first = reached_.find({host, answer, topic});
        return first != reached_.end() && first->second < before;
    }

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
    std::map<std::tuple<std::int64_t, Answer, std::string>, sim::EventId> reached_;
};

}  // namespace assize::checkers
