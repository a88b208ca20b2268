#pragma once

#include <string>

#include "checkers/verdict.h"
#include "reports/story/story.h"
#include "scenarios/tools/inspect/examined_run.h"
#include "scenarios/tools/inspect/why/explanation.h"

namespace assize::scenarios {

/// The output of `assize why`. Requires: the parts outlive it.
struct WhyReport {
    const ExaminedRun& run;
    const checkers::PropertyVerdict& property;  // The violated one.
    const Explanation& explanation;
};

/// Requires: the explanation has no steps, or one for each step of the story.
reports::Document why_document(const WhyReport& report, const reports::Story& story);
/// Returns a JSON object with a newline. Requires: the explanation has no steps, or one for each
/// step of the property's witness.
std::string to_json(const WhyReport& report);

}  // namespace assize::scenarios
