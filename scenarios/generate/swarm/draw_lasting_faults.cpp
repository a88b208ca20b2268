// Mild faults that last for the whole faults phase. A short fault rarely meets a message that is
// sent once, or the time between two steps of a node; these meet all of them.

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/generate/random_kinds.h"
#include "scenarios/generate/swarm/episode.h"
#include "scenarios/generate/swarm/features.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// Some messages of one API are lost, or arrive after their timeout.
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

/// Followers or consumers always have a fetch in flight, and high watermarks lag.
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

/// Groups rebalance again before they are stable, and other consumers reset their positions.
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

}  // namespace assize::scenarios
