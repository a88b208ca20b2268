#pragma once

#include <cstdint>

#include "checkers/core/run_config.h"
#include "sim/trace.h"

namespace assize::checkers {

/// A run without faults, as events: two producers, four partitions on three brokers, two consumers
/// and a final read. Ten records a batch.
RunConfig setup_of_legal_run();
/// Tells it: about 7 events a record.
void tell_legal_run(sim::Trace& trace, std::int64_t records);

}  // namespace assize::checkers
