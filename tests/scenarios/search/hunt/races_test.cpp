#include "scenarios/plan/generate/swarm/races.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

#include "model/events.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/generate/swarm/swarm.h"
#include "scenarios/search/batch/attempt.h"
#include "scenarios/search/batch/observers/race_recorder.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;
using RaceNames = std::set<std::string>;

/// A trace in which broker-1 starts as the coordinator of the groups.
class CoordinatorTrace {
public:
    CoordinatorTrace() {
        trace_.add_process("broker-1");
        elect("__consumer_offsets", 1);
        elect("orders", 1);
    }

    void elect(const std::string& topic, std::int32_t leader) {
        model::PartitionChanged decision{};
        decision.topic = topic;
        decision.leader = leader;
        decision.replicas = decision.isr = {1, 2, 3};
        emit(decision);
    }
    void hold_load() { emit(model::WorkDelayed{model::DelayPoint::kCoordinatorLoad, "", 1_s}); }
    void resume_load() { emit(model::WorkResumed{model::DelayPoint::kCoordinatorLoad, ""}); }
    const RaceNames& reached() const { return recorder_.reached(); }

private:
    template <class Payload>
    void emit(const Payload& event) {
        trace_.emit(sim::Instant::origin(), sim::Emitter{sim::ProcessId(0), sim::IncarnationId(1)},
                    event, {.changed = sim::Changed::kYes});
    }

    sim::Trace trace_;
    const std::vector<FaultPlan> faults_ = {};
    RaceRecorder recorder_{trace_, faults_};
};

TEST(Races, have_different_names_and_include_every_delay_point) {
    RaceNames names;
    std::set<model::DelayPoint> points;
    for (const races::Step& step : races::all_steps()) {
        EXPECT_TRUE(names.insert(step.name).second) << step.name;
        EXPECT_FALSE(step.changes.empty()) << step.name;
        if (step.point) points.insert(*step.point);
    }
    EXPECT_EQ(points.size(), model::kDelayPoints.size());
}

TEST(Races, are_reached_if_the_change_happens_while_the_step_is_open) {
    CoordinatorTrace trace;
    trace.hold_load();
    trace.elect("__consumer_offsets", 2);
    EXPECT_EQ(trace.reached(), RaceNames{"race.groups.coordinator_load/leader-moves"});
    trace.elect("__consumer_offsets", 1);
    EXPECT_TRUE(trace.reached().contains("race.groups.coordinator_load/leader-returns"));
}

TEST(Races, are_not_reached_by_a_change_of_another_partition_or_after_the_step) {
    CoordinatorTrace trace;
    trace.hold_load();
    trace.elect("orders", 2);
    trace.resume_load();
    trace.elect("__consumer_offsets", 2);
    EXPECT_EQ(trace.reached(), RaceNames{});
}

TEST(Races, are_drawn_as_plans_that_a_file_can_hold) {
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        const Plan plan = draw_plan(seed, {.faults = seed % 2 == 0 ? 20_s : kShortestFaultsOfSwarm,
                                           .features = {{"races", sim::Chance::always()}}});
        const auto back = read_plan(to_toml(plan), "plan.toml");
        ASSERT_TRUE(back) << seed << ": " << to_string(back.error());
    }
}

TEST(Races, happen_in_the_runs_of_both_modes) {
    for (const std::int32_t zookeepers : {0, 1}) {
        RaceNames reached;
        for (std::uint64_t seed = 1; seed <= 8; ++seed) {
            const Plan plan = draw_plan(
                seed, {.features = {{"races", sim::Chance::always()}}, .zookeepers = zookeepers});
            for (const std::string& name : attempt(plan).probes) {
                if (name.starts_with("race.")) reached.insert(name);
            }
        }
        EXPECT_GE(reached.size(), 10u) << zookeepers;
    }
}

}  // namespace
}  // namespace assize::scenarios
