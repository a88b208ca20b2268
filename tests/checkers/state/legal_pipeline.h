#pragma once

#include <cstdint>

#include "checkers/core/run_config.h"
#include "sim/trace.h"

namespace assize::checkers {

/// A run without faults of a pipeline with two workers, as events: it turns each record of four
/// partitions into one of four others, ten in a transaction.
RunConfig setup_of_legal_pipeline();
/// Tells it: about 9 events a record. Half of the records are inputs, the others are results.
void tell_legal_pipeline(sim::Trace& trace, std::int64_t records);

}  // namespace assize::checkers
