#pragma once

#include "scenarios/plan/generate/swarm/features.h"

namespace assize::scenarios {

/// The shortest faults phase of a long run.
inline constexpr sim::Duration kLengthOfLongRun = sim::Duration::seconds(360);

/// Returns the features of a long run, which are its subject: transactions, groups, compaction or
/// retention. The subjects that `chosen` names and that `drawn` has are preferred.
Features features_of_long_run(const Features& drawn, const FeatureChances& chosen, Draws draws);

/// Draws the cluster, the clients, the faults and the checks of a run of about `length`. It has
/// three combined nodes and light traffic, and Kafka's periodic tasks run many times. The faults
/// come in bursts. After each burst, the producers rest until the run has been checked.
void draw_long_run(const Features& features, sim::Duration length, const Draws& source,
                   Scenario& scenario);

}  // namespace assize::scenarios
