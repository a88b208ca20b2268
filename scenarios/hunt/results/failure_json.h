#pragma once

#include <nlohmann/json.hpp>

#include "scenarios/hunt/outcome.h"

namespace assize::scenarios {

/// {"property", "signature", "summary", "expected", "observed"}
nlohmann::ordered_json failure_json(const Failure& failure);
/// Fails: throws nlohmann::json::exception if a key is missing or no string.
Failure read_failure(const nlohmann::ordered_json& from);

}  // namespace assize::scenarios
