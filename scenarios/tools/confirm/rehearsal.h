#pragma once

// Simulated runs that stand in for runs on real processes.

#include "scenarios/plan/plan.h"
#include "scenarios/run/run.h"
#include "sim/time.h"

namespace assize::scenarios::confirm {

/// The number of rehearsals by which a plan is judged.
inline constexpr int kRehearsals = 10;

/// The range of the time from the start of a JVM until its node opens its ports.
inline constexpr sim::Duration kJvmStartLeast = sim::Duration::seconds(3);
inline constexpr sim::Duration kJvmStartMost = sim::Duration::seconds(8);

/// Runs a plan in the model, and checks it without the events inside its nodes. Rehearsal 0 has
/// the events of an ordinary run. Each other one has its own seed, and nodes that are slow like
/// JVMs: to start, at the first request of each API, and now and then at any message. The higher
/// the number, the busier is their machine.
/// Requires: no other simulation exists in this thread.
RunResult rehearse(Plan plan, int number);

}  // namespace assize::scenarios::confirm
