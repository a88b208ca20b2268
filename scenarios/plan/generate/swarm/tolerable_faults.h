#pragma once

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Replaces each fault that Kafka is not meant to survive with a milder fault at the same time.
///
/// A run in which all replicas lose their records proves little, because a caveat explains what
/// follows. This function judges from the plan alone, so it cannot know which broker will have a
/// role, or when an event will occur. Some runs therefore still exceed what Kafka tolerates.
/// Requires: All faults of the plan have been drawn.
void keep_faults_tolerable(Plan& plan);

}  // namespace assize::scenarios
