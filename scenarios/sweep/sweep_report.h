#pragma once

#include <string>
#include <string_view>

#include "scenarios/sweep/sweep.h"

// The results of a sweep, as docs/throughput.md#the-results describes them. Runs that have not
// ended are listed without figures.

namespace assize::scenarios {

/// Returns a table with a row for each run, and below it the reasons of the verdicts.
std::string sweep_table(const Sweep& sweep);

/// Returns the text of sweep.json.
std::string sweep_json(const Sweep& sweep, std::string_view git_revision);

/// Returns a page that plots each figure of that text against the first key.
std::string sweep_html(std::string_view json);

}  // namespace assize::scenarios
