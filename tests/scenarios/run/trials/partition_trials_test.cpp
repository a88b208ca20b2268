// Network partitions between nodes.

#include <gtest/gtest.h>

#include "tests/scenarios/run/trials/trial.h"

namespace assize::scenarios {
namespace {

/// Returns a fault that is active for some time, twice within 24 s.
std::string twice(const std::string& action) {
    return repeated(2, 12_s, action + R"(, for = "<500..10000>ms")");
}

Trial leader_is_cut_from_followers() {
    const std::string faults = twice(R"(cut = { from = "random leader", to = "brokers" })");
    return {.faults = faults, .lasts = 24_s};
}

TEST(PartitionTrials, guarantees_hold_when_a_leader_is_cut_from_its_followers) {
    try_seeds({1}, leader_is_cut_from_followers());
}

TEST(PartitionSweep, guarantees_hold_when_a_leader_is_cut_from_its_followers) {
    try_seeds(sweep_seeds(), leader_is_cut_from_followers());
}

TEST(PartitionSweep, guarantees_hold_when_a_leader_is_cut_from_the_controllers) {
    const std::string faults = twice(R"(cut = { from = "random leader", to = "controllers" })");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s});
}

TEST(PartitionSweep, guarantees_hold_when_a_leader_is_cut_from_all_nodes_but_not_from_clients) {
    const std::string faults = twice(R"(cut = { from = "random leader", to = "nodes" })");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s});
}

// The bridge is first a broker, and then a controller.
TEST(PartitionSweep, guarantees_hold_when_two_groups_see_each_other_through_a_bridge_only) {
    const std::string faults = R"(
[[fault]]
at = "0s"
for = "<500..10000>ms"
partition.groups = [
    ["broker-1", "broker-2", "controller-101"],
    ["broker-3", "broker-4", "controller-102", "controller-103"],
]

[[fault]]
at = "12s"
for = "<500..10000>ms"
partition.groups = [
    ["broker-1", "broker-3", "broker-5", "controller-101"],
    ["broker-2", "broker-4", "controller-102"],
])";
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s, .settings = {"cluster.brokers=5"}});
}

TEST(PartitionSweep, guarantees_hold_when_what_a_broker_sends_gets_lost_one_way) {
    const std::string faults =
        twice(R"(cut = { from = "random leader", to = "nodes", one_way = true })");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s});
}

TEST(PartitionSweep, guarantees_hold_when_what_is_sent_to_a_broker_gets_lost_one_way) {
    const std::string faults = twice(R"(cut = { from = ["broker-2", "broker-3", "controllers"], )"
                                     R"(to = "broker-1", one_way = true })");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s});
}

TEST(PartitionSweep, guarantees_hold_when_brokers_in_a_ring_see_their_neighbours_only) {
    const std::string faults = twice(R"(ring.nodes = ["brokers"])");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s, .settings = {"cluster.brokers=5"}});
}

TEST(PartitionSweep,
     guarantees_hold_when_two_brokers_do_not_see_each_other_though_all_others_see_both) {
    const std::string faults =
        twice(R"-(cut = { from = "leader(orders-0)", to = "a follower of orders-0" })-");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s, .settings = {"cluster.brokers=4"}});
}

TEST(PartitionSweep, guarantees_hold_when_the_controller_is_cut_off) {
    const std::string faults =
        twice(R"(cut = { from = "controller", to = "<nodes|controllers>" })");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s});
}

TEST(PartitionSweep, guarantees_hold_when_the_controllers_are_cut_from_one_another) {
    const std::string faults =
        twice(R"(partition.groups = [["controller-101"], ["controller-102"], ["controller-103"]])");
    try_seeds(sweep_seeds(), {.faults = faults, .lasts = 24_s});
}

}  // namespace
}  // namespace assize::scenarios
