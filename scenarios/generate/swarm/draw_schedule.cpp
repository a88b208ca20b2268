#include <algorithm>

#include "scenarios/generate/swarm/features.h"

namespace assize::scenarios {

namespace {

// Steps of a typical run, up to the end of its faults.
constexpr std::int32_t kStepsMost = 200'000;

}  // namespace

SchedulePlan draw_schedule(Draws draws) {
    using enum sim::kernel::ReadyOrder;
    SchedulePlan schedule{.order = draws.one_of({kFifo, kFifo, kRandom, kPriority})};
    if (schedule.order != kPriority) return schedule;
    schedule.changes.resize(static_cast<std::size_t>(draws.number(0, 8)));
    for (std::uint64_t& step : schedule.changes) {
        step = static_cast<std::uint64_t>(draws.number(0, kStepsMost));
    }
    std::ranges::sort(schedule.changes);
    return schedule;
}

}  // namespace assize::scenarios
