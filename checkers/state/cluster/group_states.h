#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "checkers/core/event_of.h"
#include "checkers/core/offsets_topic.h"
#include "model/events.h"
#include "sim/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the state of each group at each broker that has coordinated it.
///
/// Several brokers can hold state for a group at the same time. A coordinator may be replaced
/// without noticing and then be elected again. Such a coordinator keeps its state and does not
/// reload the log.
/// Source: Kafka, CoordinatorRuntime.scheduleLoadOperation.
class GroupStates {
public:
    using Events =
        EventOfAll<OffsetsTopic::Events, EventOf<sim::ProcessDied, model::GroupStateChanged,
                                                 model::CoordinatorUnloaded, model::BecameLeader>>;

    struct State {
        /// Kafka's name for the group state, such as "Stable". The name is "" if the broker no
        /// longer has the group.
        std::string name = {};
        std::string reason = {};
        std::int32_t coordinator_epoch = -1;
        sim::EventId changed_at{0};
    };

    /// Requires: The trace must outlive this object.
    explicit GroupStates(const sim::Trace& trace) : trace_(trace) {}

    void on_event(const Events& event);

    /// Returns the state at the coordinator with the highest epoch.
    const State& of(std::string_view group) const;

private:
    using ByBroker = std::map<sim::ProcessId, State>;

    void on(const model::CoordinatorUnloaded& payload, const sim::Event& event);
    void on(const model::BecameLeader& payload, const sim::Event& event);
    void on_process_died(const sim::Event& event);

    const sim::Trace& trace_;
    OffsetsTopic topic_;
    std::map<std::string, ByBroker, std::less<>> groups_;
};

}  // namespace assize::checkers
