#pragma once

#include <string>
#include <string_view>

#include "scenarios/search/batch/results/hunt_result.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The name of the result file in the folder of a hunt. `assize hunt --merge` reads this file.
inline constexpr const char* kHuntFile = "hunt.json";

/// Returns the result as one JSON object. The format is described in
/// docs/reference/files.md#the-results-of-a-hunt.
std::string to_hunt_json(HuntResult result, const std::string& git);

/// Parses the output of to_hunt_json().
/// Fails: the text is invalid. The error message names `path`.
sim::Result<HuntResult, std::string> read_hunt_json(std::string_view text, const std::string& path);

}  // namespace assize::scenarios
