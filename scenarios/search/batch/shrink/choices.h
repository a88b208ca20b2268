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

/// The choices that the cluster makes during a run, because the plan leaves them open. For example,
/// the plan of a fault may target "the leader", and the run shows which broker that was. The
/// partition of each record and the replicas of each partition are also such choices.
struct Choices {
    struct BegunFault {
        sim::Duration at;  // When the fault started, measured from the start of the faults phase.
        /// The affected processes. If the fault has several sides, there is one list for each side.
        std::vector<std::vector<std::string>> sides = {};
    };
    std::map<std::size_t, BegunFault> faults = {};  // By index in Plan::faults.
    std::map<std::pair<std::string, std::int64_t>, std::int32_t> partitions =
        {};  // The partition of each record, by producer and send number.
    /// The replicas of each partition, by a name such as "orders-0".
    std::map<std::string, std::vector<std::int32_t>> replicas = {};
};

/// Runs the plan in this process and returns the choices that were made.
/// Requires: The plan does not crash the process, and no other simulation exists in this thread.
Choices choices_of(const Plan& plan);

}  // namespace assize::scenarios
