#pragma once

#include <string_view>

#include "checkers/core/effect_names.h"
#include "scenarios/run/run.h"

namespace assize::scenarios {

/// Returns the options for a test of the model, in which no effect that Kafka allows fails the run.
inline RunOptions only_guarantees() {
    RunOptions options;
    for (const std::string_view each : checkers::kEffectNames)
        options.caveats.allowed.emplace(each);
    options.caveats.allowed.emplace(checkers::kNothingToCheck);
    return options;
}

}  // namespace assize::scenarios
