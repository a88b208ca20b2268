#pragma once

#include <string>
#include <string_view>

#include "scenarios/batch/results/hunt_result.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The file in the folder of a hunt that has its result. `assize merge` reads it.
inline constexpr const char* kHuntFile = "hunt.json";

/// Returns the result as one JSON object: docs/hunt.md#huntjson.
std::string to_hunt_json(HuntResult result, const std::string& git);

/// Reads what to_hunt_json() returned. Fails: with an error message that names `path`.
sim::Result<HuntResult, std::string> read_hunt_json(std::string_view text, const std::string& path);

}  // namespace assize::scenarios
