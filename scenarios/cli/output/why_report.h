#pragma once

#include <string>

#include "checkers/verdict.h"
#include "scenarios/cli/examined_run.h"
#include "scenarios/hunt/why/explanation.h"

namespace assize::scenarios {

/// The output of `assize why`. Requires: the parts outlive it.
struct WhyReport {
    const ExaminedRun& run;
    const checkers::PropertyVerdict& property;  // The violated one.
    const Explanation& explanation;
};

/// Returns lines of at most 100 columns, each with a newline.
std::string to_text(const WhyReport& report);
/// Returns a JSON object with a newline.
std::string to_json(const WhyReport& report);

}  // namespace assize::scenarios
