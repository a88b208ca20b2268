#pragma once

#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"

namespace assize::scenarios::real {

/// In real time, this file next to the logs maps the time of the run to the date.
/// It has lines such as "0.000 ms is
/// 2026-01-31 12:00:00.250 UTC". A new line is added whenever the run's clock has skipped some real
/// time.
inline constexpr const char* kClockFile = "clock.txt";

/// Runs a plan like scenarios::run(), but on the real Kafka that Plan::on names (see docs/adr/0022
/// and 0024). The settings and logs of the nodes stay in RunOptions::nodes_folder. All nodes are
/// stopped before the function returns.
///
/// The result has an error if Kafka or Java is missing, if real nodes do not support the plan (see
/// refusals.h), or if the machine does not allow virtual time although it was asked for. If a node
/// does not start, the error has the end of that node's log.
/// Requires: No other simulation exists in this thread.
RunResult run_on_kafka(const Plan& plan, RunOptions options);

}  // namespace assize::scenarios::real
