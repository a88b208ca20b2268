#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/plan/plan.h"
#include "sim/time.h"

namespace assize::scenarios {

/// Choices of a run that its plan leaves to the cluster: the processes that had a role when a fault
/// began, the partition of each record, the replicas of each partition.
struct Choices {
    struct BegunFault {
        sim::Duration at;  // Since the start of the faults phase.
        /// The affected processes; those of each side if the fault has several sides.
        std::vector<std::vector<std::string>> sides = {};
    };
    std::map<std::size_t, BegunFault> faults = {};  // By index in Plan::faults.
    std::map<std::pair<std::string, std::int64_t>, std::int32_t> partitions =
        {};  // By producer and number of the send.
    std::map<std::string, std::vector<std::int32_t>> replicas = {};  // By name: "orders-0".
};

/// Runs the plan in this process. Requires: it does not crash the process, and no other simulation
/// exists in this thread.
Choices choices_of(const Plan& plan);

}  // namespace assize::scenarios
