#pragma once

#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// A way to make a plan shorter to run or easier to read, without removing parts.
///
/// Each returned plan is simpler than the given one, so that repeated steps end. The largest
/// simplification comes first. Plans can be invalid, for example with a fault after the end.
struct Simplification {
    std::vector<Plan> (*candidates)(const Plan& plan);
    /// True if the function itself runs the plan, to see what the cluster chose (choices.h).
    bool runs_plan = false;
};

// --- Time. (simplify_time.cpp)

/// Ends the faults phase earlier, without the faults and sends after that.
std::vector<Plan> end_earlier(const Plan& plan);
/// Removes time before the first fault, and from the warm-up.
std::vector<Plan> begin_earlier(const Plan& plan);
/// Lowers the rates of rules, and replaces rules by lists when they have few sends.
std::vector<Plan> send_less(const Plan& plan);
/// Makes faults shorter, and rounds their times.
std::vector<Plan> round_fault_times(const Plan& plan);
/// Rounds the times of all sends.
std::vector<Plan> round_send_times(const Plan& plan);

// --- Faults. (simplify_faults.cpp)

/// Replaces roles by the processes that had them, and events by the times at which they occurred.
std::vector<Plan> name_targets(const Plan& plan);
/// Replaces rules for all messages or disk operations by rules for the nth one, and makes lists of
/// targets shorter.
std::vector<Plan> narrow_rules(const Plan& plan);
/// Removes faults and changes the seed. Without a fault all later latencies differ, so a failure
/// that needs an unlikely coincidence can disappear with any fault, needed or not.
std::vector<Plan> remove_faults_and_reseed(const Plan& plan);

// --- Cluster and clients. (simplify_cluster.cpp, simplify_clients.cpp)

/// Leaves one partition of a topic, with the records that were sent to it.
std::vector<Plan> keep_one_partition(const Plan& plan);
/// Resets hardware, clocks and features to their defaults, and assigned replicas to automatic ones.
std::vector<Plan> reset_cluster(const Plan& plan);
/// Makes records equal, without keys, and applications as simple as possible.
std::vector<Plan> simplify_clients(const Plan& plan);

}  // namespace assize::scenarios
