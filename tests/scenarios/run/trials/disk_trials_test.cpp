// Disks of running nodes fail, and replicas move.

#include <gtest/gtest.h>

#include "tests/scenarios/run/trials/trial.h"

namespace assize::scenarios {
namespace {

TEST(DiskSweep, guarantees_hold_when_a_disk_is_slow) {
    const std::string faults = R"(
[[fault]]
at = "0s"
for = "<2..8>s"
disk = { target = "broker-1", operation = "write", effect = "slow", by = "<5..800>ms", chance = 30 }

[[fault]]
at = "0s"
for = "<2..8>s"
disk = { target = "broker-1", operation = "read", effect = "slow", by = "<5..800>ms", chance = 30 }
optional = true

[[fault]]
at = "0s"
for = "<2..8>s"
disk = { target = "broker-1", operation = "sync", effect = "slow", by = "<5..800>ms", chance = 30 }
optional = true

[[fault]]
at = "9s"
for = "<2..8>s"
disk.target = "controller"
disk.operation = "sync"
disk.effect = "slow"
disk.by = "<5..800>ms"
disk.chance = 30
optional = true)";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 18_s});
}

Trial disk_is_full() {
    const std::string faults = repeated(1, 9_s, R"(disk_full = "random leader", for = "<1..8>s")");
    return {.faults = faults, .lasts = 9_s};
}

TEST(DiskTrials, guarantees_hold_when_a_disk_is_full) {
    try_seeds({1}, disk_is_full());
}

TEST(DiskSweep, guarantees_hold_when_a_disk_is_full) {
    try_seeds(sweep_seeds(), disk_is_full());
}

TEST(DiskSweep, guarantees_hold_when_some_writes_to_a_log_find_no_space) {
    const std::string faults = R"(
[[fault]]
at = "0s"

[fault.disk]
target = "random leader"
path = "*orders*"
operation = "write"
error = "no_space"
chance = 5)";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 8_s});
}

// Without flush.messages, a broker would not sync the log during the trial.
TEST(DiskSweep, guarantees_hold_when_a_disk_fails_to_sync) {
    const std::string faults = R"(
[[fault]]
at = "0s"

[fault.disk]
target = "random leader"
path = "*orders*"
operation = "sync"
chance = 50)";
    try_seeds(sweep_seeds(),
              {.faults = faults, .lasts = 8_s, .settings = {"topic.0.config.flush.messages=10"}});
}

TEST(ReassignmentSweep, guarantees_hold_when_replicas_move_while_producers_write) {
    try_seeds(sweep_seeds(), {.faults = kMoves, .lasts = 12_s, .settings = {"cluster.brokers=5"}});
}

Trial broker_crashes_during_moves() {
    const std::string faults =
        R"(fault = [{ at = "<2000..5000>ms", crash = "random leader" }])" + kMoves;
    return {.faults = faults, .lasts = 8_s, .settings = {"cluster.brokers=5"}};
}

TEST(ReassignmentTrials, guarantees_hold_when_replicas_move_while_a_broker_crashes) {
    try_seeds({1}, broker_crashes_during_moves());
}

TEST(ReassignmentSweep, guarantees_hold_when_replicas_move_while_a_broker_crashes) {
    try_seeds(sweep_seeds(), broker_crashes_during_moves());
}

TEST(ReassignmentSweep, guarantees_hold_when_replicas_move_while_the_controller_crashes) {
    const std::string faults =
        R"(fault = [{ at = "<2000..5000>ms", crash = "controller" }])" + kMoves;
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 8_s, .settings = {"cluster.brokers=5"}});
}

}  // namespace
}  // namespace assize::scenarios
