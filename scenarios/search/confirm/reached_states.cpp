#include "scenarios/search/confirm/reached_states.h"

#include <fmt/format.h>

#include <utility>

#include "model/events.h"
#include "reports/words/sentences.h"

namespace assize::scenarios::confirm {

ReachedStates states_at_faults(const reports::EventLog& log) {
    using model::PartitionChanged;
    ReachedStates states;
    std::map<std::pair<std::string, std::int64_t>, PartitionShape> partitions;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.is<model::FaultBegan>(i)) {
            auto& shapes = states[log.number(i, &model::FaultBegan::fault).value_or(0)];
            for (const auto& each : partitions) shapes.insert(each.second);
        }
        if (!log.is<PartitionChanged>(i)) continue;
        const std::string topic(log.text(i, &PartitionChanged::topic).value_or(""));
        if (topic.starts_with("__")) continue;
        const auto size_of = [&](reports::FieldName field) {
            const auto ids = log.numbers(i, field);
            return ids ? std::ssize(*ids) : 0;
        };
        partitions[{topic, log.number(i, &PartitionChanged::partition).value_or(0)}] = {
            topic, size_of(&PartitionChanged::replicas), size_of(&PartitionChanged::isr),
            log.number(i, &PartitionChanged::leader).has_value()};
    }
    return states;
}

std::string missed_state(const ReachedStates& wanted, const ReachedStates& reached) {
    for (const auto& [fault, shapes] : wanted) {
        const auto* own = sim::lookup(reached, fault);
        if (!own) return fmt::format("fault {} did not begin", fault + 1);
        for (const PartitionShape& shape : shapes) {
            if (own->contains(shape)) continue;
            return fmt::format("when fault {} began, no partition of {} had {}, {} in sync, and {}",
                               fault + 1, shape.topic, reports::count_of(shape.replicas, "replica"),
                               shape.in_sync, shape.has_leader ? "a leader" : "no leader");
        }
    }
    return "";
}

}  // namespace assize::scenarios::confirm
