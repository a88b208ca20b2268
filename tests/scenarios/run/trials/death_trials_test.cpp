// Nodes stop in every possible way, and restart.

#include <gtest/gtest.h>

#include "tests/scenarios/run/trials/trial.h"

namespace assize::scenarios {
namespace {

TEST(DeathSweep, a_calm_cluster_loses_nothing) {
    try_seeds(sweep_seeds(), {.lasts = 10_s});
}

Trial leader_crashes() {
    const std::string faults = repeated(3, 9_s, R"(crash = "random leader", for = "<50..6000>ms")");
    return {.faults = faults, .lasts = 27_s};
}

TEST(DeathTrials, guarantees_hold_when_a_leader_crashes) {
    try_seeds({1}, leader_crashes());
}

TEST(DeathSweep, guarantees_hold_when_a_leader_crashes) {
    try_seeds(sweep_seeds(), leader_crashes());
}

TEST(DeathSweep, guarantees_hold_when_a_leader_crashes_under_kafkas_defaults) {
    const std::string faults = repeated(1, 22_s, R"(crash = "random leader", for = "<1..20>s")");
    try_seeds(sweep_seeds(), {.faults = faults,
                              .lasts = 22_s,
                              .settings = {"phases.within=300s"},
                              .has_default_timeouts = true});
}

TEST(DeathSweep, guarantees_hold_when_a_follower_crashes) {
    const std::string faults =
        repeated(3, 9_s, R"(crash = "random follower", for = "<50..6000>ms")");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 27_s, .settings = {"cluster.brokers=4"}});
}

TEST(DeathSweep, guarantees_hold_when_brokers_are_restarted_one_by_one) {
    const std::string faults = R"(
fault = [
    { at = "0s", shut_down = "broker-1", for = "<1..2000>ms" },
    { at = "5s", shut_down = "broker-2", for = "<1..2000>ms" },
    { at = "10s", shut_down = "broker-3", for = "<1..2000>ms" },
])";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 15_s});
}

TEST(DeathSweep, guarantees_hold_when_the_controller_crashes) {
    const std::string faults = R"(
fault = [
    { at = "0s", crash = "controller", for = "<50..7000>ms" },
    { at = "10s", crash = "random leader", for = "<3000..7000>ms" },
    { at = "<10001..12000>ms", crash = "controller", for = "<50..6000>ms" },
    { at = "22s", crash = "controller", for = "<50..7000>ms" },
])";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 30_s});
}

TEST(DeathSweep, guarantees_hold_when_a_majority_of_controllers_is_lost_and_comes_back) {
    const std::string faults = R"(
fault = [
    { at = "0s", <crash|power_loss> = "controller-101", for = "<2000..9000>ms" },
    { at = "<0..1000>ms", <crash|power_loss> = "controller-<102|103>", for = "<2000..9000>ms" },
    { at = "<1..2000>ms", crash = "random broker", optional = true },
])";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 11_s});
}

TEST(DeathSweep, guarantees_hold_when_a_brokers_process_crashes_at_random_moments) {
    const std::string faults = R"(
[[random_faults]]
kinds = ["crash"]
targets = ["broker-<1..3>"]
every = "2s"
for = ["1ms", "500ms"])";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 20_s});
}

TEST(DeathSweep, guarantees_hold_when_a_broker_loses_power_at_random_moments) {
    const std::string faults = R"(
[[random_faults]]
kinds = ["power_loss"]
targets = ["broker-<1..3>"]
every = "2s"
for = ["1ms", "4s"])";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s});
}

// Each broker has the time to recover: a cluster with a replica out of sync may lose records when
// another replica loses its data.
TEST(DeathSweep, guarantees_hold_when_one_broker_after_another_loses_power) {
    const std::string faults =
        repeated(4, 9_s, R"(power_loss = "random broker", for = "<50..5000>ms")");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 36_s});
}

TEST(DeathSweep, guarantees_hold_when_a_node_that_is_broker_and_controller_dies) {
    const std::string faults = repeated(
        3, 11_s, R"(<crash|power_loss> = "<controller|random leader>", for = "<50..6000>ms")");
    try_seeds(sweep_seeds(),
              {.faults = faults, .lasts = 33_s, .settings = {"cluster.roles=combined"}});
}

TEST(DeathSweep, guarantees_hold_when_a_leader_pauses_and_resumes) {
    const std::string faults =
        repeated(3, 10_s, R"(pause = "random leader", for = "<500..8000>ms")");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 30_s});
}

TEST(DeathSweep, guarantees_hold_when_the_controller_pauses_and_resumes) {
    const std::string faults = repeated(3, 10_s, R"(pause = "controller", for = "<500..8000>ms")");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 30_s});
}

}  // namespace
}  // namespace assize::scenarios
