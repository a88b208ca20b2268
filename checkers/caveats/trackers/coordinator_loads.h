#pragma once

#include <map>
#include <string>

#include "checkers/core/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// Tracks the times at which group coordinators load their partitions of __consumer_offsets.
class CoordinatorLoads {
public:
    using Events = EventOf<model::CoordinatorLoaded>;

    void on_event(const Events& event) {
        loads_.emplace(event.as<model::CoordinatorLoaded>()->partition, event.id);
    }

    /// Returns true if a coordinator loaded the partition between the two events.
    bool has_loaded(const std::string& partition, sim::EventId after, sim::EventId before) const {
        for (auto [each, end] = loads_.equal_range(partition); each != end; ++each) {
            if (after < each->second && each->second < before) return true;
        }
        return false;
    }

private:
    std::multimap<std::string, sim::EventId> loads_;
};

}  // namespace assize::checkers
