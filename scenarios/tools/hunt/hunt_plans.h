#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/planted_bug.h"
#include "scenarios/tools/hunt/hunt.h"
#include "scenarios/tools/run/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The plans that a user wants to hunt with.
struct HuntChoice {
    std::vector<std::string> paths;          // Scenarios or plans. Empty: the default swarm.
    std::vector<std::string> settings = {};  // "key=value", for each of them.
    std::optional<std::string> broker_config = std::nullopt;  // As in PlanChoice.
    std::optional<model::PlantedBug> bug = std::nullopt;
    checkers::CaveatPolicy caveats = {};  // For the commands that repeat runs.
    bool strict = false;                  // Likewise.
};

/// Reads the files. The seed of a run determines the file, too.
sim::Result<PlanSource, LoadError> plan_source(const HuntChoice& choice);

/// Returns the plans for the sessions of an application; all have `app`. Without a path their
/// cluster is the default of `assize serve`. Fails: kUsage unless there is at most one scenario.
sim::Result<PlanSource, LoadError> application_source(const HuntChoice& choice);

}  // namespace assize::scenarios
