#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/invariants/white_box.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the group coordinators that loaded their partition of __consumer_offsets while it had a
/// damaged record on their own disk.
class DamagedOffsetLoads {
public:
    using Events = EventOf<model::CoordinatorLoaded>;

    struct Load {
        std::string partition;  // "__consumer_offsets-0"
        std::int32_t broker;
        std::int64_t damaged_at;  // The first damaged offset.
        sim::EventId event;
    };

    /// Requires: `box` outlives this object.
    explicit DamagedOffsetLoads(const WhiteBox& box) : box_(box) {}

    void on_event(const Events& event);

    const std::vector<Load>& all() const { return all_; }

private:
    const WhiteBox& box_;
    std::vector<Load> all_;
};

}  // namespace assize::checkers
