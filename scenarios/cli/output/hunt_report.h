#pragma once

#include <string>

#include "reports/document/document.h"
#include "scenarios/hunt/results/hunt_result.h"

namespace assize::scenarios {

/// Returns the text that ends a hunt: a block for each kind of failure, then the numbers. `page` is
/// the path of hunt.html; empty: it was not written. The last line is the command that repeats the
/// hunt.
std::string hunt_report(const HuntResult& result, const std::string& page, reports::Color color);

/// Returns the state of a running hunt in one line.
std::string hunt_progress(const HuntResult& result);

/// Returns the commands that show failures beside the code in GitHub Actions. GitHub drops all but
/// ten of a step, so the last one counts the others.
std::string github_annotations(const HuntResult& result);

}  // namespace assize::scenarios
