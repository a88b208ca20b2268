// Delays inside nodes, as with FoundationDB's BUGGIFY: each run delays a few of the points.

#include <algorithm>
#include <vector>

#include "scenarios/generate/random_kinds.h"
#include "scenarios/generate/swarm/features.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

using model::DelayPoint;

fault::Delay draw_inner_delay(DelayPoint point, Draws& draws) {
    fault::Delay delay{.target = "controller", .point = point};
    if (point != DelayPoint::kControllerEvent && point != DelayPoint::kControllerSend) {
        delay.target =
            draws.one_of<Target>({"brokers", "brokers", "random broker", "leader(orders-0)"});
    }
    // Short delays change the order of steps. Long ones outlast elections and timeouts.
    const sim::Duration longest = draws.one_of({30_ms, 500_ms, 3_s});
    delay.by = draws.duration(10_ms, longest);
    if (draws.percent(30)) delay.count = draws.number(1, 3);
    return delay;
}

/// Returns a time shortly before one of the other faults, or the next change of a partition: a
/// delay matters most while leaders and coordinators move. Some begin at any time.
decltype(FaultPlan::begins) draw_delay_start(const std::vector<FaultPlan>& others,
                                             sim::Duration phase, Draws& draws) {
    const sim::Duration any_time = draws.duration(0_s, phase - 500_ms);
    if (draws.percent(20)) return AtTime{any_time};
    if (!others.empty() && draws.percent(60)) {
        const auto index = draws.number(0, static_cast<std::int32_t>(others.size()) - 1);
        if (const auto* time =
                std::get_if<AtTime>(&others[static_cast<std::size_t>(index)].begins)) {
            return AtTime{time->at - draws.duration(0_s, std::min(time->at, 300_ms))};
        }
    }
    return AtEvent{.when = {.event = "partition_changed"}, .since = any_time};
}

}  // namespace

void draw_delays(const Features& features, Draws draws, Scenario& scenario) {
    const std::vector<FaultPlan> others = scenario.faults;
    const format::OptionalWork work{.compaction = features.compaction || features.pipeline,
                                    .groups = features.has_groups(),
                                    .transactions = features.has_transactions()};
    for (const DelayPoint point :
         draws.some_of(format::delay_points_of(scenario.cluster, work), 20)) {
        for (std::int32_t left = draws.number(1, 3); left > 0; --left) {
            FaultPlan fault{
                .action = draw_inner_delay(point, draws), .begins = AtTime{0_s}, .drawn = true};
            fault.begins = draw_delay_start(others, scenario.phases.faults, draws);
            fault.lasts = std::min(draws.duration(1_s, 5_s), scenario.phases.faults);
            scenario.faults.push_back(std::move(fault));
        }
    }
}

}  // namespace assize::scenarios
