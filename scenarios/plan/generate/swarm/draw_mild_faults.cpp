// This file draws mild faults that last for the whole faults phase. A short fault rarely hits a
// message that is sent only once, or the gap between two steps of a node. A fault that lasts for
// the whole phase covers all such moments. The file also draws the delays inside nodes.

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/plan/generate/random_kinds.h"
#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// Drops some messages of one API, or delays them beyond their timeout.
void lose_messages(Episode& episode, Draws& draws) {
    const std::vector<std::string> apis = format::apis_of(episode.scenario());
    fault::Message lost{.api = draws.in_any_order(apis).front()};
    if (draws.percent(65)) lost.side = fault::Message::Side::kResponse;
    const bool is_rare = std::ranges::count(apis, lost.api) < format::kOftenSent;
    lost.chance = sim::Chance::percent(is_rare ? 40 : draws.one_of({5u, 20u}));
    if (draws.percent(35)) {
        lost.fate = fault::Message::Fate::kDelay;
        lost.by = draws.duration(500_ms, 4_s);
    }
    episode.add(lost);
}

/// Delays Fetch responses. Followers or consumers then always have a fetch in flight, and high
/// watermarks lag behind.
void slow_down_fetches(Episode& episode, Draws& draws) {
    fault::Message slow = delayed_requests("Fetch", draws.duration(30_ms, 400_ms));
    slow.side = fault::Message::Side::kResponse;
    slow.from = {"brokers"};
    slow.to = {draws.one_of({"brokers", "random broker", "clients"})};
    episode.add(slow);
}

void slow_down_syncs(Episode& episode, Draws& draws) {
    const Target voters = format::target_of_voters(episode.scenario());
    episode.add(
        fault::Disk{.target = draws.one_of<Target>({voters, voters, "brokers"}),
                    .fault = {.path = "*",
                              .operation = sim::DiskOperation::kSync,
                              .when = sim::FaultTiming::always(),
                              .effect = sim::disk_fault::Slow{draws.duration(10_ms, 60_ms)}}});
}

/// Restarts clients frequently. Groups then rebalance again before they become stable, and
/// consumers without a group reset their positions.
void restart_clients(Episode& episode, Draws& draws) {
    Scenario& scenario = episode.scenario();
    std::vector<Target> clients{"random consumer", "random consumer", "random client"};
    if (!scenario.pipelines.empty()) clients.emplace_back("random member of accounting");
    scenario.random_faults.push_back({.every = draws.duration(300_ms, 2_s),
                                      .kinds = {"shut_down", "shut_down", "crash"},
                                      .targets = clients,
                                      .lasts = {10_ms, draws.one_of({100_ms, 1_s})},
                                      .at_once = 2});
    for (ConsumerScenario& each : scenario.consumers) {
        if (!each.group && draws.percent(50)) each.config["auto.offset.reset"] = "latest";
    }
}

// --- Delays inside nodes. Like FoundationDB's BUGGIFY, each run enables only a few delay points.

using model::DelayPoint;

fault::Delay draw_inner_delay(DelayPoint point, Draws& draws) {
    fault::Delay delay{.target = "controller", .point = point};
    if (point != DelayPoint::kControllerEvent && point != DelayPoint::kControllerSend) {
        delay.target =
            draws.one_of<Target>({"brokers", "brokers", "random broker", "leader(orders-0)"});
    }
    // Short delays change the order of steps. Long delays last longer than elections and timeouts.
    const sim::Duration longest = draws.one_of({30_ms, 500_ms, 3_s});
    delay.by = draws.duration(10_ms, longest);
    if (draws.percent(30)) delay.count = draws.number(1, 3);
    // If all work waits equally long, it keeps its order. With a chance, some work is overtaken.
    if (!delay.count && draws.percent(50)) delay.chance = sim::Chance::percent(25);
    return delay;
}

/// Draws the start of a delay. A delay matters most while leaders and coordinators move. So most
/// delays start shortly before another fault, or at the next change of a partition. The other
/// delays start at a random time.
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

void draw_lasting_faults(Draws draws, Scenario& scenario) {
    Episode episode(scenario, 0_s);
    for (const auto add : draws.some_of<void (*)(Episode&, Draws&)>(
             {lose_messages, lose_messages, lose_messages, slow_down_fetches, slow_down_syncs,
              restart_clients},
             35)) {
        add(episode, draws);
    }
}

void draw_rolling_restart(const Features& features, sim::Duration length, Draws draws,
                          Scenario& scenario) {
    scenario.phases = {.warm_up = 1500_ms, .faults = length};
    // The first rebalances of a group take several heartbeats, and would explain a long stall.
    Episode episode(scenario, features.has_groups() ? 18_s : draws.duration(0_s, 2_s));
    for (const std::int32_t broker : draw_replicas(scenario.cluster, 2, draws)) {
        // The broker stays down for longer than its session, so nothing ends a stall early.
        const sim::Duration lasts = draws.duration(9_s, 12_s);
        episode.add(fault::ShutDown{"broker-" + std::to_string(broker)}, lasts);
        episode.wait(lasts + draws.duration(3_s, 5_s));
        if (episode.now() > length) break;
    }
    scenario.phases.faults = std::max(length, episode.now());
}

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
