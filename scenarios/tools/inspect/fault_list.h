#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "reports/trace/event_log.h"

namespace assize::scenarios {

/// A fault as it happened in a run.
struct FaultList {
    std::size_t fault;  // Index in Plan::faults.
    sim::Instant at;
    std::string what;  // "crash broker-1"
};

/// Returns the faults that began, in the order of time.
std::vector<FaultList> faults_in(const reports::EventLog& log);

/// Returns the start of the faults phase. None if the run ended before.
std::optional<sim::Instant> start_of_faults(const reports::EventLog& log);

}  // namespace assize::scenarios
