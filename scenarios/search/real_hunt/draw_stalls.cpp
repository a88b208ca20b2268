#include "scenarios/search/real_hunt/draw_stalls.h"

#include <algorithm>

#include "scenarios/plan/generate/swarm/draws.h"

namespace assize::scenarios {

using namespace sim::literals;

void StallPlaces::add(const std::vector<real::CodePlace>& places,
                      const real::PeriodsWithVisits& visits, bool of_clients) {
    std::int64_t busiest = 0;
    for (const auto& [place, periods] : visits) busiest = std::max(busiest, periods);
    for (std::size_t number = 0; number < places.size(); ++number) {
        const real::CodePlace& place = places[number];
        if (place.type.starts_with("org.apache.kafka.clients.") != of_clients ||
            place.type.starts_with("org.apache.kafka.clients.admin.") || place.line <= 0)
            continue;
        // The slowest regular work of the warm-up, its heartbeats, is in every fifth period.
        const std::int64_t periods = sim::value_or(visits, number, 0);
        auto& group = periods == 0 ? unvisited_ : periods * 8 < busiest ? of_changes_ : of_traffic_;
        group.push_back({.type = place.type,
                         .method = place.method,
                         .line = place.line,
                         .target = of_clients ? "clients" : "nodes"});
    }
}

void StallPlaces::add_stalls(Plan& plan, int most) const {
    // A stall could start in the middle of a check.
    if (unvisited_.empty() || !plan.phases.checks.empty()) return;
    Draws draws(sim::Random(plan.seed).split("stalls"));
    const auto any_of = [&](const auto& all) {
        return all[static_cast<std::size_t>(draws.number(0, static_cast<int>(all.size()) - 1))];
    };
    std::vector<AtTime> starts;
    for (const FaultPlan& each : plan.faults) {
        if (const auto* start = std::get_if<AtTime>(&each.begins)) starts.push_back(*start);
    }
    if (starts.empty()) starts.push_back({0_s});
    for (std::int32_t left = draws.number(0, most); left > 0; --left) {
        // A stall at a place that the run never reaches costs nothing.
        const auto* group = draws.one_of({&of_changes_, &of_changes_, &of_changes_, &of_changes_,
                                          &of_traffic_, &unvisited_, &unvisited_, &unvisited_});
        fault::StallThread stall = any_of(group->empty() ? unvisited_ : *group);
        stall.visit = draws.one_of({1, 1, 1, 2, 2, 3, 5});
        plan.faults.push_back({.action = std::move(stall),
                               .begins = any_of(starts),
                               .lasts = draws.one_of({20_ms, 100_ms, 500_ms, 2_s, 5_s}),
                               .drawn = true});
    }
}

}  // namespace assize::scenarios
