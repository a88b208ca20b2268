#pragma once

// RapidCheck generators for clusters, workloads and plans (see
// docs/guides/cpp.md#tests-with-googletest-and-rapidcheck).

#include <rapidcheck.h>

#include <cstdint>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/search/batch/shrink/candidates.h"
#include "sim/native/os/input_file.h"

namespace assize::scenarios {

/// The state of the current RapidCheck test case. The plan generators share this state with
/// ASSIZE_RC_ASSERT_HOLDS, because that macro shrinks a failing plan with Assize's own shrinker.
struct PropertyCase {
    /// The parts of the last generated plan that shrinking must not change.
    Fixed fixed = Fixed::kNothing;
    bool is_reported = false;  // True if Assize has shrunk the plan and reported its failure.
};
inline PropertyCase current_case;

/// Prints a plan when RapidCheck shows it as a counterexample.
inline void showValue(const Plan& plan, std::ostream& out) {
    if (current_case.is_reported) {
        out << "See the shrunk plan above.";
        return;
    }
    out << "# Save this as plan.toml, then: assize run plan.toml\n"
        << to_toml(plan, Defaults::kOmitted);
}

/// Returns the valid simpler variations of a plan (see candidates.h). The sequence is lazy, and
/// never runs a plan.
inline rc::Seq<Plan> shrinks(const Plan& plan, Fixed fixed = Fixed::kNothing) {
    return rc::Seq<Plan>([all = Candidates(plan, {.fixed = fixed})]() mutable -> rc::Maybe<Plan> {
        while (!current_case.is_reported) {
            std::vector<Plan> next = all.next(1);
            if (next.empty()) break;
            if (read_plan(to_toml(next.front()), "")) return std::move(next.front());
        }
        return rc::Nothing;
    });
}

/// Reads a scenario file for the generators. Fails the property if the file is not valid.
inline Scenario scenario_file(const std::string& path) {
    const auto text = os::read_text_file(path);
    if (!text) RC_FAIL(text.error());
    const auto scenario = read_scenario(*text, path);
    if (!scenario) RC_FAIL(to_string(scenario.error()));
    return *scenario;
}

namespace gen {

/// Picks a uniformly distributed number through RapidCheck. RapidCheck's size parameter is ignored,
/// because otherwise the first test cases would all be the same.
inline std::uint64_t pick_below(std::uint64_t bound) {
    return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::uint64_t>(0, bound));
}
inline std::uint64_t pick_seed() {
    return pick_below(std::uint64_t{1} << 32);
}

/// Returns a generator that shrinks its plans with shrinks().
inline rc::Gen<Plan> shrinkable(rc::Gen<Plan> plans, Fixed fixed = Fixed::kNothing) {
    return [plans = std::move(plans), fixed](const rc::Random& random, int size) {
        current_case = {.fixed = fixed};
        return rc::shrinkable::shrinkRecur(plans(random, size).value(), [fixed](const Plan& plan) {
            return shrinks(plan, fixed);
        });
    };
}

/// Picks a random plan for a scenario. The plan has process and network faults, unless [hunt] names
/// other kinds of faults.
inline Plan pick_faults(Scenario scenario) {
    if (!scenario.hunt) scenario.hunt = HuntScenario{};
    if (scenario.hunt->faults.empty()) {
        scenario.hunt->faults = {"crash",   "pause",     "cut",       "partition", "reset",
                                 "message", "shut_down", "slow_link", "power_loss"};
    }
    return draw_plan(scenario, pick_seed(), Draws(pick_below));
}

/// Generates the clusters of the default hunt.
inline rc::Gen<ClusterScenario> cluster() {
    return rc::gen::exec([] {
        ClusterScenario drawn;
        draw_cluster(draw_features({}, Draws(pick_below)), Draws(pick_below), drawn);
        return drawn;
    });
}

/// Generates scenarios with this cluster, random topics and clients, and no faults.
inline rc::Gen<Scenario> workload(const ClusterScenario& on) {
    return rc::gen::exec([on] {
        current_case = {.fixed = Fixed::kCluster};
        Scenario drawn = draw_workload_for(on, Draws(pick_below));
        drawn.policy = draw_swarm(1, {}).policy;  // Its settings can be as unsafe as the swarm's.
        return drawn;
    });
}

/// Generates plans of a scenario with random faults. Shrinking keeps its cluster and its clients.
inline rc::Gen<Plan> faults(const Scenario& scenario) {
    return shrinkable(rc::gen::exec([scenario] { return pick_faults(scenario); }),
                      Fixed::kClusterAndClients);
}

/// Generates plans with a random workload and random faults. Shrinking keeps the cluster.
inline rc::Gen<Plan> plan(const ClusterScenario& on) {
    return shrinkable(rc::gen::exec([on] { return pick_faults(*workload(on)); }), Fixed::kCluster);
}

/// Generates plans with the distribution of the default hunt.
inline rc::Gen<Plan> plan(const SwarmSettings& settings = {}) {
    return shrinkable(rc::gen::exec([settings] {
        const std::uint64_t seed = pick_seed();
        return plan_of(draw_swarm(seed, settings, Draws(pick_below)), seed);
    }));
}

}  // namespace gen

}  // namespace assize::scenarios

template <>
struct rc::Arbitrary<assize::scenarios::Plan> {
    static Gen<assize::scenarios::Plan> arbitrary() { return assize::scenarios::gen::plan(); }
};
