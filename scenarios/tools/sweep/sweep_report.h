#pragma once

#include <string>
#include <string_view>

#include "reports/document/document.h"
#include "scenarios/tools/sweep/sweep.h"

// The results of a sweep, as docs/throughput.md#the-results describes them. Runs that have not
// ended are listed without figures.

namespace assize::scenarios {

/// Returns a table with a row for each run, the reasons for failures, and a plot of each figure
/// against the first key.
reports::Document sweep_document(const Sweep& sweep);

/// Returns the text of sweep.json.
std::string sweep_json(const Sweep& sweep, std::string_view git_revision);

}  // namespace assize::scenarios
