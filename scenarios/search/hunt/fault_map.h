#pragma once

// The parts of a report that say what a systematic hunt has covered, and what each fault did.

#include <string>

#include "reports/document/document.h"
#include "scenarios/search/batch/results/hunt_result.h"

namespace assize::scenarios {

inline constexpr const char* kFaultMapFile = "fault-map.svg";

/// Returns a clause such as "all 412 cases of one fault were tried, at 37 kinds of steps". It also
/// names the worst effect, unless that is an outage, a failed send or a record processed again.
std::string coverage_in_words(const CaseResults& results);
/// Returns true if all cases were tried, and none had a worse effect than those.
bool is_clean_search(const CaseResults& results);

/// Adds the effects of the cases, the cases that remain, and what was not varied. `out` is the
/// folder of the hunt, and `junit` is its JUnit file, or empty.
/// Requires: `result.systematic` is set.
void add_case_sections(reports::Document& document, const HuntResult& result,
                       const std::string& out, const std::string& junit);
/// Adds the map of the cases with one fault, and a map for each first fault of the other cases.
void add_fault_maps(reports::Document& document, const CaseResults& results);
/// Returns the map of the cases with one fault as an SVG picture.
std::string fault_map_svg(const CaseResults& results);

}  // namespace assize::scenarios
