// Random combinations of all faults, for cases that no other test has.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/scenarios/run/trials/trial.h"

namespace assize::scenarios {
namespace {

const std::string kStorm = R"(
[[random_faults]]
kinds = ["crash", "pause", "shut_down", "cut", "slow_link", "stall", "refuse", "reset", "disk"]
targets = ["random node"]
every = "1s"
for = ["1ms", "10s"]
at_once = 8
)";

std::string power_losses_of(std::string_view target) {
    return fmt::format(R"(
[[random_faults]]
kinds = ["power_loss"]
targets = ["{}"]
every = "8s"
for = ["1ms", "10s"]
at_once = 3
)",
                       target);
}

Trial storm_of_three_brokers() {
    return {.faults = kStorm + power_losses_of("random controller"), .lasts = 19_s};
}

TEST(StormTrials, three_brokers_survive_random_faults) {
    try_seeds({1}, storm_of_three_brokers());
}

TEST(StormSweep, three_brokers_survive_random_faults) {
    try_seeds(sweep_seeds(), storm_of_three_brokers());
}

TEST(StormSweep, five_brokers_survive_random_faults_while_replicas_move) {
    try_seeds(sweep_seeds(), {.faults = kStorm + power_losses_of("random controller") + kMoves,
                              .lasts = 23_s,
                              .settings = {"cluster.brokers=5"}});
}

// If several brokers lose power, it is allowed that no replica with all acknowledged records is
// left.
TEST(StormSweep, guarantees_hold_when_brokers_lose_power_during_random_faults) {
    try_seeds(sweep_seeds(), {.faults = kStorm + power_losses_of("random node"),
                              .lasts = 19_s,
                              .may_lose_records = true});
}

TEST(StormSweep, guarantees_hold_without_elr_when_brokers_lose_power_during_random_faults) {
    try_seeds(sweep_seeds(), {.faults = kStorm + power_losses_of("random node"),
                              .lasts = 19_s,
                              .settings = {"cluster.features.eligible.leader.replicas.version=0"},
                              .may_lose_records = true});
}

TEST(StormSweep, five_controllers_survive_random_faults) {
    try_seeds(sweep_seeds(), {.faults = kStorm + power_losses_of("random controller"),
                              .lasts = 23_s,
                              .settings = {"cluster.controllers=5"}});
}

TEST(StormSweep, nodes_that_are_broker_and_controller_survive_random_faults) {
    try_seeds(sweep_seeds(),
              {.faults = kStorm, .lasts = 19_s, .settings = {"cluster.roles=combined"}});
}

}  // namespace
}  // namespace assize::scenarios
