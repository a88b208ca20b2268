#pragma once

#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// A way to make a plan faster to run or easier to read, without removing parts.
///
/// `candidates` returns variations of the plan, with the largest simplification first. Each
/// variation is simpler than the original, so repeated simplification terminates. A variation may
/// be invalid, for example because a fault starts after the end of the faults phase.
struct Simplification {
    std::vector<Plan> (*candidates)(const Plan& plan);
    /// True if `candidates` runs the plan to see which choices the cluster makes (see choices.h).
    bool runs_plan = false;
    /// True if a user who fixes the setup never wants it. Such a user asks what the given kinds of
    /// faults do to that setup.
    bool needs_free_setup = false;
};

// --- Time. (simplify_time.cpp)

/// Ends the faults phase at each of its checks, the earliest first.
std::vector<Plan> end_at_check(const Plan& plan);
/// Removes bursts of faults together with their time, and the checks after them. The later bursts
/// move earlier.
std::vector<Plan> remove_bursts(const Plan& plan);
/// Ends the faults phase earlier, and removes the faults and sends that come after the new end.
std::vector<Plan> end_earlier(const Plan& plan);
/// Shortens the warm-up and the time before the first fault.
std::vector<Plan> begin_earlier(const Plan& plan);
/// Lowers the send rate of each producer that generates its records from a SendRule. If a SendRule
/// generates only a few records, replaces it with an explicit list of these records.
std::vector<Plan> send_less(const Plan& plan);
/// Makes faults shorter, and rounds their times.
std::vector<Plan> round_fault_times(const Plan& plan);
/// Limits all faults to the same length. This needs few runs, so it suits a real application.
std::vector<Plan> shorten_all_faults(const Plan& plan);
/// Rounds the times of all sends.
std::vector<Plan> round_send_times(const Plan& plan);

// --- Faults. (simplify_faults.cpp)

/// Replaces each role, such as leader, with the processes that had the role in a run. Replaces each
/// triggering event with the time at which it occurred.
std::vector<Plan> name_targets(const Plan& plan);
/// Changes a fault that affects many messages or disk operations, so that it affects only the nth
/// message or operation. Also shortens lists of targets.
std::vector<Plan> narrow_rules(const Plan& plan);
/// Removes faults and also changes the seed. Removing a fault changes all later latencies. A
/// failure that depends on exact timing can therefore disappear, even if the removed fault was not
/// its cause. Another seed may bring the failure back.
std::vector<Plan> remove_faults_and_reseed(const Plan& plan);

// --- Cluster and clients. (simplify_cluster.cpp, simplify_clients.cpp)

/// Reduces a topic to one partition, and keeps only the records that were sent to that partition.
std::vector<Plan> keep_one_partition(const Plan& plan);
/// Resets hardware, clocks and features to their defaults. Replaces explicit replica assignments
/// with automatic assignment.
std::vector<Plan> reset_cluster(const Plan& plan);
/// Makes all records alike, removes their keys, and makes the applications as simple as possible.
std::vector<Plan> simplify_clients(const Plan& plan);

}  // namespace assize::scenarios
